/**
 * Finds the statechart to draw when the user inspects a state machine. Charts are defined by kind, such as
 * `docker-executor`, but the trace (the log of the run) only has machine ids, such as `executor:web@agent-1`.
 *
 * We list the kinds that are possible for the id and the component's role (`executor`; not a Mesos role), and take the
 * first whose chart has all the states and events that the machine has had. Import this file only from code that loads
 * lazily: it brings all charts with it.
 *
 * An id with a slash, such as `master/offer:O1`, is a child machine that a component (its owner) runs.
 */
import type { Chart } from '#model/chart.ts'
import { baseComponentOf, ownerOf, type Role, roleOf } from '#model/roles.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { CHARTS } from '#sim/components/charts.ts'
import { componentsOf } from '#facts/trace/components.ts'
import { memoizePerTrace } from '#facts/trace/perTrace.ts'
import { type StateChange, stateIndex } from '#facts/trace/stateIndex.ts'

/** The newest changes suffice to identify a machine's kind. */
const MAX_CHANGES = 60

/** A scheduler needs no list, because the scenario names the kind of its framework, such as `marathon`. */
const KINDS_BY_ROLE: Readonly<Record<Role, readonly string[]>> = {
  client: ['client'],
  scheduler: [],
  driver: ['driver', 'library', 'external'],
  master: ['master'],
  allocator: ['allocator'],
  observer: ['observer'],
  agent: ['agent'],
  updates: ['updates'],
  execdriver: ['execdriver', 'exec-library', 'process-driver'],
  executor: ['command-executor', 'docker-executor', 'custom-executor', 'default-executor', 'process-executor'],
  task: ['task'],
  daemon: ['process-daemon'],
  registry: ['registry'],
  process: ['process'],
}

/** Matches executors of BCS: `INDEX.APP.NAMESPACE.CLUSTER.NANOSECONDS@AGENT`. Source: docs/reference/bcs.md#ids. */
const BCS_EXECUTOR_ID = /:\d+\.[^.]+\.[^.]+\.[^.]+\.\d{16,}@/

/** Marathon names the executor of a pod after its instance. */
const POD_EXECUTOR = 'executor:instance-'

/** Tencent's BCS framework runs plain processes, and brings its own driver, executor and daemon for them. */
const isBcsKind = (kind: string): boolean => kind.startsWith('process-')

const cacheOf = memoizePerTrace(() => new Map<string, { readonly lastChange: number; readonly chart: Chart | null }>())

/** Null if no chart has the machine's states and events. */
export function chartOf(
  { trace, scenario }: { readonly trace: TraceStore; readonly scenario: Scenario },
  machineId: string,
): Chart | null {
  const index = stateIndex(trace)
  const lastChange = index.at(machineId, trace.count)?.ordinal ?? -1
  const cached = cacheOf(trace).get(machineId)
  if (cached?.lastChange === lastChange) return cached.chart
  const changes = index.history(machineId, lastChange, MAX_CHANGES)
  const candidates = possibleKinds(scenario, machineId).flatMap((kind) => CHARTS[kind] ?? [])
  const chart = candidates.find((candidate) => matchesTrace(candidate, changes)) ?? null
  cacheOf(trace).set(machineId, { lastChange, chart })
  return chart
}

function possibleKinds(scenario: Scenario, machineId: string): readonly string[] {
  const component = ownerOf(machineId) ?? machineId
  const isChild = component !== machineId
  const role = roleOf(component, (id) => componentsOf(scenario).agents.includes(id))
  if (role !== 'scheduler')
    return isChild ? childKinds(ownerKind(machineId, role), machineId) : topLevelKinds(machineId, role)
  const framework = scenario.frameworks.find(({ id }) => id === baseComponentOf(component))
  if (!framework) return []
  return isChild ? childKinds(framework.kind, machineId) : [framework.kind]
}

/** Possible kinds of a component such as `executor:web@agent-1`, the likeliest first. */
function topLevelKinds(machineId: string, role: Role): readonly string[] {
  if (machineId.startsWith(POD_EXECUTOR)) return ['default-executor']
  const bcsKinds = KINDS_BY_ROLE[role].filter(isBcsKind)
  const mesosKinds = KINDS_BY_ROLE[role].filter((kind) => !isBcsKind(kind))
  return BCS_EXECUTOR_ID.test(machineId) ? [...bcsKinds, ...mesosKinds] : [...mesosKinds, ...bcsKinds]
}

/** The prefix of a child machine's kind, which names its owner: `agent` in `agent/executor`. */
function ownerKind(machineId: string, role: Role): string {
  // Only these two kinds of executor have child machines.
  if (role === 'executor') return BCS_EXECUTOR_ID.test(machineId) ? 'process-executor' : 'default-executor'
  return role
}

/** The id `agent-1/executor:web` names the kind `agent/executor`. If no such kind exists, all `agent/…` are tried. */
function childKinds(owner: string, machineId: string): readonly string[] {
  const prefix = `${owner}/`
  const [childName] = machineId.slice(machineId.indexOf('/') + 1).split(':')
  const namedKind = `${prefix}${childName}`
  return namedKind in CHARTS ? [namedKind] : Object.keys(CHARTS).filter((kind) => kind.startsWith(prefix))
}

/** Events that begin and end a component, perhaps several times. No transition handles them. */
const LIFECYCLE_EVENTS: ReadonlySet<string> = new Set(['start', 'gone'])

function matchesTrace({ picture }: Chart, changes: readonly StateChange[]): boolean {
  const known = new Set(picture.states.map(({ path }) => path))
  // For a delayed transition, the trace has the delay in place of the event's name.
  const handles = (event: string): boolean =>
    LIFECYCLE_EVENTS.has(event) ||
    picture.transitions.some((edge) => edge.event === event || edge.event === '*' || String(edge.delay) === event)
  // Before its start and after its end, a machine has the state ''.
  return changes.every(({ state, event }) => (state === '' || known.has(state)) && handles(event))
}
