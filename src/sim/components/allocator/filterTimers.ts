/**
 * Makes offer filters expire. When a framework declines an offer, the allocation algorithm (`#sim/allocator`) sets a
 * filter. The algorithm has no clock, so this file runs a timer for each filter and tells it when the time is up.
 *
 * The UI draws each filter from a time series with a name such as `filter/marathon/web/agent-1/0`. For a filter that
 * lasts from 1000 to 6000 ms, we record the value 6000 when it is set, and `NO_FILTER` when it ends.
 *
 * `api.data.filters` has each framework's active filters in a "window", a list whose indexes stay valid after removals.
 */
import { getOrAdd } from '#base/collections.ts'
import { addToWindow, makeWindow, removeFromWindow, windowValues } from '#base/window.ts'
import { expireFilter } from '../../allocator/filters.ts'
import type { ArmedFilter } from '../../allocator/frameworks.ts'
import type { AllocatorApi, FilterEntry } from './data.ts'
import { scenarioFrameworkId } from './series.ts'
import { releaseFilterName, reserveFilterName } from './filterNames.ts'

const NO_FILTER = 0

export function startFilterTimer(api: AllocatorApi, filter: ArmedFilter, resources: string): void {
  const { id, framework, role, agent, untilMs } = filter
  const nameId = reserveFilterName(api, filter) // The name of the series and the timer, as an interned string.
  const entry: FilterEntry = {
    type: 'filter',
    id,
    framework,
    nameId,
    role,
    agent,
    resources,
    setAfterRun: api.data.state.runs, // The number of allocation cycles so far.
    timer: null,
    windowIndex: null,
  }
  entry.windowIndex = addToWindow(filtersOf(api, framework), entry)
  if (api.recordsSeries) {
    const details = { framework: scenarioFrameworkId(api, framework), role, agent, resources, untilMs }
    api.recordPoint(nameId, untilMs, details)
  }
  // `bulk` timers are cheap enough for millions of filters. When this one fires, `endFilter` is called with `entry`.
  entry.timer = api.bulk.startTimer(nameId, untilMs - api.now, entry)
}

function filtersOf({ data: { filters } }: AllocatorApi, frameworkId: string) {
  return getOrAdd(filters, frameworkId, makeWindow<FilterEntry>)
}

/** Expires a filter. This call can be put off until after an allocation cycle, so the filter may be gone already. */
export function endFilter(api: AllocatorApi, entry: FilterEntry): void {
  const isActive = entry.windowIndex !== null
  if (!isActive) return
  expireFilter(api.data.state, entry.id)
  forgetFilter(api, entry)
}

function forgetFilter(api: AllocatorApi, entry: FilterEntry): void {
  if (entry.windowIndex !== null) removeFromWindow(filtersOf(api, entry.framework), entry.windowIndex)
  entry.windowIndex = null
  releaseFilterName(api, entry.nameId)
  api.recordPoint(entry.nameId, NO_FILTER)
}

/** For filters that the algorithm dropped early, as after a REVIVE. Source: hierarchical.cpp, ~RefusedOfferFilter. */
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
  api.data.filterNameCache = null // Clears the cache of `reserveFilterName`, which may refer to the framework.
}

export function cancelAgentFilterTimers(api: AllocatorApi, agent: string): void {
  for (const id of api.data.filters.keys()) cancelFilterTimers(api, id, (filter) => filter.agent === agent)
}
