/**
 * The tables in which the Mesos allocator keeps its state. For speed, most are parallel arrays: the agent in row 3 has
 * `id[3]`, `hostname[3]` and so on. Agents, roles and clients (a framework in one role) are always referred to by their
 * row number, in sets and maps too. A `Uint8Array` holds booleans as 0 or 1.
 *
 * A client "holds" resources from the moment they are offered until they are declined or its tasks end.
 */
import type { OfferConstraints } from '#model/offerConstraints.ts'
import type { Resources } from '#model/resources.ts'
import type { Quantities } from './quantities.ts'
import type { Sorter } from './sorterTree.ts'

/**
 * Resources in two parts. `plain` has the unreserved, non-revocable scalars in thousandths, with one column for each
 * resource name, and `rest` has all others. With the columns cpus, gpus, mem and disk, `cpus:1;mem:2;ports:[80-80]` has
 * the plain part [1000, 0, 2000, 0], and the port is its rest.
 *
 * A table concatenates the plain parts of its rows, so an amount is at `row * AllocatorState.width + column`.
 */
export interface Amounts {
  readonly plain: ArrayLike<number>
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
  unusedRows: number[] = []
  /** Row by agent id. */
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
  /** The two parts (see `Amounts`) of the agent's total, of what clients hold there (`used`), and of what is free. */
  totalPlain: Float64Array = new Float64Array(0)
  totalRest: Resources[] = []
  usedPlain: Float64Array = new Float64Array(0)
  usedRest: Resources[] = []
  freePlain: Float64Array = new Float64Array(0)
  freeRest: Resources[] = []
  /** First row of the agent's list in `HoldingTable`, or -1. */
  firstHolding: Int32Array = new Int32Array(0)
  /** The agent's block (range of rows) in `FilterEntryTable`: its start, the rows in use, and its size. */
  filterBlockStart: Int32Array = new Int32Array(0)
  filterCount: Int32Array = new Int32Array(0)
  filterCapacity: Int32Array = new Int32Array(0)
  /**
   * Agents are mostly looked up in a recurring order. If row 7 was last looked up right after row 3, then
   * `nextLookedUp[3]` is 7, and `findAgentRow` tries that row before the slower `index`.
   */
  nextLookedUp: Int32Array = new Int32Array(0)
  lastLookedUpRow = 0
  /** Each agent's position when sorted by id, cached for `grantOrder.ts`; valid while `areRanksValid`. */
  rank: Int32Array = new Int32Array(0)
  areRanksValid = false
}

/** An ability is a framework capability that matters to the allocator, stored as a bit. */
export const ABILITY = { GPU_RESOURCES: 1, REVOCABLE_RESOURCES: 2, REGION_AWARE: 4, MULTI_ROLE: 8 } as const

/** A fifth bit beside the abilities: the framework has set `minAllocatable` or `constraints` for the role. */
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
  /** Minimum offers by role; they override `--min_allocatable_resources`. */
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
  /** The DRF sorter of the role's frameworks, or null if it has none. */
  sorter: Sorter | null

  // Sums for quota, in thousandths by column. Only top-level roles have them: `eng` includes `eng/web`.
  /** The scalars that are reserved for the role, whether held or free. */
  reserved: number[]
  /** The plain resources that the role's clients hold. */
  unreservedHeld: number[]
  /** The part of `unreservedHeld` that runs tasks. */
  launchedInSubtree: number[]
}

/** A framework in a role. Rows are never removed. */
export class ClientTable {
  framework: number[] = []
  role: number[] = []
  /** Whether the client is in the sorters: it is subscribed, or still holds resources. */
  tracked: boolean[] = []
  /** Number of the client's `charged` rows in `HoldingTable`. */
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
  /** Whether the row counts in DRF shares. It does not if an agent reported it before the framework subscribed. */
  charged: Uint8Array = new Uint8Array(0)
  plain: Float64Array = new Float64Array(0)
  rest: Resources[] = []
  /** The part that runs tasks; the remainder is on offer. */
  launchedPlain: Float64Array = new Float64Array(0)
  launchedRest: Resources[] = []
}

/**
 * An offer filter says that a client has refused some resources of an agent until some time. It spans three tables:
 *
 *     FilterTable (agent, expiry)  ⇄  FilterEntryTable (client)  →  ShapeTable (the refused resources)
 *
 * A filter keeps its row in this table, whereas its entry may move.
 */
export class FilterTable {
  rowCount = 0
  /** First unused row; unused rows are linked by `nextOfClient`. -1: none. */
  firstFreeRow = -1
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

/** An allocation run checks all filters of an agent together, so their entries lie side by side, in one block. */
export class FilterEntryTable {
  /** End of the last block. */
  end = 0
  client: Int32Array = new Int32Array(0)
  shape: Int32Array = new Int32Array(0)
  filterRow: Int32Array = new Int32Array(0)
  /** Starts of unused blocks, by their capacity. */
  readonly freeBlocks: Record<number, number[]> = {}
}

/** A shape is a distinct set of refused resources, such as `cpus:1;mem:64`. Filters with equal sets share one row. */
export class ShapeTable {
  rowCount = 0
  unusedRows: number[] = []
  /** Row by `text`, which is the formatted resources. */
  readonly index = new Map<string, number>()
  text: string[] = []
  /** Number of filters with this shape. At 0 the row is freed. */
  uses: number[] = []
  plain: Float64Array = new Float64Array(0)
  rest: Resources[] = []
  /** Cache of the last call of `retainShape`: the refused resources and their shape. */
  lastResources: Resources | null = null
  lastShape = -1
}
