/**
 * The allocator's state: only typed arrays, arrays, maps and sets, so that the
 * kernel can copy it for a checkpoint. Every function of this folder that takes a state changes it in place.
 * Agents, roles and clients (a framework in one role) are referred to by their row number in a table. The tables'
 * `plain` members are matrices of unreserved scalars, with one column per resource name. A run is an allocation cycle.
 * Layout and invariants: README.md; why columns: docs/adr/0005-allocator-columns.md.
 */
import { assert, must } from '#base/assert.ts'
import { getOrAdd } from '#base/collections.ts'
import type { Resources } from '#model/resources.ts'
import type { Quantities } from './quantities.ts'
import { type ClusterTotals, makeTotals, Sorter } from './sorterTree.ts'
import {
  AgentTable,
  type Amounts,
  ClientTable,
  FilterEntryTable,
  FilterTable,
  FrameworkState,
  HoldingTable,
  type RoleState,
  ShapeTable,
} from './tables.ts'

export interface AllocatorOptions {
  /** Time between two batch runs, and the shortest duration of a filter. */
  readonly allocationIntervalMs: number
  /** Minimum offers: an offer must contain at least one of them. Empty: every offer is accepted. */
  readonly minAllocatable: readonly Quantities[]
  /** Scalars that do not count in shares, such as `gpus`. */
  readonly excludedFromFairShare: readonly string[]
  /** Whether agents with gpus are offered only to frameworks with GPU_RESOURCES. */
  readonly filterGpuResources: boolean
  /** The master's own region, or null. */
  readonly region: string | null
}

/** Defaults of Mesos. Amounts are in thousandths: 0.01 CPUs or 32 MB. Source: flags.cpp, constants.hpp. */
export const DEFAULT_OPTIONS: AllocatorOptions = {
  allocationIntervalMs: 1000,
  minAllocatable: [new Map([['cpus', 10]]), new Map([['mem', 32000]])],
  excludedFromFairShare: [],
  filterGpuResources: true,
  region: null,
}

export type Trigger =
  | 'batch'
  | 'addFramework'
  | 'activateFramework'
  | 'reviveOffers'
  | 'addSlave'
  | 'updateSlave'
  | 'updateUnavailability'

const STANDARD_SCALARS = ['cpus', 'gpus', 'mem', 'disk']

export class AllocatorState {
  readonly options: AllocatorOptions
  /** Number of columns of each matrix; at least the number of resource names. */
  width = STANDARD_SCALARS.length
  /** Scalar names by column. */
  readonly names: string[] = []
  readonly columns = new Map<string, number>()
  readonly totals: ClusterTotals = makeTotals()
  /** Cache of the last call of `clientRowByNames`. */
  lastClient: { readonly framework: string; readonly role: string; readonly client: number } | null = null
  /** Cache of the last call of `toAmounts`. */
  lastAmounts: { readonly resources: Resources; readonly amounts: Amounts } | null = null
  readonly agents = new AgentTable()
  readonly clients = new ClientTable()
  /** What each client has been offered or uses on each agent. */
  readonly holdings = new HoldingTable()
  /** The distinct sets of declined resources, which offer filters share. */
  readonly shapes = new ShapeTable()
  readonly filters = new FilterTable()
  readonly filterEntries = new FilterEntryTable()
  readonly frameworks: FrameworkState[] = []
  readonly frameworkIndex = new Map<string, FrameworkState>()
  readonly roles: RoleState[] = []
  readonly roleIndex = new Map<string, number>()
  readonly roleSorter = new Sorter(this.totals, /* flat */ false)
  /** Reserved scalars of all agents; `reservedHeld`: the part held by known frameworks. */
  reserved: number[] = []
  reservedHeld: number[] = []
  paused = false
  /** Number of agents that must re-register after a failover, or null. */
  expectedAgents: number | null = null
  /** Agents that the next run visits. */
  candidates: number[] = []
  /** The calls that have asked for the next run; empty if no run is queued. */
  triggers: Trigger[] = []
  runs = 0
  /** Hostnames of the agents that may be offered; null: all. */
  whitelist: Set<string> | null = null

  constructor(options: AllocatorOptions) {
    this.options = options
  }
}

/** Creates an allocator without agents and frameworks. */
export function makeAllocator(options: Partial<AllocatorOptions> = {}): AllocatorState {
  const state = new AllocatorState({ ...DEFAULT_OPTIONS, ...options })
  for (const name of STANDARD_SCALARS) ensureResourceColumn(state, name)
  return state
}

