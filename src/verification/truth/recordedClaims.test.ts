// @module-tag long
import { readFileSync } from 'node:fs'
import { once } from '#base/once.ts'
import { expect, it } from 'vitest'
import { faultyRun, returningAgentRun } from './faultyRuns.fixture.ts'
import { CHECKS, claimsOf } from './recordedClaims.fixture.ts'
import { seeds } from './seeds.fixture.ts'
import { generatedRuns } from './generatedRuns.fixture.ts'

const SEEDS = seeds(12, { nightly: 40 })
const STORED = ['lost-drain', 'just-marked', 'full-wait', 'second-host', 'one-for-all', 'old-count']

const stored = (name: string) =>
  JSON.parse(
    readFileSync(new URL(`../../narration/chapters/__cases__/statements/${name}.json`, import.meta.url), 'utf8'),
  )

const verdictsOf = (claims) => new Map(Object.values(CHECKS).map((check) => [check, check(claims)]))
const bySeed = new Map(SEEDS.map((seed) => [seed, once(() => verdictsOf(claimsOf(faultyRun(seed))))]))

it.each(SEEDS)('each claim agrees with the records of the trace: seed %i', (seed) => {
  generatedRuns.set(seed, faultyRun(seed))
  expect([...bySeed.get(seed)().values()].flat().filter(([isTrue]) => !isTrue)).toEqual([])
})

const runs = once(() => [
  ...STORED.map((name) => ({ name, claims: claimsOf(stored(name)) })),
  ...[1, 20].map((count) => ({ name: `${count} lost kills`, claims: claimsOf(returningAgentRun(count)) })),
])

it.each(Object.entries(CHECKS))('by the records of the trace, %s', (_, check) => {
  const verdicts = runs().flatMap(({ name, claims }) =>
    check(claims).map(([isTrue, claim]) => ({ name, isTrue, claim })),
  )
  expect([...verdicts, ...SEEDS.flatMap((seed) => bySeed.get(seed)().get(check))]).not.toEqual([])
  expect(verdicts.filter(({ isTrue }) => !isTrue)).toEqual([])
})
