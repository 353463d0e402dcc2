/**
 * Finds the allocation run behind the latest offer, so that the DRF panel can explain it. A grant is the allocator's
 * decision to offer one agent's resources to one framework. An ordinal is the index of a trace record.
 */
import { RECORD } from '#model/trace/records.ts'
import { sortersSeries } from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { indexedAllocationAt } from './round.ts'

export interface LatestOffer {
  /** Ordinal of the `allocation` record. */
  readonly allocation: number
  /** Indexes of the record's grants in the order of granting. */
  readonly grants: readonly number[]
  /** Position in `grants` of the first grant to the framework that the latest offer or answer concerns. */
  readonly turn: number
}

const MAX_RECORDS_BACK = 2000
/** Further allocation runs may take place while an offer is on its way. */
const MAX_RUNS_BACK = 6
const OFFER_OR_ANSWER = /^(?:ResourceOffersMessage|OFFERS|ACCEPT|DECLINE)$/

/** The newest offer or answer in the records after `from`: its framework and its `sent` record. */
function lastOfferOrAnswer(trace: TraceStore, from: number, to: number): { framework: string; sent: number } | null {
  for (let i = to; i > Math.max(from, to - MAX_RECORDS_BACK); i -= 1) {
    const type = trace.type[i]
    if (type !== RECORD.sent && type !== RECORD.delivered) continue
    if (!OFFER_OR_ANSWER.test(trace.nameAt(i))) continue
    const peer = [trace.to[i], trace.from[i]].map((name) => trace.text(name ?? -1)).find((name) => name !== 'master')
    // `driver:marathon~2` is the driver of the second registration of `marathon`.
    const framework = (peer ?? '').replace(/^driver:/, '').replace(/~.*/, '')
    return { framework, sent: type === RECORD.sent ? i : (trace.link[i] as number) }
  }
  return null
}

/** Returns null if the allocation run granted nothing to the framework. A null `framework` selects the first grant. */
function findGrantTo(trace: TraceStore, allocation: number, framework: string | null): LatestOffer | null {
  const round = indexedAllocationAt(trace, allocation)
  if (!round) return null
  const { turns } = round.sorters
  const grants = [...turns.keys()].sort((a, b) => (turns[a] as number) - (turns[b] as number))
  const turn = framework === null ? 0 : grants.findIndex((index) => round.record.grants[index]?.framework === framework)
  return turn < 0 ? null : { allocation, grants, turn }
}

/** The latest offer among competing frameworks at or before a record; null if there is none. */
export function latestOffer(trace: TraceStore, ordinal: number): LatestOffer | null {
  const series = trace.series.get(sortersSeries())
  const newest = series?.ordinals[trace.pointAt(series, ordinal)]
  if (!series || newest === undefined) return null
  // Prefer the allocation run behind the offer or answer that the user saw last; else take the newest run.
  const exchange = lastOfferOrAnswer(trace, newest, ordinal)
  const last = exchange ? trace.pointAt(series, exchange.sent) : -1
  for (let k = last; exchange && k >= Math.max(0, last - MAX_RUNS_BACK); k -= 1) {
    const offer = findGrantTo(trace, series.ordinals[k] as number, exchange.framework)
    if (offer) return offer
  }
  return findGrantTo(trace, newest, null)
}
