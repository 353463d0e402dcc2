import { range } from 'd3'
import { expect, it } from 'vitest'
import { agentSeries } from '#model/trace/series.ts'
import { TraceStore } from '#model/trace/store.ts'
import { frameworksServedFirst } from './offerHistory.ts'

/** The answer for an agent with ten recorded changes, at which another framework has an offer or not. */
function servedFirst(hasOffer: (change: number) => boolean) {
  const trace = Object.assign(new TraceStore(), {
    series: new Map([[agentSeries('a'), { timesMs: range(10), points: range(10) }]]),
    pointIndexAt: () => 9,
    pointBody: (_, k) => ({ offered: hasOffer(k) ? { other: 'cpus:1' } : {} }),
  })
  return frameworksServedFirst({ trace, ordinal: 0, at: 10 }, 'a', 'marathon', () => true)
}

it('tells repeated offers to another framework from one offer that stays outstanding', () => {
  expect(servedFirst((change) => change % 2 === 0)).toEqual(['other'])
  expect(servedFirst(() => true)).toEqual([])
})
