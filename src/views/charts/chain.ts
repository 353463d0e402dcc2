/** Chooses the machines that get a strip: those that one instance passes through, from its scheduler to its process. */
import { actsOn } from '#model/actions/traits.ts'
import { agentOf, baseComponentOf, ownerOf } from '#model/roles.ts'
import { appOfId } from '#model/taskOwner.ts'
import { greatest, least } from 'd3'
import { instancesOfRecord, knownInstances, ownerIncludes } from '#facts/records/instances.ts'
import { toInstanceId } from '#facts/records/participants.ts'
import { runIndex } from '#facts/records/runIndex.ts'
import { contestOf } from '#narration/contest/contest.ts'
import { followedInstance } from '../diagram/relay.ts'
import { Sections } from '../diagram/sections.ts'
import { targetsOf } from '#facts/history/faults.ts'
import { historyOf } from '#facts/history/history.ts'
import { isAlive } from '#facts/history/instances.ts'
import { lacksInstances } from '#facts/history/service.ts'
import { stepAt, workloadOwner } from '#facts/history/steps.ts'
import type { Task, Workload } from '#facts/history/types.ts'
import { type InterruptedLaunch, interruptedLaunches, tasksOfLaunch } from '#narration/pauses/interruptedLaunch.ts'
import { chaptersOfLaunch, hasLostAccept } from '#narration/chapters/facts.ts'
import type { Moment } from '../moment/moment.ts'
import type { Chapter } from '#narration/chapters/chapter.ts'
import { scanOf } from '#narration/chapters/overview.ts'
import { explainingTasks } from '#narration/result/explainingTasks.ts'
import type { Result } from '#narration/result/types.ts'
import { componentsOf } from '#facts/trace/components.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { Owner } from '#facts/trace/owners.ts'
import { stateIndex } from '#facts/trace/stateIndex.ts'
import type { ViewOptions } from '#facts/settings/view.ts'
import { runningScheduler } from '#facts/why/connections.ts'
import { changeInScheduler, instanceIndex, type InstanceMachines } from './instanceIndex.ts'

export interface ChainMachine {
  /** Null if the run has no such machine, because the instance is never launched. */
  readonly id: string | null
  /** The kind of its chart. */
  readonly kind: string
  /** The part of the cluster that keeps it, with the component's id if that is its name and is decided by now. */
  readonly keeper:
    | { readonly role: 'scheduler' | 'master' | 'agent'; readonly component: string }
    | { readonly role: 'agent' | 'executor' | 'daemon' | 'process'; readonly component?: undefined }
  readonly subject: 'instance' | 'taskgroup' | 'task' | 'executor' | 'process' | 'itself'
}

export interface Chain {
  /** Null before the first instance, and at a result without an app. The machines are then those of the components. */
  readonly instance: string | null
  readonly owner: Owner | null
  /** The instance's current or coming task, if the run has one. */
  readonly task?: Task | undefined
  readonly machines: readonly ChainMachine[]
}

/** How many of a row's records, and of the latest changes, are searched for an instance. */
const MAX_SEARCHED = 48

/** The chain that explains the result, or else that of the marked row. An instance that the user follows comes first. */
export function chainAt(moment: Pick<Moment, 'now' | 'row' | 'chapter' | 'result'>, view: ViewOptions): Chain {
  const { now, result } = moment
  const ofRow = chainOfRow(moment, view)
  const { follow } = view
  const isFollowed =
    follow?.kind === 'instance' && follow.chapter === undefined && toInstanceId(follow.id) === ofRow.instance
  if (!result || isFollowed) return ofRow
  const { subject } = result
  if (subject) return subjectChain(now, subject, result, ofRow) ?? componentChain(moment, [subject.framework])
  const components = componentsOfChapter(now, result.chapter)
  return components ? componentChain(moment, components) : ofRow
}

function isInState(now: TraceMoment, instance: InstanceMachines, workload: Workload, states: readonly string[]) {
  const state = changeInScheduler(now, instance)?.state ?? ''
  return states.includes(state) && ownerIncludes(workloadOwner(workload), ownerOfInstance(now, instance))
}

