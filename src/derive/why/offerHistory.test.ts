import { expect, it } from 'vitest'
import { agentSeries } from '#model/trace/series.ts'
import { frameworksServedFirst } from './offerHistory.ts'

/** The answer for an agent with ten recorded changes, at which another framework has an offer or not. */
function servedFirst(hasOffer: (change: number) => boolean) {
  const trace = {
    series: new Map([[agentSeries('a'), { timesMs: Array.from({ length: 10 }, (_, k) => k) }]]),
    pointIndexAt: () => 9,
    pointBody: (_, k) => ({ offered: hasOffer(k) ? { other: 'cpus:1' } : {} }),
  }
  return frameworksServedFirst({ trace, ordinal: 0, at: 10 }, 'a', 'marathon', () => true)
}

it('tells repeated offers to another framework from one offer that stays outstanding', () => {
  expect(servedFirst((change) => change % 2 === 0)).toEqual(['other'])
  expect(servedFirst(() => true)).toEqual([])
})
