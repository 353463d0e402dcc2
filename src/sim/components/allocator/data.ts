/**
 * Data of the allocator component. The allocation algorithm has its own (`AllocatorState`); the rest is for timers and
 * for the trace, the simulation's recording. A run is one allocation cycle.
 */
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
  /** Name of the filter's timer and time series, as an id in the trace's table of strings. */
  readonly nameId: number
  readonly role: string
  readonly agent: string
  readonly resources: string
  /** Number of runs finished when the filter was set: only later runs must observe it. */
  readonly setAfterRun: number
  /** Null until the timer is armed. */
  timer: AnonymousTimer | null
  /** Position in its framework's window in `AllocatorData.filters`; null once it has ended. */
  windowIndex: number | null
}

/** What filters share if their names differ only in the agent, such as `filter/marathon/web/AGENT/0`. */
export interface FilterFamily {
  /** Framework id. */
  readonly framework: string
  /** The framework's id in the scenario. */
  readonly scenarioId: string
  readonly role: string
  /** Distinguishes simultaneous filters for the same agent: 0 for the first. */
  readonly suffix: number
  /** The name without its agent, under which the string ids of the family's names are cached. */
  readonly key: string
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
  /** The id that the scenario gives a framework, by the framework id from the master. */
  readonly scenarioIdByFramework = new Map<string, string>()
  /** Whether the allocation interval has passed and its run is not done yet. */
  batchWaiting = false
  /** Maintenance by agent. */
  readonly maintenance = new Map<string, Maintenance>()

  // Offer filters (`filterTimers.ts`, `filterNames.ts`).
  /** Active filters by framework id. */
  readonly filters = new Map<string, SlidingWindow<FilterEntry>>()
  readonly filtersExpiringAfterRun: FilterEntry[] = []
  /** Indexed by `FilterEntry.nameId`: 1 while an active filter uses that name. */
  filterNamesInUse: Uint8Array = new Uint8Array(0)
  /** Cache of each agent's name and its string id, by the agent's row in the allocator's tables. */
  readonly agentNames: string[] = []
  readonly agentNameIds: number[] = []
  /** Cache of the newest filter's family. */
  lastFamily: FilterFamily | null = null

  // For writing only changes to the trace.
  /** Last DRF share and held amounts of resources, by the name of their time series. */
  readonly writtenShares = new Map<string, { readonly share: number; readonly held: readonly number[] }>()
  /** Last quota and its use as JSON, by role. */
  readonly writtenQuotas = new Map<string, string>()
  /** For each role, the ids of the frameworks whose shares may have changed since they were written. */
  readonly changedShares = new Map<string, Set<string>>()
  /** Whether frameworks, agents or weights have changed since the DRF sorters were written. */
  sortersChanged = false

  // For the checks of invariants.
  lastRun = { run: 0, at: 0, grants: [] as readonly Grant[] }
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
