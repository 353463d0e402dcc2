/**
 * Creates the workloads (apps, pods, jobs) and the tasks of each framework while the trace of a run is read into its
 * history (`log`). A task enters the history in two steps, because its ACCEPT may be lost on the way:
 *
 * 1. `onAccept`: the scheduler sends the ACCEPT. The task is created, so that the message can refer to it.
 * 2. `trackNewTask`: the master hears of the task. Only now is it added to its workload, and its state tracked.
 *
 * A note is an entry in the trace in which a component records what no Mesos message tells, such as the reason for a
 * kill. BCS is Tencent's scheduler, whose apps are workloads of the kind 'process'.
 */
import { getOrAdd, pushTo } from '#base/collections.ts'
import type { TaskName } from '#model/marathon/ids.ts'
import { longProcessIdOf, ownerOfTaskId } from '#model/taskOwner.ts'
import type { Note } from '#model/trace/causes.ts'
import type { LaunchRequest } from './launches.ts'
import type { Appendable, HistoryLog } from './log.ts'
import { applyNote, initialKnowledge, type TaskKnowledge, type TaskProcess } from './taskKnowledge.ts'
import type { Task, WorkloadKind } from './types.ts'
import { type Instance, newInstance, WorkloadWriter } from './workloads.ts'

interface CreatedTask {
  readonly task: Appendable<Task>
  readonly workloadWriter: WorkloadWriter
  readonly instance: Instance
}

/** A task that the master has heard of. */
export interface TrackedTask extends CreatedTask {
  /** What the trace has revealed about the task so far. */
  readonly known: TaskKnowledge
  /** The master's crash count when it last reported the task. A later crash makes the master forget the task. */
  masterCrashesAtLastStatus: number
  /** The tasks with this id under the framework's earlier ids, oldest first (reusedIds.ts). */
  readonly duplicates: readonly TrackedTask[]
  /** The state machine of its process; empty until that starts. */
  processMachine: string
}

/** Stands in for the ACCEPT of a task that ran before the scenario began. */
const WITHOUT_ACCEPT = { acceptOrdinal: -1, frameworkId: '', resources: '', image: null }

const NO_DUPLICATES: readonly TrackedTask[] = []

/** Writes the workloads and tasks of one framework to the history. */
class FrameworkWriter {
  readonly workloads = new Map<string, WorkloadWriter>()
  /** The newest task with each id; a framework may use an id again. */
  readonly tasks = new Map<string, TrackedTask>()
  /** Notes about tasks that the master has not heard of yet, by task id. */
  readonly notesOfUntrackedTasks = new Map<string, Note[]>()
  /** Tasks whose ACCEPT has not reached the master yet, by task id. */
  private readonly tasksInFlight = new Map<string, CreatedTask>()
  /** The instances that several tasks share: those of pods, and BCS taskgroups. */
  private readonly sharedInstances = new Map<string, Instance>()
  private readonly log: HistoryLog
  private readonly name: string

  constructor(log: HistoryLog, name: string) {
    this.log = log
    this.name = name
  }

  ensureWorkload(id: string, kind: WorkloadKind): WorkloadWriter {
    return getOrAdd(this.workloads, id, () => new WorkloadWriter(this.log, this.name, id, kind))
  }

  /** Whether this is a batch or an external framework that has had work, and has no task left to run. */
  isDone(): boolean {
    const kind = this.log.frameworkKind(this.name)
    if ((kind !== 'batch' && kind !== 'external') || this.workloads.size === 0) return false
    return [...this.workloads.values()].every(({ workload }) => workload.counts.at(-1)?.wanted === 0)
  }

  /** The scheduler sends the ACCEPT for a task. */
  onAccept(request: LaunchRequest): void {
    const created = this.createTask(request)
    this.tasksInFlight.set(request.id, created)
    created.workloadWriter.workload.acceptedTasks.push(created.task)
    pushTo(this.log.tasksByAcceptOrdinal, request.acceptOrdinal, created.task)
  }

  /** Whether an ACCEPT is on its way that uses a task's id again, under another framework id. */
  isLaunchedUnderNewId(taskId: string): boolean {
    const before = this.tasks.get(taskId)?.task.frameworkId
    return Boolean(before) && (this.tasksInFlight.get(taskId)?.task.frameworkId ?? before) !== before
  }

