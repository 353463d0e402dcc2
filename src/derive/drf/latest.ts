/** Finds the offer that the DRF picture explains at a cursor. */
import { sortersSeries } from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { roundAt } from './round.ts'

export interface LatestOffer {
  /** Ordinal of the `allocation` record. */
  readonly allocation: number
  /** Indexes of the record's grants in the order of granting. */
  readonly grants: readonly number[]
  /** Position in `grants` of the first grant to the framework that the cursor's message concerns. */
  readonly turn: number
}

const MAX_LOOKBACK = 2000

/** The latest allocation among competing frameworks at or before a record; null if there is none. */
export function latestOffer(trace: TraceStore, ordinal: number): LatestOffer | null {
  const series = trace.series.get(sortersSeries())
  const allocation = series?.ordinals[trace.pointAt(series, ordinal)]
  const round = allocation === undefined ? null : roundAt(trace, allocation)
  if (!round || allocation === undefined) return null
  const { turns } = round.sorters
  const grants = [...turns.keys()].sort((a, b) => (turns[a] as number) - (turns[b] as number))
  const firstTurns = new Map<string, number>()
  for (const [turn, index] of grants.entries()) {
    const driver = `driver:${round.record.grants[index]?.framework}`
    if (!firstTurns.has(driver)) firstTurns.set(driver, turn)
  }
  const turnOf = (name: number | undefined): number | undefined =>
    firstTurns.get(trace.text(name ?? -1).split('~')[0] ?? '')
  for (let i = ordinal; i > Math.max(allocation, ordinal - MAX_LOOKBACK); i -= 1) {
    const type = trace.typeOf(i)
    const turn = type === 'sent' || type === 'delivered' ? (turnOf(trace.to[i]) ?? turnOf(trace.from[i])) : undefined
    if (turn !== undefined) return { allocation, grants, turn }
  }
  return { allocation, grants, turn: 0 }
}