/** Column of a scalar name; adds one for a new name. */
export function ensureResourceColumn(state: AllocatorState, name: string): number {
  const known = state.columns.get(name)
  if (known !== undefined) return known
  const column = state.names.length
  if (column === state.width) widen(state, 2 * state.width)
  state.names.push(name)
  state.columns.set(name, column)
  state.totals.milli.push(0)
  state.totals.counted.push(!state.options.excludedFromFairShare.includes(name))
  for (const role of state.roles) {
    if (!role.quota) continue
    role.quota.guarantees.push(0)
    role.quota.limits.push(Infinity)
  }
  return column
}

function withRowWidth(old: Float64Array, oldWidth: number, newWidth: number): Float64Array {
  const wider = new Float64Array((old.length / oldWidth) * newWidth)
  for (let i = 0; i < old.length / oldWidth; i += 1)
    wider.set(old.subarray(i * oldWidth, (i + 1) * oldWidth), i * newWidth)
  return wider
}

function widen(state: AllocatorState, newWidth: number): void {
  const { agents, holdings, shapes, width } = state
  agents.totalPlain = withRowWidth(agents.totalPlain, width, newWidth)
  agents.usedPlain = withRowWidth(agents.usedPlain, width, newWidth)
  agents.freePlain = withRowWidth(agents.freePlain, width, newWidth)
  holdings.plain = withRowWidth(holdings.plain, width, newWidth)
  holdings.launchedPlain = withRowWidth(holdings.launchedPlain, width, newWidth)
  shapes.plain = withRowWidth(shapes.plain, width, newWidth)
  state.width = newWidth
  state.lastAmounts = null
}

/** Row of a role; adds one for a new name. Rows are never removed. */
export function ensureRoleRow(state: AllocatorState, name: string): number {
  const known = state.roleIndex.get(name)
  if (known !== undefined) return known
  const slash = name.indexOf('/')
  const ancestorRow = slash < 0 ? null : ensureRoleRow(state, name.slice(0, slash))
  const row = state.roles.length
  const topLevelRow = ancestorRow ?? row
  state.roles.push({
    name,
    topLevelRow,
    quota: null,
    sorter: null,
    reserved: [],
    unreservedHeld: [],
    launchedInSubtree: [],
  })
  state.roleIndex.set(name, row)
  return row
}

export function roleAt(state: AllocatorState, row: number): RoleState {
  return must(state.roles[row], 'a role has a row')
}

/** The framework with this id, which the allocator need not know yet. */
export function ensureFramework(state: AllocatorState, id: string): FrameworkState {
  return getOrAdd(state.frameworkIndex, id, () => {
    const framework = new FrameworkState(id, state.frameworks.length)
    state.frameworks.push(framework)
    return framework
  })
}

/** Row of a client, which is a framework in a role; adds one, not yet tracked by a sorter, for a new pair. */
export function ensureClientRow(state: AllocatorState, framework: FrameworkState, role: number): number {
  const known = framework.clients.get(role)
  if (known !== undefined) return known
  const { clients } = state
  const client = clients.framework.length
  clients.framework.push(framework.row)
  clients.role.push(role)
  clients.tracked.push(false)
  clients.holdingCount.push(0)
  clients.abilities.push(framework.abilities)
  clients.firstFilter.push(-1)
  clients.filterCount.push(0)
  framework.clients.set(role, client)
  return client
}

/** Like `ensureClientRow`, but by names, and -1 if the framework has not been added. Caches the last result. */
export function clientRowByNames(state: AllocatorState, framework: string, role: string): number {
  const { lastClient } = state
  if (lastClient !== null && lastClient.framework === framework && lastClient.role === role) return lastClient.client
  const found = state.frameworkIndex.get(framework)
  if (!found?.isAdded) return -1
  const client = ensureClientRow(state, found, ensureRoleRow(state, role))
  state.lastClient = { framework, role, client }
  return client
}

/** Row of an agent, or undefined if it is unknown. */
export function findAgentRow({ agents }: AllocatorState, agent: string): number | undefined {
  // Agents are mostly looked up in the same order as last time, so try that successor before the hash map.
  const guess = agents.nextLookedUp[agents.lastLookedUpRow]
  if (guess !== undefined && agents.id[guess] === agent) {
    agents.lastLookedUpRow = guess
    return guess
  }
  const row = agents.index.get(agent)
  if (row === undefined) return undefined
  agents.nextLookedUp[agents.lastLookedUpRow] = row
  agents.lastLookedUpRow = row
  return row
}

/** Row of a known agent. Throws if it is unknown. */
export function requireAgentRow(state: AllocatorState, agent: string): number {
  const row = findAgentRow(state, agent)
  if (row === undefined) assert(false, `the allocator knows the agent ${agent}`)
  return row
}

/** Throws if the framework has not been added, or was removed. */
export function requireFramework(state: AllocatorState, framework: string): FrameworkState {
  const found = state.frameworkIndex.get(framework)
  if (!found?.isAdded) assert(false, `the allocator knows the framework ${framework}`)
  return found
}
