/** The offers that a lost message carried or answered. */
import { fieldOf, listOf } from '#base/json.ts'
import { offerSeries } from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'

interface AffectedOffer {
  readonly agent: string
  /** The record at which the master ends the offer; Infinity while it is open. */
  readonly endOrdinal: number
}

export function offersOfMessage(trace: TraceStore, sent: number): readonly AffectedOffer[] {
  const body = trace.body(sent)
  const ids = [...listOf(body, 'offers').map((offer) => fieldOf(offer, 'id')), ...listOf(body, 'offerIds')]
  return ids.flatMap((id) => {
    const series = trace.series.get(offerSeries(String(id).replace(/^.*-/, '')))
    if (!series) return []
    return { agent: trace.pointMember(series, 0, 'agent') ?? '', endOrdinal: series.ordinals[1] ?? Infinity }
  })
}