/** Once an instance is running, a row that names no instance, such as a decline, concerns one that is still waiting. */
function waitingBeside(now: TraceMoment, instance: InstanceMachines): InstanceMachines | undefined {
  const workload = changeInScheduler(now, instance)?.state === 'Running' && currentTask(now, instance)?.workload
  if (!workload || !lacksInstances(workload, now.ordinal)) return undefined
  return [...instanceIndex(now.trace).byId.values()].findLast((one) => isInState(now, one, workload, ['Scheduled']))
}

/** Unlike the order in which the scheduler hears of the tasks, this is the same before and after a repair. */
function lastToStart({ trace, ordinal }: TraceMoment, launch: InterruptedLaunch): Task | undefined {
  const started = tasksOfLaunch(launch, ordinal).filter((task) => isAlive(task, ordinal))
  return greatest(started, ({ records }) => records.find((i) => trace.nameAt(i) === 'TASK_RUNNING') ?? Infinity)
}

/** The first instance of a launch whose accept was lost. Marathon launches the same instance again. */
function lostAcceptChain(now: TraceMoment, launch: InterruptedLaunch): Chain | null {
  const { trace, scenario, ordinal } = now
  if (!launch.isControlPlaneFault || !hasLostAccept(scanOf(trace, scenario), launch, ordinal)) return null
  const lost = launch.workload.acceptedTasks.find(
    ({ acceptOrdinal, processChanges }) => acceptOrdinal > launch.root.firstOrdinal && !stepAt(processChanges, ordinal),
  )
  const instance = lost && instanceIndex(trace).byId.get(toInstanceId(lost.id))
  if (!instance || !isInState(now, instance, launch.workload, ['Provisioned', 'Running'])) return null
  return instanceChain(now, instance, currentTask(now, instance, lost.framework))
}

/** The waiting instance, the failed one or a new one. Among equals `ofRow` wins, so that a launch keeps its instance. */
function subjectChain(now: TraceMoment, subject: Workload, result: Result, ofRow: Chain): Chain | null {
  const { trace, ordinal } = now
  const relaunched = result.interrupted && lostAcceptChain(now, result.interrupted)
  if (relaunched && !(result.waiting && result.period.fault)) return relaunched
  const held = result.interrupted?.isControlPlaneFault && !result.waiting && lastToStart(now, result.interrupted)
  if (held) return chainOfTask(now, held)
  const isUnlaunched = (one: InstanceMachines): boolean => isInState(now, one, subject, ['Scheduled', 'Provisioned'])
  if (result.chapter.outcome !== 'failing' && lacksInstances(subject, ordinal)) {
    const { byId } = instanceIndex(trace)
    const inRow = byId.get(ofRow.instance ?? '')
    if (inRow && isUnlaunched(inRow)) return ofRow
    const waiting = [...byId.values()].findLast(isUnlaunched)
    if (waiting) return instanceChain(now, waiting, currentTask(now, waiting, subject.framework))
  }
  const tasks = explainingTasks(now, subject, result)
  const task = tasks.find((one) => one === ofRow.task) ?? tasks.at(-1)
  return task ? chainOfTask(now, task) : null
}

/** The components that a chapter is about. Null if it is about tasks, as that of a group or a lost message is. */
function componentsOfChapter({ trace, scenario }: TraceMoment, chapter: Chapter): readonly string[] | null {
  const { id, kind, subject, owner, outcome } = chapter
  const scan = scanOf(trace, scenario)
  const contest = contestOf(scan)?.phases.find((phase) => phase.id === id)
  if (contest) return contest.teams.map(({ workload }) => workload.framework)
  const action = scan.chaptersById.get(id)?.action
  // An executor with a live task would have made its app the result's subject.
  if (action?.do === 'crashExecutor') return [agentOf(String(action['executor'])) ?? '']
  const isAboutTasks = action ? actsOn(action, 'request', 'workload', 'task', 'message') : kind === 'offer'
  if (isAboutTasks && outcome !== 'refused') return null
  return [subject, owner?.framework, action?.['between']].flat().filter((name) => typeof name === 'string')
}

function chainOfRow(moment: Pick<Moment, 'now' | 'row' | 'chapter'>, view: ViewOptions): Chain {
  const { now } = moment
  const instance = instanceAt(moment, view)
  const { framework } = moment.row?.owner ?? moment.chapter?.owner ?? {}
  if (!instance) return componentChain(moment, framework === undefined ? [] : [framework])
  return instanceChain(now, instance, currentTask(now, instance, framework))
}

