/**
 * The timers of offer filters, and their time series in the trace. `#sim/allocator` keeps and applies the filters;
 * this file tells it when one expires.
 *
 * A filter's timer and series share a name, such as `filter/marathon/web/agent-1/0`: framework, role, agent and a
 * duplicate index. Large simulations set millions of filters, so each name is built once and then known by its id in
 * the trace's table of strings. That id is looked up by two cached keys: the name without its agent (`familyOf`), and
 * the id of the agent's name (`agentNameId`).
 */
import { enlargedCopy, getOrAdd } from '#base/collections.ts'
import { addToWindow, makeWindow, removeFromWindow, windowValues, type SlidingWindow } from '#base/window.ts'
import { filterSeries } from '#model/trace/series.ts'
import { expireFilter } from '../../allocator/filters.ts'
import type { ArmedFilter } from '../../allocator/frameworks.ts'
import type { AllocatorApi, FilterEntry, FilterFamily } from './data.ts'
import { scenarioFrameworkId } from './series.ts'

/** The `windowIndex` of a filter outside its framework's window: the list of active filters, with stable indexes. */
const INACTIVE = -1

/** Starts a filter's timer and its series, under the first name (suffix `/0`, `/1`, …) that no active filter uses. */
export function startFilterTimer(api: AllocatorApi, filter: ArmedFilter, resources: string): void {
  const { id, framework, role, agent, untilMs } = filter
  const { data } = api
  let family = familyOf(api, filter, /* duplicateIndex */ 0)
  let nameId = filterNameId(api, filter, family)
  while (data.filterNamesInUse[nameId] === 1) {
    family = familyOf(api, filter, family.duplicateIndex + 1)
    nameId = filterNameId(api, filter, family)
  }
  const entry: FilterEntry = {
    type: 'filter',
    id,
    framework,
    nameId,
    role,
    agent,
    resources,
    setAfterRun: data.state.runs,
    timer: null,
    windowIndex: INACTIVE,
  }
  entry.windowIndex = addToWindow(family.filters, entry)
  if (nameId >= data.filterNamesInUse.length)
    data.filterNamesInUse = enlargedCopy(data.filterNamesInUse, Math.max(1024, 2 * nameId))
  data.filterNamesInUse[nameId] = 1
  if (api.recordsSeries)
    api.recordPoint(nameId, untilMs, { framework: family.scenarioId, role, agent, resources, untilMs })
  entry.timer = api.bulk.arm(nameId, untilMs - api.now, entry)
}

/** What the filters of one framework, role and duplicate index share. Consecutive filters mostly have the same. */
function familyOf(api: AllocatorApi, { framework, role }: ArmedFilter, duplicateIndex: number): FilterFamily {
  const { data } = api
  const last = data.lastFamily
  if (last?.framework === framework && last.role === role && last.duplicateIndex === duplicateIndex) return last
  const scenarioId = scenarioFrameworkId(api, framework)
  const key = filterSeries(scenarioId, role, /* agent */ '', duplicateIndex)
  data.lastFamily = { framework, scenarioId, role, filters: filtersOf(api, framework), duplicateIndex, key }
  return data.lastFamily
}

/** Looks up the string id of a filter's name by family and agent. Builds the name only if it is new. */
function filterNameId(api: AllocatorApi, filter: ArmedFilter, family: FilterFamily): number {
  const agentId = agentNameId(api, filter)
  const knownId = api.bulk.nameNumber(family.key, agentId)
  if (knownId >= 0) return knownId
  const name = filterSeries(family.scenarioId, family.role, filter.agent, family.duplicateIndex)
  return api.bulk.addName(family.key, agentId, name)
}

/** String id of the agent's name, cached by the agent's row in the allocator's tables. A new agent may reuse a row. */
function agentNameId(api: AllocatorApi, { row, agent }: ArmedFilter): number {
  const { agentNames, agentNameIds } = api.data
  if (agentNames[row] !== agent) {
    agentNames[row] = agent
    agentNameIds[row] = api.intern(agent)
  }
  return agentNameIds[row] as number // -- set together with the name
}

function filtersOf({ data: { filters } }: AllocatorApi, frameworkId: string): SlidingWindow<FilterEntry> {
  return getOrAdd(filters, frameworkId, () => makeWindow())
}

/** Removes an expired filter. */
export function endFilter(api: AllocatorApi, entry: FilterEntry): void {
  if (entry.windowIndex === INACTIVE) return
  expireFilter(api.data.state, entry.id)
  endSeries(api, entry)
}

/** Ends a filter's series and frees its name. */
function endSeries(api: AllocatorApi, entry: FilterEntry): void {
  removeFromWindow(filtersOf(api, entry.framework), entry.windowIndex)
  entry.windowIndex = INACTIVE
  api.data.filterNamesInUse[entry.nameId] = 0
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
    if (entry.timer) api.bulk.cancel(entry.timer)
    endSeries(api, entry)
  }
}

/** Ends the timers and series of a removed framework, and frees its data. */
export function removeFrameworkFilterTimers(api: AllocatorApi, frameworkId: string): void {
  cancelFilterTimers(api, frameworkId, () => true)
  api.data.filters.delete(frameworkId)
  api.data.lastFamily = null
}

export function cancelAgentFilterTimers(api: AllocatorApi, agent: string): void {
  for (const id of api.data.filters.keys()) cancelFilterTimers(api, id, (filter) => filter.agent === agent)
}
