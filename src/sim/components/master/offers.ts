/**
 * Creates offers from the resources that the allocator grants, and ends them. The life of an offer:
 * 1. `offerCallback` creates the master's record of the offer, and starts its state machine (`machines/offer.ts`).
 * 2. `endOffer` or the offer's timeout sends that machine an event, such as `decline`.
 * 3. The machine runs one of `OFFER_EFFECTS`, which calls `removeOffer`.
 *
 * For the UI, each offer has a time series in the trace (the run's recording): 1 while it is outstanding, then 0.
 *
 * A run may make millions of offers. So this file avoids temporary objects, and uses `api.bulk`, which identifies a
 * machine or a series by a prefix and a number instead of hashing its name.
 *
 * Source: master.cpp, offer, decline, rescindOffer, discardOffer, offerTimeout.
 */
import { addToWindow, nextNumber, removeFromWindow } from '#base/window.ts'
import type { MessageBodies } from '#model/messages/bodies.ts'
import type { Filters, Offer } from '#model/messages/objects.ts'
import { offerSeries, type OfferEnd, type OfferPoint } from '#model/trace/series.ts'
import type { SimEvent, Effect } from '../../kernel/definition.ts'
import type { Received } from '../../kernel/handlers.ts'
import { toResources } from '../resourceText.ts'
import type { AgentRecord, FrameworkRecord, MasterApi, OfferRecord } from './data.ts'
import { isActive, isAgentActive } from './lookUp.ts'
import { callAllocator } from './calls.ts'
import { unavailabilityOf } from './schedule.ts'
import { sendOffers } from './frameworkMessages.ts'
import { removeOfferFromAgent, findOffer, addOfferToAgent } from './offerIndex.ts'
import { recordChangedAgents } from './series.ts'