/** The instance of the launch that a chapter's fault has interrupted, until a loss or another request takes over. */
function interruptedInstance(now: TraceMoment, { firstOrdinal }: Chapter): InstanceMachines | undefined {
  const scan = scanOf(now.trace, now.scenario)
  const action = stepAt(scan.history.actions, firstOrdinal)
  const launch = action?.ordinal === firstOrdinal ? interruptedLaunches(scan, [action]).at(-1) : undefined
  if (!launch || chaptersOfLaunch(launch).every((one) => one.nextChapterAt(now.ordinal))) return undefined
  const id = followedInstance(scan, launch.root.id, now.ordinal)
  return id === undefined ? undefined : slowestOf(now, [id])
}

/** An instance on the hosts that a chapter's fault or repair is about. */
function exposedInstance(now: TraceMoment, { id, firstOrdinal }: Chapter): InstanceMachines | undefined {
  const { history, chaptersById } = scanOf(now.trace, now.scenario)
  const log = chaptersById.get(id)
  const action = stepAt(history.actions, firstOrdinal)
  const linkEnds = action?.ordinal === firstOrdinal ? targetsOf(action.action) : []
  const tasks = [...(log?.subjectsAt(now.ordinal) ?? []), ...linkEnds]
    .flatMap((host) => history.tasksOn(host))
    .filter((task) => task.acceptOrdinal < firstOrdinal && stepAt(task.steps, firstOrdinal - 1)?.state !== 'ended')
  return slowestOf(
    now,
    tasks.slice(-MAX_SEARCHED).map((task) => toInstanceId(task.id)),
  )
}

/** The followed instance, else one that the row is about, else the chapter's that changed last. */
function instanceAt({ now, row, chapter }: Pick<Moment, 'now' | 'row' | 'chapter'>, view: ViewOptions) {
  const { trace, scenario, ordinal } = now
  const hasSection = chapter && view.figure === 'sequence'
  const follow = hasSection ? new Sections(trace, scenario, view).forChapter(chapter.id)?.follow : null
  const followed = follow?.kind === 'instance' && slowestOf(now, [toInstanceId(follow.id)])
  if (followed) return followed

  const run = runIndex(trace, scenario)
  // An offer can concern several apps.
  const app = follow?.kind === 'app' ? follow.owner : view.figure === 'overview' && chapter?.owner?.app && chapter.owner
  const isShown = (id: string): boolean => {
    const instance = instanceIndex(trace).byId.get(id)
    return !app || !instance || ownerIncludes(app, ownerOfInstance(now, instance))
  }
  const slowestIn = (records: readonly number[] = []) =>
    slowestOf(now, records.flatMap((record) => instancesOfRecord(run, record)).filter(isShown))
  const inRow = slowestIn(row?.records.slice(-MAX_SEARCHED))
  const instance = view.followsLaunch && followedInstance(scanOf(trace, scenario), chapter?.id, ordinal)
  const ofLaunch = instance && (!inRow || row?.mainRecord !== undefined) && slowestOf(now, [instance])
  if (ofLaunch) return (!inRow && waitingBeside(now, ofLaunch)) || ofLaunch
  const interrupted = view.followsLaunch && chapter && !chapter.owner?.app && interruptedInstance(now, chapter)
  // The row of a host's failure names every instance there, and that of another app matters more.
  const isActionRow = chapter && row?.records.includes(chapter.firstOrdinal)
  if (interrupted && (!inRow || (isActionRow && appOfId(inRow.id) === appOfId(interrupted.id)))) return interrupted
  if (inRow) return inRow
  const exposed = chapter && !chapter.owner ? exposedInstance(now, chapter) : undefined
  if (exposed) return exposed

  const changeOf = (one: InstanceMachines) => changeInScheduler(now, one)
  const recent = instanceIndex(trace).changedLast(ordinal, MAX_SEARCHED)
  const owner = chapter?.owner
  const candidates = owner ? recent.filter((one) => ownerIncludes(owner, ownerOfInstance(now, one))) : recent
  // After an upgrade, the last change is the removal of an old instance. The one that has replaced it matters more.
  const isKept = (one: InstanceMachines): boolean => !['', 'Expunged'].includes(changeOf(one)?.state ?? 'none')
  const latest = slowestIn(row?.marks?.map((mark) => mark.ordinal)) ?? candidates.find(isKept) ?? candidates[0]
  if (!latest || !['Scheduled', 'Provisioned', 'staging'].includes(changeOf(latest)?.state ?? ''))
    return latest && (waitingBeside(now, latest) ?? latest)
  // Until their launch, instances move in step. We choose as in a row, so that the strips stay with one.
  const progressOf = (one: InstanceMachines): string => {
    const change = changeOf(one)
    return `${appOfId(one.id)} ${change?.state} ${change && trace.at[change.ordinal]}`
  }
  const progress = progressOf(latest)
  return slowestOf(
    now,
    [latest, ...recent].filter((one) => progressOf(one) === progress).map(({ id }) => id),
  )
}

