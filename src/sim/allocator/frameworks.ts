/**
 * The master's calls to the allocator about frameworks, under their names in Mesos. Source: hierarchical.cpp,
 * addFramework, updateFramework, reviveOffers, suppressOffers.
 *
 * For speed, agents, roles, clients and holdings are row numbers in the tables of `state`; -1 means none.
 * - A client is a framework in one of its roles, as in Mesos' DRF sorters.
 * - A holding is all that one client has on one agent. Its "launched" part runs tasks, and the rest is on offer.
 *   The holdings of an added framework are `CHARGED`: they count in DRF shares and quotas.
 *
 * A function that queues an allocation run returns true if none was queued yet. The caller must then dispatch the run.
 */
import { assert } from '#base/assert.ts'
import type { OfferConstraints } from '#model/offerConstraints.ts'
import { toAmounts } from './amounts.ts'
import { filterLifeMs } from '#model/filterDuration.ts'
import { dropClientFilters, setFilter } from './filters.ts'
import { chargeReportedUse, releaseAllOnAgent, type ResourcesOnAgent } from './frameworkHoldings.ts'
import { CHARGED, findHolding, changeLaunched, releaseHolding } from './holdings.ts'
import type { Quantities } from './quantities.ts'
import { queueAll } from './queue.ts'
import {
  type AllocatorState,
  requireAgentRow,
  clientRowByNames,
  ensureClientRow,
  ensureFramework,
  requireFramework,
  ensureRoleRow,
  findAgentRow,
} from './state.ts'
import { ABILITY, HAS_OWN_OFFER_RULES, type FrameworkState } from './tables.ts'
import { updateSorterActivation, trackInSorters, untrackIfUnused } from './clients.ts'

/** Framework properties of a SUBSCRIBE or UPDATE_FRAMEWORK; absent ones are empty. */
export interface FrameworkInfo {
  readonly roles: readonly string[]
  readonly suppressedRoles?: readonly string[]
  /** Capabilities that the allocator does not use are ignored. */
  readonly capabilities?: readonly string[]
  /** By role, the framework's own value for the master's `--min_allocatable_resources`. */
  readonly minAllocatable?: Readonly<Record<string, readonly Quantities[]>>
  /** Offer constraints by role: an agent must satisfy every constraint of one of the groups. */
  readonly offerConstraints?: OfferConstraints
}

export interface FrameworkSpec extends FrameworkInfo {
  readonly framework: string
  /** Default: true. */
  readonly active?: boolean
  /** Resources that known agents report as used by the framework; unknown agents are skipped. */
  readonly used?: readonly ResourcesOnAgent[]
}

/** Adds a framework. An active one queues a run for all agents. */
export function addFramework(state: AllocatorState, spec: FrameworkSpec): boolean {
  const framework = ensureFramework(state, spec.framework) // It exists already if an agent has reported its tasks.
  assert(!framework.isAdded, `the framework ${spec.framework} must not be added twice`)
  framework.isAdded = true
  framework.active = spec.active ?? true
  framework.suppressed = new Set((spec.suppressedRoles ?? []).map((role) => ensureRoleRow(state, role)))
  setInfo(state, framework, spec)
  for (const role of spec.roles) subscribe(state, framework, ensureRoleRow(state, role))
  updateActivations(state, framework)
  for (const use of spec.used ?? []) chargeReportedUse(state, framework, use)
  return framework.active && queueAll(state, 'addFramework')
}

function byRole<T>(state: AllocatorState, record: Readonly<Record<string, T>> | undefined): ReadonlyMap<number, T> {
  return new Map(Object.entries(record ?? {}).map(([role, value]) => [ensureRoleRow(state, role), value]))
}

function setInfo(state: AllocatorState, framework: FrameworkState, info: FrameworkInfo): void {
  framework.abilities = 0 // The capabilities as a bit set.
  for (const [name, bit] of Object.entries(ABILITY)) if (info.capabilities?.includes(name)) framework.abilities |= bit
  framework.minAllocatable = byRole(state, info.minAllocatable)
  framework.constraints = byRole(state, info.offerConstraints)
  for (const [role, client] of framework.clients) updateClientAbilities(state, framework, role, client)
}

/** An allocation run reads one number per client: its capabilities, and a bit for own minima or offer constraints. */
function updateClientAbilities(state: AllocatorState, framework: FrameworkState, role: number, client: number): void {
  const hasOwnRules = framework.minAllocatable.has(role) || framework.constraints.has(role)
  state.clients.abilities[client] = framework.abilities | (hasOwnRules ? HAS_OWN_OFFER_RULES : 0)
}

function subscribe(state: AllocatorState, framework: FrameworkState, role: number): void {
  const client = ensureClientRow(state, framework, role)
  framework.roles.add(role)
  updateClientAbilities(state, framework, role, client)
  trackInSorters(state, client)
}

function unsubscribe(state: AllocatorState, framework: FrameworkState, role: number): void {
  const client = ensureClientRow(state, framework, role)
  framework.roles.delete(role)
  dropClientFilters(state, client)
  untrackIfUnused(state, client) // It stays in the sorters while it holds resources.
}

/** Tells the sorters in which roles the framework wants offers. */
function updateActivations(state: AllocatorState, framework: FrameworkState): void {
  for (const client of framework.clients.values()) updateSorterActivation(state, client)
}

/** Removes a framework and frees all its resources. Queues nothing. */
export function removeFramework(state: AllocatorState, id: string): void {
  const framework = requireFramework(state, id)
  for (let agent = 0; agent < state.agents.rowCount; agent += 1) releaseAllOnAgent(state, framework, agent)
  framework.isAdded = false
  // The cache of `clientRowByNames` may hold a client of this framework.
  state.lastClient = null
  framework.active = false
  framework.roles = new Set()
  framework.suppressed = new Set()
  for (const client of framework.clients.values()) {
    dropClientFilters(state, client)
    untrackIfUnused(state, client)
  }
}

