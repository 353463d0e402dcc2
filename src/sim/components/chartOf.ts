/**
 * Finds the statechart to draw for a state machine in the trace. The machine's id and its role in the cluster (not a
 * Mesos role) give candidate kinds of component; its recorded states and events decide among them.
 */
import type { Chart, ChartQuestion } from '#model/chart.ts'
import { ownerOf, type Role } from '#model/roles.ts'
import type { AnyStateMachine } from 'xstate'
import { exportChart, possibleTransitions } from '../charts/picture.ts'
import type { ClusterDefinition } from '../kernel/definition.ts'

/** Possible kinds of component by role. A scheduler has the kind of its framework. */
const KINDS: Readonly<Record<Role, readonly string[]>> = {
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
const BCS_ID = /:\d+\.[^.]+\.[^.]+\.[^.]+\.\d{16,}@/

/** Marathon names the executor of a pod after its instance. */
const POD_EXECUTOR = 'executor:instance-'

const isBcsKind = (kind: string): boolean => kind.startsWith('process-')

/** Returns the first chart that contains all the states and handles all the events, or null. */
export function chartOf(cluster: ClusterDefinition, question: ChartQuestion): Chart | null {
  const kinds = ownerOf(question.of) === null ? topLevelKinds(question) : childKinds(cluster, question)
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
  const bcsKinds = KINDS[role].filter(isBcsKind)
  const mesosKinds = KINDS[role].filter((kind) => !isBcsKind(kind))
  return BCS_ID.test(machineId) ? [...bcsKinds, ...mesosKinds] : [...mesosKinds, ...bcsKinds]
}

/** The prefix of a child machine's kind, which names its owner: `agent` in `agent/executor`. */
function ownerKind({ of: machineId, role, framework: frameworkKind }: ChartQuestion): string {
  if (role === 'scheduler') return frameworkKind ?? role
  if (role === 'executor') return BCS_ID.test(machineId) ? 'process-executor' : 'default-executor'
  return role
}

/** Possible kinds of a child machine: `agent/executor` for `agent-1/executor:web`, else all that its owner has. */
function childKinds(cluster: ClusterDefinition, question: ChartQuestion): readonly string[] {
  const machineId = question.of
  const prefix = `${ownerKind(question)}/`
  const [childName] = machineId.slice(machineId.indexOf('/') + 1).split(':')
  const namedKind = `${prefix}${childName}`
  if (cluster.definitions.has(namedKind)) return [namedKind]
  return [...cluster.definitions.keys()].filter((kind) => kind.startsWith(prefix))
}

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
  const handles = (event: string): boolean =>
    LIFECYCLE_EVENTS.has(event) ||
    picture.transitions.some((edge) => edge.event === event || edge.event === '*' || String(edge.delay) === event)
  // A machine that does not exist has the state ''.
  return states.every((state) => state === '' || known.has(state)) && events.every(handles)
}
