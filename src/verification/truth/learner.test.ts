// @module-tag long
import { beforeAll, describe, expect, it } from 'vitest'
import { historyOf } from '#facts/history/history.ts'
import { violations } from '#narration/chapters/laws.fixture.ts'
import { overviewIn } from '#narration/chapters/overview.fixture.ts'
import { simulate } from '#sim/simulate.ts'
import { checkedRun } from './checkedRun.fixture.ts'
import { failedExperiments } from './experiments.fixture.ts'
import { savedRun, savedRunNames, seeds } from './seeds.fixture.ts'
import { untoldOutages } from './untoldOutages.fixture.ts'
import { userRun } from './userRun.fixture.ts'

const RUNS = [
  ...seeds(5, { nightly: 40 }).map((seed, k) => [`seed ${seed}`, () => userRun(seed, { pace: 'hasty' }), k < 24]),
  ...savedRunNames('advice').map((name) => [name, () => savedRun(name), false]),
]
const CHANGES_TRIED = 4

it.each(RUNS)(
  'a learner’s run is told truly, and advice before its last action holds: %s',
  (_name, makeRun, checksService) => {
    const { document, scenario } = makeRun()
    const { trace, checked, found } = checkedRun(scenario, { checksService })
    expect(found).toEqual([])
    expect(violations({ trace, scenario, overview: overviewIn('en', trace, scenario) })).toEqual([])
    expect(checksService ? untoldOutages({ trace, scenario }) : []).toEqual([])

    const lastActionMs = scenario.actions.at(-1)?.atMs ?? 0
    const waits = checked.filter(({ why, atMs }) => why !== 'NotDeployed' && atMs < lastActionMs)
    const questions = waits.filter((_, k) => k === scenario.seed % waits.length || k === waits.length - 1)
    const problems = questions.flatMap(({ atMs: at, workload }) =>
      failedExperiments(document, { trace, scenario, ordinal: trace.ordinalAt(at), at }, workload, CHANGES_TRIED),
    )
    expect(problems).toEqual([])
  },
)

function problemsOf(name: string): readonly string[] {
  const { trace, scenario, found } = checkedRun(savedRun(`other/${name}`).scenario)
  return found.length > 0 ? found : violations({ trace, scenario, overview: overviewIn('en', trace, scenario) })
}

it('a chapter and `explain` agree on an app whose agent has restarted, but not yet registered', () => {
  expect(problemsOf('running-before-reregistration')).toEqual([])
})

it.each(['backoff-of-old-version', 'unhealthy-without-check'])('the chapters and `explain` agree in %s', (name) => {
  expect(problemsOf(name)).toEqual([])
})

const KNOWN_WRONG = {
  'constraint-after-giving-up': 'after BCS has given up, a constraint is blamed on an agent that has just restarted',
}

describe.each(Object.entries(KNOWN_WRONG))('known to be wrong: %s', (name, reason) => {
  let problems: readonly string[]
  // An exception must not pass as the expected failure.
  beforeAll(() => {
    problems = problemsOf(name)
  }, 120_000)
  it.fails(`${reason}`, () => expect(problems).toEqual([]))
})

/** The app, the time of the question, and what its experiments reject. */
const KNOWN_WRONG_ADVICE = {
  'scheduler-restart-without-master': ['proc-0', 67_000, 'restarting BCS is offered, although the master is down'],
  'repair-on-draining-agent': ['proc-1.fuzz', 71_685, 'the instance that a repair brings is lost within 4 s'],
  'scheduler-restart-in-crash-loop': ['/shop/db', 36_466, 'the instance that a restart brings fails within 4 s'],
  'health-kill-behind-cut': ['/shop/cart', 85_274, 'the forecast’s kill after a failed check is not confirmed'],
  'check-passes-in-crash-loop': ['/web', 71_233, 'the forecast’s passed check is not confirmed'],
}

describe.each(Object.entries(KNOWN_WRONG_ADVICE))('known to be wrong: %s', (name, [app, at, reason]) => {
  let problems: readonly string[]
  // An exception must not pass as the expected failure.
  beforeAll(() => {
    const { document, scenario } = savedRun(`other/${name}`)
    const { trace } = simulate(scenario)
    const moment = { trace, scenario, ordinal: trace.ordinalAt(at), at }
    problems = failedExperiments(document, moment, historyOf(moment).workload(app), CHANGES_TRIED)
  }, 120_000)
  it.fails(`${reason}`, () => expect(problems).toEqual([]))
})