/** Resumes offers to a reconnected framework in its unsuppressed roles. Queues a run for all agents. */
export function activateFramework(state: AllocatorState, id: string): boolean {
  const framework = requireFramework(state, id)
  framework.active = true
  updateActivations(state, framework)
  return queueAll(state, 'activateFramework')
}

/** Stops offers to a framework and drops its filters; its resources stay held. Queues nothing. */
export function deactivateFramework(state: AllocatorState, id: string): void {
  const framework = requireFramework(state, id)
  framework.active = false
  for (const client of framework.clients.values()) dropClientFilters(state, client)
  updateActivations(state, framework)
}

/**
 * Replaces roles, suppressed roles, capabilities, minima and constraints. Resources held in a removed role count for
 * that role until they are released; a role that is no longer suppressed loses its filters. Queues nothing.
 */
export function updateFramework(state: AllocatorState, id: string, info: FrameworkInfo): void {
  const framework = requireFramework(state, id)
  const suppressed = new Set((info.suppressedRoles ?? []).map((role) => ensureRoleRow(state, role)))
  const roles = new Set(info.roles.map((role) => ensureRoleRow(state, role)))
  for (const role of roles) {
    const isRevived = framework.suppressed.has(role) && !suppressed.has(role)
    if (!framework.roles.has(role)) subscribe(state, framework, role)
    else if (isRevived) dropClientFilters(state, ensureClientRow(state, framework, role))
  }
  for (const role of framework.roles) if (!roles.has(role)) unsubscribe(state, framework, role)
  framework.suppressed = suppressed
  setInfo(state, framework, info)
  updateActivations(state, framework)
}

/** The given roles that the framework is subscribed to; all its roles if none are given. */
function roleRowsOf(state: AllocatorState, framework: FrameworkState, roles: readonly string[]): readonly number[] {
  if (roles.length === 0) return [...framework.roles]
  return roles.map((role) => ensureRoleRow(state, role)).filter((role) => framework.roles.has(role))
}

/** Stops offers for these roles, or for all roles of the framework if none are given. Filters stay. Queues nothing. */
export function suppressOffers(state: AllocatorState, id: string, roles: readonly string[] = []): void {
  const framework = requireFramework(state, id)
  for (const role of roleRowsOf(state, framework, roles)) {
    framework.suppressed.add(role)
    updateSorterActivation(state, ensureClientRow(state, framework, role))
  }
}

/**
 * Ends suppression and drops the filters of these roles, or of all roles of the framework if none are given. Queues a
 * run for all agents.
 */
export function reviveOffers(state: AllocatorState, id: string, roles: readonly string[] = []): boolean {
  const framework = requireFramework(state, id)
  for (const role of roleRowsOf(state, framework, roles)) {
    const client = ensureClientRow(state, framework, role)
    framework.suppressed.delete(role)
    dropClientFilters(state, client)
    updateSorterActivation(state, client)
  }
  return queueAll(state, 'reviveOffers')
}

interface HeldResources extends ResourcesOnAgent {
  readonly framework: string
}

/** Resources that a framework gives back: an unused offer, or those of an ended task. */
export interface ReturnedResources extends HeldResources {
  /** `Filters.refuse_seconds` of the DECLINE or ACCEPT, in ms. If absent, no filter is set. */
  readonly refuseMs?: number | undefined
  /** Whether the resources ran a task, instead of being on offer. */
  readonly wasAllocated?: boolean
}

/** A decline filter that has just been set. */
export interface ArmedFilter {
  /** Argument of `expireFilter`. */
  readonly id: number
  readonly framework: string
  readonly role: string
  readonly agent: string
  readonly agentRow: number
  readonly untilMs: number
}

/**
 * Releases resources. If a filter is returned, the caller must call `expireFilter` at its `untilMs`, after the events
 * that are already queued for that instant. Does nothing if the framework or the agent was removed. Throws if the
 * resources are not held. Queues nothing.
 */
export function recoverResources(
  state: AllocatorState,
  nowMs: number,
  held: ReturnedResources,
): { filter: ArmedFilter | null } {
  const agent = findAgentRow(state, held.agent)
  if (agent === undefined || held.resources.length === 0) return { filter: null }
  const client = clientRowByNames(state, held.framework, held.role)
  if (client < 0) return { filter: null }
  const amounts = toAmounts(state, held.resources)
  const holding = findHolding(state, agent, client, CHARGED)
  assert(holding >= 0, 'what is given back was held')
  if (held.wasAllocated) changeLaunched(state, holding, amounts, /* factor */ -1)
  releaseHolding(state, agent, holding, amounts)
  const lifeMs = held.refuseMs === undefined ? 0 : filterLifeMs(state.options, held.refuseMs)
  if (lifeMs === 0) return { filter: null }
  const untilMs = nowMs + lifeMs
  const id = setFilter(state, agent, client, held.resources, untilMs)
  return { filter: { id, framework: held.framework, role: held.role, agent: held.agent, agentRow: agent, untilMs } }
}

/** Marks offered resources as running a task. Shares do not change. */
export function transitionOfferedToAllocated(state: AllocatorState, held: HeldResources): void {
  const agent = requireAgentRow(state, held.agent)
  const client = ensureClientRow(state, requireFramework(state, held.framework), ensureRoleRow(state, held.role))
  const holding = findHolding(state, agent, client, CHARGED)
  assert(holding >= 0, 'what runs a task was on offer')
  changeLaunched(state, holding, toAmounts(state, held.resources), /* factor */ 1)
}
