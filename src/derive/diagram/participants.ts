/**
 * Parses the id of a component or state machine in the trace into a participant of the sequence diagram. A program is
 * an OS process, such as the master. Its components, such as the allocator, share its lane (lifeline) until the user
 * zooms in. A component may contain one state machine for each task or offer.
 */
import { appOfId, ownerOfTaskId } from '#model/taskOwner.ts'
import { baseComponentOf, ownerOf, type Role, roleOf } from '#model/roles.ts'
import type { Depth } from '#model/trace/records.ts'
import type { LaneGroup } from './types.ts'

/** The colour group of each role. A role here is a kind of component, not a Mesos role. */
export const GROUP_BY_ROLE: Readonly<Record<Role, LaneGroup>> = {
  client: 'client',
  scheduler: 'scheduler',
  driver: 'scheduler',
  master: 'master',
  allocator: 'master',
  observer: 'master',
  agent: 'agent',
  updates: 'agent',
  execdriver: 'executor',
  executor: 'executor',
  task: 'executor',
  daemon: 'executor',
  process: 'executor',
  registry: 'executor',
}

/** The order of the lanes, from left to right. */
export const ROLES = Object.keys(GROUP_BY_ROLE) as readonly Role[]

/** For the machine `updates:agent-1/task:web.1`: component `updates:agent-1`, program `agent-1`, kind `update`. */
export interface TraceParticipant {
  readonly component: string
  readonly role: Role
  /** Index of the role in `ROLES`. */
  readonly roleIndex: number
  /** All executors count as one program, and so do all daemons of BCS. */
  readonly program: string
  /** The framework of a scheduler or its driver. */
  readonly framework: string | null
  /** What has the states: `task`, `offer`, or the role for a component itself. */
  readonly kind: string
  /** What follows the kind in a machine's id; empty for a component. */
  readonly key: string
  /** The instance that the id names, if any. */
  readonly instance: string | null
}

/** A Marathon pod's executor is `instance-POD.UUID`; its instance is `POD.instance-UUID`. */
const POD_EXECUTOR = /^instance-(.+)\.([0-9a-f-]{36})$/

/** The instance of a task or executor. A task of another framework than Marathon or BCS is its own instance. */
export function instanceOfId(id: string): string {
  return ownerOfTaskId(id)?.instance ?? id.replace(POD_EXECUTOR, '$1.instance-$2')
}

function programOf(role: Role, component: string): string {
  if (role === 'driver' || role === 'updates') return component.slice(role.length + 1)
  if (role === 'allocator' || role === 'observer') return 'master'
  if (role === 'execdriver' || role === 'executor' || role === 'task') return 'executor'
  return role === 'daemon' || role === 'process' ? 'daemon' : component
}

/** Reads the instance from a machine's key, or from a component id such as `task:ID` or `executor:ID@AGENT`. */
function instanceIn(role: Role, component: string, kind: string, key: string): string | null {
  if (key !== '') return kind === 'task' || kind === 'executor' || appOfId(key) !== null ? instanceOfId(key) : null
  const id = component.slice(role.length + 1)
  if (role === 'task' || role === 'process') return instanceOfId(id)
  return role === 'executor' || role === 'execdriver' ? instanceOfId(id.slice(0, id.lastIndexOf('@'))) : null
}

export function parseParticipant(id: string, agents: ReadonlySet<string>): TraceParticipant {
  const component = ownerOf(id) ?? id
  const role = roleOf(component, (name) => agents.has(name))
  // A machine's id is `COMPONENT/KIND` or `COMPONENT/KIND:KEY`.
  const [, kind = role, key = ''] = /^\/([^:]+):?(.*)$/.exec(id.slice(component.length)) ?? []
  const isTaskProcess = id === component && role === 'task'
  const machineKind = role === 'updates' && key !== '' ? 'update' : kind
  return {
    component,
    role,
    roleIndex: ROLES.indexOf(role),
    program: programOf(role, component),
    framework: GROUP_BY_ROLE[role] === 'scheduler' ? baseComponentOf(component) : null,
    kind: isTaskProcess ? 'process' : machineKind,
    key,
    instance: instanceIn(role, component, kind, key),
  }
}

/** Id of a part's lifeline. Depth 1 has one per program; 2 adds its components; 3 also `observer` and `updates`. */
export function laneIdAtDepth({ role, program, component }: TraceParticipant, depth: Depth): string {
  if (depth === 1 || (depth === 2 && (role === 'observer' || role === 'updates'))) return program
  return role === 'observer' || GROUP_BY_ROLE[role] === 'executor' ? role : component
}
