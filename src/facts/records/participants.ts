/**
 * Parses the id of a component or state machine in the trace into a participant of the sequence diagram. A program is
 * an OS process, such as the master. Its components, such as the allocator, share its lane (lifeline) until the user
 * zooms in. A component may contain one state machine for each task or offer. A role in this file is the type
 * of a component, not a Mesos role.
 *
 * A component's id is a name or `ROLE:NAME`. A machine's id is `COMPONENT/KIND` or `COMPONENT/KIND:KEY`:
 *
 *     id                        role      program    kind      key
 *     driver:marathon           driver    marathon   driver
 *     master/task:T             master    master     task      T
 *     updates:agent-1/task:T    updates   agent-1    update    T     (the agent's status update manager)
 *     executor:E@agent-1        executor  executor   executor
 *     task:T                    task      executor   process         (the task's OS process)
 */
import { appOfId, ownerOfTaskId, POD_EXECUTOR } from '#model/taskOwner.ts'
import { baseComponentOf, ownerOf, type Role, roleOf } from '#model/roles.ts'
import type { Depth } from '#model/trace/records.ts'
import { DEPTH } from './depths.ts'

/** The lanes of the DC/OS documentation's launch figure. Source: docs/reference/launch-steps.md. */
export type LaneGroup = 'client' | 'scheduler' | 'master' | 'agent' | 'executor'

/** The part of the cluster that each role belongs to. */
export const GROUP_BY_ROLE: Readonly<Record<Role, LaneGroup>> = {
  client: 'client',
  scheduler: 'scheduler',
  driver: 'scheduler',
  master: 'master',
  allocator: 'master',
  observer: 'master', // Pings one agent.
  agent: 'agent',
  updates: 'agent',
  execdriver: 'executor', // The executor's driver library.
  executor: 'executor',
  task: 'executor',
  daemon: 'executor', // This and the next two belong to BCS, Tencent's framework.
  process: 'executor',
  registry: 'executor',
}

/** The order of the lanes, from left to right. */
export const ROLES = Object.keys(GROUP_BY_ROLE) as readonly Role[]

export interface TraceParticipant {
  readonly component: string
  readonly role: Role
  /** Index of the role in `ROLES`. */
  readonly roleIndex: number
  /** All executors count as one program, and so do all daemons of BCS. */
  readonly program: string
  /** The framework of a scheduler or its driver. */
  readonly framework: string | null
  /** Kind of state machine, such as `task` or `offer`; for a component itself, its role. */
  readonly kind: string
  /** What follows the kind in a machine's id; empty for a component. */
  readonly key: string
  /** The app instance (one replica of an app or pod) that the id names, if any. */
  readonly instance: string | null
}

const KIND_AND_KEY = /^\/([^:]+):?(.*)$/

export function parseParticipant(id: string, agents: ReadonlySet<string>): TraceParticipant {
  // `ownerOf` gives the COMPONENT part of a state machine's id.
  const component = ownerOf(id) ?? id
  const role = roleOf(component, (name) => agents.has(name))
  const [, kindInId, key = ''] = KIND_AND_KEY.exec(id.slice(component.length)) ?? []
  return {
    component,
    role,
    roleIndex: ROLES.indexOf(role),
    program: programOf(role, component),
    framework: GROUP_BY_ROLE[role] === 'scheduler' ? baseComponentOf(component) : null,
    kind: kindOf(role, kindInId),
    key,
    instance: kindInId && key ? instanceOfMachine(kindInId, key) : instanceOfComponent(role, component),
  }
}

/** The instance of a task or executor. A task of another framework than Marathon or BCS is its own instance. */
export function toInstanceId(id: string): string {
  // A pod's executor comes first, because its id also has the form of an old task id, `APP.UUID`.
  return POD_EXECUTOR.test(id) ? id.replace(POD_EXECUTOR, '$1.instance-$2') : (ownerOfTaskId(id)?.instance ?? id)
}

/** The NAME of a component `ROLE:NAME`. */
const nameAfterRole = (component: string, role: Role): string => component.slice(role.length + 1)

function programOf(role: Role, component: string): string {
  if (role === 'driver' || role === 'updates') return nameAfterRole(component, role)
  if (role === 'allocator' || role === 'observer') return 'master'
  if (role === 'execdriver' || role === 'executor' || role === 'task') return 'executor'
  return role === 'daemon' || role === 'process' ? 'daemon' : component
}

function instanceOfMachine(kind: string, key: string): string | null {
  const isAboutOneInstance = kind === 'task' || kind === 'executor' || appOfId(key) !== null
  return isAboutOneInstance ? toInstanceId(key) : null
}

function instanceOfComponent(role: Role, component: string): string | null {
  const name = nameAfterRole(component, role)
  if (role === 'task' || role === 'process') return toInstanceId(name)
  if (role === 'executor' || role === 'execdriver') return toInstanceId(name.slice(0, name.lastIndexOf('@')))
  return null
}

/** A task's process and its update stream both have `task` in their ids, so we call them `process` and `update`. */
function kindOf(role: Role, kindInId: string | undefined): string {
  if (kindInId === undefined) return role === 'task' ? 'process' : role
  return role === 'updates' && kindInId === 'task' ? 'update' : kindInId
}

export const isPartOfAgent = ({ role }: TraceParticipant): boolean => role === 'agent' || role === 'updates'

/** A depth is a zoom level: `messages` has one lane per program, `inside` adds most components, `wire` the rest. */
export function laneIdAtDepth({ role, program, component }: TraceParticipant, depth: Depth): string {
  const isOnlyAtWire = role === 'observer' || role === 'updates'
  if (depth === DEPTH.messages || (depth === DEPTH.inside && isOnlyAtWire)) return program
  // These components exist once for each agent or task, so all of one role share a lane.
  return role === 'observer' || GROUP_BY_ROLE[role] === 'executor' ? role : component
}
