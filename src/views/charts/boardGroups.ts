/** Chooses the board's machines, and groups them by component. A launch keeps its lines from its first row to its last. */
import { agentOf, baseComponentOf, ownerOf, roleOf } from '#model/roles.ts'
import { historyOf } from '#facts/history/history.ts'
import type { Task } from '#facts/history/types.ts'
import { answeredOffers } from '#facts/records/offers.ts'
import { runIndex } from '#facts/records/runIndex.ts'
import { componentsOf } from '#facts/trace/components.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { stateIndex } from '#facts/trace/stateIndex.ts'
import { runningScheduler } from '#facts/why/connections.ts'
import { masterStartAt, registrationAt } from '#facts/why/registrations.ts'
import { type Chain, ownMachineId } from './chain.ts'
import { chartOf } from './chartOf.ts'
import { creationOf, deploymentOf, executorOfRecord } from './machineOrigins.ts'
import { instanceIndex } from './instanceIndex.ts'

export interface BoardMachine {
  /** Null if the run has no such machine, or it is not decided yet which one it is. */
  readonly id: string | null
  /** The kind of its chart. */
  readonly kind: string
  /** The task that it tracks. */
  readonly task?: Task | undefined
  /** If a later machine may get the same id: an offer's first record, or the launch on an agent. */
  readonly createdAt?: number | undefined
  /** For the allocator: the last record of the round that made the offer. Infinity if there is no offer. */
  readonly roundEnd?: number
}

export interface MachineGroup {
  readonly role: 'client' | 'scheduler' | 'master' | 'agent' | 'executor' | 'daemon' | 'other'
  /** The component's own machine. */
  readonly own: BoardMachine
  readonly machines: readonly BoardMachine[]
}

export const machineOf = (now: TraceMoment, id: string): BoardMachine => ({ id, kind: chartOf(now, id)?.kind ?? '' })

const isInRun = ({ trace }: TraceMoment, { id }: BoardMachine): boolean =>
  stateIndex(trace).at(id ?? '', trace.count) !== null

function schedulerGroup(now: TraceMoment, chain: Chain): MachineGroup {
  const { instance, owner, task } = chain
  const inScheduler = chain.machines.find(({ keeper }) => keeper.role === 'scheduler')?.id ?? null
  const { firstOrdinal = 0 } = instanceIndex(now.trace).byId.get(instance ?? '') ?? {}
  const framework = owner?.framework ?? ''
  const scheduler = ownerOf(inScheduler ?? '') ?? runningScheduler(now, framework) ?? framework
  const [own, driver] = [machineOf(now, scheduler), machineOf(now, `driver:${scheduler}`)]
  // Of a scheduler outside the simulator, only the connection has a machine.
  if (inScheduler === null) return { role: 'scheduler', own: isInRun(now, own) ? own : driver, machines: [driver] }
  const group = (...machines: BoardMachine[]): MachineGroup => ({
    role: 'scheduler',
    own,
    machines: [...machines.filter((machine) => isInRun(now, machine)), { ...machineOf(now, inScheduler), task }],
  })
  if (own.kind === 'bcs') return group(machineOf(now, `${scheduler}/app:${owner?.app}`))
  // A kill takes the launcher's line, and its deployment replaces the launch's, so that no line moves.
  const kill = `${scheduler}/kill:${task?.launch.tasks[0]?.id}`
  const killedAt = creationOf(now.trace, kill, now.ordinal)
  return group(
    { id: deploymentOf(now.trace, scheduler, owner?.app ?? '', killedAt ?? firstOrdinal), kind: 'marathon/deployment' },
    machineOf(now, killedAt === undefined ? `${scheduler}/launcher:${owner?.app}` : kill),
  )
}

/** The allocator and the offer on which a task is launched. An imported task had neither. */
function offerMachines({ trace, scenario }: TraceMoment, task: Task | undefined): readonly BoardMachine[] {
  if (task?.acceptOrdinal === -1) return []
  const run = runIndex(trace, scenario)
  const [offer] = task ? answeredOffers(run, run.sentRecordOf(task.acceptOrdinal)) : []
  const id = offer ? `master/offer:${offer.id.split('-').at(-1)}` : null
  const createdAt = creationOf(trace, id ?? '', task?.acceptOrdinal ?? -1)
  const roundEnd = stateIndex(trace).at('allocator', createdAt ?? -1)?.ordinal ?? Infinity
  return [
    { id: 'allocator', kind: 'allocator', roundEnd },
    { id, kind: 'master/offer', createdAt },
  ]
}

/** The registration on which a task was launched. A new master has a record of its own. */
function agentRecord({ trace, ordinal }: TraceMoment, task: Task | undefined): BoardMachine {
  const kind = 'master/agent'
  if (!task || task.acceptOrdinal > ordinal) return { id: null, kind }
  const createdAt = masterStartAt(trace, ordinal) < task.acceptOrdinal ? task.acceptOrdinal : undefined
  return { id: registrationAt(trace, 'agent', task.agent, createdAt ?? ordinal)?.machine ?? null, kind, createdAt }
}

