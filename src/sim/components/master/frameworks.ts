/**
 * Implements the actions (effects) of the master's per-framework state machine (`machines/framework.ts`): registration,
 * disconnection, failover and removal. Source: master.cpp, addFramework, failoverFramework, _exited, disconnect,
 * deactivate, removeFramework. A function with a capitalised name handles the Mesos message of that name.
 */
import type { SimEvent, Effects } from '../../kernel/definition.ts'
import { ownRecord } from '../define.ts'
import { type Received, on } from '../../kernel/handlers.ts'
import type { FrameworkRecord, MasterApi } from './data.ts'
import { usageByRole, removeExecutorsOf } from './usage.ts'
import { frameworkMachineId } from './lookUp.ts'
import { callAllocator } from './calls.ts'
import { removeInverseOffersOf } from './maintenance.ts'
import { endOffer } from './offers.ts'
import { removeTasksOf, dropOldest } from './tasks.ts'
import { HEARTBEAT_MS, sendFrameworkError, sendRegistered } from './frameworkMessages.ts'
import { offersOf } from './offerIndex.ts'
import { recordChangedAgents } from './series.ts'

/** The framework whose state machine is running the current action. */
const currentFramework = (api: MasterApi): FrameworkRecord => ownRecord(api, api.data.frameworks)

/** Stores the properties of the framework's new subscription. */
function storeSubscription(api: MasterApi, event: Received<'master', 'SUBSCRIBE'>): void {
  const framework = currentFramework(api)
  const { frameworkInfo, suppressedRoles, offerConstraints = null } = event.body
  framework.info = frameworkInfo
  framework.reregisteredAt = api.now
  framework.suppressed = suppressedRoles
  framework.constraints = offerConstraints
}

/** Stores the sender as the framework's scheduler, and links to the sender. */
function storeAddress(api: MasterApi, event: SimEvent): void {
  const framework = currentFramework(api)
  const { frameworkIdsByPid } = api.data
  if (framework.pid !== '' && framework.pid !== event.from) {
    api.unlink(framework.pid)
    frameworkIdsByPid.delete(framework.pid)
  }
  framework.pid = event.from ?? ''
  framework.v1 = event['v1'] === true
  frameworkIdsByPid.set(framework.pid, framework.id)
  if (framework.v1) api.linkStream(framework.pid)
  else api.link(framework.pid)
}

function addToAllocator(api: MasterApi, framework: FrameworkRecord, active: boolean): void {
  const { id, info } = framework
  const used: { agent: string; role: string; resources: string }[] = []
  for (const agent of api.data.agents.values()) {
    if (!agent.used.has(id)) continue
    for (const { role, resources } of usageByRole(agent, id)) used.push({ agent: agent.name, role, resources })
  }
  callAllocator(api, 'addFramework', {
    frameworkId: id,
    frameworkInfo: info,
    used,
    active,
    ...offerSettings(framework),
  })
}

/** Suppressed roles and constraints for the allocator, the latter omitted if there are none. */
function offerSettings({ suppressed: suppressedRoles, constraints: offerConstraints }: FrameworkRecord) {
  return offerConstraints === null ? { suppressedRoles } : { suppressedRoles, offerConstraints }
}

/**
 * Sends the framework's properties to the allocator, and rescinds offers of roles that it has left. Source: master.cpp,
 * updateFramework.
 */
export function updateInAllocator(api: MasterApi, framework: FrameworkRecord): void {
  const { id, info } = framework
  callAllocator(api, 'updateFramework', { frameworkId: id, frameworkInfo: info, ...offerSettings(framework) })
  for (const offer of offersOf(api.data, framework))
    if (!info.roles.includes(offer.role)) endOffer(api, offer, 'rescind')
}

/** Sends a v1 scheduler a heartbeat, right after SUBSCRIBED and then every 15 s. Source: framework.cpp, heartbeat. */
function heartbeat(api: MasterApi): void {
  api.send(currentFramework(api).pid, 'HEARTBEAT', {})
  api.startTimer('heartbeat', HEARTBEAT_MS, { type: 'heartbeat' }, { isBackground: true })
}

/** Sends the scheduler's address to the agents, which then resend pending updates. Source: master.cpp, _subscribe. */
export function updateOnAgents(api: MasterApi, { id, pid, info, v1 }: FrameworkRecord): void {
  const body = { frameworkId: id, pid: v1 ? '' : pid, frameworkInfo: info } // An HTTP scheduler has no pid.
  for (const agent of api.data.agents.values()) api.send(agent.name, 'UpdateFrameworkMessage', body)
}

function endOffers(api: MasterApi, type: 'rescind' | 'discard'): void {
  for (const offer of offersOf(api.data, currentFramework(api))) endOffer(api, offer, type)
  removeInverseOffersOf(api, currentFramework(api), type === 'rescind')
}