/** Sends the allocator's grants for one framework in one message, with one offer for each role and agent. */
export function offerCallback(api: MasterApi, event: Received<'master', 'offerCallback'>): void {
  const { data } = api
  data.callbacksHandled += 1 // Tells `invariants.ts` whether the master has caught up with the allocator.
  const { frameworkId, offers } = event.body
  const framework = data.frameworks.get(frameworkId)
  const activeFramework = framework && isActive(api, framework) ? framework : null
  const offersToSend: Offer[] = []
  let allocationInfo = { role: '' }
  let index = 0
  for (const { agent: name, role, resources } of offers) {
    const agent = findOfferedAgent(api, index, name)
    index += 1
    if (activeFramework && agent && isAgentActive(api, agent)) {
      if (allocationInfo.role !== role) allocationInfo = { role } // Consecutive offers of a role share one object.
      offersToSend.push(makeOffer(api, activeFramework, agent, allocationInfo, resources))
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
  const keepsArrayDense = index <= data.lastOfferedAgents.length
  if (agent && keepsArrayDense) data.lastOfferedAgents[index] = agent
  return agent
}

function makeOffer(
  api: MasterApi,
  framework: FrameworkRecord,
  agent: AgentRecord,
  allocationInfo: Offer['allocationInfo'],
  resourcesText: string,
): Offer {
  const { data } = api
  const { role } = allocationInfo
  // `data.offers` is a sliding window: a list indexed by offer number, which drops ended offers from its front.
  const number = nextNumber(data.offers)
  const key = `O${number}`
  const id = `${data.info.id}-${key}`
  const resources = toResources(resourcesText)
  const record: OfferRecord = { id, key, number, framework, agent, role, resources, resourcesText, machine: null }
  addToWindow(data.offers, record)
  framework.offerCount += 1
  addOfferToAgent(agent, record)
  if (api.recordsSeries) data.changedAgents.add(agent.id)
  record.machine = api.bulk.spawn('master/offer', /* id prefix */ 'master/offer:O', number, /* input */ id)
  if (api.recordsSeries) api.recordPoint(seriesIdOf(api, record), 1, pointOf(record))
  return messageOf(api, record, allocationInfo)
}

/** Interns the name of an offer's series, such as `offer/O7`. A master before a failover may have interned it. */
function seriesIdOf({ bulk }: MasterApi, { number, key }: OfferRecord): number {
  return bulk.findNameId('offer/O', number) ?? bulk.addName('offer/O', number, offerSeries(key))
}

const NO_EXECUTORS: readonly string[] = []

/** The offer as it is sent to the framework, with its unavailability if maintenance is planned. */
function messageOf(api: MasterApi, offer: OfferRecord, allocationInfo: Offer['allocationInfo']): Offer {
  const { id, framework, agent, resourcesText: resources } = offer
  const { attributes, domain, name: hostname, id: slaveId, executors } = agent
  const frameworkId = framework.id
  const frameworkExecutors = executors.size === 0 ? undefined : executors.get(frameworkId)
  const executorIds = frameworkExecutors === undefined ? NO_EXECUTORS : [...frameworkExecutors.keys()]
  const message = domain
    ? { id, frameworkId, slaveId, hostname, resources, attributes, domain, executorIds, allocationInfo }
    : { id, frameworkId, slaveId, hostname, resources, attributes, executorIds, allocationInfo }
  const isMaintenancePlanned = api.data.maintenanceByHost.size > 0
  return isMaintenancePlanned ? { ...message, ...unavailabilityOf(api, hostname) } : message
}

function pointOf({ key, framework, role, agent, resourcesText }: OfferRecord): OfferPoint {
  return { offer: key, framework: framework.name, role, agent: agent.name, resources: resourcesText }
}

/** Entry action of OUTSTANDING; `event.body` is the machine's input, the offer's id. Applies `--offer_timeout`. */
function armOfferTimeout(api: MasterApi, event: SimEvent): void {
  const { offerTimeoutMs } = api.scenario.master
  if (offerTimeoutMs !== null) api.startTimer('offerTimeout', offerTimeoutMs, { type: 'offerTimeout', id: event.body })
}

/** Writes the last point of an offer's series. `used` is the total of the ACCEPT, even if that has several offers. */
export function recordOfferEnd(api: MasterApi, offer: OfferRecord, how: Pick<OfferPoint, 'end' | 'used'>): void {
  if (!api.recordsSeries || !api.data.frameworks.has(offer.framework.id)) return
  api.recordPoint(seriesIdOf(api, offer), 0, { ...pointOf(offer), ...how })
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

type EndEvent = 'accept' | 'decline' | 'discard' | 'rescind'

/** Sends the event `type` to the offer's state machine, which at once runs the matching one of `OFFER_EFFECTS`. */
export function endOffer(api: MasterApi, offer: OfferRecord, type: EndEvent, filters?: Filters): void {
  if (offer.machine) api.bulk.step(offer.machine, { type, filters, offer })
}

/** Builds the machine's action for an event that `endOffer` sends. */
function endEffect(end: OfferEnd): Effect<MasterApi> {
  return (api, event) => removeOffer(api, event['offer'] as OfferRecord, end, event['filters'] as Filters | undefined)
}

/** The machine's action for the timer of `armOfferTimeout`. */
function endAtTimeout(api: MasterApi, event: SimEvent): void {
  const offer = findOffer(api.data, event['id'] as string)
  if (offer) removeOffer(api, offer, 'rescinded')
  recordChangedAgents(api)
}

/**
 * Removes an offer from the master's data. For an accepted offer, releasing resources and recording the end are left to
 * the handler of ACCEPT, because only that handler knows which resources were used.
 */
function removeOffer(api: MasterApi, offer: OfferRecord, end: OfferEnd, filters?: Filters): void {
  const { data } = api
  const { framework, agent, machine } = offer
  if (end !== 'accepted') recoverResources(api, offer, filters)
  const hasScheduler = framework.pid !== '' // After a master failover, the pid is empty until the scheduler subscribes.
  if (end === 'rescinded' && hasScheduler && data.frameworks.has(framework.id))
    api.send(framework.pid, framework.v1 ? 'RESCIND' : 'RescindResourceOfferMessage', { offerId: offer.id })
  removeFromWindow(data.offers, offer.number)
  framework.offerCount -= 1
  removeOfferFromAgent(agent, offer)
  if (api.recordsSeries) data.changedAgents.add(agent.id)
  if (end !== 'accepted') recordOfferEnd(api, offer, { end })
  if (machine) api.bulk.remove(machine)
}

export const OFFER_EFFECTS = {
  armOfferTimeout,
  endAccepted: endEffect('accepted'),
  endDeclined: endEffect('declined'),
  endDiscarded: endEffect('discarded'),
  endRescinded: endEffect('rescinded'),
  endAtTimeout,
}

/** Handles a scheduler's DECLINE call. */
export function DECLINE(api: MasterApi, _caller: FrameworkRecord, body: MessageBodies['DECLINE']): void {
  const { offerIds, filters } = body
  for (const id of offerIds) {
    const offer = findOffer(api.data, id)
    if (offer) endOffer(api, offer, 'decline', filters)
  }
}