/** A pod has a process for each container, and its executor tracks the downloads of those that have any. */
function podMachines(now: TraceMoment, { launch }: Task, executor: string | null): readonly BoardMachine[] {
  return launch.tasks.flatMap((task) => {
    const container = { id: `${executor}/container:${task.id}`, kind: 'default-executor/container', task }
    const process = { id: ownMachineId(now, task, `task:${task.id}`), kind: 'task', task }
    return isInRun(now, container) ? [container, process] : [process]
  })
}

function launchGroups(now: TraceMoment, chain: Chain): readonly MachineGroup[] {
  const { task } = chain
  const agent = task?.agent ?? ''
  const inChain = (...kinds: string[]): BoardMachine[] =>
    chain.machines.filter(({ kind }) => kinds.includes(kind)).map(({ id, kind }) => ({ id, kind, task }))
  const ifLaunched = (id: string, kind: string) => ({ id: task ? ownMachineId(now, task, id) : null, kind })
  const ifPlaced = (id: string, kind: string) => ({
    id: task && task.acceptOrdinal <= now.ordinal ? id : null,
    kind,
  })
  const inDaemon = inChain('daemon/process', 'process')
  const record = ifLaunched(`${agent}/executor:${task?.executor}`, 'agent/executor')
  const executorId = executorOfRecord(now.trace, record.id ?? '')
  const usualKind =
    inDaemon.length > 0 ? 'process-executor' : task?.workload.kind === 'pod' ? 'default-executor' : 'command-executor'
  const executor = executorId === null ? { id: null, kind: usualKind } : machineOf(now, executorId)
  const inExecutor =
    task?.workload.kind === 'pod' ? podMachines(now, task, executorId) : inChain('process-executor/task', 'task')
  const inMaster = [...inChain('master/task'), agentRecord(now, task)]
  const updates = ifLaunched(`updates:${agent}/task:${task?.id}`, 'updates/task')
  const groups: MachineGroup[] = [
    schedulerGroup(now, chain),
    { role: 'master', own: machineOf(now, 'master'), machines: [...offerMachines(now, task), ...inMaster] },
    { role: 'agent', own: ifPlaced(agent, 'agent'), machines: [record, updates] },
    { role: 'executor', own: executor, machines: [executor, ...inExecutor] },
    { role: 'daemon', own: ifPlaced(`daemon:${agent}`, 'process-daemon'), machines: inDaemon },
  ]
  return groups.filter(({ machines }) => machines.length > 0)
}

/** A component with some of its machines. */
export function componentGroup(now: TraceMoment, component: string, ids: readonly string[]): MachineGroup {
  const found = roleOf(baseComponentOf(component), (id) => componentsOf(now.scenario).agents.includes(id))
  const role = (['client', 'scheduler', 'master', 'agent'] as const).find((one) => one === found) ?? 'other'
  return { role, own: machineOf(now, component), machines: [...new Set(ids)].map((id) => machineOf(now, id)) }
}

/** Without an instance: the machines by which the components find each other. */
function clusterGroups(now: TraceMoment, { machines }: Chain): readonly MachineGroup[] {
  const withRole = (role: string) => machines.flatMap(({ id, keeper }) => (keeper.role === role && id) || [])
  const [schedulers, agents] = [withRole('scheduler'), withRole('agent')]
  const recordOf = (kind: 'framework' | 'agent', name: string): string =>
    registrationAt(now.trace, kind, name, now.ordinal)?.machine ?? `master/${kind}:${name}` // The first has no suffix.
  const frameworks = schedulers.map((id) => recordOf('framework', historyOf(now).frameworkName(baseComponentOf(id))))
  return [
    ...schedulers.map((id) => componentGroup(now, id, id.startsWith('driver:') ? [id] : [id, `driver:${id}`])),
    componentGroup(now, 'master', ['master', 'allocator', ...frameworks, ...agents.map((id) => recordOf('agent', id))]),
    ...agents.map((id) => componentGroup(now, id, [id, `updates:${id}`])),
  ]
}

export function groupsOfChain(now: TraceMoment, chain: Chain): readonly MachineGroup[] {
  return chain.instance === null ? clusterGroups(now, chain) : launchGroups(now, chain)
}

const ROLE_OF_LANE: readonly (readonly [RegExp, MachineGroup['role']])[] = [
  [/^(?:allocator|observer)(?::|$)/, 'master'],
  [/^(?:agents|updates)$/, 'agent'],
  [/^schedulers$/, 'scheduler'],
  [/^(?:executors?|execdriver|process-executor|task)(?::|$)/, 'executor'],
  [/^(?:daemons?|process)(?::|$)/, 'daemon'],
]

/** Whether a group stands for a lane of the diagram, or for a component. */
export function isGroupOfLane({ role, own }: Omit<MachineGroup, 'machines'>, lane: string): boolean {
  const wanted = ROLE_OF_LANE.find(([pattern]) => pattern.test(lane))?.[1]
  if (wanted) return role === wanted
  return baseComponentOf(own.id ?? '') === (agentOf(lane) ?? baseComponentOf(lane.replace(/^framework:/, '')))
}
