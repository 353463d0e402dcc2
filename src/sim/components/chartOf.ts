/**
 * Finds the statechart to draw for a machine in the trace. The machine's id (`of`; `OWNER/CHILD:NAME` for a child) and
 * its role in the cluster (not a Mesos role) give candidates; its recorded states and events decide among them.
 */
import type { Chart, ChartQuestion } from '#model/chart.ts'
import { ownerOf, type Role } from '#model/roles.ts'
import type { AnyStateMachine } from 'xstate'
import { exportChart, nextEvents } from '../charts/picture.ts'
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

/** Kinds that the machine may have, likeliest first: BCS' `process-…` kinds lead for an id of BCS, else come last. */
function candidateKinds(cluster: ClusterDefinition, { of, role, framework }: ChartQuestion): readonly string[] {
  if (ownerOf(of) === null) {
    if (role === 'scheduler') return [framework ?? '']
    if (of.startsWith(POD_EXECUTOR)) return ['default-executor']
    const isBcs = BCS_ID.test(of)
    const rank = (kind: string): number => (kind.startsWith('process-') === isBcs ? 0 : 1)
    return KINDS[role].toSorted((a, b) => rank(a) - rank(b))
  }
  const executor = BCS_ID.test(of) ? 'process-executor' : 'default-executor'
  const ownerKinds: Partial<Record<Role, string | null>> = { scheduler: framework, executor }
  const owner = ownerKinds[role] ?? role
  const childKinds = [...cluster.definitions.keys()].filter((kind) => kind.startsWith(`${owner}/`))
  const childName = of.slice(of.indexOf('/') + 1).split(':')[0]
  const exact = childKinds.filter((kind) => kind === `${owner}/${childName}`)
  return exact.length > 0 ? exact : childKinds
}

export function chartFrom(kind: string, machine: AnyStateMachine): Chart {
  const picture = exportChart(machine)
  const parents = new Set(picture.states.map(({ parent }) => parent))
  const leaves = picture.states.filter(({ path }) => !parents.has(path))
  return { kind, picture, next: Object.fromEntries(leaves.map(({ path }) => [path, nextEvents(machine, path)])) }
}

/** Events that begin and end a component, perhaps several times. No transition handles them. */
const LIFECYCLE_EVENTS: ReadonlySet<string> = new Set(['start', 'gone'])

function matchesTrace({ picture }: Chart, { states, events }: ChartQuestion): boolean {
  const known = new Set(picture.states.map(({ path }) => path))
  const handles = (event: string): boolean =>
    LIFECYCLE_EVENTS.has(event) ||
    picture.transitions.some((edge) => edge.event === event || edge.event === '*' || String(edge.delay) === event)
  return states.every((state) => state === '' || known.has(state)) && events.every(handles)
}

/** Returns the first chart that contains all the states and handles all the events, or null. */
export function chartOf(cluster: ClusterDefinition, question: ChartQuestion): Chart | null {
  for (const kind of candidateKinds(cluster, question)) {
    const definition = cluster.definitions.get(kind)
    if (!definition) continue
    const chart = chartFrom(kind, definition.machine)
    if (matchesTrace(chart, question)) return chart
  }
  return null
}
