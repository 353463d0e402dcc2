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
  observer: 3,
  agent: 1,
  updates: 3,
  execdriver: 2,
  executor: 2,
  task: 2,
  daemon: 2,
  registry: 2,
  process: 2,
}

/** `roleOf` returns the role of a component. Machines within the state of masters and agents are shown at depth 3. */
export function recordDepth(trace: RecordColumns, i: number, roleOf: (component: string) => Role): Depth {
  switch (trace.typeOf(i)) {
    case 'sent':
    case 'delivered':
    case 'lost':
      return trace.depthOf(i)
    case 'state': {
      const of = trace.fromAt(i)
      return ownerOf(of) === null ? ROLE_DEPTH[roleOf(of)] : 3
    }
    case 'allocation':
    case 'exited':
      return 2
    case 'timer':
      return 3
    case 'task':
    case 'action':
    case 'broken':
    case 'halted':
      return 1
  }
}
