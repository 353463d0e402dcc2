/**
 * The tables of the allocator's state. For speed, most are parallel arrays: the agent in row 3 has `id[3]`,
 * `hostname[3]` and so on. Tables refer to agents, roles and clients (a framework in one role) by row.
 *
 * Resources are stored in two parts. A `plain` member is a matrix of the unreserved scalars in thousandths, with one
 * column per resource name: an amount is at `row * AllocatorState.width + column`. A `rest` member holds all others.
 *
 * An offer filter spans three tables. An allocation run checks all filters of one agent together, so their entries lie
 * side by side in `FilterEntryTable`, in a range that is called the agent's block:
 *
 *     FilterTable (agent, expiry)  ⇄  FilterEntryTable (client)  →  ShapeTable (the refused resources)
 */
import type { OfferConstraints } from '#model/offerConstraints.ts'
import type { Resources } from '#model/resources.ts'
import type { Quantities } from './quantities.ts'
import type { Sorter } from './sorterTree.ts'

export interface Amounts {
  /** Unreserved scalars that are not revocable, thousandths by column. */
  readonly plain: ArrayLike<number>
  /** Everything else. */
  readonly rest: Resources
}

export const AGENT_CAPABILITIES = ['MULTI_ROLE', 'HIERARCHICAL_ROLE', 'RESERVATION_REFINEMENT'] as const
export type AgentCapability = (typeof AGENT_CAPABILITIES)[number]

export interface AgentDomain {
  readonly region: string
  readonly zone: string
}

/** Agents by row. Rows of removed agents are reused. */
export class AgentTable {
  rowCount = 0
  freeRows: number[] = []
  readonly index = new Map<string, number>()
  id: string[] = []
  hostname: string[] = []
  attributes: Readonly<Record<string, string>>[] = []
  domain: (AgentDomain | null)[] = []
  capabilities: (readonly AgentCapability[])[] = []
  active: Uint8Array = new Uint8Array(0)
  /** 1 if the agent is queued for the next allocation run. */
  candidate: Uint8Array = new Uint8Array(0)
  /** Flags: the agent has GPUs, is outside the master's region, has MULTI_ROLE, has HIERARCHICAL_ROLE. */
  gpu: Uint8Array = new Uint8Array(0)
  remote: Uint8Array = new Uint8Array(0)
  multiRole: Uint8Array = new Uint8Array(0)
  hierarchicalRole: Uint8Array = new Uint8Array(0)
  total: Resources[] = []
  totalPlain: Float64Array = new Float64Array(0)
  usedPlain: Float64Array = new Float64Array(0)
  freePlain: Float64Array = new Float64Array(0)
  /** All other resources: reserved, revocable, ranges. */
  totalRest: Resources[] = []
  usedRest: Resources[] = []
  freeRest: Resources[] = []
  /** First row of the agent's list in `HoldingTable`, or -1. */
  firstHolding: Int32Array = new Int32Array(0)
  /** The agent's block in `FilterEntryTable`: its start, the entries in use, and its size (0: no block). */
  filterBlockStart: Int32Array = new Int32Array(0)
  filterCount: Int32Array = new Int32Array(0)
  filterCapacity: Int32Array = new Int32Array(0)
  /**
   * A cache in front of `index`. Agents are mostly looked up in the same order as the last time, so
   * `nextLookedUp[lastLookedUpRow]` predicts the row of the next look-up.
   */
  nextLookedUp: Int32Array = new Int32Array(0)
  lastLookedUpRow = 0
  /** Each agent's position when sorted by id, cached for `grantOrder.ts`; valid while `areRanksValid`. */
  rank: Int32Array = new Int32Array(0)
  areRanksValid = false
}

/** An ability is a framework capability that matters to the allocator, stored as a bit. */
export const ABILITY = { GPU_RESOURCES: 1, REVOCABLE_RESOURCES: 2, REGION_AWARE: 4, MULTI_ROLE: 8 } as const

/** A further bit: the client has its own constraints or minima, so it cannot share cached offer checks with others. */
export const HAS_OWN_OFFER_RULES = 16

