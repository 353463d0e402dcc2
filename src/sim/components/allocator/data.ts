/** Data of the allocator component, in addition to the allocator's state. */
import type { SentBy } from '#model/messages/channels.ts'
import type { SlidingWindow } from '#base/window.ts'
import type { Unavailability } from '#model/messages/objects.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { type AllocatorState, makeAllocator } from '../../allocator/state.ts'
import type { Grant } from '../../allocator/plan.ts'
import { quantitiesOf } from '../../allocator/quantities.ts'
import type { AnonymousTimer } from '../../kernel/bulk.ts'
import type { Api, SimEvent } from '../../kernel/definition.ts'

/** A filter, and also the event of its timer. */
export interface FilterEntry extends SimEvent {
  readonly type: 'filter'
  /** Id of the filter in the allocator's state. */
  readonly id: number
  /** Framework id. */
  readonly framework: string
  /** Interned name (an index into the trace's strings) shared by the filter's time series and its timer. */
  readonly series: number
  readonly role: string
  readonly agent: string
  readonly resources: string
  /** Number of runs finished when the filter was set: only later runs must observe it. */
  readonly run: number
  /** Null until the timer is armed. */
  timer: AnonymousTimer | null
  /** Position in its framework's window in `AllocatorData.filters`; -1 once it has ended. */
  number: number
}

/** Data shared by the filters of a framework in a role. A filter's name is `start` + agent + `end`. */
export interface FilterFamily {
  /** Framework id. */
  readonly framework: string
  /** The framework's id in the scenario. */
  readonly name: string
  readonly role: string
  readonly filters: SlidingWindow<FilterEntry>
  /** Distinguishes simultaneous filters for the same agent: 0 for the first. */
  readonly n: number
  readonly start: string
  readonly end: string
  /** Key under which the trace interns these filters' names (`BulkApi.nameNumber`). */
  readonly names: string
}

/** Scheduled maintenance of an agent's machine. */
export interface Maintenance {
  readonly unavailability: Unavailability
  /** Ids of the frameworks with an unanswered inverse offer. */
  readonly outstanding: Set<string>
  /** Ids of the frameworks that refuse inverse offers for a while. */
  readonly filtered: Set<string>
}

export class AllocatorData {
  readonly state: AllocatorState
  /** Id in the scenario by framework id. */
  readonly names = new Map<string, string>()
  /** Filters by framework id. */
  readonly filters = new Map<string, SlidingWindow<FilterEntry>>()
  /** Indexed by `FilterEntry.series`: 1 while an active filter uses that name. */
  filterNamesInUse: Uint8Array = new Uint8Array(0)
  /** Name of each agent and its interned number, by the agent's row in the allocator. Rows are reused. */
  readonly labels: { readonly names: string[]; readonly numbers: number[] } = { names: [], numbers: [] }
  /** Cache of the newest filter's family: consecutive filters mostly share it; null: none. */
  family: FilterFamily | null = null
  /** Filters that expired while a run was dispatched. */
  readonly deferred: FilterEntry[] = []
  /** Whether the batch timer has fired and its run is not done yet. */
  batchWaiting = false
  /** Maintenance by agent. */
  readonly maintenance = new Map<string, Maintenance>()
  /** Last written value of each share's timeline. */
  readonly shares = new Map<string, { readonly share: number; readonly held: readonly number[] }>()
  /** For each role, framework ids whose shares may have changed since they were written. */
  readonly dirty = new Map<string, Set<string>>()
  /** Whether frameworks, agents or weights have changed since the sorters were written. */
  sortersChanged = false
  /** Last written point of each role's quota, as text. */
  readonly quotas = new Map<string, string>()
  /** The newest run and its grants; for the invariants. */
  last: { readonly run: number; readonly at: number; readonly grants: readonly Grant[] } = { run: 0, at: 0, grants: [] }
  /** Number of handled calls, and of callbacks to the master; for the invariants. */
  callsHandled = 0
  callbacksToMaster = 0

  constructor({ master }: Scenario) {
    this.state = makeAllocator({
      allocationIntervalMs: master.allocationIntervalMs,
      minAllocatable: master.minAllocatableResources.map(quantitiesOf),
      excludedFromFairShare: master.fairSharingExcludedResourceNames,
      filterGpuResources: master.filterGpuResources,
      region: master.domain?.region ?? null,
    })
  }
}

export type AllocatorApi = Api<AllocatorData, SentBy['allocator']>
