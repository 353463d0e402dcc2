/**
 * Names offer filters in the trace. `filter/marathon/web/agent-1/0` is framework, role, agent, and a suffix that tells
 * simultaneous filters apart.
 *
 * Large simulations set millions of filters, so each name is built only once, and then known by its id in the trace's
 * table of strings. The kernel finds that id by two keys, both cached here: the name without its agent (the "family"),
 * and the string id of the agent.
 */
import { enlargedCopy } from '#base/collections.ts'
import { filterSeries } from '#model/trace/series.ts'
import type { ArmedFilter } from '../../allocator/frameworks.ts'
import type { AllocatorApi, FilterFamily } from './data.ts'
import { scenarioFrameworkId } from './series.ts'

/** Reserves the name with the lowest suffix that no active filter has, and returns its string id. */
export function reserveFilterName(api: AllocatorApi, filter: ArmedFilter): number {
  const { data, bulk } = api
  const agentId = agentStringId(api, filter)
  for (let suffix = 0; ; suffix += 1) {
    const { key, scenarioId, role } = familyOf(api, filter, suffix)
    const nameId =
      bulk.findNameId(key, agentId) ?? bulk.addName(key, agentId, filterSeries(scenarioId, role, filter.agent, suffix))
    if (nameId >= data.filterNamesInUse.length)
      data.filterNamesInUse = enlargedCopy(data.filterNamesInUse, Math.max(1024, 2 * nameId))
    if (data.filterNamesInUse[nameId] === 1) continue
    data.filterNamesInUse[nameId] = 1
    return nameId
  }
}

export function releaseFilterName({ data }: AllocatorApi, nameId: number): void {
  data.filterNamesInUse[nameId] = 0
}

/** Consecutive filters mostly have the same family, so the last one is cached. */
function familyOf(api: AllocatorApi, { framework, role }: ArmedFilter, suffix: number): FilterFamily {
  const last = api.data.lastFamily
  if (last?.framework === framework && last.role === role && last.suffix === suffix) return last
  const scenarioId = scenarioFrameworkId(api, framework)
  const key = filterSeries(scenarioId, role, /* agent */ '', suffix)
  api.data.lastFamily = { framework, scenarioId, role, suffix, key }
  return api.data.lastFamily
}

/** Cached by the agent's row in the allocator's tables. The name is compared, because a new agent may reuse a row. */
function agentStringId(api: AllocatorApi, { agentRow, agent }: ArmedFilter): number {
  const { agentNames, agentNameIds } = api.data
  if (agentNames[agentRow] !== agent) {
    agentNames[agentRow] = agent
    agentNameIds[agentRow] = api.intern(agent)
  }
  return agentNameIds[agentRow] as number
}
