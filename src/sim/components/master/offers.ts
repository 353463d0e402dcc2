/**
 * Creates offers from the resources that the allocator grants, and ends them. The life of an offer:
 * 1. `offerCallback` creates the master's record of the offer, and starts its state machine (`machines/offer.ts`).
 * 2. `endOffer` or the offer's timeout sends that machine an event, such as `decline`.
 * 3. The machine runs one of `OFFER_EFFECTS`, which calls `removeOffer`.
 *
 * A run may make millions of offers, so this file avoids temporary objects and look-ups by name.
 * Source: master.cpp, offer, decline, rescindOffer, discardOffer, offerTimeout.
 */
import type { MessageBodies } from '#model/messages/bodies.ts'
import type { Filters, Offer } from '#model/messages/objects.ts'
import type { OfferEnd } from '#model/trace/series.ts'
import type { SimEvent, Effect } from '../../kernel/definition.ts'
import type { Received } from '../../kernel/handlers.ts'
import type { AgentRecord, FrameworkRecord, MasterApi, OfferRecord } from './data.ts'
import { isActive, isAgentActive } from './lookUp.ts'
import { callAllocator } from './calls.ts'
import { sendOffers } from './frameworkMessages.ts'
import { findOffer } from './offerIndex.ts'
import { addOfferRecord, offerMessage, type OfferOutcome, removeOfferRecord, traceOffer } from './offerRecords.ts'
import { recordChangedAgents } from './series.ts'

/** Offers the allocator's grants to their framework. A grant is given back if its framework or agent is inactive. */
export function offerCallback(api: MasterApi, event: Received<'master', 'offerCallback'>): void {
  const { data } = api
  data.callbacksHandled += 1 // Tells `invariants.ts` whether the master has caught up with the allocator.
  const { frameworkId, offers: grants } = event.body
  const framework = data.frameworks.get(frameworkId)
  const activeFramework = framework && isActive(api, framework) ? framework : null
  const offersToSend: Offer[] = []
  let allocationInfo = { role: '' } // Consecutive offers of a role share this object.
  let index = 0
  for (const { agent: name, role, resources } of grants) {
    const agent = findOfferedAgent(api, index, name)
    index += 1
    if (activeFramework && agent && isAgentActive(api, agent)) {
      if (allocationInfo.role !== role) allocationInfo = { role }
      const offer = addOfferRecord(api, activeFramework, agent, role, resources)
      offersToSend.push(offerMessage(api, offer, allocationInfo))
    } else callAllocator(api, 'recoverResources', { frameworkId, agent: name, role, resources, isAllocated: false })
  }
  if (activeFramework && offersToSend.length > 0) sendOffers(api, activeFramework, offersToSend)
}

/**
 * Finds the agent of the grant at `index` in a callback. Successive callbacks mostly list the same agents in the same
 * order, so the agent that had this index last time is tried before the slower look-up by name.
 */
function findOfferedAgent({ data }: MasterApi, index: number, name: string): AgentRecord | undefined {
  const cached = data.lastOfferedAgents[index]
  if (cached?.registered && cached.name === name) return cached
  const agent = data.agentsByName.get(name)
  const wouldLeaveHole = index > data.lastOfferedAgents.length // Arrays with holes are slower.
  if (agent && !wouldLeaveHole) data.lastOfferedAgents[index] = agent
  return agent
}

/** Handles a scheduler's DECLINE call. */
export function DECLINE(api: MasterApi, _caller: FrameworkRecord, body: MessageBodies['DECLINE']): void {
  const { offerIds, filters } = body
  for (const id of offerIds) {
    const offer = findOffer(api.data, id)
    if (offer) endOffer(api, offer, 'decline', filters)
  }
}

type EndEvent = 'accept' | 'decline' | 'discard' | 'rescind'

/** Sends the event `type` to the offer's state machine, which at once runs the matching one of `OFFER_EFFECTS`. */
export function endOffer(api: MasterApi, offer: OfferRecord, type: EndEvent, filters?: Filters): void {
  if (offer.machine) api.bulk.step(offer.machine, { type, filters, offer })
}

/** The actions of the offer's state machine. */
export const OFFER_EFFECTS = {
  endAccepted: removingAs('accepted'),
  endDeclined: removingAs('declined'),
  endDiscarded: removingAs('discarded'),
  endRescinded: removingAs('rescinded'),
  /** Applies `--offer_timeout`. Runs when the machine starts, with the machine's input as the event's body. */
  armOfferTimeout: (api: MasterApi, { body: offerId }: SimEvent): void => {
    const { offerTimeoutMs } = api.scenario.master
    if (offerTimeoutMs !== null) api.startTimer('offerTimeout', offerTimeoutMs, { type: 'offerTimeout', id: offerId })
  },
  endAtTimeout: (api: MasterApi, event: SimEvent): void => {
    const offer = findOffer(api.data, event['id'] as string)
    if (offer) removeOffer(api, offer, 'rescinded')
    recordChangedAgents(api) // In the other cases, the master does this after the handler that called `endOffer`.
  },
}

/** Builds the action for an event that `endOffer` sends. */
function removingAs(end: OfferEnd): Effect<MasterApi> {
  return (api, event) => removeOffer(api, event['offer'] as OfferRecord, end, event['filters'] as Filters | undefined)
}

/** For an accepted offer, `accept.ts` releases the resources and records the end, because it knows what was used. */
function removeOffer(api: MasterApi, offer: OfferRecord, end: OfferEnd, filters?: Filters): void {
  if (end !== 'accepted') recoverResources(api, offer, filters)
  if (end === 'rescinded') sendRescind(api, offer)
  removeOfferRecord(api, offer)
  if (end !== 'accepted') recordOfferEnd(api, offer, { end })
  if (offer.machine) api.bulk.remove(offer.machine)
}

/** Releases an offer's resources in the allocator, unless its agent was removed. */
function recoverResources(api: MasterApi, offer: OfferRecord, filters: Filters | undefined): void {
  const { framework, agent, role, resourcesText: resources } = offer
  if (!agent.registered) return
  // Two literals, because a spread would allocate a second object.
  const body = filters
    ? { frameworkId: framework.id, agent: agent.name, role, resources, isAllocated: false, filters }
    : { frameworkId: framework.id, agent: agent.name, role, resources, isAllocated: false }
  callAllocator(api, 'recoverResources', body)
}

function sendRescind(api: MasterApi, { id: offerId, framework }: OfferRecord): void {
  const hasScheduler = framework.pid !== '' // After a master failover, the pid is empty until the scheduler subscribes.
  if (hasScheduler && api.data.frameworks.has(framework.id))
    api.send(framework.pid, framework.v1 ? 'RESCIND' : 'RescindResourceOfferMessage', { offerId })
}

/** Records for the UI how an offer ended, unless its framework has been removed. */
export function recordOfferEnd(api: MasterApi, offer: OfferRecord, outcome: OfferOutcome): void {
  if (api.recordsSeries && api.data.frameworks.has(offer.framework.id)) traceOffer(api, offer, outcome)
}
