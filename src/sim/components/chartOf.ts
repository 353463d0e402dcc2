/**
 * Finds the statechart to draw when the user inspects a state machine. Charts are defined by kind, such as
 * `docker-executor`, but the trace (the log of the run) only has machine ids, such as `executor:web@agent-1`.
 *
 * The page therefore sends what it knows, as a `ChartQuestion`: the id, the component's broad role (`executor`; not a
 * Mesos role), and the states and events that the machine has had. We list the kinds that are possible for this id and
 * role, and take the first whose chart has all those states and events.
 *
 * An id with a slash, such as `master/offer:O1`, is a child machine that a component (its owner) runs.
 */
import type { Chart, ChartQuestion } from '#model/chart.ts'
import { ownerOf, type Role } from '#model/roles.ts'
import type { AnyStateMachine } from 'xstate'
import { exportChart, possibleTransitions } from '../charts/picture.ts'
import type { ClusterDefinition } from '../kernel/definition.ts'

/** A scheduler needs no list, because the question names the kind of its framework, such as `marathon`. */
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

export function chartOf(cluster: ClusterDefinition, question: ChartQuestion): Chart | null {
  const isChild = ownerOf(question.of) !== null
  const kinds = isChild ? childKinds(cluster, question) : topLevelKinds(question)
  for (const kind of kinds) {
    const definition = cluster.definitions.get(kind)
    if (!definition) continue
    const chart = chartFrom(kind, definition.machine)
    if (matchesTrace(chart, question)) return chart
  }
  return null
}

/** Possible kinds of a component such as `executor:web@agent-1`, the likeliest first. */
function topLevelKinds({ of: machineId, role, framework: frameworkKind }: ChartQuestion): readonly string[] {
  if (role === 'scheduler') return [frameworkKind ?? '']
  if (machineId.startsWith(POD_EXECUTOR)) return ['default-executor']
  const bcsKinds = KINDS_BY_ROLE[role].filter(isBcsKind)
  const mesosKinds = KINDS_BY_ROLE[role].filter((kind) => !isBcsKind(kind))
  return BCS_EXECUTOR_ID.test(machineId) ? [...bcsKinds, ...mesosKinds] : [...mesosKinds, ...bcsKinds]
}

/** The prefix of a child machine's kind, which names its owner: `agent` in `agent/executor`. */
function ownerKind({ of: machineId, role, framework: frameworkKind }: ChartQuestion): string {
  if (role === 'scheduler') return frameworkKind ?? role
  // Only these two kinds of executor have child machines.
  if (role === 'executor') return BCS_EXECUTOR_ID.test(machineId) ? 'process-executor' : 'default-executor'
  return role
}

/** The id `agent-1/executor:web` names the kind `agent/executor`. If no such kind exists, all `agent/…` are tried. */
function childKinds(cluster: ClusterDefinition, question: ChartQuestion): readonly string[] {
  const machineId = question.of
  const prefix = `${ownerKind(question)}/`
  const [childName] = machineId.slice(machineId.indexOf('/') + 1).split(':')
  const namedKind = `${prefix}${childName}`
  if (cluster.definitions.has(namedKind)) return [namedKind]
  return [...cluster.definitions.keys()].filter((kind) => kind.startsWith(prefix))
}

/** `picture` is the machine's states and transitions as JSON. `next` has the transitions of each innermost state. */
export function chartFrom(kind: string, machine: AnyStateMachine): Chart {
  const picture = exportChart(machine)
  const parents = new Set(picture.states.map(({ parent }) => parent))
  const leaves = picture.states.filter(({ path }) => !parents.has(path))
  return {
    kind,
    picture,
    next: Object.fromEntries(leaves.map(({ path }) => [path, possibleTransitions(machine, path)])),
  }
}

/** Events that begin and end a component, perhaps several times. No transition handles them. */
const LIFECYCLE_EVENTS: ReadonlySet<string> = new Set(['start', 'gone'])

function matchesTrace({ picture }: Chart, { states, events }: ChartQuestion): boolean {
  const known = new Set(picture.states.map(({ path }) => path))
  // For a delayed transition, the trace has the delay in place of the event's name.
  const handles = (event: string): boolean =>
    LIFECYCLE_EVENTS.has(event) ||
    picture.transitions.some((edge) => edge.event === event || edge.event === '*' || String(edge.delay) === event)
  // Before its start and after its end, a machine has the state ''.
  return states.every((state) => state === '' || known.has(state)) && events.every(handles)
}
