/**
 * Checks that no framework is offered resources that it declined while its filter is active. Uses only the
 * allocator's input and its grants, never its own list of filters. Source: docs/reference/mesos.md#filters.
 */
import { containsResources, resourcesOf, type Resources } from '#model/resources.ts'
import type { Grant } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'

interface ActiveFilter {
  readonly framework: string
  readonly role: string
  readonly agent: string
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

interface AllocatorInput {
  /** Names of frameworks by id. */
  readonly names: Map<string, string>
  refused: ActiveFilter[]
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

/**
 * Whether only one framework has this name. Grants contain names, not ids: if a scheduler was registered twice, the
 * owner of a filter is unknown.
 */
function hasUniqueName(input: AllocatorInput, framework: string): boolean {
  return [...input.names.values()].filter((name) => name === framework).length === 1
}

function drop(input: AllocatorInput, isDropped: (refused: ActiveFilter) => boolean): void {
  input.refused = input.refused.filter((refused) => !isDropped(refused))
}

function applyCall(input: AllocatorInput, name: string, call: Call, at: number): void {
  const { frameworkId = '', frameworkInfo, agent, role, roles = [], resources, filters } = call
  if (frameworkInfo) input.names.set(frameworkId, frameworkInfo.name)
  const framework = input.names.get(frameworkId) ?? ''
  if (CLEARS_FRAMEWORK_FILTERS.has(name)) drop(input, (refused) => refused.framework === framework)
  if (CLEARS_AGENT_FILTERS.has(name)) drop(input, (refused) => refused.agent === agent)
  if (name === 'reviveOffers')
    drop(input, (refused) => refused.framework === framework && (roles.length === 0 || roles.includes(refused.role)))
  if (name !== 'recoverResources' || !filters) return
  if (agent === undefined || role === undefined || !resources) return
  const untilMs = at + Math.round((filters.refuseSeconds ?? DEFAULT_REFUSE_SECONDS) * 1000)
  if (untilMs > at && hasUniqueName(input, framework))
    input.refused.push({ framework, role, agent, resources: resourcesOf(resources), untilMs })
}

function filterViolation(input: AllocatorInput, grants: readonly Grant[], at: number): string | null {
  drop(input, ({ untilMs }) => untilMs <= at)
  for (const { framework, role, agent, resources } of grants) {
    const violated = input.refused.find(
      (refused) =>
        refused.framework === framework &&
        refused.role === role &&
        refused.agent === agent &&
        containsResources(refused.resources, resourcesOf(resources)),
    )
    if (violated)
      return `${framework} is offered ${resources} of ${agent} at ${at} ms and refused it until ${violated.untilMs} ms`
  }
  return null
}

export function filterError(trace: TraceStore): string | null {
  let input: AllocatorInput = { names: new Map(), refused: [] }
  for (let i = 0; i < trace.count; i += 1) {
    const type = trace.typeOf(i)
    if (type === 'delivered' && trace.toAt(i) === 'allocator') {
      // `trace.link` leads from a delivery to its `sent` record, which has the body.
      applyCall(input, trace.nameAt(i), trace.body(trace.link[i] as number) as Call, trace.at[i] as number)
    } else if (type === 'state' && trace.fromAt(i) === 'allocator' && trace.toAt(i) === '') {
      // An empty state means that the allocator has stopped; its filters end with it.
      input = { names: new Map(), refused: [] }
    } else if (type === 'allocation') {
      const { grants } = trace.body(i) as { grants: readonly Grant[] }
      const fault = filterViolation(input, grants, trace.at[i] as number)
      if (fault !== null) return fault
    }
  }
  return null
}
