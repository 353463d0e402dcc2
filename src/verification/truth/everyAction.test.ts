// @module-tag long
import { beforeAll, describe, expect, it } from 'vitest'
import { factsOfRun, falseFacts } from './chapterFacts.fixture.ts'
import { savedRun, savedRunNames, seeds } from './seeds.fixture.ts'
import { USER_ACTIONS } from './user.fixture.ts'
import { userRun, userRunWith } from './userRun.fixture.ts'

const SEEDS = seeds(USER_ACTIONS.length)

it.each(SEEDS.map((seed) => [USER_ACTIONS[seed % USER_ACTIONS.length], seed]))(
  'the facts of a run with %s are true: seed %i',
  (name, seed) => {
    const { scenario } = userRunWith(name, seed)
    expect(scenario.actions.map((action) => action.do)).toContain(name)
    expect(falseFacts(factsOfRun(scenario))).toEqual([])
  },
)

it.each(savedRunNames('chapters'))('the facts of a run with a rare race are true: %s', (name) => {
  expect(falseFacts(factsOfRun(savedRun(name).scenario))).toEqual([])
})

// The first variations have volumes, pods, groups and BCS processes.
it.each(SEEDS.slice(0, 8))('the facts of a run with other workloads are true: seed %i', (seed) => {
  expect(falseFacts(factsOfRun(userRun(seed, { isVaried: true }).scenario))).toEqual([])
})

describe('known to be wrong: pod-fails-behind-cut', () => {
  let problems: readonly string[]
  // An exception must not pass as the expected failure.
  beforeAll(() => {
    problems = falseFacts(factsOfRun(savedRun('other/pod-fails-behind-cut').scenario))
  }, 120_000)
  it.fails('a container counts as lost although the master has not heard that its sibling failed', () =>
    expect(problems).toEqual([]))
})
