/** Read-only view of the leading master, from which the files in this folder build its HTTP responses. */
import type { MasterInfo } from '#model/messages/objects.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { WorldView } from '../../../kernel/definition.ts'
import { hostAndPort, type LiveServerInfo } from '../../served.ts'
import type { MasterData, FrameworkRecord, TaskRecord } from '../data.ts'

export interface MasterView {
  readonly data: MasterData
  readonly scenario: Scenario
  /** The current state of a state machine, such as `connected.active`; null if there is no such machine. */
  readonly stateOf: (id: string) => string | null
  /** These two map an id in the scenario to the framework's name and to the agent's host name. */
  readonly frameworkName: (id: string) => string
  readonly hostname: (id: string) => string
  /** Address and task details from the live HTTP server; null in a plain simulation. */
  readonly served: LiveServerInfo | null
}

/** Looks up names in a table that is built on first use. */
function nameLookup(entries: () => readonly (readonly [id: string, name: string | null])[]): (id: string) => string {
  let names: ReadonlyMap<string, string | null> | undefined
  return (id) => (names ??= new Map(entries())).get(id) ?? id
}

/** The `host:port` part of a libprocess pid. In a live cluster, the host is the IP address of the HTTP server. */
export function addressOf({ served }: MasterView, hostname: string, port: number): string {
  return hostAndPort(served?.ip ?? hostname, port)
}

/** The master's id and the address at which clients reach it. */
export function masterInfoOf({ data, served }: MasterView): MasterInfo {
  return served ? { id: data.info.id, hostname: served.ip, port: served.port } : data.info
}

/** Returns null while no master leads: a master then does not answer, or answers 503. */
export function masterView(world: WorldView, served: LiveServerInfo | null = null): MasterView | null {
  if (world.stateOf('master') !== 'leading') return null
  const { scenario } = world
  return {
    data: world.dataOf('master') as MasterData,
    scenario,
    served,
    stateOf: (id) => world.stateOf(id),
    frameworkName: nameLookup(() => scenario.frameworks.map(({ id, name }) => [id, name])),
    hostname: nameLookup(() => scenario.agents.map(({ id, hostname }) => [id, hostname])),
  }
}

/** Registered and completed frameworks. */
export function allFrameworks({ data }: MasterView): readonly FrameworkRecord[] {
  return [...data.frameworks.values(), ...data.completedFrameworks.values()]
}

/** A framework's live, unreachable and ended tasks. */
export function allTasks({ tasks, unreachable, completed }: FrameworkRecord): readonly TaskRecord[] {
  return [...tasks.values(), ...unreachable.values(), ...completed.values()]
}
