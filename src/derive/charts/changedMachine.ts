/**
 * Chooses the state machine that the chart panel shows: the one that an event changed, or the one behind a diagram
 * lane. A machine's id is a component (`master`) or something inside one (`master/task:web.1`). An `ordinal` is the
 * index of a trace record. A role is a kind of component, not a Mesos role.
 */
import { type Role, roleOf } from '#model/roles.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { greatest } from 'd3'
import { type StateChange, stateIndex, readStateRecord } from '../trace/stateIndex.ts'

/** Number of records that are searched back for a change of state. */
const MAX_LOOKBACK_RECORDS = 20_000
/** Ids of machines, best first, for an event that changes several: tasks, then whole components, then offers. */
const PREFERRED_MACHINES = [/\/(?:task|instance|process|taskgroup):/, /^[^/]*$/, /\/offer:/]

/** The state of a machine before its creation and after its end. */
const NO_STATE = ''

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

/** Lower is better. */
function rankOf({ of: machineId }: StateChange): number {
  const rank = PREFERRED_MACHINES.findIndex((pattern) => pattern.test(machineId))
  return rank < 0 ? PREFERRED_MACHINES.length : rank
}

/** The most interesting state change of the event that a record belongs to. Machines that end are left out. */
export function mainStateChange(trace: TraceStore, ordinal: number): StateChange | null {
  const changes: StateChange[] = []
  for (let i = endOfEvent(trace, ordinal); i >= 0; i -= 1) {
    if (trace.typeOf(i) === 'state') changes.push(readStateRecord(trace, i))
    if (beginsEvent(trace, i)) break
  }
  const ranked = changes.filter(({ state }) => state !== NO_STATE).toSorted((a, b) => rankOf(a) - rankOf(b))
  return ranked.find(({ before }) => before !== NO_STATE) ?? ranked[0] ?? null // A transition beats a mere creation.
}

/** The change of the event at a record, or else of the latest event before it that changed a state. */
export function latestChange(trace: TraceStore, ordinal: number): StateChange | null {
  for (let i = endOfEvent(trace, ordinal); i >= Math.max(0, ordinal - MAX_LOOKBACK_RECORDS); i -= 1) {
    const entersState = trace.typeOf(i) === 'state' && trace.newStateAt(i) !== NO_STATE
    if (entersState) return mainStateChange(trace, i)
  }
  return null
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

/**
 * Returns the machine of the newest instance at a record, or of the run's first one if none exists yet. The framework
 * BCS calls an instance a taskgroup. A run without Marathon or BCS instances uses the master's tasks instead.
 */
export function newestTaskMachine(trace: TraceStore, ordinal: number): string | null {
  const machines = stateIndex(trace)
  const instances = machines.ids.filter((id) => /\/(?:instance|taskgroup):/.test(id))
  const ids = instances.length > 0 ? instances : machines.ids.filter((id) => id.startsWith('master/task:'))
  return ids.findLast((id) => machines.at(id, ordinal) !== null) ?? ids[0] ?? null
}