  /** `agent` is empty if the master names none. `process` says whether the task's OS process has started already. */
  trackNewTask(id: string, agent: string, process: TaskProcess): TrackedTask {
    const earlier = this.isLaunchedUnderNewId(id) && this.tasks.get(id)
    const duplicates = earlier ? [...earlier.duplicates, earlier] : NO_DUPLICATES
    const { task, workloadWriter, instance } =
      this.tasksInFlight.get(id) ?? this.createTask({ ...WITHOUT_ACCEPT, id, agent, executor: id })
    this.tasksInFlight.delete(id)
    // An ACCEPT with an invalid offer names no agent, so we take the agent that the master names.
    if (agent !== '' && agent !== task.agent) Object.assign(task, { agent })
    const { ordinal, atMs } = this.log
    if (process.state === 'alive') task.processChanges.push({ ordinal, atMs, task, isAlive: true })
    const known = initialKnowledge(process)
    for (const note of this.notesOfUntrackedTasks.get(id) ?? []) applyNote(known, note)
    this.notesOfUntrackedTasks.delete(id)

    const tracked = {
      task,
      workloadWriter,
      instance,
      known,
      masterCrashesAtLastStatus: 0,
      duplicates,
      processMachine: '',
    }
    this.tasks.set(id, tracked)
    workloadWriter.addTask(task, known, instance)
    this.log.tasks.push(task)
    pushTo(this.log.tasksByAgent, task.agent, task)
    return tracked
  }

  private ownerOf(taskId: string) {
    const kind = this.log.frameworkKind(this.name)
    const owner = ownerOfTaskId(taskId, kind)
    const app = kind === 'bcs' && longProcessIdOf(taskId)?.app
    return owner && app && this.workloads.has(app) ? { ...owner, app } : owner
  }

  private createTask(request: LaunchRequest): CreatedTask {
    const { id, executor } = request
    const { log, name } = this
    // The task ids of Marathon and BCS name their owner: the app, the instance, and the container of a pod.
    const owner = this.ownerOf(id)
    const workloadWriter = owner ? this.ensureWorkload(owner.app, this.kindOf(owner)) : this.workloadOfBatchTask(id)
    // The note's `key` identifies the version of the app that is launched.
    const launchNote = this.notesOfUntrackedTasks.get(id)?.find((note) => note.note === 'launch')
    const instance = owner ? this.instanceOf(owner) : newInstance()
    const task: Appendable<Task> = {
      workload: workloadWriter.workload,
      framework: log.frameworkIdOfName(name), // Its id in the scenario, not the FrameworkID that Mesos assigns.
      app: owner?.app ?? '',
      instance: owner?.instance ?? id,
      launch: instance,
      version: workloadWriter.versionWithKey(launchNote?.key) ?? workloadWriter.newestVersion,
      checks: launchNote?.checkers.length ? launchNote : undefined,
      steps: [],
      processChanges: [],
      records: [],
      ...request,
    }
    pushTo(log.tasksById, id, task)
    const hasSeparateExecutorId = executor !== id // A command executor has the id of its task.
    if (hasSeparateExecutorId) pushTo(log.tasksByExecutor, executor, task)
    return { task, workloadWriter, instance }
  }

  private kindOf(owner: TaskName): WorkloadKind {
    if (this.log.frameworkKind(this.name) === 'bcs') return 'process'
    return 'container' in owner ? 'pod' : 'app'
  }

  /** An app's task is an instance by itself. Other tasks share one with those of the same launch (`incarnation`). */
  private instanceOf(owner: TaskName): Instance {
    if (this.kindOf(owner) === 'app') return newInstance()
    return getOrAdd(this.sharedInstances, `${owner.instance} ${owner.incarnation}`, newInstance)
  }

  /** The tasks `build` and `build-3` belong to the job `build`. All tasks without a job share one workload. */
  private workloadOfBatchTask(taskId: string): WorkloadWriter {
    const job = this.workloads.get(taskId) ?? this.workloads.get(taskId.replace(/-\d+$/, ''))
    return job ?? this.ensureWorkload(this.name, 'tasks')
  }
}

/** All frameworks, by the name under which the master knows them. */
export class Frameworks {
  readonly byName = new Map<string, FrameworkWriter>()
  private readonly log: HistoryLog

  constructor(log: HistoryLog) {
    this.log = log
  }

  ensure(name: string): FrameworkWriter {
    return getOrAdd(this.byName, name, () => new FrameworkWriter(this.log, name))
  }

  /** Looks something up in the named framework or, without a name, in each framework until it is found. */
  find<T>(name: string | undefined, lookUp: (framework: FrameworkWriter) => T | undefined): T | undefined {
    for (const framework of name === undefined ? this.byName.values() : [this.byName.get(name)]) {
      const found = framework && lookUp(framework)
      if (found) return found
    }
    return undefined
  }
}
