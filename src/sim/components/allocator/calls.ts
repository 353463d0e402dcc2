/**
 * Handles the master's calls to the allocator. Source: hierarchical.cpp. A handler does up to four things:
 * 1. It passes the call to the allocation algorithm (`#sim/allocator`), which changes `api.data.state`.
 * 2. It starts or cancels the timers of the decline filters that the algorithm has set or dropped.
 * 3. It marks what has changed, and `onCall` writes that to the trace for the UI: one DRF share (`markShareChanged`),
 *    the DRF order (`sortersChanged`), or all shares and the order (`markAllSharesChanged`).
 * 4. It dispatches an allocation run if the algorithm's function returned true (`needsRun`).
 */
import { AGENT_CAPABILITIES } from '../../allocator/tables.ts'
import { type MessageEvent, on } from '../../kernel/handlers.ts'
import type { AllocatorCalls } from '#model/messages/allocatorBodies.ts'
import { toResources } from '../resourceText.ts'
import type { Effect } from '../../kernel/definition.ts'
import * as agents from '../../allocator/agents.ts'
import * as frameworks from '../../allocator/frameworks.ts'
import { quantitiesOf } from '../../allocator/quantities.ts'
import { queueAgent, recover as startRecovery, updateWhitelist } from '../../allocator/queue.ts'
import { updateQuota, updateWeights } from '../../allocator/roles.ts'
import type { AllocatorApi } from './data.ts'
import { answerInverseOffer, dropInverseFilters, forgetInverseOffers, setUnavailability } from './maintenance.ts'
import { writeChangedSorters } from './sorters.ts'
import {
  cancelAgentFilterTimers,
  cancelFilterTimers,
  removeFrameworkFilterTimers,
  startFilterTimer,
} from './filterTimers.ts'
import { markShareChanged, markAllSharesChanged, writeQuotas, writeShares, writeSuppressed } from './series.ts'
import { refuseMsOf } from '#model/filterDuration.ts'

type Call<Name extends keyof AllocatorCalls> = (api: AllocatorApi, body: AllocatorCalls[Name]) => void

/** Wraps a handler, so that its changes are written to the trace. */
function onCall<Name extends keyof AllocatorCalls>(name: Name, run: Call<Name>): Effect<AllocatorApi> {
  return on(name, (api: AllocatorApi, { body }: MessageEvent<Name, AllocatorCalls[Name]>) => {
    api.data.callsHandled += 1 // Invariant checks compare this with the number of calls that the master has sent.
    run(api, body)
    writeShares(api)
    // For speed, skip the quotas after the most frequent call: `recoverResources` for an offer that was not used.
    const returnsUnusedOffer = 'isAllocated' in body && !body.isAllocated
    if (!returnsUnusedOffer) writeQuotas(api)
    writeChangedSorters(api)
  })
}

function dispatchRunIf(api: AllocatorApi, needsRun: boolean): void {
  if (needsRun) api.sendEvent(api.id, { type: 'queued' })
}

type FrameworkUpdate = AllocatorCalls['updateFramework']

function infoOf({ frameworkInfo, suppressedRoles, offerConstraints = {} }: FrameworkUpdate): frameworks.FrameworkInfo {
  const { roles, capabilities } = frameworkInfo
  const minima = Object.entries(frameworkInfo.offerFilters ?? {}).map(([role, list]) => [role, list.map(quantitiesOf)])
  return { roles, suppressedRoles, capabilities, minAllocatable: Object.fromEntries(minima), offerConstraints }
}

function writeAllSuppressed(api: AllocatorApi, { frameworkId, frameworkInfo, suppressedRoles }: FrameworkUpdate): void {
  for (const role of frameworkInfo.roles) writeSuppressed(api, frameworkId, role, suppressedRoles.includes(role))
}

/**
 * After a failover, the algorithm ends its pause by itself once enough agents have been added. This lets the
 * allocator's state machine follow.
 */
function resumeMachineIfRecovered(api: AllocatorApi): void {
  const machineState = api.stateOf(api.id)
  const isMachinePaused = machineState === 'paused' || machineState === 'queuedPaused'
  if (!isMachinePaused || api.data.state.paused) return
  api.cancelTimer('allocatorRecoveryTimeout')
  api.sendEvent(api.id, { type: 'resumed' })
}

