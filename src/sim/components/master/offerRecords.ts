/**
 * Adds offers to the master's data and removes them, and describes them for schedulers and for the trace (the recording
 * that the UI shows). A run may make millions of offers, so this file avoids temporary objects. It also uses
 * `api.bulk`, which takes a name such as `offer/O7` as a prefix and a number, so that the text need not be hashed.
 */
import { addToWindow, nextNumber, removeFromWindow } from '#base/window.ts'
import type { Offer } from '#model/messages/objects.ts'
import { offerSeries, type OfferPoint } from '#model/trace/series.ts'
import { toResources } from '../resourceText.ts'
import type { AgentRecord, FrameworkRecord, MasterApi, OfferRecord } from './data.ts'
import { addOfferToAgent, removeOfferFromAgent } from './offerIndex.ts'
import { unavailabilityOf } from './schedule.ts'

const MACHINE_ID_PREFIX = 'master/offer:O'
const SERIES_PREFIX = 'offer/O'

/** Also starts the offer's state machine. `data.offers` is a sliding window: a list indexed by offer number. */
export function addOfferRecord(
  api: MasterApi,
  framework: FrameworkRecord,
  agent: AgentRecord,
  role: string,
  resourcesText: string,
): OfferRecord {
  const { data } = api
  const number = nextNumber(data.offers)
  const key = `O${number}`
  const id = `${data.info.id}-${key}`
  const resources = toResources(resourcesText)
  const offer: OfferRecord = { id, key, number, framework, agent, role, resources, resourcesText, machine: null }
  addToWindow(data.offers, offer)
  framework.offerCount += 1
  addOfferToAgent(agent, offer)
  if (api.recordsSeries) data.changedAgents.add(agent.id)
  offer.machine = api.bulk.spawn('master/offer', MACHINE_ID_PREFIX, number, /* input */ id)
  if (api.recordsSeries) traceOffer(api, offer)
  return offer
}

export function removeOfferRecord(api: MasterApi, offer: OfferRecord): void {
  removeFromWindow(api.data.offers, offer.number)
  offer.framework.offerCount -= 1
  removeOfferFromAgent(offer.agent, offer)
  if (api.recordsSeries) api.data.changedAgents.add(offer.agent.id)
}

/** How an offer ended, and which resources its ACCEPT used. An ACCEPT of several offers gives each the total. */
export type OfferOutcome = Pick<OfferPoint, 'end' | 'used'>

/** Writes a point of the offer's time series: 1 while the offer is outstanding and 0 once it has an outcome. */
export function traceOffer(api: MasterApi, offer: OfferRecord, outcome?: OfferOutcome): void {
  const { number, key, framework, role, agent, resourcesText: resources } = offer
  // Numbers start again after a failover, so an earlier master may have added the name of the series.
  const series = api.bulk.findNameId(SERIES_PREFIX, number) ?? api.bulk.addName(SERIES_PREFIX, number, offerSeries(key))
  const point: OfferPoint = { offer: key, framework: framework.name, role, agent: agent.name, resources }
  if (outcome) api.recordPoint(series, 0, { ...point, ...outcome })
  else api.recordPoint(series, 1, point)
}

const NO_EXECUTORS: readonly string[] = []

/** The offer as it is sent to the scheduler. */
export function offerMessage(api: MasterApi, offer: OfferRecord, allocationInfo: Offer['allocationInfo']): Offer {
  const { id, framework, agent, resourcesText: resources } = offer
  const { attributes, domain, name: hostname, id: slaveId, executors } = agent
  const frameworkId = framework.id
  const frameworkExecutors = executors.size === 0 ? undefined : executors.get(frameworkId)
  const executorIds = frameworkExecutors === undefined ? NO_EXECUTORS : [...frameworkExecutors.keys()]
  // The two literals differ only in `domain`. A spread would allocate a second object.
  const message = domain
    ? { id, frameworkId, slaveId, hostname, resources, attributes, domain, executorIds, allocationInfo }
    : { id, frameworkId, slaveId, hostname, resources, attributes, executorIds, allocationInfo }
  const isMaintenancePlanned = api.data.maintenanceByHost.size > 0
  return isMaintenancePlanned ? { ...message, ...unavailabilityOf(api, hostname) } : message
}