/**
 * The instance that its scheduler is the last to see running. A row of several instances is complete when the slowest
 * has got that far, and by then a faster one may be in the state of the next row.
 */
function slowestOf(now: TraceMoment, ids: readonly string[]): InstanceMachines | undefined {
  const { trace, ordinal } = now
  const { byId } = instanceIndex(trace)
  const begun = [...new Set(ids)].flatMap((id) => byId.get(id) ?? []).filter((one) => one.firstOrdinal <= ordinal)
  const isSeenRunning = (i: number): boolean => trace.nameAt(i) === 'TASK_RUNNING' && trace.seenBy(i) === 'scheduler'
  return greatest(begun, (one) => currentTask(now, one)?.records.find(isSeenRunning) ?? -one.firstOrdinal)
}

function ownerOfInstance({ trace }: TraceMoment, { id, inSchedulers }: InstanceMachines): Owner {
  const known = knownInstances(trace).byId.get(id)?.owner
  return known ?? { framework: baseComponentOf(ownerOf(inSchedulers[0] ?? '') ?? ''), app: appOfId(id) }
}

/**
 * The task of the latest launch, or of the first to come. Of a pod's containers, the first that ended, if any did. Of
 * several frameworks' tasks with one id, that of `framework`.
 */
function currentTask(now: TraceMoment, instance: InstanceMachines, framework?: string): Task | undefined {
  const history = historyOf(now)
  const tasks = instance.tasks.flatMap((id) => {
    const launched = history.tasksWithId(id, now.ordinal)
    return launched.findLast((task) => task.framework === framework) ?? launched.at(-1) ?? history.task(id) ?? []
  })
  const latest = tasks.findLast(({ acceptOrdinal }) => acceptOrdinal <= now.ordinal)
  if (!latest) return tasks[0]
  // Marathon provisions an instance again before it sends the ACCEPT, which may also get lost.
  const inScheduler = changeInScheduler(now, instance)
  const isLaunchedAgain =
    inScheduler?.state === 'Provisioned' && inScheduler.before !== '' && inScheduler.ordinal > latest.acceptOrdinal
  if (isLaunchedAgain) return tasks[tasks.indexOf(latest) + 1]
  const endOf = ({ steps }: Task): number =>
    Math.min(now.ordinal + 1, steps.find(({ state }) => state === 'ended')?.ordinal ?? Infinity)
  return least(
    tasks.filter(({ acceptOrdinal }) => acceptOrdinal === latest.acceptOrdinal),
    endOf,
  )
}

/** The chain of a task that the user has selected, or that a lesson points at. */
export function chainOfTask(now: TraceMoment, task: Task): Chain | null {
  const instance = instanceIndex(now.trace).byId.get(toInstanceId(task.id))
  return instance ? instanceChain(now, instance, task) : null
}

/** The chain of the instance that one of these machines is about. */
export function chainOfMachines(now: TraceMoment, ids: readonly string[]): Chain | null {
  const subjectOf = (id: string): string => id.slice(id.lastIndexOf(':') + 1).replace(/[@~].*/, '')
  const [instance] = ids.flatMap((id) => instanceIndex(now.trace).byId.get(toInstanceId(subjectOf(id))) ?? [])
  return instance ? instanceChain(now, instance, currentTask(now, instance)) : null
}

/** The id that a task's machine has in the trace: the plain one, unless another framework's task had taken it. */
export function ownMachineId(now: TraceMoment, { framework }: Task, plainId: string): string {
  const qualified = [framework, historyOf(now).frameworkName(framework)].map((name) => `${plainId}~${name}`)
  return qualified.find((id) => stateIndex(now.trace).at(id, now.trace.count - 1)) ?? plainId
}

