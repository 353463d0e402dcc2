/**
 * Maintenance: the schedule of machines that will be down, and inverse offers, which ask frameworks to leave them. A
 * machine is identified by its agent's name; only `agentMachineId` means a state machine. Source: http.cpp,
 * ___updateMaintenanceSchedule, _startMaintenance, _stopMaintenance; master.cpp, updateUnavailability, inverseOffer,
 * acceptInverseOffers, declineInverseOffers, removeInverseOffer.
 */
import { skipNumber } from '#base/window.ts'
import { evolve } from '#model/dialects.ts'
import type { MessageBodies } from '#model/messages/bodies.ts'
import type { InverseOffer } from '#model/messages/objects.ts'
import type { SimEvent } from '../../kernel/definition.ts'
import type { Received } from '../../kernel/handlers.ts'
import type { AgentRecord, FrameworkRecord, InverseOfferRecord, MasterApi } from './data.ts'
import { agentMachineId, isActive, isAgentActive } from './lookUp.ts'
import { callAllocator } from './calls.ts'
import { endOffer } from './offers.ts'
import type { MachineRecord } from './registry.ts'
import { unavailability } from './schedule.ts'
import { offersOn } from './offerIndex.ts'

/** Shuts the agent down and returns true if its machine is in the mode DOWN. Source: master.cpp, _registerSlave. */
export function rejectIfDown(api: MasterApi, agent: string): boolean {
  if (api.data.maintenanceByHost.get(agent)?.mode !== 'DOWN') return false
  api.send(agent, 'ShutdownMessage', { message: 'Machine is `DOWN`' })
  return true
}

/** Called when the change is written to the registry. */
export function machineChanged(api: MasterApi, name: string, machine: MachineRecord | null): void {
  const { data } = api
  const agent = data.agentsByName.get(name)
  if (machine) data.maintenanceByHost.set(name, machine)
  else data.maintenanceByHost.delete(name)
  if (!agent) return
  if (machine?.mode === 'DOWN') return void api.sendEvent(agentMachineId(agent), { type: 'machineDown' })
  rescindAllOn(api, agent)
  callAllocator(api, 'updateUnavailability', { agent: name, unavailability: machine && unavailability(machine) })
}

/** Handles a callback of the allocator with the inverse offers for one framework, and sends them in one message. */
export function inverseOfferCallback(api: MasterApi, event: Received<'master', 'inverseOfferCallback'>): void {
  const { data } = api
  data.callbacksHandled += 1 // Tells `invariants.ts` whether the master has caught up with the allocator.
  const { frameworkId, agents } = event.body
  const framework = data.frameworks.get(frameworkId)
  if (!framework || !isActive(api, framework)) return
  const offers: InverseOffer[] = []
  const pids: string[] = []
  for (const { agent: name, unavailability: window } of agents) {
    const agent = data.agentsByName.get(name)
    if (!agent || !isAgentActive(api, agent) || !data.maintenanceByHost.has(name)) continue
    const { id } = addInverseOffer(api, framework, agent)
    offers.push({ id, frameworkId, slaveId: agent.id, unavailability: window })
    pids.push(name)
  }
  if (offers.length === 0) return
  if (framework.v1) api.send(framework.pid, 'INVERSE_OFFERS', { inverseOffers: evolve(offers) })
  else api.send(framework.pid, 'InverseOffersMessage', { inverseOffers: offers, pids })
}

/** Creates an inverse offer. Offers and inverse offers share one sequence of numbers. */
function addInverseOffer(api: MasterApi, framework: FrameworkRecord, agent: AgentRecord): InverseOfferRecord {
  const { data, scenario } = api
  const key = `O${skipNumber(data.offers)}`
  const record = { id: `${data.info.id}-${key}`, key, framework, agent }
  data.inverseOffers.set(record.id, record)
  const { offerTimeoutMs } = scenario.master
  if (offerTimeoutMs !== null)
    api.startTimer(timerName(record), offerTimeoutMs, { type: 'inverseOfferTimeout', inverseOfferId: record.id })
  return record
}

function timerName({ key }: InverseOfferRecord): string {
  return `offerTimeout/${key}`
}

function removeInverseOffer(api: MasterApi, record: InverseOfferRecord): void {
  api.data.inverseOffers.delete(record.id)
  api.cancelTimer(timerName(record))
}

function rescind(api: MasterApi, record: InverseOfferRecord, notify = true): void {
  const { framework, agent } = record
  if (agent.registered) callAllocator(api, 'updateInverseOffer', { frameworkId: framework.id, agent: agent.name })
  removeInverseOffer(api, record)
  const name = framework.v1 ? 'RESCIND_INVERSE_OFFER' : 'RescindInverseOfferMessage'
  if (notify && framework.pid !== '') api.send(framework.pid, name, { inverseOfferId: record.id })
}

export function inverseOfferTimeout(api: MasterApi, event: SimEvent): void {
  const record = api.data.inverseOffers.get(event['inverseOfferId'] as string)
  if (record) rescind(api, record)
}

/** Rescinds an agent's offers, whose resources are released, and its inverse offers. */
export function rescindAllOn(api: MasterApi, agent: AgentRecord): void {
  for (const offer of offersOn(agent)) endOffer(api, offer, 'rescind')
  for (const record of api.data.inverseOffers.values()) if (record.agent === agent) rescind(api, record)
}

/** Removes a framework's inverse offers. `notify`: whether the framework is told that they are rescinded. */
export function removeInverseOffersOf(api: MasterApi, framework: FrameworkRecord, notify: boolean): void {
  for (const record of api.data.inverseOffers.values()) if (record.framework === framework) rescind(api, record, notify)
}

type Answer = MessageBodies['ACCEPT_INVERSE_OFFERS' | 'DECLINE_INVERSE_OFFERS']

/** Records the answer to inverse offers. It changes no resources. */
export function answerInverseOffers(status: 'ACCEPT' | 'DECLINE') {
  return (api: MasterApi, caller: FrameworkRecord, { inverseOfferIds, filters }: Answer): void => {
    for (const id of inverseOfferIds) {
      const record = api.data.inverseOffers.get(id)
      if (record?.framework !== caller) continue
      callAllocator(api, 'updateInverseOffer', { frameworkId: caller.id, agent: record.agent.name, status, filters })
      removeInverseOffer(api, record)
    }
  }
}
