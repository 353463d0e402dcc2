/**
 * Start of a master: it waits until the session of the previous leader has expired, creates its id, reads the registry,
 * and leads. Agents of the registry have ten minutes by default to re-register; quotas and weights apply at once.
 * Source: master.cpp, initialize, _recover, recoveredSlavesTimeout, _doRegistryGc; master/contender/zookeeper.cpp.
 */
import { nextInt } from '#base/rng.ts'
import { formatResources } from '#model/resources.ts'
import type { SimEvent } from '../../kernel/definition.ts'
import type { Received } from '../../kernel/handlers.ts'
import type { MasterApi, LeaderSession } from './data.ts'
import { agentMachineId } from './lookUp.ts'
import { spawnAgent } from './agents.ts'
import { callAllocator } from './calls.ts'
import { writeRegistry, registryOf } from './registrar.ts'
import type { Registry } from './registry.ts'
import { isV1 } from './subscribe.ts'

const REGISTRY_FETCH_RANGE_MS = [0, 1] as const

/** Time until the session of the last leader expires, ms. */
function sessionLeftMs({ data, scenario, now }: MasterApi): number {
  const { detector, zkSessionTimeoutMs } = scenario.master
  const { diedAt } = data.session
  return detector === 'standalone' || diedAt === null ? 0 : Math.max(0, diedAt + zkSessionTimeoutMs - now)
}

/**
 * Starts the timer that stands for reading the registry. While the last leader's session still exists, the master must
 * wait instead: `outranked` makes its state machine run `awaitSessionExpiry`, and `elected` then brings it back here.
 */
export function readRegistry(api: MasterApi): void {
  // The disk stands in for ZooKeeper: all masters share the session object on it, and so see when the last one died.
  api.disk['session'] ??= api.data.session
  api.data.session = api.disk['session'] as LeaderSession
  if (sessionLeftMs(api) > 0) return void api.sendEvent(api.id, { type: 'outranked' })
  api.data.info = { ...api.data.info, id: api.uuid() }
  api.data.startedAt = api.now
  api.startTimer('registryFetch', nextInt(api.rng, ...REGISTRY_FETCH_RANGE_MS), { type: 'registryRead' })
}

export function awaitSessionExpiry(api: MasterApi): void {
  api.startTimer('zkSessionTimeout', sessionLeftMs(api), { type: 'elected' })
}

/** Answers 503 to a v1 scheduler, which then tries again. v0 messages are ignored. */
export function replyUnavailable(api: MasterApi, event: Received<'master', 'SUBSCRIBE'>): void {
  if (isV1(event)) api.send(event.from ?? '', '503', { message: 'Master has not finished recovery' })
}

/**
 * Redirects a v1 scheduler to the leader that ZooKeeper still names. It had the same address, so the scheduler returns
 * here. Source: master/http.cpp, redirect.
 */
export function redirect(api: MasterApi, event: Received<'master', 'SUBSCRIBE'>): void {
  if (isV1(event)) api.send(event.from ?? '', '307', {})
}

export function startLeading(api: MasterApi): void {
  const registry = registryOf(api)
  recoverSettings(api, registry)
  recoverAgents(api, registry)
  scheduleRegistryGc(api)
}

/** Ends the master after a fatal error. Its ZooKeeper session remains until it expires. Source: master.cpp, fail. */
export function exitFatally(api: MasterApi): void {
  api.data.session.diedAt = api.now
  api.endProcess('master')
}

function scheduleRegistryGc(api: MasterApi): void {
  const { registryGcIntervalMs } = api.scenario.master
  api.startTimer('registryGcInterval', registryGcIntervalMs, { type: 'registryGcInterval' }, { isBackground: true })
}

/** Prunes the registry's unreachable and gone agents by age and count. Source: master.cpp, _doRegistryGc. */
export function registryGcInterval(api: MasterApi): void {
  const { unreachable, gone } = registryOf(api)
  const slaveIds = [...agentsToPrune(api, unreachable), ...agentsToPrune(api, gone)]
  if (slaveIds.length > 0) writeRegistry(api, { kind: 'prune', slaveIds })
  scheduleRegistryGc(api)
}