function instanceChain(now: TraceMoment, instance: InstanceMachines, task: Task | undefined): Chain {
  const owner = task ? workloadOwner(task.workload) : ownerOfInstance(now, instance)
  const inScheduler = changeInScheduler(now, instance)?.of ?? instance.inSchedulers[0] ?? null
  const { id, agent, executor } = task ?? {}
  const ifLaunched = (machine: string): string | null => (task ? ownMachineId(now, task, machine) : null)
  const scheduler = { role: 'scheduler', component: owner.framework } as const
  const inMaster: ChainMachine = {
    id: ifLaunched(`master/task:${id}`),
    kind: 'master/task',
    keeper: { role: 'master', component: 'master' },
    subject: 'task',
  }
  const chain = (...machines: ChainMachine[]): Chain => ({ instance: instance.id, owner, task, machines })
  if (inScheduler?.includes('/taskgroup:'))
    return chain(
      { id: inScheduler, kind: 'bcs/taskgroup', keeper: scheduler, subject: 'taskgroup' },
      inMaster,
      {
        id: ifLaunched(`executor:${executor}@${agent}/task:${id}`),
        kind: 'process-executor/task',
        keeper: { role: 'executor' },
        subject: 'task',
      },
      {
        id: ifLaunched(`daemon:${agent}/process:${id}`),
        kind: 'daemon/process',
        keeper: { role: 'daemon' },
        subject: 'process',
      },
      { id: ifLaunched(`process:${id}`), kind: 'process', keeper: { role: 'process' }, subject: 'itself' },
    )
  const isPlaced = task !== undefined && task.acceptOrdinal <= now.ordinal
  const inMesos: ChainMachine[] = [
    inMaster,
    {
      id: ifLaunched(`${agent}/executor:${executor}`),
      kind: 'agent/executor',
      keeper: isPlaced ? { role: 'agent', component: task.agent } : { role: 'agent' },
      subject: 'executor',
    },
    { id: ifLaunched(`task:${id}`), kind: 'task', keeper: { role: 'process' }, subject: 'itself' },
  ]
  if (inScheduler === null) return chain(...inMesos)
  return chain({ id: inScheduler, kind: 'marathon/instance', keeper: scheduler, subject: 'instance' }, ...inMesos)
}

/** A scheduler, the master, the allocator and an agent. Among several, `named` chooses, or else the row. */
function componentChain({ now, row }: Pick<Moment, 'now' | 'row'>, named: readonly string[] = []): Chain {
  const { trace, scenario } = now
  const run = runIndex(trace, scenario)
  const message = row?.records.find((record) => trace.typeOf(record) === 'sent')
  const ends = message === undefined ? [] : [run.from(message), run.to(message)]
  const inRow = [...ends, ...(row?.marks ?? []).map(({ ordinal }) => run.from(ordinal))]
  const isAgent = (id: string): boolean => componentsOf(scenario).agents.includes(id)
  const agent = named.find(isAgent) ?? inRow.find(({ role }) => role === 'agent')?.component ?? scenario.agents[0]?.id
  const framework =
    scenario.frameworks.find(({ id }) => inRow.some((end) => end.framework === id)) ?? scenario.frameworks[0]
  const itself = (
    role: 'scheduler' | 'master' | 'agent',
    kind: string,
    component: string,
    id = component,
  ): ChainMachine => ({ id, kind, keeper: { role, component }, subject: 'itself' })
  // Of a scheduler outside the simulator, only the connection has a machine.
  const machineOf = ({ id, kind }: (typeof scenario.frameworks)[number]): ChainMachine =>
    itself('scheduler', kind, id, (kind === 'external' ? 'driver:' : '') + (runningScheduler(now, id) ?? id))
  const namedFrameworks = scenario.frameworks.filter(({ id }) => named.includes(id))
  const frameworks = namedFrameworks.length > 0 || !framework ? namedFrameworks : [framework]
  const machines = [
    ...frameworks.map(machineOf),
    itself('master', 'master', 'master'),
    itself('master', 'allocator', 'allocator'),
    ...(agent === undefined || frameworks.length > 1 ? [] : [itself('agent', 'agent', agent)]),
  ]
  return { instance: null, owner: null, machines }
}
