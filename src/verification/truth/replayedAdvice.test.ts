// @module-tag long
import { readFileSync } from 'node:fs'
import { beforeAll, describe, expect, it } from 'vitest'
import { answerAt } from '#analysis/why/answer.fixture.ts'
import { FULL_BUDGET } from '#analysis/why/budget.ts'
import { findFixes } from '#analysis/why/fixes.ts'
import { momentOf } from '#analysis/why/incidents.fixture.ts'
import { getOrAdd } from '#base/collections.ts'
import { explain } from '#facts/why/explain.ts'
import { relapseAfter } from './lastingFixes.fixture.ts'
import {
  adviceOf,
  appsOf,
  cutDuringChange,
  holdsInReplay,
  lateRepair,
  shrinkingCluster,
  statementsIn,
  statementsOf,
} from './replayedAdvice.fixture.ts'
import { savedRun, seeds } from './seeds.fixture.ts'

const SEEDS = seeds(6, { nightly: 60 })
/** 40: a loop with pauses of minutes. 62: a queue refills a gap. 90: an update brings the failure. */
const RARE_SEEDS = [40, 62, 90]

const adviceBySeed = new Map<number, ReturnType<typeof adviceOf>>()
const adviceFor = (seed: number) => getOrAdd(adviceBySeed, seed, () => adviceOf(seed))

/** The statements that a replay refutes, and the fixes whose effect does not last. */
function faultsOf(advice: ReturnType<typeof adviceOf>): readonly string[] {
  const faults = statementsIn(advice).flatMap((statement) => [
    holdsInReplay(statement) ? null : statement.text,
    statement.fix ? relapseAfter(statement.fix, advice.document, advice.asked) : null,
  ])
  return faults.filter((text) => text !== null)
}

it.each([...SEEDS, ...RARE_SEEDS])('the forecast and the fixes hold in a replay: seed %i', (seed) => {
  expect(faultsOf(adviceFor(seed))).toEqual([])
})

it.each(SEEDS.slice(0, SEEDS.length / 4 + 1))('they hold after overlapping faults: seed %i', (seed) => {
  expect(faultsOf(adviceOf(seed, shrinkingCluster))).toEqual([])
})

it.each(SEEDS.slice(0, SEEDS.length / 2 + 1))('they hold if a repair comes late: seed %i', (seed) => {
  expect(faultsOf(adviceOf(seed, lateRepair))).toEqual([])
})

it.each(SEEDS)('they hold if a link is cut during an upgrade, a deletion or a scale-down: seed %i', (seed) => {
  expect(faultsOf(adviceOf(seed, cutDuringChange))).toEqual([])
})

it('the replay rejects an end while old instances keep serving, and a count that omits them', () => {
  const [forecast] = statementsOf(3, cutDuringChange)
  const { text } = forecast
  const [when] = /at [\d.]+ s/.exec(text)
  expect(text).toMatch(/old instances? keeps? serving/)
  const remains = text.slice(text.indexOf(';'))
  const texts = [text, `the upgrade finishes ${when}`, `the upgrade finishes ${when}${remains}`, text.split(';')[0]]
  expect(texts.filter((one) => holdsInReplay({ ...forecast, text: one }))).toEqual([text])
})

it('the replay rejects a repair that comes after the last ping was lost', () => {
  const { document } = savedRun('fixes/late-repair')
  const inTime = answerAt(document, 85, { app: '/web' }, FULL_BUDGET)
  const [repair] = inTime.fixes
  expect(relapseAfter(repair, document, inTime)).toBeNull()
  const late = JSON.parse(JSON.stringify(repair).replaceAll('85000', '95000'))
  expect(relapseAfter(late, document, { ...inTime, at: 95_000 })).toMatch(/^healLink: a task is given up at 1058\d\d/)
})

it('the replay rejects another final cause or count, and a loop that does not happen', () => {
  const [forecast] = statementsOf(30, shrinkingCluster)
  const { text } = forecast
  expect(text).toContain('/web is down from 607.1 s on. Why it is still waiting then: It cannot use n-1')
  const texts = [
    text,
    text.replace('n-1', 'n-3'),
    text.replace('607', '507'),
    '7 of 7 keep serving.',
    'It fails again and again.',
  ]
  expect(texts.filter((one) => holdsInReplay({ ...forecast, text: one }))).toEqual([text])
})

it('the replay rejects another time for a launch timeout', () => {
  const document = JSON.parse(
    readFileSync(new URL('../../analysis/why/__cases__/trials/lost-acknowledgements.json', import.meta.url), 'utf8'),
  )
  const asked = answerAt(document, 120, { app: '/web' })
  const holdsAt = (seconds: number): boolean =>
    holdsInReplay({
      text: `Marathon’s launch timeout kills a task at ${seconds} s.`,
      document,
      asked,
      fromMs: asked.at,
    })
  expect([309, 310, 311].filter(holdsAt)).toEqual([310])
})

it('they hold if a later kill cuts a failing attempt short', () => {
  const statements = statementsOf(
    88,
    appsOf(() => savedRun('other/kill-ends-failing-attempt')),
  )
  expect(statements.filter((statement) => !holdsInReplay(statement))).toEqual([])
})

describe('known to be wrong: scale-down-kills-last-instance', () => {
  let remedies
  // An exception must not pass as the expected failure.
  beforeAll(() => {
    const { document } = savedRun('other/scale-down-kills-last-instance')
    const moment = momentOf(document, 69_501)
    const budget = { ...FULL_BUDGET, maxRuns: 4, horizonMs: 45_000, nextEvents: 1500 }
    remedies = findFixes({ ...document, untilMs: null }, moment, explain(moment, { app: '/web' }), budget)
  }, 120_000)
  it.fails('a scale-down is said to end a wait that an added agent ends', () =>
    expect(remedies.scaledDown).toBeUndefined())
})

it('instances on a host without power are not said to fail their checks', () => {
  const { why, facts } = explain(momentOf(savedRun('other/unhealthy-without-power').document, 22_000), { app: '/web' })
  expect(why).toBe('Unreachable')
  // Only the instances behind the cut link are still running.
  expect(facts.agents ?? [facts.agent]).toEqual(['n-1'])
})

it('the replay rejects a time that is late or early, and another count', () => {
  const counted = [1, 2, 3, 4]
    .flatMap((seed) => statementsIn(adviceFor(seed)))
    .filter(({ text }) => /(?:running|healthy) at/.test(text))
  expect(counted.length).toBeGreaterThan(2)
  for (const statement of counted) {
    const shifted = (pattern: RegExp, by: number) => statement.text.replace(pattern, (n) => String(Number(n) + by))
    const texts = [
      shifted(/(?<=(?:running|healthy) at )[\d.]+/, 2),
      shifted(/(?<=(?:running|healthy) at )[\d.]+/, -2),
      shifted(/\d+(?= of| task| are| new)/, 1),
    ]
    expect(texts.filter((text) => holdsInReplay({ ...statement, text }))).toEqual([])
  }
})