/** Ids of the agents to remove from a list, the oldest first. */
function agentsToPrune(api: MasterApi, formerAgents: Registry['gone']): string[] {
  const { registryMaxAgentAgeMs, registryMaxAgentCount } = api.scenario.master
  const byAge = Object.entries(formerAgents).sort(([, a], [, b]) => a.atMs - b.atMs)
  const surplus = byAge.length - registryMaxAgentCount
  return byAge.flatMap(([id, { atMs }], i) => (i < surplus || api.now - atMs > registryMaxAgentAgeMs ? [id] : []))
}

/**
 * Restores weights and quotas from the registry. The scenario supplies those of roles without an entry; a removed quota
 * keeps an empty entry, so it does not return.
 */
function recoverSettings(api: MasterApi, registry: Registry): void {
  const { data, scenario } = api
  for (const [role, { weight, quota }] of Object.entries(scenario.roles)) {
    registry.weights[role] ??= weight
    if (quota)
      registry.quotas[role] ??= { guarantees: formatResources(quota.guarantees), limits: formatResources(quota.limits) }
  }
  for (const [role, weight] of Object.entries(registry.weights)) {
    data.weights.set(role, weight)
    if (weight !== 1) callAllocator(api, 'updateWeights', { role, weight })
  }
  for (const [role, quota] of Object.entries(registry.quotas)) {
    data.quotas.set(role, quota)
    callAllocator(api, 'updateQuota', { role, ...quota })
  }
  const { whitelist } = scenario.master
  if (whitelist) callAllocator(api, 'updateWhitelist', { hostnames: whitelist })
}

function recoverAgents(api: MasterApi, registry: Registry): void {
  const { data, scenario } = api
  const recovered = Object.entries(registry.agents)
  for (const [slaveId, { name, info }] of recovered) {
    data.recovered.set(slaveId, { name, info })
    recoverAgent(api, name, slaveId, 'recover')
  }
  for (const [slaveId, { name, atMs }] of Object.entries(registry.unreachable)) {
    data.unreachable.set(slaveId, { name, atMs })
    recoverAgent(api, name, slaveId, 'recoverUnreachable')
  }
  for (const [slaveId, { name }] of Object.entries(registry.gone)) {
    data.gone.add(slaveId)
    recoverAgent(api, name, slaveId, 'recoverGone')
  }
  for (const slaveId of Object.keys(registry.deactivated)) data.deactivated.add(slaveId)
  for (const [slaveId, drain] of Object.entries(registry.draining)) data.draining.set(slaveId, drain)
  for (const [agent, machine] of Object.entries(registry.machines)) data.maintenanceByHost.set(agent, machine)
  if (recovered.length === 0) return
  callAllocator(api, 'recover', { expectedAgents: recovered.length })
  const timeout = { type: 'recoveredAgentsTimeout', expected: recovered.length }
  api.startTimer('agentReregisterTimeout', scenario.master.agentReregisterTimeoutMs, timeout)
}

function recoverAgent(api: MasterApi, name: string, slaveId: string, type: string): void {
  const key = spawnAgent(api, name, slaveId)
  api.sendEvent(agentMachineId({ key }), { type })
}

/**
 * Marks agents that have not re-registered as unreachable, as fast as the rate limit permits. If too many agents are
 * missing, the master ends itself.
 */
export function recoveredAgentsTimeout(api: MasterApi, event: SimEvent): void {
  const { data, scenario } = api
  const expected = event['expected'] as number
  if (data.recovered.size > scenario.master.recoveryAgentRemovalLimit * expected) return exitFatally(api)
  for (const slaveId of data.recovered.keys())
    api.sendEvent(api.id, { type: 'markUnreachable', body: { slaveId, unlessReregistered: true } })
}
