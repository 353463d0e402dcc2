/**
 * `Sim` is the context that all functions of the discrete-event kernel receive. This file also has the helpers that
 * queue events and look up state machines.
 *
 * - An `Instance` is a running state machine: a component (`agent-1`) or a child that one owns (`master/offer:O7`).
 * - Its `Kind`, such as `docker-executor`, is like its class: the statechart and the handlers.
 * - A component's `Role`, such as `executor`, is its place in the protocol, whatever its kind. It is not a Mesos role.
 */
import { assert } from '#base/assert.ts'
import { getOrAdd } from '#base/collections.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { MessageEntry } from '#model/messages/catalogue.ts'
import { roleOf, type Role } from '#model/roles.ts'
import type { AnyStateMachine } from 'xstate'
import type { Stepper } from '../charts/stepper.ts'
import type { Api, ClusterDefinition, Focus, WorldView } from './definition.ts'
import { putEntry } from './queue.ts'
import type { Recorder } from './recorder.ts'
import { KIND, type KernelJob, type Instance, type Kind, type QueueEntry, type World } from './world.ts'

export type MakeStepper = (machine: AnyStateMachine) => Stepper

export interface Sim {
  readonly scenario: Scenario
  readonly cluster: ClusterDefinition
  readonly kinds: ReadonlyMap<string, Kind>
  /** All state that changes during the run. */
  readonly world: World
  readonly recorder: Recorder
  /** Whether time series, such as the frameworks' shares, are recorded. */
  readonly recordsSeries: boolean
  /** If set, the time series of only one app are recorded. */
  readonly focus: Focus | null
  /** Whether bodies of messages are recorded. */
  readonly recordsBodies: boolean
  /** Ids of all agents. */
  readonly agents: Set<string>
  /** Cache of `componentRole`. */
  readonly roles: Map<string, Role>
  /** Descriptions of messages by sender, receiver and name; null if the catalogue of messages has none. */
  readonly catalogueCache: Map<Role, Map<Role, Map<string, MessageEntry | null>>>
  /** Returns the `Api` through which a state machine's actions call the kernel. */
  readonly apiOf: (sim: Sim, self: Instance) => Api<object>
  /** Index of the trace record that causes the current changes, or -1. */
  cause: number
}

/** Queues a job of the kernel, such as the start of a process. */
export function enqueueJob({ world }: Sim, at: number, job: KernelJob): void {
  addToQueue(world, { kind: 'job', at, seq: world.seq, job })
}

/** Queues an entry. It gets the next sequence number (`seq`), which orders entries that are due together. */
export function addToQueue(world: World, entry: QueueEntry): void {
  entry.seq = world.seq
  world.seq += 1
  // A run may end once only background timers, such as heartbeats, are left. So we count all other entries.
  const isBackground = entry.kind === 'timer' && entry.isBackground
  if (!isBackground) world.foregroundEntries += 1
  // Here and below, the `if` spares hot code from building the assertion's text.
  if (entry.at < world.now) assert(false, `nothing is queued in the past (${entry.at} < ${world.now})`)
  putEntry(world.queue, entry)
}

export function kindNamed(sim: Sim, name: string): Kind {
  const kind = sim.kinds.get(name)
  if (!kind) assert(false, `there is a component of kind ${name}`)
  return kind
}

/** `instance.kind` is only a name. The look-up is cached on the instance, under a symbol that checkpoints omit. */
export function kindOf(sim: Sim, instance: Instance): Kind {
  return (instance[KIND] ??= kindNamed(sim, instance.kind))
}

export function componentRole(sim: Sim, id: string): Role {
  return getOrAdd(sim.roles, id, () => roleOf(id, (agent) => sim.agents.has(agent)))
}

/** Host that a component runs on; if it does not run now, the host is derived from its id. */
export function hostOf(sim: Sim, id: string): string {
  const instance = sim.world.instances.get(id)
  if (instance) return sim.world.processes.get(instance.process)?.host ?? id
  if (id.startsWith('observer:') || id === 'allocator') return 'master'
  if (id.startsWith('driver:')) return id.slice('driver:'.length)
  // An agent's status update manager is `updates:AGENT`, its BCS daemon `daemon:AGENT`.
  if (id.startsWith('updates:') || id.startsWith('daemon:')) return id.slice(id.indexOf(':') + 1)
  // Executors and their drivers have ids that end in `@AGENT`. An `@` in a task's id names no host.
  const atSign = id.startsWith('task:') ? -1 : id.lastIndexOf('@')
  return atSign < 0 ? id : id.slice(atSign + 1)
}

export function instanceOf(sim: Sim, id: string): Instance | undefined {
  return sim.world.instances.get(id)
}

/** The data that a machine works on. A child has none of its own, and uses its owner's. */
export function dataOf(instance: Instance): object {
  const data = instance.data ?? instance.ownerInstance?.data
  if (!data) assert(false, `${instance.id} has data to work on`)
  return data
}

/** Read-only access for scenario actions and invariants. Here, `dataOf` is null for a child machine. */
export function viewOf(sim: Sim): WorldView {
  return {
    now: sim.world.now,
    scenario: sim.scenario,
    dataOf: (id) => sim.world.instances.get(id)?.data ?? null,
    stateOf: (id) => sim.world.instances.get(id)?.state.value ?? null,
    contextOf: (id) => sim.world.instances.get(id)?.state.context ?? null,
    ids: () => sim.world.instances.keys(),
  }
}

/** Ids of all agents of the scenario, including those that actions add later. */
export function agentIds(scenario: Scenario): Set<string> {
  const added = scenario.actions.flatMap((action) => (action.do === 'addAgent' ? [action.agent] : []))
  return new Set([...scenario.agents, ...added].map(({ id }) => id))
}
