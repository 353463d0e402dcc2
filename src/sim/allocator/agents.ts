/**
 * The master's calls to the allocator about agents. Source: hierarchical.cpp, addSlave, removeSlave, updateSlave.
 *
 * For speed, agents, roles and clients (a framework in one role) are row numbers in the parallel arrays of `state`.
 * A holding is what one client has been offered or uses on one agent.
 */
import { assert } from '#base/assert.ts'
import { sameJson } from '#base/json.ts'
import { type Resources, addResources, containsResources, equalResources, subtractResources } from '#model/resources.ts'
import { addAgentRow, changeClusterTotals, NO_HOLDING, removeAgentRow, setTotal } from './agentRows.ts'
import { ensureColumnsFor, joinResources, toAmounts } from './amounts.ts'
import { dropAgentFilters } from './filters.ts'
import { CHARGED, UNCHARGED, convertHeldResources, refreshFree, releaseHolding, holdLaunched } from './holdings.ts'
import { dropCandidate, queueAgent } from './queue.ts'
import {
  type AllocatorState,
  requireAgentRow,
  ensureClientRow,
  ensureFramework,
  requireFramework,
  ensureRoleRow,
} from './state.ts'
import { type AgentCapability, type AgentDomain, AGENT_CAPABILITIES } from './tables.ts'

export interface AgentUse {
  readonly framework: string
  readonly role: string
  readonly resources: Resources
}

export interface AgentSpec {
  readonly agent: string
  readonly resources: Resources
  /** Default: the agent's id. */
  readonly hostname?: string
  readonly attributes?: Readonly<Record<string, string>>
  readonly domain?: AgentDomain | null
  /** Default: all capabilities. */
  readonly capabilities?: readonly AgentCapability[]
  /** Resources that tasks on the agent use already, as a re-registering agent reports them. */
  readonly used?: readonly AgentUse[]
}

export type AgentUpdate = Partial<Omit<AgentSpec, 'agent' | 'used'>>

/**
 * Adds an active agent and queues it for the next allocation cycle. Returns true if the caller must schedule that
 * cycle, and false if one is scheduled already or the allocator is paused.
 */
export function addAgent(state: AllocatorState, spec: AgentSpec): boolean {
  assert(!state.agents.index.has(spec.agent), `the agent ${spec.agent} must not be added twice`)
  ensureColumnsFor(state, spec.resources) // The tables need a column for each resource name, such as `gpus`.
  const row = addAgentRow(state, spec.agent)
  const { hostname = spec.agent, attributes = {}, domain = null, capabilities = AGENT_CAPABILITIES } = spec
  setInfo(state, row, { hostname, attributes, domain, capabilities })
  setTotal(state, row, spec.resources)
  changeClusterTotals(state, row, /* factor */ 1)
  for (const use of spec.used ?? []) holdReportedUse(state, row, use)
  refreshFree(state, row)
  resumeIfRecovered(state)
  return queueAgent(state, row, 'addSlave')
}

function setInfo(state: AllocatorState, row: number, spec: Omit<AgentUpdate, 'resources'>): void {
  const { agents } = state
  if (spec.hostname !== undefined) agents.hostname[row] = spec.hostname
  if (spec.attributes !== undefined) agents.attributes[row] = spec.attributes
  if (spec.domain !== undefined) agents.domain[row] = spec.domain
  const domain = agents.domain[row] ?? null
  agents.remote[row] = Number(domain !== null && domain.region !== state.options.region)
  if (spec.capabilities === undefined) return
  agents.capabilities[row] = spec.capabilities
  agents.multiRole[row] = Number(spec.capabilities.includes('MULTI_ROLE'))
  agents.hierarchicalRole[row] = Number(spec.capabilities.includes('HIERARCHICAL_ROLE'))
}

function holdReportedUse(state: AllocatorState, row: number, use: AgentUse): void {
  const framework = ensureFramework(state, use.framework)
  const client = ensureClientRow(state, framework, ensureRoleRow(state, use.role))
  // After a failover, an agent may report a framework that has not been added again yet. Its resources are then
  // taken on the agent, but not charged to any DRF share.
  const charging = framework.isAdded ? CHARGED : UNCHARGED
  holdLaunched(state, row, client, toAmounts(state, use.resources), charging)
}

