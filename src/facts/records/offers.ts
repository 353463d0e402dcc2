/** The offers that a message carries or answers. */
import { asTexts, fieldOf, listOf } from '#base/json.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { findOffer, type TracedOffer } from '../trace/offers.ts'
import { payloadOf } from './cargo.ts'
import type { RunIndex } from './runIndex.ts'

export interface AnsweredOffer {
  readonly id: string
  readonly agent: string
  readonly resources: string
}

/** The offers of an accept or a decline, on any hop. Leaves out an offer that no master has made. */
export function answeredOffers(run: RunIndex, sent: number): readonly AnsweredOffer[] {
  const answer = payloadOf(run, sent)
  return asTexts(fieldOf(answer, 'offerIds') ?? [fieldOf(answer, 'offerId')]).flatMap((id) => {
    const offer = findOffer(run.trace, id)?.created
    return offer ? [{ id, agent: offer.agent, resources: offer.resources }] : []
  })
}

export function offersOfMessage(trace: TraceStore, sent: number): readonly TracedOffer[] {
  const body = trace.body(sent)
  const ids = [...listOf(body, 'offers').map((offer) => fieldOf(offer, 'id')), ...listOf(body, 'offerIds')]
  return ids.flatMap((id) => findOffer(trace, String(id)) ?? [])
}
