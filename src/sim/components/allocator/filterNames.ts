/**
 * Names offer filters in the trace, the log of a run. A name is `filter/FRAMEWORK/ROLE/AGENT/SUFFIX`, where the suffix
 * tells simultaneous filters apart. The trace stores each string once, and refers to it by a number, its string id.
 *
 * Large simulations set millions of filters, and building a name for each would be slow. So a name is built once,
 * and its string id is kept in a two-level table of the kernel (`api.bulk`). For `filter/marathon/web/agent-1/0`:
 * - the first key is the name without its agent, `filter/marathon/web//0`, which we call its family;
 * - the second key is the string id of `agent-1`.
 */
import { enlargedCopy } from '#base/collections.ts'
import { filterSeries } from '#model/trace/series.ts'
import type { ArmedFilter } from '../../allocator/frameworks.ts'
import type { AllocatorApi, FilterFamily } from './data.ts'
import { scenarioFrameworkId } from './series.ts'

/** Reserves the name with the lowest suffix that no active filter has, and returns its string id. */
export function reserveFilterName(api: AllocatorApi, filter: ArmedFilter): number {
  const { data } = api
  for (let suffix = 0; ; suffix += 1) {
    const nameId = findOrAddName(api, filter, suffix)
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

function findOrAddName(api: AllocatorApi, filter: ArmedFilter, suffix: number): number {
  const agentKey = agentStringId(api, filter)
  const { key: familyKey, scenarioId: frameworkName } = familyOf(api, filter, suffix)
  const knownId = api.bulk.findNameId(familyKey, agentKey)
  if (knownId !== null) return knownId
  const name = filterSeries(frameworkName, filter.role, filter.agent, suffix)
  return api.bulk.addName(familyKey, agentKey, name)
}

/** Consecutive filters mostly have the same family, so the last one is cached. */
function familyOf(api: AllocatorApi, { framework, role }: ArmedFilter, suffix: number): FilterFamily {
  const last = api.data.filterNameCache
  if (last?.framework === framework && last.role === role && last.suffix === suffix) return last
  const scenarioId = scenarioFrameworkId(api, framework) // Such as `marathon`, not the id that the master assigned.
  const key = filterSeries(scenarioId, role, /* agent */ '', suffix)
  api.data.filterNameCache = { framework, scenarioId, role, suffix, key }
  return api.data.filterNameCache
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
