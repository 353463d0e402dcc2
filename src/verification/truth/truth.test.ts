// @module-tag long
import { getOrAdd } from '#base/collections.ts'
import { WAIT_CAUSES } from '#model/explanation.ts'
import { NO_MATCH_REASONS } from '#model/trace/series.ts'
import { simulate } from '#sim/simulate.ts'
import { describe, expect, it } from 'vitest'
import { timelineOf } from '#facts/waits/timeline.ts'
import { NEVER } from './causes.fixture.ts'
import { checkedRun } from './checkedRun.fixture.ts'
import { type Verdict, verdictOf } from './seed.fixture.ts'
import { effectOfRemoval } from './experiments.fixture.ts'
import { HAS_DEFAULT_SEEDS, savedRun, savedRunNames, seeds } from './seeds.fixture.ts'
import { userRun } from './userRun.fixture.ts'

const FIRST_SEEDS = seeds(12, { nightly: 200 })
/** Each has a cause that the first twelve runs lack, or in which removing it does not help. */
const RARE_SEEDS = HAS_DEFAULT_SEEDS ? [14, 20, 23, 26, 27, 28, 35, 69, 89, 138] : []
const SEEDS = [...new Set([...FIRST_SEEDS, ...RARE_SEEDS])]
/** The service is checked twice a second, so only the first seeds get that check. */
const WITH_SERVICE = FIRST_SEEDS.slice(0, 24)

const SAVED = savedRunNames('causes')
const ALL = [...SEEDS, ...SAVED]

const runs = new Map()
const runOf = (key: number | string) =>
  getOrAdd(runs, key, () => (typeof key === 'string' ? savedRun(key) : userRun(key, { isVaried: true })))

/** Experiments cost as much as the checked run itself, so two seeds of nine get them. */
const hasExperiments = (seed: number): boolean => seed % 9 === 1 || seed % 9 === 3

const verdicts = new Map<number | string, Verdict>()
const verdict = (key: number | string): Verdict =>
  getOrAdd(verdicts, key, () => {
    const run = runOf(key)
    return verdictOf(run, { experiments: hasExperiments(run.scenario.seed), checksService: WITH_SERVICE.includes(key) })
  })

describe('a generated run', () => {
  it.each(SEEDS)('is told as the simulator had it, and as further runs confirm: seed %i', (seed) => {
    expect(verdict(seed).problems).toEqual([])
  })

  it.each(SAVED)('with a rare race is told truly: %s', (name) => {
    expect(verdict(name).problems).toEqual([])
  })

  it.runIf(HAS_DEFAULT_SEEDS)('has each cause in one of the runs, except those that cannot occur', () => {
    const seen = new Set(ALL.flatMap((seed) => [...verdict(seed).causes.keys()]))
    const missing = [...WAIT_CAUSES, ...NO_MATCH_REASONS].filter((why) => !seen.has(why))
    expect(missing.toSorted()).toEqual(Object.keys(NEVER).toSorted())
  })

  it.runIf(HAS_DEFAULT_SEEDS).each([...WAIT_CAUSES, ...NO_MATCH_REASONS].filter((why) => !(why in NEVER)))(
    'gets further once %s is removed, in one of the runs',
    (why) => {
      const helps = (seed): boolean => {
        const found = verdict(seed).causes.get(why)
        return found?.asked.why === why && effectOfRemoval(runOf(seed).document, found.subject, found.asked) === 'helps'
      }
      expect(ALL.some(helps)).toBe(true)
    },
  )

  it.each(SEEDS.slice(0, 5))('has the same history whether the trace grows or is complete: seed %i', (seed) => {
    const grown = checkedRun(runOf(seed).scenario)
    expect(timelineOf(grown)).toEqual(timelineOf({ ...grown, trace: simulate(grown.scenario).trace }))
  })
})
