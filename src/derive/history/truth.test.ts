// @module-tag long
/** `SEEDS=10000` runs more seeds, and `FIRST_SEED` others. */
import { simulate } from '#sim/simulate.ts'
import { describe, expect, it } from 'vitest'
import { violations } from '../overview/laws.fixture.ts'
import { overviewIn } from '../overview/overview.fixture.ts'
import { checkedRun } from './checkedRun.fixture.ts'
import { timelineOf } from './timeline.ts'

const FIRST = Number(process.env['FIRST_SEED'] ?? 1)
const SEEDS = Array.from({ length: Number(process.env['SEEDS'] ?? 200) }, (_, k) => FIRST + k)

/** Once false, or not confirmed: causes in step with the samples, a restarted master without agents, a check at 0 ms. */
const FOUND = [993, 4442, 5508, 5683, 6169, 6456, 10_000]

describe('a run as users make them', () => {
  it.each([...SEEDS, ...FOUND])(
    'has a history that agrees with the simulator, and chapters that keep their laws: seed %i',
    (seed) => {
      const { trace, scenario, found } = checkedRun(seed)
      expect(found).toEqual([])
      expect(violations({ trace, scenario, overview: overviewIn('en', trace, scenario) })).toEqual([])
    },
  )

  it.each([1, 2, 3, 4, 5])('has the same history whether the trace grows or is complete: seed %i', (seed) => {
    const grown = checkedRun(seed)
    expect(timelineOf(grown)).toEqual(timelineOf({ ...grown, trace: simulate(grown.scenario).trace }))
  })
})
