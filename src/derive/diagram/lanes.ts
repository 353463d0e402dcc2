/**
 * The lanes of the text formats, the transcript and the search at a depth. Their order: client, schedulers with their
 * drivers, master with allocator and observers, agents (the first four, and the rest as a group), executors.
 */
import { ownerOf, roleOf, type Role } from '#model/roles.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { ViewOptions } from '../view.ts'
import { DRIVER_PROCESSES, isBcsExecutor, PROCESS_DAEMON, PROCESS_EXECUTOR } from './sourceNames.ts'

/** Ids of frameworks and agents in the scenario. */
export interface Components {
  readonly frameworks: readonly { readonly id: string; readonly kind: string }[]
  readonly agents: readonly string[]
}

export function componentsOf(scenario: Scenario): Components {
  const added = scenario.actions.flatMap((action) => (action.do === 'addAgent' ? [action.agent.id] : []))
  return {
    frameworks: scenario.frameworks.map(({ id, kind }) => ({ id, kind })),
    agents: [...scenario.agents.map(({ id }) => id), ...added],
  }
}

/** Component of a lane; `agents` is the group of agents without a lane of their own. */
export type LaneRole = Role | 'agents'

export interface Lane {
  /** Number of the lane; stays the same when lanes are added. */
  readonly n: number
  readonly id: string
  readonly role: LaneRole
  /** Its name in the source code, shown in place of the role's; else null. */
  readonly name: string | null
  /** The program that the lane is a part of. */
  readonly group: string
  /** Component that the lane represents, if it is a single one. */
  readonly component: string | null
  /** Number of agents in a group lane; 0 for other lanes. */
  readonly members: number
  readonly hidden: boolean
}

/** Number of agents with a lane of their own. */
const SHOWN_AGENTS = 4

const EXECUTOR_ROLES: readonly LaneRole[] = ['execdriver', 'executor', 'task', 'daemon', 'registry', 'process']
const OF_EXECUTOR: ReadonlySet<LaneRole> = new Set(EXECUTOR_ROLES)

const OF_DAEMON: ReadonlySet<LaneRole> = new Set(['daemon', 'registry', 'process'])
const SOME_BCS_EXECUTOR = 'executor:0.app.namespace.cluster.0000000000000000@'

/** Messages that carry a user's command to a BCS process. Its path is shown without a gap at every depth. */
const BCS_COMMAND =
  /^(?:PUT|DELETE|POST) \/process|^MESSAGE$|^FrameworkToExecutorMessage$|^SHUTDOWN$|^ShutdownExecutorMessage$/

/** Extends a list up to an index: a write far beyond its end would turn it into a slow dictionary. */
function reaching<T>(list: (T | undefined)[], index: number): (T | undefined)[] {
  while (list.length <= index) list.push(undefined)
  return list
}

interface Seat {
  readonly id: string
  readonly role: LaneRole
  readonly group: string
  readonly rank: number
  readonly component: string | null
}

/**
 * Lanes of a view. Lanes are added when the trace names a component that is not in the scenario, such as
 * `marathon~2`.
 */
export class LaneRegistry {
  /** In drawing order. */
  lanes: readonly Lane[] = []
  private readonly byId = new Map<string, Lane>()
  private readonly byNumber: Lane[] = []
  private readonly ranks: number[] = []
  private readonly agentIndex: ReadonlyMap<string, number>
  private readonly frameworkIndex: ReadonlyMap<string, number>
  private readonly laneOfString: (Lane | undefined)[] = []
  private readonly roleOfString: (Role | undefined)[] = []
  private readonly hidden: ReadonlySet<string>
  private readonly hasBcs: boolean
  private readonly hasOnlyBcs: boolean
  readonly components: Components
  readonly view: ViewOptions

  constructor(components: Components, view: ViewOptions) {
    this.components = components
    this.view = view
    this.hasBcs = components.frameworks.some(({ kind }) => kind === 'bcs')
    this.hasOnlyBcs = this.hasBcs && components.frameworks.every(({ kind }) => kind === 'bcs')
    this.hidden = new Set(view.hidden)
    this.agentIndex = new Map(components.agents.map((id, i) => [id, i]))
    this.frameworkIndex = new Map(components.frameworks.map(({ id }, i) => [id, i]))
    for (const id of this.expected()) this.seat(this.seatOf(id))
  }

  /** Lane of a component, or of a machine within its state. */
  laneOf(component: string): Lane {
    return this.seat(this.seatOf(component))
  }

  /** `laneOf` for a string index of the trace; cached. */
  laneOfNumber(trace: TraceStore, number: number): Lane {
    return (reaching(this.laneOfString, number)[number] ??= this.laneOf(trace.text(number)))
  }

  private hasOwnLane(agent: string): boolean {
    return (this.agentIndex.get(agent) ?? Infinity) < SHOWN_AGENTS
  }

  roleOf(component: string): Role {
    const owner = ownerOf(component) ?? component
    return roleOf(owner.replace(/~\d+$/, ''), (id) => this.agentIndex.has(id))
  }

  /** `roleOf` for a string index of the trace; cached. */
  roleOfNumber(trace: TraceStore, number: number): Role {
    return (reaching(this.roleOfString, number)[number] ??= this.roleOf(trace.text(number)))
  }