/** The algorithm refers to roles and agents by their rows in its tables. */
function roleNames(api: AllocatorApi, rows: Iterable<number> = []): readonly string[] {
  return [...rows].map((row) => api.data.state.roles[row]?.name ?? '')
}

function rolesOrAll(api: AllocatorApi, frameworkId: string, roles: readonly string[]): readonly string[] {
  return roles.length > 0 ? roles : roleNames(api, api.data.state.frameworkIndex.get(frameworkId)?.roles)
}

export const MASTER_CALL_EFFECTS = {
  addFramework: onCall('addFramework', (api, body) => {
    const { frameworkId, frameworkInfo, used, active } = body
    api.data.scenarioIdByFramework.set(frameworkId, frameworkInfo.name)
    const parts = used.map((part) => ({ ...part, resources: toResources(part.resources) }))
    const spec = { framework: frameworkId, ...infoOf(body), active, used: parts }
    const needsRun = frameworks.addFramework(api.data.state, spec)
    writeAllSuppressed(api, body)
    for (const role of frameworkInfo.roles) markShareChanged(api, role, frameworkId)
    api.data.sortersChanged = true
    dispatchRunIf(api, needsRun)
  }),

  removeFramework: onCall('removeFramework', (api, { frameworkId }) => {
    markAllSharesChanged(api) // Before the removal, so that this framework's share is marked too.
    frameworks.removeFramework(api.data.state, frameworkId)
    removeFrameworkFilterTimers(api, frameworkId)
    forgetInverseOffers(api, frameworkId)
  }),

  activateFramework: onCall('activateFramework', (api, { frameworkId }) => {
    api.data.sortersChanged = true
    dispatchRunIf(api, frameworks.activateFramework(api.data.state, frameworkId))
  }),

  deactivateFramework: onCall('deactivateFramework', (api, { frameworkId }) => {
    api.data.sortersChanged = true
    frameworks.deactivateFramework(api.data.state, frameworkId)
    cancelFilterTimers(api, frameworkId, () => true)
    dropInverseFilters(api, frameworkId)
  }),

  updateFramework: onCall('updateFramework', (api, body) => {
    const { frameworkId, frameworkInfo, suppressedRoles } = body
    const { state } = api.data
    const suppressedBefore = roleNames(api, state.frameworkIndex.get(frameworkId)?.suppressed)
    frameworks.updateFramework(state, frameworkId, infoOf(body))
    cancelFilterTimers(api, frameworkId, ({ role }) => {
      const isRevived = suppressedBefore.includes(role) && !suppressedRoles.includes(role)
      return isRevived || !frameworkInfo.roles.includes(role)
    })
    dropInverseFilters(api, frameworkId) // Mesos' reviveRoles does this even if no role is revived.
    writeAllSuppressed(api, body)
    markAllSharesChanged(api)
  }),

  addSlave: onCall('addSlave', (api, body) => {
    const { agent, slaveInfo, capabilities, total, used, unavailability } = body
    if (unavailability) setUnavailability(api, agent, unavailability)
    const needsRun = agents.addAgent(api.data.state, {
      agent,
      resources: toResources(total),
      hostname: slaveInfo.hostname,
      attributes: slaveInfo.attributes,
      domain: slaveInfo.domain ?? null,
      capabilities: AGENT_CAPABILITIES.filter((name) => capabilities.includes(name)),
      used: used.map((part) => ({
        framework: part.frameworkId,
        role: part.role,
        resources: toResources(part.resources),
      })),
    })
    if (used.length > 0) markAllSharesChanged(api) // Otherwise the next allocation run does it.
    resumeMachineIfRecovered(api)
    dispatchRunIf(api, needsRun)
  }),

  removeSlave: onCall('removeSlave', (api, { agent }) => {
    markAllSharesChanged(api)
    agents.removeAgent(api.data.state, agent)
    cancelAgentFilterTimers(api, agent)
    setUnavailability(api, agent, null)
  }),

  updateSlave: onCall('updateSlave', (api, { agent, slaveInfo, total }) => {
    const { state } = api.data
    const row = state.agents.index.get(agent)
    const oldAttributes = row === undefined ? {} : state.agents.attributes[row]
    const { hostname, attributes, domain = null } = slaveInfo
    const needsRun = agents.updateAgent(state, agent, { resources: toResources(total), hostname, attributes, domain })
    // Mesos drops an agent's filters when its attributes change: a framework may have declined because of them.
    if (JSON.stringify(oldAttributes) !== JSON.stringify(attributes)) cancelAgentFilterTimers(api, agent)
    markAllSharesChanged(api)
    dispatchRunIf(api, needsRun)
  }),

  activateSlave: onCall('activateSlave', (api, { agent }) => agents.setAgentActive(api.data.state, agent, true)),

  deactivateSlave: onCall('deactivateSlave', (api, { agent }) => agents.setAgentActive(api.data.state, agent, false)),

  recoverResources: onCall('recoverResources', (api, body) => {
    const { frameworkId, agent, role, resources, filters, isAllocated } = body
    const { filter } = frameworks.recoverResources(api.data.state, api.now, {
      framework: frameworkId,
      role,
      agent,
      resources: toResources(resources),
      refuseMs: filters ? refuseMsOf(filters) : 0,
      wasAllocated: isAllocated,
    })
    if (filter) startFilterTimer(api, filter, resources)
    markShareChanged(api, role, frameworkId)
  }),

  updateAllocation: onCall('updateAllocation', (api, body) => {
    const { frameworkId, agent, role, from, to } = body
    const held = { framework: frameworkId, role, agent }
    agents.updateAllocation(api.data.state, held, toResources(from), toResources(to))
  }),

  updateAvailable: onCall('updateAvailable', (api, { agent, from, to }) => {
    agents.updateAvailable(api.data.state, agent, toResources(from), toResources(to))
    markAllSharesChanged(api)
  }),

  transitionOfferedToAllocated: onCall('transitionOfferedToAllocated', (api, body) => {
    const { frameworkId, agent, role, resources } = body
    const held = { framework: frameworkId, agent, role, resources: toResources(resources) }
    frameworks.transitionOfferedToAllocated(api.data.state, held)
  }),

  suppressOffers: onCall('suppressOffers', (api, { frameworkId, roles }) => {
    frameworks.suppressOffers(api.data.state, frameworkId, roles)
    for (const role of rolesOrAll(api, frameworkId, roles)) writeSuppressed(api, frameworkId, role, true)
  }),

  reviveOffers: onCall('reviveOffers', (api, { frameworkId, roles }) => {
    const revivedRoles = rolesOrAll(api, frameworkId, roles)
    const needsRun = frameworks.reviveOffers(api.data.state, frameworkId, roles)
    cancelFilterTimers(api, frameworkId, ({ role }) => revivedRoles.includes(role))
    dropInverseFilters(api, frameworkId)
    for (const role of revivedRoles) writeSuppressed(api, frameworkId, role, false)
    dispatchRunIf(api, needsRun)
  }),

  /** Does nothing: the built-in allocator only logs the request. */
  requestResources: onCall('requestResources', () => undefined),

  updateQuota: onCall('updateQuota', (api, { role, guarantees, limits }) => {
    updateQuota(api.data.state, role, quantitiesOf(guarantees), quantitiesOf(limits))
  }),

  updateWeights: onCall('updateWeights', (api, { role, weight }) => {
    updateWeights(api.data.state, { [role]: weight })
    markAllSharesChanged(api)
  }),

  updateWhitelist: onCall('updateWhitelist', (api, { hostnames }) => updateWhitelist(api.data.state, hostnames)),

  updateUnavailability: onCall('updateUnavailability', (api, { agent, unavailability }) => {
    const { state } = api.data
    setUnavailability(api, agent, unavailability)
    const row = state.agents.index.get(agent)
    if (row !== undefined) dispatchRunIf(api, queueAgent(state, row, 'updateUnavailability'))
  }),

  updateInverseOffer: onCall('updateInverseOffer', (api, { frameworkId, agent, status, filters }) => {
    const hasFrameworkAnswered = status !== undefined
    const refuseMs = hasFrameworkAnswered ? refuseMsOf(filters ?? {}) : 0
    answerInverseOffer(api, frameworkId, agent, refuseMs)
  }),
}

/** Pauses the allocator after a failover with quota, until most agents have re-registered or a timeout has passed. */
export const recover = onCall('recover', (api, { expectedAgents }) => {
  const { allocatorAgentRecoveryFactor, allocatorRecoveryTimeoutMs } = api.scenario.master
  if (!startRecovery(api.data.state, expectedAgents, allocatorAgentRecoveryFactor)) return
  api.startTimer('allocatorRecoveryTimeout', allocatorRecoveryTimeoutMs)
  api.sendEvent(api.id, { type: 'paused' })
})
