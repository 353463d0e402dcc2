/** Finds the lowest level of detail (depth, 1 to 3) at which the printed trace includes a record. */
import { ownerOf, type Role } from '#model/roles.ts'
import type { Depth } from '#model/trace/records.ts'
import type { RecordColumns } from '#model/trace/readable.ts'

const ROLE_DEPTH: Readonly<Record<Role, Depth>> = {
  client: 1,
  scheduler: 1,
  driver: 2,
  master: 1,
  allocator: 2,
  observer: 3, // Pings an agent for the master.
  agent: 1,
  updates: 3, // An agent's status update manager.
  execdriver: 2,
  executor: 2,
  task: 2,
  daemon: 2,
  registry: 2,
  process: 2,
}

/** `i` is the record's index. `roleOf` returns the kind of a simulated component, which is not a Mesos role. */
export function recordDepth(trace: RecordColumns, i: number, roleOf: (component: string) => Role): Depth {
  switch (trace.typeOf(i)) {
    case 'sent':
    case 'delivered':
    case 'lost':
      return trace.depthOf(i)
    case 'state': {
      // A state machine with an owner, such as the master's view of an agent, is an internal detail.
      const machine = trace.machineAt(i)
      return ownerOf(machine) === null ? ROLE_DEPTH[roleOf(machine)] : 3
    }
    case 'allocation':
    case 'exited':
      return 2
    case 'timer':
      return 3
    case 'task':
    case 'action':
    case 'broken': // An invariant is violated.
    case 'halted':
      return 1
  }
}