  /** The least depth at which the diagram shows a message. */
  depthOf(trace: TraceStore, sent: number): number {
    return this.hasBcs && BCS_COMMAND.test(trace.text(trace.name[sent] as number)) ? 1 : trace.depthOf(sent)
  }

  private nameOf({ id, role }: Seat): string | null {
    if (role === 'daemon') return PROCESS_DAEMON
    if (id === PROCESS_EXECUTOR || (role === 'executor' && this.hasOnlyBcs)) return PROCESS_EXECUTOR
    const isDriver = role === 'driver' || role === 'execdriver'
    return isDriver && this.view.dialect === 'driver' ? DRIVER_PROCESSES[role] : null
  }

  private expected(): string[] {
    const { frameworks, agents } = this.components
    const schedulers = frameworks.flatMap(({ id }) => [id, `driver:${id}`])
    const own = agents.slice(0, SHOWN_AGENTS + 1).flatMap((id) => [id, `updates:${id}`])
    const bcs = this.hasBcs ? [SOME_BCS_EXECUTOR, 'daemon:', 'registry', 'process:'] : []
    const task = this.hasOnlyBcs ? [] : ['task:']
    const master = ['master', 'allocator', 'observer:']
    return ['client', ...schedulers, ...master, ...own, 'execdriver:', 'executor:', ...task, ...bcs]
  }

  private seatOf(component: string): Seat {
    const id = ownerOf(component) ?? component
    const role = this.roleOf(id)
    if (role === 'scheduler' || role === 'driver') return this.schedulerSeat(id, role)
    if (role === 'master' || role === 'allocator' || role === 'observer') return this.masterSeat(role)
    if (role === 'agent') return this.agentSeat(id)
    if (role === 'updates') return this.updatesSeat(id.slice('updates:'.length))
    if (OF_EXECUTOR.has(role)) return this.executorSeat(role, isBcsExecutor(id))
    return { id, role, group: id, rank: 0, component: id }
  }

  private schedulerSeat(id: string, role: 'scheduler' | 'driver'): Seat {
    const framework = role === 'driver' ? id.slice('driver:'.length) : id
    const [base, instance] = framework.split('~')
    const index = this.frameworkIndex.get(base as string) ?? this.frameworkIndex.size
    const rank = 10 + index * 100 + Number(instance ?? 1) * 2
    const split = role === 'driver' && this.view.depth >= 2
    if (!split) return { id: framework, role: 'scheduler', group: framework, rank, component: framework }
    return { id, role, group: framework, rank: rank + 1, component: id }
  }

  private masterSeat(role: 'master' | 'allocator' | 'observer'): Seat {
    const { depth } = this.view
    if (role === 'allocator' && depth >= 2) {
      return { id: role, role, group: 'master', rank: 100_001, component: role }
    }
    if (role === 'observer' && depth >= 3) {
      return { id: 'observer', role, group: 'master', rank: 100_002, component: null }
    }
    return { id: 'master', role: 'master', group: 'master', rank: 100_000, component: 'master' }
  }

  private agentSeat(id: string): Seat {
    if (!this.hasOwnLane(id)) return { id: 'agents', role: 'agents', group: 'agents', rank: 300_000, component: null }
    return { id, role: 'agent', group: id, rank: 200_000 + (this.agentIndex.get(id) as number) * 2, component: id }
  }

  private updatesSeat(agent: string): Seat {
    if (this.view.depth < 3) return this.agentSeat(agent)
    return { id: 'updates', role: 'updates', group: 'updates', rank: 300_001, component: null }
  }

  /** The daemon of BCS has a lane at every depth; next to other frameworks, so has its executor. */
  private executorSeat(role: Role, isOfBcs: boolean): Seat {
    const folded = OF_DAEMON.has(role) ? 'daemon' : 'executor'
    const shown = this.view.depth >= 2 ? role : folded
    const seat = { role: shown, group: 'executor', component: null }
    if (shown === 'executor' && isOfBcs && !this.hasOnlyBcs)
      return { ...seat, id: PROCESS_EXECUTOR, rank: 400_000 + EXECUTOR_ROLES.indexOf('daemon') - 0.5 }
    return { ...seat, id: shown, rank: 400_000 + EXECUTOR_ROLES.indexOf(shown) }
  }

  private seat(seat: Seat): Lane {
    const known = this.byId.get(seat.id)
    if (known) return known
    const lane: Lane = {
      n: this.byNumber.length,
      id: seat.id,
      role: seat.role,
      name: this.nameOf(seat),
      group: seat.group,
      component: seat.component,
      members: seat.role === 'agents' ? this.components.agents.filter((id) => !this.hasOwnLane(id)).length : 0,
      hidden: this.hidden.has(seat.id),
    }
    this.byId.set(seat.id, lane)
    this.byNumber.push(lane)
    this.ranks.push(seat.rank)
    this.lanes = this.byNumber.toSorted((a, b) => (this.ranks[a.n] as number) - (this.ranks[b.n] as number))
    return lane
  }
}

/** Whether a message between two lanes is shown at this depth, regardless of hidden lanes. */
export function isShown(view: ViewOptions, depth: number, from: Lane, to: Lane): boolean {
  return from !== to && depth <= view.depth
}
