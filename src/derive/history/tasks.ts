/**
 * Writes the history of tasks while `history.ts` reads a trace. It combines three sources: the states that the master
 * sees, the real state of the task's process, and notes in which schedulers and agents record their reasons (such as
 * why a task is killed). Each change appends a step to the task and updates the instance counts of its workload.
 */
import { getOrAdd, pushTo } from '#base/collections.ts'
import type { FrameworkSpec } from '#model/scenario/types.ts'
import { ownerOfTaskId } from '#model/taskOwner.ts'
import type { CausePoint, Note } from '#model/trace/causes.ts'
import type { ComponentWriter } from './components.ts'
import type { LaunchRequest } from './launches.ts'
import type { Appendable, HistoryLog } from './log.ts'
import { deriveTaskEnd, findDiscrepancy, mayReturn, deriveTaskState, type TaskKnowledge } from './taskStep.ts'
import type { Task, TaskStep, WorkloadKind } from './types.ts'
import { NO_TALLY, type Tally, WorkloadWriter } from './workloads.ts'
import { IN_FLIGHT_MS } from './steps.ts'

/** The tasks of one launch of an instance: one task, the containers of a pod, or a BCS taskgroup. */
interface Launch {
  readonly tasks: Task[]
  tally: Tally
}

interface TaskEntry extends TaskKnowledge {
  readonly task: Appendable<Task>
  readonly writer: WorkloadWriter
  readonly launch: Launch
  /** Number of master crashes before the master last reported the task. */
  crashesBefore: number
}

interface FrameworkEntry {
  readonly workloads: Map<string, WorkloadWriter>
  /** The newest task of each id. */
  readonly tasks: Map<string, TaskEntry>
  /** Notes about tasks that have not reached the master yet. */
  readonly earlyNotes: Map<string, Note[]>
  /** Tasks whose ACCEPT has not reached the master yet. */
  readonly accepted: Map<string, NewTask>
  readonly launches: Map<string, Launch>
}

interface NewTask extends Pick<TaskEntry, 'task' | 'writer'> {
  /** Equal for the tasks of one `Launch`; null for a task that is launched alone. */
  readonly launchKey: string | null
}

interface Frameworks {
  readonly kindOf: (framework: string) => FrameworkSpec['kind']
  /** The scenario's id of a framework that the master names. */
  readonly idOf: (name: string) => string
}

const NOT_ACCEPTED = { accepted: -1, frameworkId: '', resources: '', image: null }

/** A `task` record. */
export interface TaskStatusRecord {
  readonly framework: string
  readonly task: string
  readonly agent: string
  readonly state: string
  readonly reason: string | null
}

/** Returns what an instance adds to the counts. It serves if all its tasks do, apart from finished pod containers. */
function tallyOf(tasks: readonly Task[]): Tally {
  let [open, active, serving, unconfirmed, leaving] = [false, true, true, false, false]
  for (const { steps } of tasks) {
    const step = steps.at(-1) as TaskStep
    if (step.state === 'ended') {
      if (step.end.cause !== 'finished') active = serving = false
      continue
    }
    open = true
    if (step.state !== 'running') serving = false
    if (step.state === 'stopping' || step.state === 'unreachable') active = false
    if (step.discrepancy !== null) unconfirmed = true
    if (step.stopping !== null) leaving = true
  }
  return open ? { open, active, serving, unconfirmed: serving && unconfirmed, leaving } : NO_TALLY
}

export class TaskWriter {
  private readonly log: HistoryLog
  private readonly components: ComponentWriter
  private readonly kindOf: Frameworks['kindOf']
  private readonly idOf: Frameworks['idOf']
  private readonly frameworks = new Map<string, FrameworkEntry>()
  /** Tasks by agent that have not ended, or may return. */
  private readonly onAgent = new Map<string, Set<TaskEntry>>()
  /** Processes that started before the master knew their task, as in an imported cluster. */
  private readonly earlyProcesses = new Map<string, TaskKnowledge['process']>()
  /** The times at which processes have ended within the last `IN_FLIGHT_MS`, oldest first. */
  private readonly recentExits = new Map<TaskEntry, number>()
  private masterCrashes = 0

  constructor(log: HistoryLog, components: ComponentWriter, { kindOf, idOf }: Frameworks) {
    this.log = log
    this.components = components
    this.kindOf = kindOf
    this.idOf = idOf
  }

  private entryOf(framework: string): FrameworkEntry {
    let entry = this.frameworks.get(framework)
    if (!entry) {
      entry = {
        workloads: new Map(),
        tasks: new Map(),
        earlyNotes: new Map(),
        accepted: new Map(),
        launches: new Map(),
      }
      this.frameworks.set(framework, entry)
    }
    return entry
  }

