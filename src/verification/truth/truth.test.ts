// @module-tag long
/** `SEEDS=2000` runs more seeds, and `FIRST_SEED` others. */
import { getOrAdd } from '#base/collections.ts'
import { WAIT_CAUSES } from '#model/explanation.ts'
import { NO_MATCH_REASONS } from '#model/trace/series.ts'
import { simulate } from '#sim/simulate.ts'
import { describe, expect, it } from 'vitest'
import { timelineOf } from '#derive/waits/timeline.ts'
import { userRun } from '#derive/history/userRuns.fixture.ts'
import { NEVER } from './causes.fixture.ts'
import { checkedRun } from './checkedRun.fixture.ts'
import { type Verdict, verdictOf } from './seed.fixture.ts'
import { variedRun } from './variedRuns.fixture.ts'
import { effectOfRemoval } from './experiments.fixture.ts'

const DEFAULT_SEEDS = 200
const FIRST = Number(process.env['FIRST_SEED'] ?? 1)
const SEEDS = Array.from({ length: Number(process.env['SEEDS'] ?? DEFAULT_SEEDS) }, (_, k) => FIRST + k)

/** Once false, or not confirmed: causes in step with the samples, a restarted master without agents, a check at 0 ms. */
const FOUND = [993, 4442, 5508, 5683, 6169, 6456, 10_000]

/** Experiments cost as much as the checked run itself, so two seeds of nine get them. */
const hasExperiments = (seed: number): boolean => seed % 9 === 1 || seed % 9 === 3

const verdicts = new Map<number, Verdict>()
const verdict = (seed: number): Verdict =>
  getOrAdd(verdicts, seed, () => verdictOf(variedRun(seed), hasExperiments(seed)))

describe('a generated run', () => {
  it.each(SEEDS)('is told as the simulator had it, and as further runs confirm: seed %i', (seed) => {
    expect(verdict(seed).problems).toEqual([])
  })

  it.each(FOUND)('that was once told wrongly is told truly: seed %i', (seed) => {
    expect(verdictOf(userRun(seed)).problems).toEqual([])
  })

  // 444: a drain ends one container of a pod before the other gets its kill. 446: the last failure of a BCS process.
  // 685, 846: a stop hangs while no master leads. 1046, 1520: an unreachable instance has an open kill.
  // 1237, 1305: a wait begins late in a chapter. 1272: a stopped instance with a volume counts for a constraint.
  // 1722: BCS stops avoiding an agent. 1965: a launch interrupts the next cause. 1966: a failure is on its way to BCS.
  // 1998: a restarted master accepts a framework that was torn down. 1222: a shortage interrupts a hanging stop.
  // 341: an unreachable agent has reservations of a role with a quota. 432: deadlines differ by a millisecond.
  // 766: a BCS process exits soon after its link is repaired.
  it.each([341, 432, 444, 446, 685, 766, 846, 1046, 1222, 1237, 1272, 1305, 1520, 1722, 1965, 1966, 1998])(
    'with a rare race is told truly: seed %i',
    (seed) => {
      expect(verdict(seed).problems).toEqual([])
    },
  )

  it.runIf(SEEDS.length >= DEFAULT_SEEDS)('has each cause in one of the seeds, except those that cannot occur', () => {
    const seen = new Set(SEEDS.flatMap((seed) => [...verdict(seed).causes.keys()]))
    const missing = [...WAIT_CAUSES, ...NO_MATCH_REASONS].filter((why) => !seen.has(why))
    expect(missing.toSorted()).toEqual(Object.keys(NEVER).toSorted())
  })

  it.runIf(SEEDS.length >= DEFAULT_SEEDS).each([...WAIT_CAUSES, ...NO_MATCH_REASONS].filter((why) => !(why in NEVER)))(
    'gets further once %s is removed, in one of the seeds',
    (why) => {
      const helps = (seed: number): boolean => {
        const found = verdict(seed).causes.get(why)
        return (
          found?.asked.why === why && effectOfRemoval(variedRun(seed).document, found.subject, found.asked) === 'helps'
        )
      }
      expect(SEEDS.some(helps)).toBe(true)
    },
  )

  it.each([1, 2, 3, 4, 5])('has the same history whether the trace grows or is complete: seed %i', (seed) => {
    const grown = checkedRun(variedRun(seed).scenario)
    expect(timelineOf(grown)).toEqual(timelineOf({ ...grown, trace: simulate(grown.scenario).trace }))
  })
})