/**
 * Removes a framework: every agent shuts it down, and its tasks are recorded as TASK_KILLED without an update. A v1
 * scheduler's stream is closed. Source: removeFramework.
 */
function removeFramework(api: MasterApi): void {
  const { data } = api
  const framework = currentFramework(api)
  api.cancelTimer('heartbeat')
  for (const agent of data.agents.values())
    api.send(agent.name, 'ShutdownFrameworkMessage', { frameworkId: framework.id })
  removeTasksOf(api, framework)
  for (const agent of data.agents.values()) removeExecutorsOf(api, agent, framework.id)
  callAllocator(api, 'pause', {})
  callAllocator(api, 'removeFramework', { frameworkId: framework.id })
  callAllocator(api, 'resume', {})
  if (framework.pid !== '') {
    api.unlink(framework.pid)
    data.frameworkIdsByPid.delete(framework.pid)
    if (framework.v1) api.hangUp(framework.pid)
  }
  data.frameworks.delete(framework.id)
  framework.unregisteredAt = api.now
  // The most recently removed frameworks are kept, so that they cannot subscribe again.
  data.completedFrameworks.set(framework.id, framework)
  dropOldest(data.completedFrameworks, api.scenario.master.maxCompletedFrameworks)
  recordChangedAgents(api)
}

export function TEARDOWN(api: MasterApi, framework: FrameworkRecord): void {
  api.sendEvent(frameworkMachineId(framework), { type: 'remove' })
}

/** The state machine ignores this if the framework is disconnected. Source: master.cpp, deactivateFramework. */
export function DeactivateFrameworkMessage(
  api: MasterApi,
  event: Received<'master', 'DeactivateFrameworkMessage'>,
): void {
  const { frameworkId } = event.body
  const framework = api.data.frameworks.get(frameworkId)
  if (framework && framework.pid === event.from) api.sendEvent(frameworkMachineId(framework), event)
}

export const FRAMEWORK_EFFECTS = {
  /** Adds a new framework to the allocator, which then visits all agents. */
  addActive: (api) => addToAllocator(api, currentFramework(api), /* active */ true),
  /** Adds a framework known only from its tasks. It gets no offers before it subscribes, and has no failover timer. */
  addRecovered: (api) => addToAllocator(api, currentFramework(api), /* active */ false),
  storeSubscription: on('SUBSCRIBE', storeSubscription),
  storeAddress,
  /** Updates a known framework that subscribes. Called before the old scheduler is notified that it was taken over. */
  updateSubscription: on('SUBSCRIBE', (api, event: Received<'master', 'SUBSCRIBE'>) => {
    storeSubscription(api, event)
    updateInAllocator(api, currentFramework(api))
  }),
  /** Activates the framework in the allocator, so that it gets offers at once. */
  activate: (api) => callAllocator(api, 'activateFramework', { frameworkId: currentFramework(api).id }),
  deactivate: (api) => callAllocator(api, 'deactivateFramework', { frameworkId: currentFramework(api).id }),
  answerRegistered: (api) => {
    const framework = currentFramework(api)
    sendRegistered(api, framework, /* isReregistration */ false)
    if (framework.v1) heartbeat(api)
  },
  answerReregistered: (api) => sendRegistered(api, currentFramework(api), /* isReregistration */ true),
  updateOnAgents: (api) => updateOnAgents(api, currentFramework(api)),
  /** Notifies the old scheduler that it was taken over, unless it is a v0 driver at the new one's address. */
  notifyOldScheduler: (api, event) => {
    const { pid, v1 } = currentFramework(api)
    if (pid !== '' && (v1 || pid !== event.from)) sendFrameworkError(api, pid, v1, 'Framework failed over')
  },
  /** Refuses a scheduler that subscribes from another address without taking over. */
  refuseNewcomer: (api, event) => sendFrameworkError(api, event.from ?? '', /* v1 */ false, 'Framework failed over'),
  refuseDisconnected: (api) => {
    const { pid, v1 } = currentFramework(api)
    if (v1) api.send(pid, '403', { message: 'Framework is not subscribed' })
    else sendFrameworkError(api, pid, v1, 'Framework disconnected')
  },
  /** Notifies a disconnected v0 framework over the broken link, as Mesos does. */
  onDisconnected: (api) => {
    const { pid, v1 } = currentFramework(api)
    api.cancelTimer('heartbeat')
    api.data.frameworkIdsByPid.delete(pid)
    if (!v1) sendFrameworkError(api, pid, v1, 'Framework disconnected')
  },
  rescindOffers: (api) => endOffers(api, 'rescind'),
  /** Does not notify the framework: the new scheduler never received the offers. */
  discardOffers: (api) => endOffers(api, 'discard'),
  removeFramework,
  heartbeat,
} satisfies Effects<MasterApi>