  /** Returns the first result of `inEntry` in the given framework, or in any framework if none is given. */
  find<T>(framework: string | undefined, inEntry: (entry: FrameworkEntry) => T | undefined): T | undefined {
    for (const entry of framework === undefined ? this.frameworks.values() : [this.frameworks.get(framework)]) {
      const found = entry && inEntry(entry)
      if (found) return found
    }
    return undefined
  }

  /** Whether a batch framework has had tasks, and all of them have ended. */
  isDone(framework: string): boolean {
    const writers = [...this.entryOf(framework).workloads.values()]
    const hasEnded = ({ workload }: WorkloadWriter): boolean => workload.counts.at(-1)?.wanted === 0
    return /^(?:batch|external)$/.test(this.kindOf(framework)) && writers.length > 0 && writers.every(hasEnded)
  }

  private writerOf(framework: string, id: string, kind: WorkloadKind): WorkloadWriter {
    const { workloads } = this.entryOf(framework)
    return getOrAdd(workloads, id, () => new WorkloadWriter(this.log, framework, id, kind))
  }

  /** The job with a task's id, with or without its index; else the workload of the framework's other tasks. */
  private jobOf(framework: string, task: string): WorkloadWriter {
    const { workloads } = this.entryOf(framework)
    const job = workloads.get(task) ?? workloads.get(task.replace(/-\d+$/, ''))
    return job ?? this.writerOf(framework, framework, 'tasks')
  }

  private create(framework: string, request: LaunchRequest): NewTask {
    const { id, agent, accepted, frameworkId, resources, image, executor } = request
    const owner = ownerOfTaskId(id, this.kindOf(framework))
    const kind = this.kindOf(framework) === 'bcs' ? 'process' : owner && 'container' in owner ? 'pod' : 'app'
    const writer = owner ? this.writerOf(framework, owner.app, kind) : this.jobOf(framework, id)
    const notes = this.entryOf(framework).earlyNotes.get(id)
    const task: Appendable<Task> = {
      id,
      agent,
      accepted,
      frameworkId,
      resources,
      image,
      executor,
      workload: writer.workload,
      framework: this.idOf(framework),
      app: owner?.app ?? '',
      instance: owner?.instance ?? id,
      version: writer.versionOf(notes?.find((note) => note.note === 'launch')?.key),
      steps: [],
      records: [],
    }
    pushTo(this.log.byId, id, task)
    if (executor !== id) pushTo(this.log.byExecutor, executor, task)
    return { task, writer, launchKey: owner && kind !== 'app' ? `${owner.instance} ${owner.incarnation}` : null }
  }

  /** A scheduler sends the ACCEPT for a task. */
  onAccept(scheduler: string, request: LaunchRequest): void {
    const framework = this.log.frameworkName(scheduler)
    const created = this.create(framework, request)
    this.entryOf(framework).accepted.set(request.id, created)
    pushTo(this.log.byAccept, request.accepted, created.task)
  }

  /** The master hears of a task. */
  private add({ framework, task: id, agent }: TaskStatusRecord): TaskEntry {
    const entry = this.entryOf(framework)
    const { task, writer, launchKey } =
      entry.accepted.get(id) ?? this.create(framework, { ...NOT_ACCEPTED, id, agent, executor: id })
    const notes = entry.earlyNotes.get(id) ?? []
    entry.accepted.delete(id)
    entry.earlyNotes.delete(id)
    // An ACCEPT with an invalid offer names no agent.
    if (agent !== '' && agent !== task.agent) Object.assign(task, { agent })
    if (writer.addToHistory().unlaunched > 0) writer.unlaunched -= 1
    const launch = (launchKey === null ? null : entry.launches.get(launchKey)) ?? { tasks: [], tally: NO_TALLY }
    if (launchKey !== null) entry.launches.set(launchKey, launch)
    const added: TaskEntry = {
      task,
      writer,
      launch,
      crashesBefore: this.masterCrashes,
      status: '',
      reason: null,
      executor: 'passed',
      scheduler: 'passed',
      kill: null,
      isKillReceived: false,
      hasSurvivedDrain: false,
      isKilledAlive: false,
      endNote: null,
      diedUnattended: false,
      isEndOverdue: false,
      process: this.earlyProcesses.get(id) ?? 'notStarted',
    }
    this.earlyProcesses.delete(id)
    for (const note of notes) applyNote(added, note)
    entry.tasks.set(id, added)
    writer.workload.tasks.push(task)
    launch.tasks.push(task)
    this.log.tasks.push(task)
    pushTo(this.log.byAgent, task.agent, task)
    return added
  }

