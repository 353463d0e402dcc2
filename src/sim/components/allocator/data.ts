/**
 * Data of the allocator component, which wraps the allocation algorithm (`AllocatorState`) with timers, and writes its
 * results to the trace, the simulation's recording. A "run" is one allocation cycle.
 *
 * The trace stores each string once, in a table. A `nameId` is the index of a name in that table.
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

/** The filter of a declined offer. Its expiry timer delivers this same object as the event. */
export interface FilterEntry extends SimEvent {
  readonly type: 'filter'
  /** Id of the filter in the allocator's state. */
  readonly id: number
  /** The framework id that the master assigned. */
  readonly framework: string
  /** The filter's name in the trace. */
  readonly nameId: number
  readonly role: string
  readonly agent: string
  readonly resources: string
  /** Number of runs before the filter was set. An invariant checks that later runs respect the filter. */
  readonly setAfterRun: number
  /** Null until the timer is armed. */
  timer: AnonymousTimer | null
  /** Index in the framework's list in `AllocatorData.filters`; null once the filter has ended. */
  windowIndex: number | null
}

/**
 * In the trace, a filter has a name such as `filter/marathon/web/agent-1/0`. Names that differ only in the agent form a
 * family. Building millions of names would be slow, so `filterNames.ts` looks them up by family and agent instead.
 */
export interface FilterFamily {
  /** The framework id that the master assigned. */
  readonly framework: string
  /** `marathon` in the example: what the scenario calls that framework. */
  readonly scenarioId: string
  readonly role: string
  /** The final number, which tells apart simultaneous filters that would otherwise have the same name. */
  readonly suffix: number
  /** `filter/marathon/web//0` in the example. */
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
  /** Whether the periodic run is queued. The next allocation interval starts when it is done. */
  isPeriodicRunQueued = false
  /** Maintenance by agent. */
  readonly maintenance = new Map<string, Maintenance>()

  /** Active filters by framework id. A `SlidingWindow` is a list whose indexes stay valid when entries are removed. */
  readonly filters = new Map<string, SlidingWindow<FilterEntry>>()
  /** Filters whose timers fired while a run was queued. They still apply to that run. */
  readonly filtersExpiringAfterRun: FilterEntry[] = []

  // For naming filters quickly; see `FilterFamily`.
  /** Indexed by `nameId`: 1 while an active filter has that name, so that the next one must take a higher suffix. */
  filterNamesInUse: Uint8Array = new Uint8Array(0)
  /** Each agent's name and its `nameId`, cached under the agent's index in `state.agents`. */
  readonly agentNames: string[] = []
  readonly agentNameIds: number[] = []
  /** The newest filter's family, cached because the next filter mostly has the same one. */
  filterNameCache: FilterFamily | null = null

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
  /** The master counts the same calls and callbacks. If its counts equal these, none is in flight. */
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
