/** Finds the decisions of a run that a learner can make: who is offered an agent, and how an offer is answered. */
import type { MessageBodies } from '#model/messages/bodies.ts'
import { baseComponentOf } from '#model/roles.ts'
import type { Decision } from '#model/offerExplanations.ts'
import type { Grant } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'

const OFFER_MESSAGES: ReadonlySet<string> = new Set(['ResourceOffersMessage', 'OFFERS'])

/** The first grant of an allocation run. */
function allocatorDecision(trace: TraceStore, i: number): readonly Decision[] {
  const { grants } = trace.body(i) as { grants: readonly Grant[] }
  const at = trace.at[i] as number
  return grants.slice(0, 1).map(({ framework, agent }) => ({ kind: 'framework', ordinal: i, at, framework, agent }))
}

/** The first offer in the delivery at record `i`. Only a message's `sent` record has its body. */
function schedulerDecision(trace: TraceStore, i: number): readonly Decision[] {
  const framework = baseComponentOf(trace.toAt(i))
  const { offers } = trace.body(trace.sentRecordOf(i)) as MessageBodies['ResourceOffersMessage']
  return offers.slice(0, 1).map(({ id, hostname, resources }) => ({
    kind: 'answer',
    ordinal: i + 1, // Just after the delivery.
    at: trace.at[i] as number,
    framework,
    agent: hostname,
    offer: id.slice(id.lastIndexOf('-') + 1), // `<master id>-O13` gives `O13`.
    resources,
  }))
}

/** Lists the decisions in trace order. An offer counts only if it is a step in the DC/OS figure of a task launch. */
export function decisions(trace: TraceStore): readonly Decision[] {
  const found: Decision[] = []
  for (let i = 0; i < trace.count; i += 1) {
    const type = trace.typeOf(i)
    if (type === 'allocation') found.push(...allocatorDecision(trace, i))
    else if (type === 'delivered' && OFFER_MESSAGES.has(trace.nameAt(i)) && trace.stepOf(i) > 0)
      found.push(...schedulerDecision(trace, i))
  }
  return found
}