  onMasterStatus(status: TaskStatusRecord): void {
    const known = this.entryOf(status.framework).tasks.get(status.task)
    this.setStatus(known && !isAnotherTask(known, status) ? known : this.add(status), status)
  }

  /**
   * A scheduler learns of an end that the master has no record for: a launch that it refused, or a task that it does not
   * know after a failover.
   */
  onSchedulerSeesEnd(status: TaskStatusRecord): void {
    const entry = this.entryOf(status.framework)
    const known = entry.tasks.get(status.task)
    const wasLaunched = status.agent !== '' || status.state === 'TASK_ERROR' || status.state === 'TASK_DROPPED'
    const isForgotten = (task: TaskEntry): boolean =>
      deriveTaskState(task) !== 'ended' && task.status !== 'TASK_UNREACHABLE' && this.predatesMasterCrash(task)
    if (known ? isForgotten(known) : wasLaunched) this.setStatus(known ?? this.add(status), status)
  }

  addRecord({ framework, task }: TaskStatusRecord): void {
    this.frameworks.get(framework)?.tasks.get(task)?.task.records.push(this.log.ordinal)
  }

  private predatesMasterCrash({ crashesBefore }: TaskEntry): boolean {
    return crashesBefore < this.masterCrashes
  }

  private setStatus(entry: TaskEntry, { state, reason }: Pick<TaskStatusRecord, 'state' | 'reason'>): void {
    entry.status = state
    entry.reason = reason
    entry.crashesBefore = this.masterCrashes
    if (state === 'TASK_UNREACHABLE') entry.isKillReceived = false
    this.recordStep(entry)
  }

  onNote(point: CausePoint): void {
    const entry = this.entryOf(point.framework)
    if (point.note === 'workload')
      return this.writerOf(point.framework, point.id, point.kind).addToHistory().setDesiredState(point)
    if (point.note === 'fresh') return clearDesiredState(entry)
    if (point.note === 'job') {
      const writer = this.writerOf(point.framework, point.id, 'job').addToHistory()
      writer.unlaunched = point.unlaunched
      return writer.recordCounts()
    }
    const known = entry.tasks.get(point.task)
    if (!known) return pushTo(entry.earlyNotes, point.task, point)
    applyNote(known, point)
    this.recordStep(known)
  }

  /** `framework` is given if two frameworks use the task's id. */
  onProcessChange(task: string, framework: string | undefined, process: TaskKnowledge['process']): void {
    const entry = this.find(framework, ({ tasks }) => {
      const found = tasks.get(task)
      const isChange = (found?.process === 'alive') !== (process === 'alive')
      return found && isChange && this.onAgent.get(found.task.agent)?.has(found) ? found : undefined
    })
    if (entry) {
      entry.process = process
      entry.isEndOverdue = false
      if (process === 'dead') this.recentExits.set(entry, this.log.atMs)
      else this.recentExits.delete(entry)
      this.log.processChanges.push({ ordinal: this.log.ordinal, task: entry.task, isAlive: process === 'alive' })
      const isDraining = this.components.statesOf(entry.task.agent).includes('draining')
      if (process === 'alive') entry.hasSurvivedDrain = isDraining && entry.task.workload.kind === 'pod'
      entry.diedUnattended = process === 'dead' && this.components.wasDownUntilNow(entry.task.agent)
      this.recordStep(entry)
    } else if (process === 'alive') this.earlyProcesses.set(task, process)
    else this.earlyProcesses.delete(task)
  }

  /** Marks the tasks that the master still counts although their processes ended a while ago. */
  onTimePassed(): void {
    for (const [entry, exitMs] of this.recentExits) {
      if (this.log.atMs - exitMs <= IN_FLIGHT_MS) return
      this.recentExits.delete(entry)
      entry.isEndOverdue = entry.status === 'TASK_RUNNING'
      if (entry.isEndOverdue) this.recordStep(entry)
    }
  }

  onMasterChange(hasCrashed: boolean): void {
    if (hasCrashed) this.masterCrashes += 1
    for (const entries of this.onAgent.values()) for (const entry of entries) this.recordStep(entry)
  }