export class FrameworkState {
  readonly id: string
  /** Index in `frameworks` of the state. */
  readonly row: number
  /** False once the framework is removed; the row stays. */
  isAdded = false
  active = false
  roles = new Set<number>()
  suppressed = new Set<number>()
  /** Bits of `ABILITY`. */
  abilities = 0
  /** Minimum offers by role; they replace the allocator's own list. */
  minAllocatable: ReadonlyMap<number, readonly Quantities[]> = new Map()
  /** Constraints by role: the agent must satisfy all constraints of one group. */
  constraints: ReadonlyMap<number, OfferConstraints[string]> = new Map()
  /** Client row by role. */
  readonly clients = new Map<number, number>()

  constructor(id: string, row: number) {
    this.id = id
    this.row = row
  }
}

export interface Quota {
  /** Thousandths by column; 0 without a guarantee. */
  readonly guarantees: number[]
  /** Thousandths by column; Infinity without a limit. */
  readonly limits: number[]
  readonly hasGuarantees: boolean
  readonly hasLimits: boolean
}

export interface RoleState {
  readonly name: string
  /** Row of the role's top-level ancestor, or of the role itself. */
  readonly topLevelRow: number
  quota: Quota | null
  /** Sorter of the role's frameworks, or null if it has none. */
  sorter: Sorter | null
  /** Reserved scalars of all agents, held or not, over the subtree; top-level roles only. */
  reserved: number[]
  /** Held unreserved scalars that are not revocable, over the subtree; top-level roles only. */
  plainHeld: number[]
  /** The part of `plainHeld` that runs tasks. */
  launchedInSubtree: number[]
}

/** A framework in a role. Rows are never removed. */
export class ClientTable {
  framework: number[] = []
  role: number[] = []
  /** Whether the client is in the sorters: it is subscribed, or still holds resources. */
  tracked: boolean[] = []
  /** Number of the client's rows in `HoldingTable` that count in the sorters. */
  holdingCount: number[] = []
  /** Copy of the framework's abilities, plus `HAS_OWN_OFFER_RULES` where that applies to this role. */
  abilities: number[] = []
  /** First row of the client's list in `FilterTable` (-1: none), and the length of that list. */
  firstFilter: number[] = []
  filterCount: number[] = []
}

/** Resources that a client holds on an agent. The rows of one agent are a linked list. */
export class HoldingTable {
  rowCount = 0
  /** Free rows are linked by `next`. -1: none. */
  firstFreeRow = -1
  next: Int32Array = new Int32Array(0)
  client: Int32Array = new Int32Array(0)
  /** 0 if the framework was unknown, so that the row does not count in the sorters. */
  charged: Uint8Array = new Uint8Array(0)
  plain: Float64Array = new Float64Array(0)
  rest: Resources[] = []
  /** The part that runs tasks; the remainder is on offer. */
  launchedPlain: Float64Array = new Float64Array(0)
  launchedRest: Resources[] = []
}

/** A shape is a distinct set of refused resources. Filters share shapes; `uses` is the reference count. */
export class ShapeTable {
  rowCount = 0
  freeRows: number[] = []
  readonly index = new Map<string, number>()
  text: string[] = []
  uses: number[] = []
  plain: Float64Array = new Float64Array(0)
  rest: Resources[] = []
  /** Cache of the last call of `retainShape`: the refused resources and their shape. */
  lastResources: Resources | null = null
  lastShape = -1
}

/** Offer filters by row. A row never moves. */
export class FilterTable {
  rowCount = 0
  /** First unused row; unused rows are linked by `nextOfClient`. -1: none. */
  firstFreeRow = -1
  /** Number of filters in force. */
  count = 0
  agent: Int32Array = new Int32Array(0)
  /** Index of the filter's entry in `FilterEntryTable`. */
  entry: Int32Array = new Int32Array(0)
  /** The neighbours in the client's doubly linked list, or -1. */
  nextOfClient: Int32Array = new Int32Array(0)
  prevOfClient: Int32Array = new Int32Array(0)
  /** How often the row was freed. It is part of a filter's id, so that an old id does not match a reused row. */
  generation: Int32Array = new Int32Array(0)
  untilMs: Float64Array = new Float64Array(0)
}

/** What an allocation run reads of each filter. */
export class FilterEntryTable {
  /** End of the last block. */
  end = 0
  client: Int32Array = new Int32Array(0)
  shape: Int32Array = new Int32Array(0)
  filterRow: Int32Array = new Int32Array(0)
  /** Starts of unused blocks, by their capacity. */
  readonly freeBlocks: Record<number, number[]> = {}
}
