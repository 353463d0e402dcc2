/**
 * Keeps a log for each workload and each task while the `Scan` sorts a trace into chapters: the episodes, such as one
 * deployment, that the Overview page lists. A workload is a Marathon app or pod, a process (the app of Tencent's BCS
 * scheduler), a job (the tasks given to a batch scheduler at one time), or all tasks of an outside (not simulated)
 * scheduler. An ordinal is the index of a trace record.
 *
 * Two objects describe a workload. Its `WorkloadLog` has its chapters, and exists from the first request on. Its
 * history, of the type `Workload`, has its versions and counts, and exists only once the scheduler has accepted that
 * request. `linkHistory` then joins the two.
 */
import { getOrAdd } from '#base/collections.ts'
import type { Demand } from '#model/demand.ts'
import type { TaskSpec } from '#model/scenario/types.ts'
import type { Task, Workload } from '#facts/history/types.ts'
import type { Scan } from './scan.ts'
import type { ChapterLog, JobPart, TrackedUpdate, WorkloadChapter } from './types.ts'

/** Jobs and the tasks of an outside scheduler have no id of their own. */
const NO_ID = ''

export class WorkloadLog {
  readonly kind: 'app' | 'process' | 'job' | 'outside'
  readonly framework: string
  /** Id of the app or process; empty otherwise. */
  readonly id: string
  /** The id by which chapters name it: its own, or else that of its framework. */
  readonly subjectId: string
  /** Its versions and instance counts over time. Null until the scheduler accepts it; for a job, see `jobParts`. */
  history: Workload | null = null
  /** For a job: one part for each task spec, with a history of its own once the scheduler has `received` it. */
  readonly jobParts: readonly JobPart[]
  /** The tasks that its chapters tell about, in order of launch. */
  readonly tasks: Task[] = []
  /** For a job that is launched again: how many of them its scheduler has forgotten. */
  forgottenTaskCount = 0
  /** The chapter that gets new events. */
  currentChapter: WorkloadChapter | null = null
  /** The chapter of a request that has arrived and is not answered yet. */
  unansweredChapter: WorkloadChapter | null = null
  /** What one more instance needs, cached until the next request. */
  cachedDemand: Demand | null = null

  constructor(kind: WorkloadLog['kind'], framework: string, id: string, parts: readonly JobPart[] = []) {
    this.kind = kind
    this.framework = framework
    this.id = id
    this.subjectId = id || framework
    this.jobParts = parts
  }

  /** Marathon's apps and BCS' processes have an id, versions and instances. Other workloads are only sets of tasks. */
  get isAppOrBcsProcess(): boolean {
    return this.kind === 'app' || this.kind === 'process'
  }
}

/** The messages about a task, and the chapters under which they are filed. */
export class TaskLog {
  readonly workload: WorkloadLog
  readonly updates: TrackedUpdate[] = []
  /** The newest state that was sent to the scheduler. */
  reportedState: string | null = null
  /** The ordinals of the messages of the newest kill. */
  killOrdinals: number[] | null = null
  /** The ordinals of the messages of the newest RELOAD or RESTART of a BCS process. */
  commandOrdinals: number[] | null = null
  /** Whether the executor of a BCS process has polled the daemon, and has heard that the process runs. */
  polling: 'asked' | 'answered' | null = null
  /** If frameworks competed for the task's offer, the chapter about that contest. */
  contestChapter: ChapterLog | null = null
  /** The chapter of an action that is aimed at the task. */
  actionChapter: ChapterLog | null = null

  constructor({ acceptOrdinal, steps }: Task, workload: WorkloadLog) {
    this.workload = workload
    // A task of an imported cluster has no ACCEPT (-1), and its scheduler knows its state without a status update.
    if (acceptOrdinal < 0) this.reportedState = steps[0]?.state === 'launching' ? 'TASK_STAGING' : 'TASK_RUNNING'
  }
}

const keyOf = (framework: string, id: string): string => `${framework} ${id}`

export class WorkloadLogs {
  /** The workloads whose chapters may have reached their outcome with the current record. progress.ts empties it. */
  readonly dueForCheck = new Set<WorkloadLog>()
  private readonly scan: Scan
  private readonly jobs: WorkloadLog[] = []
  /** All workloads but the jobs, by framework and id. */
  private readonly nonJobsByKey = new Map<string, WorkloadLog>()
  /** The newest job with each task spec, by framework and spec id. */
  private readonly jobsBySpec = new Map<string, { readonly job: WorkloadLog; readonly part: JobPart }>()
  private readonly taskLogs = new Map<Task, TaskLog>()
  private readonly needingOffersByFramework = new Map<string, Set<WorkloadLog>>()

  constructor(scan: Scan) {
    this.scan = scan
  }

  all(): readonly WorkloadLog[] {
    return [...this.nonJobsByKey.values(), ...this.jobs]
  }

  /** The log of an app, a pod or a process. `NO_ID` stands for all tasks of an outside scheduler. */
  ensure(framework: string, id: string): WorkloadLog {
    return getOrAdd(this.nonJobsByKey, keyOf(framework, id), () => {
      if (id === NO_ID) return new WorkloadLog('outside', framework, id)
      return new WorkloadLog(this.scan.frameworks.get(framework)?.kind === 'bcs' ? 'process' : 'app', framework, id)
    })
  }

  addJob(framework: string, specs: readonly TaskSpec[]): WorkloadLog {
    const parts = specs.map((spec) => ({ spec, received: null }))
    const job = new WorkloadLog('job', framework, NO_ID, parts)
    this.jobs.push(job)
    for (const part of parts) this.jobsBySpec.set(keyOf(framework, part.spec.id), { job, part })
    return job
  }

  stopJob(framework: string, id: string): void {
    for (const job of this.jobs) {
      const parts = job.jobParts.filter(
        ({ spec, received }) => received && job.framework === framework && spec.id === id,
      )
      for (const part of parts) part.isStopped = true
      if (parts.length === 0) continue
      job.cachedDemand = null
      if (job.jobParts.every(({ isStopped }) => isStopped)) this.setNeedsOffers(job, false)
    }
  }

  /** Links a workload's history to its log from the trace record `ordinal` on, and returns the log. */
  linkHistory(history: Workload, ordinal: number): WorkloadLog {
    const { id, kind } = history
    const framework = this.scan.history.frameworkIdOfName(history.framework)
    const submitted = kind === 'job' ? this.jobsBySpec.get(keyOf(framework, id)) : undefined
    if (submitted) {
      submitted.part.received ??= { history, ordinal }
      return submitted.job
    }
    // The history calls an outside scheduler's workload `tasks`. A job whose submission we missed is treated alike.
    const isOutside = kind === 'job' || kind === 'tasks'
    const workload = this.ensure(framework, isOutside ? NO_ID : id)
    workload.history = history
    return workload
  }

  /** The first call for a task adds it to its workload. An imported task has no ACCEPT and counts from record 0. */
  ensureTaskLog(task: Task): TaskLog {
    return getOrAdd(this.taskLogs, task, () => {
      const workload = this.linkHistory(task.workload, Math.max(task.acceptOrdinal, 0))
      workload.tasks.push(task)
      return new TaskLog(task, workload)
    })
  }

  setNeedsOffers(workload: WorkloadLog, needsOffers: boolean): void {
    const workloads = getOrAdd(this.needingOffersByFramework, workload.framework, () => new Set())
    if (needsOffers) workloads.add(workload)
    else workloads.delete(workload)
  }

  needingOffers(framework: string): readonly WorkloadLog[] {
    return [...(this.needingOffersByFramework.get(framework) ?? [])]
  }
}