  /** A new master knows no tasks of an agent that has not returned, and so has no records of their fate. */
  onAgentChange(agent: string): void {
    const states = this.components.statesOf(agent)
    const state = states.includes('removed') ? 'TASK_GONE_BY_OPERATOR' : 'TASK_UNREACHABLE'
    const isLost = states.includes('removed') || states.includes('unreachable')
    for (const entry of this.onAgent.get(agent) ?? []) {
      const isOpen = deriveTaskState(entry) !== 'ended'
      if (isLost && isOpen && this.predatesMasterCrash(entry)) entry.status = state
      this.recordStep(entry)
    }
  }

  /** Appends a step if the task has changed. */
  private recordStep(entry: TaskEntry): void {
    const { task, writer, launch } = entry
    const step = this.stepOf(entry)
    const hasEndedForGood = step.state === 'ended' && !mayReturn(entry.status)
    const onAgent = getOrAdd(this.onAgent, task.agent, () => new Set())
    if (hasEndedForGood) onAgent.delete(entry)
    else onAgent.add(entry)
    const last = task.steps.at(-1)
    if (last && sameStep(last, step)) return
    task.steps.push(step)
    this.log.events.push({ kind: 'task', step, task })
    writer.addTally(launch.tally, task.version, -1)
    launch.tally = tallyOf(launch.tasks)
    writer.addTally(launch.tally, task.version, 1)
    writer.recordCounts()
  }

  private stepOf(entry: TaskEntry): TaskStep {
    const { ordinal, atMs } = this.log
    const { agent, workload, steps } = entry.task
    const states = this.components.statesOf(agent)
    const isAway = states.includes('down') || states.includes('cutOff')
    const last = steps.at(-1)
    const isUnheard = this.components.statesOf('master').includes('down') || last?.discrepancy === 'dead'
    const discrepancy = findDiscrepancy(entry, isAway, isUnheard || entry.diedUnattended || entry.isEndOverdue)
    const state = deriveTaskState(entry)
    if (state === 'ended') {
      const end =
        last?.state === 'ended' && last.end.status === entry.status
          ? last.end
          : deriveTaskEnd(entry, workload.kind, states)
      return { ordinal, atMs, state, discrepancy, end }
    }
    // The order to drain does not reach an agent that is away.
    const hasDrainOrder = !isAway || (last?.state === 'stopping' && last.stopping === 'drain')
    // The executor of BCS does not handle KILL. Source: docs/reference/bcs.md#executor.
    const survivesDrain = entry.hasSurvivedDrain || workload.kind === 'process'
    const isDrained = state !== 'unreachable' && states.includes('draining') && hasDrainOrder && !survivesDrain
    const stopping = entry.kill ?? (isDrained ? 'drain' : entry.isKillReceived ? 'killed' : null)
    return { ordinal, atMs, state: isDrained ? 'stopping' : state, discrepancy, stopping }
  }
}

function sameStep(a: TaskStep, b: TaskStep): boolean {
  if (a.state !== b.state || a.discrepancy !== b.discrepancy) return false
  return a.state === 'ended' ? b.state === 'ended' && a.end === b.end : b.state !== 'ended' && a.stopping === b.stopping
}

/** Whether a framework has used the id of a task again. */
function isAnotherTask(known: TaskEntry, { state, agent }: TaskStatusRecord): boolean {
  if (agent !== known.task.agent && agent !== '' && known.task.agent !== '') return true
  if (deriveTaskState(known) !== 'ended' || state !== 'TASK_STAGING') return false
  // A task that was lost in its launch returns as staging.
  return !mayReturn(known.status) || known.process !== 'notStarted' || known.endNote !== null
}

function applyNote(known: TaskKnowledge, note: Note): void {
  if (note.note === 'launch') for (const by of note.checkers) known[by] = 'pending'
  else if (note.note === 'check') known[note.by] = note.result
  else if (note.note === 'kill') known.kill ??= note.reason
  else if (note.note === 'killReceived') {
    known.isKillReceived = true
    known.isKilledAlive ||= known.process !== 'dead' && known.endNote === null
  } else if (note.note === 'end') known.endNote ??= note
  else if (note.note === 'dropped' && known.status === 'TASK_UNREACHABLE') known.status = 'TASK_UNKNOWN'
}

/** A scheduler that starts without its stored state no longer wants any of its earlier instances. */
function clearDesiredState({ workloads }: FrameworkEntry): void {
  for (const writer of workloads.values()) {
    const { kind, versions } = writer.workload
    writer.unlaunched = 0
    if (!writer.listed) continue
    if (kind === 'job' || kind === 'tasks') writer.recordCounts()
    else if (versions.length > 0) writer.setDesiredState({ wanted: 0, deploying: false, presence: 'gone' })
  }
}
