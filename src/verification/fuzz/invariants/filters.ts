/**
 * Checks that no framework is offered resources that it declined while its filter is active. Uses only the
 * allocator's input and its grants, never its own list of filters. Source: docs/reference/mesos.md#filters.
 */
import { containsResources, resourcesOf, type Resources } from '#model/resources.ts'
import type { Grant, AllocationRecord } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'

interface ActiveFilter extends Pick<Grant, 'framework' | 'role' | 'agent'> {
  readonly resources: Resources
  readonly untilMs: number
}

interface Call {
  readonly frameworkId?: string
  readonly frameworkInfo?: { readonly name: string }
  readonly agent?: string
  readonly role?: string
  readonly roles?: readonly string[]
  readonly resources?: string
  readonly filters?: { readonly refuseSeconds?: number }
}

const DEFAULT_REFUSE_SECONDS = 5

/** Calls that end all filters of their framework. `updateFramework` may end some, and is treated as ending all. */
const CLEARS_FRAMEWORK_FILTERS: ReadonlySet<string> = new Set([
  'addFramework',
  'removeFramework',
  'deactivateFramework',
  'updateFramework',
])
const CLEARS_AGENT_FILTERS: ReadonlySet<string> = new Set(['addSlave', 'removeSlave', 'updateSlave'])

function endsFilter(name: string, { agent, roles = [] }: Call, caller: string, filter: ActiveFilter): boolean {
  if (CLEARS_AGENT_FILTERS.has(name)) return filter.agent === agent
  const revivesRole = name === 'reviveOffers' && (roles.length === 0 || roles.includes(filter.role))
  return filter.framework === caller && (revivesRole || CLEARS_FRAMEWORK_FILTERS.has(name))
}

/** The filter that a call of `recoverResources` sets, if any. */
function filtersSetBy({ agent, role, resources, filters }: Call, framework: string, at: number): ActiveFilter[] {
  if (!filters || agent === undefined || role === undefined || !resources) return []
  const untilMs = at + Math.round((filters.refuseSeconds ?? DEFAULT_REFUSE_SECONDS) * 1000)
  return [{ framework, role, agent, resources: resourcesOf(resources), untilMs }]
}

function forbids(filter: ActiveFilter, { framework, role, agent, resources }: Grant): boolean {
  const applies = filter.framework === framework && filter.role === role && filter.agent === agent
  return applies && containsResources(filter.resources, resourcesOf(resources))
}

export function filterError(trace: TraceStore): string | null {
  const frameworkNames = new Map<string | undefined, string>()
  let filters: ActiveFilter[] = []
  for (let i = 0; i < trace.count; i += 1) {
    const [type, at] = [trace.typeOf(i), trace.at[i] as number]
    if (type === 'delivered' && trace.toAt(i) === 'allocator') {
      const call = trace.body(trace.sentRecordOf(i)) as Call
      if (call.frameworkInfo) frameworkNames.set(call.frameworkId, call.frameworkInfo.name)
      const caller = frameworkNames.get(call.frameworkId) ?? ''
      filters = filters.filter((filter) => !endsFilter(trace.nameAt(i), call, caller, filter))
      // Grants contain names, not ids: if a scheduler was registered twice, the owner of a filter is unknown.
      const isNameUnique = [...frameworkNames.values()].filter((name) => name === caller).length === 1
      if (trace.nameAt(i) === 'recoverResources' && isNameUnique) filters.push(...filtersSetBy(call, caller, at))
    } else if (type === 'state' && trace.machineAt(i) === 'allocator' && trace.newStateAt(i) === '') {
      // An empty state means that the allocator has stopped; its filters end with it.
      frameworkNames.clear()
      filters = []
    } else if (type === 'allocation') {
      filters = filters.filter(({ untilMs }) => untilMs > at)
      for (const grant of (trace.body(i) as AllocationRecord).grants) {
        const violated = filters.find((filter) => forbids(filter, grant))
        if (violated)
          return `${grant.framework} is offered ${grant.resources} of ${grant.agent} at ${at} ms and refused it until ${violated.untilMs} ms`
      }
    }
  }
  return null
}