/** Ends the pause after a failover once enough agents have re-registered. Source: hierarchical.cpp, addSlave. */
function resumeIfRecovered(state: AllocatorState): void {
  if (!state.paused || state.expectedAgents === null || state.agents.index.size < state.expectedAgents) return
  state.expectedAgents = null
  state.paused = false
}

/** Removes an agent with all resources held on it and all filters on it. */
export function removeAgent(state: AllocatorState, agentId: string): void {
  const { agents } = state
  const row = requireAgentRow(state, agentId)
  while (agents.firstHolding[row] !== NO_HOLDING) releaseHolding(state, row, agents.firstHolding[row] as number)
  dropAgentFilters(state, row)
  changeClusterTotals(state, row, /* factor */ -1)
  dropCandidate(state, row) // Takes the agent out of the queued allocation cycle.
  removeAgentRow(state, row, agentId)
}

function isInfoChanged({ agents }: AllocatorState, row: number, update: AgentUpdate): boolean {
  const old = { hostname: agents.hostname[row], domain: agents.domain[row], capabilities: agents.capabilities[row] }
  const { hostname = old.hostname, domain = old.domain, capabilities = old.capabilities } = update
  if (hostname !== old.hostname) return true
  if (domain?.region !== old.domain?.region || domain?.zone !== old.domain?.zone) return true
  return AGENT_CAPABILITIES.some((name) => capabilities?.includes(name) !== old.capabilities?.includes(name))
}

/**
 * Replaces the given properties. The total may fall below the held resources; new attributes drop all filters on the
 * agent. If anything changed, the agent is queued for the next allocation cycle. Returns the same as `addAgent`.
 */
export function updateAgent(state: AllocatorState, agentId: string, update: AgentUpdate): boolean {
  const { agents } = state
  const row = requireAgentRow(state, agentId)
  const hasNewInfo = isInfoChanged(state, row, update)
  const hasNewAttributes = update.attributes !== undefined && !sameJson(agents.attributes[row], update.attributes)
  if (hasNewAttributes) dropAgentFilters(state, row)
  setInfo(state, row, update)
  const wasTotalReplaced = update.resources !== undefined && replaceTotal(state, row, update.resources)
  if (!hasNewInfo && !hasNewAttributes && !wasTotalReplaced) return false
  return queueAgent(state, row, 'updateSlave')
}

/** Returns whether the total has changed. */
function replaceTotal(state: AllocatorState, row: number, total: Resources): boolean {
  if (equalResources(total, state.agents.total[row] as Resources)) return false
  ensureColumnsFor(state, total)
  changeClusterTotals(state, row, /* factor */ -1)
  setTotal(state, row, total)
  changeClusterTotals(state, row, /* factor */ 1)
  refreshFree(state, row)
  return true
}

/** Sets whether an agent is offered. Totals, shares and filters of an inactive agent stay. */
export function setAgentActive(state: AllocatorState, agentId: string, active: boolean): void {
  state.agents.active[requireAgentRow(state, agentId)] = Number(active)
}

/**
 * A framework's RESERVE or UNRESERVE: converts `from` to `to`, such as `cpus:1` to `cpus(web):1`, both in its holding
 * and in the agent's total. Source: hierarchical.cpp, updateAllocation.
 */
export function updateAllocation(
  state: AllocatorState,
  holder: { readonly framework: string; readonly role: string; readonly agent: string },
  from: Resources,
  to: Resources,
): void {
  const row = requireAgentRow(state, holder.agent)
  const client = ensureClientRow(state, requireFramework(state, holder.framework), ensureRoleRow(state, holder.role))
  convertHeldResources(state, row, client, toAmounts(state, from), toAmounts(state, to))
  replaceTotal(state, row, addResources(subtractResources(state.agents.total[row] as Resources, from), to))
  refreshFree(state, row)
}

/**
 * The operator's RESERVE or UNRESERVE of free resources. Returns false and changes nothing if not all of `from` is
 * free.
 */
export function updateAvailable(state: AllocatorState, agentId: string, from: Resources, to: Resources): boolean {
  const row = requireAgentRow(state, agentId)
  if (!containsResources(freeResources(state, row), from)) return false
  replaceTotal(state, row, addResources(subtractResources(state.agents.total[row] as Resources, from), to))
  return true
}

/** Free resources of an agent. The tables store its unreserved scalars (`plain`) apart from the `rest`. */
export function freeResources(state: AllocatorState, row: number): Resources {
  const { agents } = state
  return joinResources(state, agents.freePlain, row, agents.freeRest[row] as Resources)
}
