/**
 * Starts and ends the timer of each offer filter, and its time series in the trace, whose value is the time of expiry
 * and then 0. `#sim/allocator` keeps and applies the filters; this file tells it when one expires. A framework's active
 * filters are in a `SlidingWindow`, a list whose indexes stay valid when entries are removed.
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
    setAfterRun: api.data.state.runs,
    timer: null,
    windowIndex: null,
  }
  entry.windowIndex = addToWindow(filtersOf(api, framework), entry)
  if (api.recordsSeries)
    api.recordPoint(nameId, untilMs, {
      framework: scenarioFrameworkId(api, framework),
      role,
      agent,
      resources,
      untilMs,
    })
  entry.timer = api.bulk.startTimer(nameId, untilMs - api.now, entry)
}

function filtersOf({ data: { filters } }: AllocatorApi, frameworkId: string): SlidingWindow<FilterEntry> {
  return getOrAdd(filters, frameworkId, makeWindow<FilterEntry>)
}

/** Removes an expired filter, unless it has ended already. */
export function endFilter(api: AllocatorApi, entry: FilterEntry): void {
  if (entry.windowIndex === null) return
  expireFilter(api.data.state, entry.id)
  endSeries(api, entry)
}

/** Ends a filter's series and frees its name. */
function endSeries(api: AllocatorApi, entry: FilterEntry): void {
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
    endSeries(api, entry)
  }
}

/** Ends the timers and series of a removed framework, and frees its data. */
export function removeFrameworkFilterTimers(api: AllocatorApi, frameworkId: string): void {
  cancelFilterTimers(api, frameworkId, () => true)
  api.data.filters.delete(frameworkId)
  api.data.lastFamily = null // This cache of names may refer to the framework.
}

export function cancelAgentFilterTimers(api: AllocatorApi, agent: string): void {
  for (const id of api.data.filters.keys()) cancelFilterTimers(api, id, (filter) => filter.agent === agent)
}
