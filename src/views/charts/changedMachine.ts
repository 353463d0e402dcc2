/**
 * Finds the record and the state machine that the chart panel shows: the end of an event, and the machine behind a
 * lane. A machine's id is a component (`master`) or something inside one (`master/task:web.1`). An `ordinal` is the
 * index of a trace record. A role is a kind of component, not a Mesos role.
 */
import { type Role, roleOf } from '#model/roles.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { greatest } from 'd3'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { stateIndex } from '#facts/trace/stateIndex.ts'

/** An event is one input, such as a delivered message. In the trace, its record is followed by those of its effects. */
function beginsEvent(trace: TraceStore, i: number): boolean {
  const type = trace.typeOf(i)
  // Effects take no time, so a record with a new time also begins an event, such as the firing of a timer.
  return type === 'delivered' || type === 'action' || type === 'exited' || trace.at[i] !== trace.at[i - 1]
}

/** The last record among the direct effects of the event that a record belongs to. */
export function endOfEvent(trace: TraceStore, ordinal: number): number {
  let end = ordinal
  while (end >= 0 && end + 1 < trace.count && !beginsEvent(trace, end + 1)) end += 1
  return end
}

/** A lesson can stop at the record of a task's new state, and Flow at that of an action. The machines react after it. */
export function withReactions(now: TraceMoment, isFlow: boolean): TraceMoment {
  const { trace, ordinal } = now
  const type = ordinal >= 0 ? trace.typeOf(ordinal) : null
  return type === 'task' || (isFlow && type === 'action') ? { ...now, ordinal: endOfEvent(trace, ordinal) } : now
}

/** The diagram's lanes that stand for all components of a role, and are named after it. */
const ROLE_LANES: readonly Role[] = ['observer', 'updates', 'execdriver', 'executor', 'task', 'daemon', 'process']
/** Such lanes whose name differs from their role. */
const ROLE_BY_LANE = new Map(
  Object.entries({ agents: 'agent', executors: 'executor', daemons: 'daemon', 'process-executor': 'executor' }),
)

/** The machine for the id of a component or a lane. For a lane of many components it is the one that changed last. */
export function resolveLaneToMachine(
  trace: TraceStore,
  id: string,
  ordinal: number,
  agents: ReadonlySet<string>,
): string {
  const machines = stateIndex(trace)
  if (id.startsWith('framework:')) return id.slice('framework:'.length)
  const role = ROLE_BY_LANE.get(id) ?? ROLE_LANES.find((lane) => lane === id)
  if (role === undefined) return id
  const hasRole = (machine: string): boolean => roleOf(machine, (name) => agents.has(name)) === role
  const components = machines.ids.filter((machine) => !machine.includes('/') && hasRole(machine))
  const lastChangeOrdinal = (component: string): number => machines.at(component, ordinal)?.ordinal ?? -1
  return greatest(components, lastChangeOrdinal) ?? id
}
