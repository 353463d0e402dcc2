// @module-tag long
import { mean, quantile, range } from 'd3'
import { describe, expect, it } from 'vitest'
import { scanOf } from '../chapters/overview.ts'
import { act, compete } from './contest.fixture.ts'
import { contestOf } from './contest.ts'
import { seedCount } from '#verification/truth/seeds.fixture.ts'

const CLUSTERS = {
  'three equal agents': range(3).map(() => [4, 4096]),
  'agents of 2, 4 and 8 CPUs': [2, 4, 8].map((cpus) => [cpus, 2048 * cpus]),
  'one agent': [[8, 32_768]],
}
/** A row takes 1.05 s to watch. */
const MAX_ROWS = 17

/** Compares a result with the master's task machines, sampled every 20 ms. Returns the mean number of builds. */
function checkedMean({ trace, scenario, at: toMs, chapter, result, rowsPlayed, isResult }): number {
  expect([isResult, rowsPlayed <= MAX_ROWS]).toEqual([true, true])
  const [builds, reports] = result.headline
    .match(/Typically (\d+) tasks? for builds, (\d+)/)
    .slice(1)
    .map(Number)
  const phase = contestOf(scanOf(trace, scenario)).phases.find(({ id }) => id === chapter.id)
  const changes = range(trace.count).filter((i) => trace.typeOf(i) === 'state')
  const measured = Object.entries({ build: builds, report: reports }).map(([name, usual]) => {
    const own = changes.filter((i) => trace.machineAt(i).startsWith(`master/task:${name}-`))
    const starts = own.filter((i) => trace.newStateAt(i) === 'live.running')
    const ends = own.filter((i) => trace.oldStateAt(i) === 'live.running')
    const countBy = (records: number[], at: number) => records.filter((i) => trace.at[i] <= at).length
    const samples = range(phase.plan().steadyFromMs, toMs, 20).map((at) => countBy(starts, at) - countBy(ends, at))
    expect(usual).toBeGreaterThanOrEqual(quantile(samples, 0.48))
    expect(usual).toBeLessThanOrEqual(quantile(samples, 0.52))
    if (phase.roleChange) expect(countBy(starts, toMs) - countBy(ends, toMs), 'tasks at the pause').toBe(usual)
    return mean(samples)
  })
  return measured[0]
}

describe.each(Object.entries(CLUSTERS))('a contest on %s', (_, sizes) => {
  it.each(range(1, 1 + seedCount(4, { nightly: 20 })))(
    'tilts with a weight of 3, and states the split of the trace: seed %i',
    (seed) => {
      const even = compete(sizes, seed)
      const tilted = act(even, { do: 'setWeight', role: 'builds', weight: 3 })
      expect(checkedMean(tilted)).toBeGreaterThan(checkedMean(even))
      expect(tilted.result.splits[0].parts).toEqual(even.result.splits[0].parts)
    },
  )
})
