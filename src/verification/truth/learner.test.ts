// @module-tag long
/** `SEEDS=1000` runs more seeds, and `FIRST_SEED` others. */
import { expect, it } from 'vitest'
import { violations } from '#derive/overview/laws.fixture.ts'
import { overviewIn } from '#derive/overview/overview.fixture.ts'
import { checkedRun } from './checkedRun.fixture.ts'
import { failedExperiments } from './experiments.fixture.ts'
import { learnerRun } from './learnerRuns.fixture.ts'

const FIRST = Number(process.env['FIRST_SEED'] ?? 1)
const SEEDS = Array.from({ length: Number(process.env['SEEDS'] ?? 40) }, (_, k) => FIRST + k)
/**
 * 261: an action ends a chapter between two failures. 948: a revive ends a filter within one allocation interval.
 * 968: Marathon restarts while a deletion hangs.
 */
const RARE_SEEDS = [261, 948, 968]
const CHANGES_TRIED = 4

it.each([...SEEDS, ...RARE_SEEDS])(
  'a learner’s run is told truly, and advice before its last action holds: seed %i',
  (seed) => {
    const { document, scenario } = learnerRun(seed)
    const { trace, checked, found } = checkedRun(scenario)
    expect(found).toEqual([])
    expect(violations({ trace, scenario, overview: overviewIn('en', trace, scenario) })).toEqual([])

    const lastActionMs = scenario.actions.at(-1)?.atMs ?? 0
    const waits = checked.filter(({ why, atMs }) => why !== 'NotDeployed' && atMs < lastActionMs)
    const questions = waits.filter((_, k) => k === seed % waits.length || k === waits.length - 1)
    const problems = questions.flatMap(({ atMs: at, workload }) =>
      failedExperiments(document, { trace, scenario, ordinal: trace.ordinalAt(at), at }, workload, CHANGES_TRIED),
    )
    expect(problems).toEqual([])
  },
)
