/**
 * Runs the expiry timer of each offer filter. `#sim/allocator` keeps and applies the filters, but has no clock.
 *
 * Each filter also has a time series in the trace (the simulation's recording), with two points: the time of expiry
 * when the filter is set, and 0 when it ends. Timer and series share a name such as `filter/marathon/web/agent-1/0`,
 * which a later filter may reuse. `nameId` is that name as an interned string.
 *
 * A framework's active filters are in a `SlidingWindow`, a list whose indexes stay valid when entries are removed.
 */
import { getOrAdd } from '#base/collections.ts'
import { addToWindow, makeWindow, removeFromWindow, windowValues, type SlidingWindow } from '#base/window.ts'
import { expireFilter } from '../../allocator/filters.ts'
import type { ArmedFilter } from '../../allocator/frameworks.ts'
import type { AllocatorApi, FilterEntry } from './data.ts'
import { scenarioFrameworkId } from './series.ts'
import { releaseFilterName, reserveFilterName } from './filterNames.ts'

export function startFilterTimer(api: AllocatorApi, filter: ArmedFilter, resources: string): void {
  const { id, framework, role, agent, untilMs } = filter
  const nameId = reserveFilterName(api, filter)
  const entry: FilterEntry = {
    type: 'filter',
    id,
    framework,
    nameId,
    role,
    agent,
    resources,
    setAfterRun: api.data.state.runs, // Lets an invariant check that later allocation cycles respect the filter.
    timer: null,
    windowIndex: null,
  }
  entry.windowIndex = addToWindow(filtersOf(api, framework), entry)
  if (api.recordsSeries) {
    const details = { framework: scenarioFrameworkId(api, framework), role, agent, resources, untilMs }
    api.recordPoint(nameId, untilMs, details)
  }
  // The entry is also the timer's event, of the type `filter`, and so comes back to `endFilter`.
  entry.timer = api.bulk.startTimer(nameId, untilMs - api.now, entry)
}

function filtersOf({ data: { filters } }: AllocatorApi, frameworkId: string): SlidingWindow<FilterEntry> {
  return getOrAdd(filters, frameworkId, makeWindow<FilterEntry>)
}

/** Called when a filter's timer is due. */
export function endFilter(api: AllocatorApi, entry: FilterEntry): void {
  const hasEnded = entry.windowIndex === null
  if (hasEnded) return
  expireFilter(api.data.state, entry.id)
  forgetFilter(api, entry)
}

function forgetFilter(api: AllocatorApi, entry: FilterEntry): void {
  if (entry.windowIndex !== null) removeFromWindow(filtersOf(api, entry.framework), entry.windowIndex)
  entry.windowIndex = null
  releaseFilterName(api, entry.nameId)
  api.recordPoint(entry.nameId, 0)
}

/**
 * Ends the timers and series of filters that the allocator dropped before they expired. Source: hierarchical.cpp,
 * ~RefusedOfferFilter.
 */
export function cancelFilterTimers(
  api: AllocatorApi,
  frameworkId: string,
  isDropped: (filter: FilterEntry) => boolean,
): void {
  const frameworkFilters = api.data.filters.get(frameworkId)
  if (!frameworkFilters) return
  for (const entry of windowValues(frameworkFilters)) {
    if (!isDropped(entry)) continue
    if (entry.timer) api.bulk.cancelTimer(entry.timer)
    forgetFilter(api, entry)
  }
}

/** Ends the timers and series of a removed framework, and frees its data. */
export function removeFrameworkFilterTimers(api: AllocatorApi, frameworkId: string): void {
  cancelFilterTimers(api, frameworkId, () => true)
  api.data.filters.delete(frameworkId)
  api.data.lastFamily = null // Clears the cache of `reserveFilterName`, which may refer to the framework.
}

export function cancelAgentFilterTimers(api: AllocatorApi, agent: string): void {
  for (const id of api.data.filters.keys()) cancelFilterTimers(api, id, (filter) => filter.agent === agent)
}
