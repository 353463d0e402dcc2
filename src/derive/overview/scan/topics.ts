/**
 * Keeps the topics of the Overview. A topic is what a series of chapters is about: a Marathon app or pod, a BCS process,
 * a job (the tasks given to a batch scheduler at one time), or all tasks of an outside (not simulated) scheduler. A
 * topic exists from the first request on. It is linked to a `Workload`, the history's record of the same app or job,
 * once the scheduler has accepted that request.
 */
import { getOrAdd } from '#base/collections.ts'
import type { TaskSpec } from '#model/scenario/types.ts'
import type { Task, Workload } from '../../history/types.ts'
import type { Scan } from './scan.ts'
import type { ChapterLog, JobPart, Topic, TrackedUpdate } from './types.ts'

/** Jobs and the tasks of an outside scheduler have no id of their own. */
const NO_ID = ''

function newTopic(kind: Topic['kind'], framework: string, id: string, parts: readonly JobPart[] = []): Topic {
  return {
    kind,
    framework,
    id,
    parts,
    tasks: [],
    workload: null,
    chapter: null,
    pendingChapter: null,
    cachedDemand: null,
  }
}

/** The messages about a task, and the chapters under which they are filed. */
export class TaskLog {
  readonly topic: Topic
  readonly statuses: TrackedUpdate[] = []
  /** The newest state that was sent to the scheduler. */
  reportedState: string | null = null
  /** The messages of the newest kill. */
  killMessages: number[] | null = null
  /** The messages of the newest RELOAD or RESTART of a BCS process. */
  commandMessages: number[] | null = null
  /** The chapter of the offer among competing frameworks that launched the task. */
  contestChapter: ChapterLog | null = null
  /** The chapter of an action that is aimed at the task. */
  targetedBy: ChapterLog | null = null

  constructor({ acceptOrdinal, steps }: Task, topic: Topic) {
    this.topic = topic
    // A task of an imported cluster has no ACCEPT, and its scheduler knows its state without a status update.
    if (acceptOrdinal < 0) this.reportedState = steps[0]?.state === 'launching' ? 'TASK_STAGING' : 'TASK_RUNNING'
  }
}

const keyOf = (framework: string, id: string): string => `${framework} ${id}`

export class Topics {
  /** The topics whose chapters may have reached their outcome with the current record. progress.ts empties the set. */
  readonly dueForCheck = new Set<Topic>()
  private readonly scan: Scan
  private readonly jobs: Topic[] = []
  /** All topics but the jobs, by framework and id. */
  private readonly byKey = new Map<string, Topic>()
  /** The newest job with each task spec, by framework and spec id. */
  private readonly jobsBySpec = new Map<string, { readonly job: Topic; readonly part: JobPart }>()
  private readonly taskLogs = new Map<Task, TaskLog>()
  private readonly needingOffersByFramework = new Map<string, Set<Topic>>()

  constructor(scan: Scan) {
    this.scan = scan
  }

  all(): readonly Topic[] {
    return [...this.byKey.values(), ...this.jobs]
  }

  /** The topic of an app, a pod or a process. `NO_ID` stands for all tasks of an outside scheduler. */
  ensure(framework: string, id: string): Topic {
    return getOrAdd(this.byKey, keyOf(framework, id), () => {
      if (id === NO_ID) return newTopic('outside', framework, id)
      return newTopic(this.scan.frameworks.get(framework)?.kind === 'bcs' ? 'process' : 'app', framework, id)
    })
  }

  addJob(framework: string, specs: readonly TaskSpec[]): Topic {
    const parts = specs.map((spec) => ({ spec, received: null }))
    const job = newTopic('job', framework, NO_ID, parts)
    this.jobs.push(job)
    for (const part of parts) this.jobsBySpec.set(keyOf(framework, part.spec.id), { job, part })
    return job
  }

  /** Links a workload to its topic from the trace record `ordinal` on, and returns the topic. */
  linkWorkload(workload: Workload, ordinal: number): Topic {
    const { id, kind } = workload
    const framework = this.scan.history.frameworkIdOfName(workload.framework)
    const submitted = kind === 'job' ? this.jobsBySpec.get(keyOf(framework, id)) : undefined
    if (submitted) {
      submitted.part.received ??= { workload, ordinal }
      return submitted.job
    }
    // A job whose submission the scan has not seen is treated like the tasks of an outside scheduler.
    const isOutside = kind === 'job' || kind === 'tasks'
    const topic = this.ensure(framework, isOutside ? NO_ID : id)
    topic.workload = workload
    return topic
  }

  /** The first call for a task adds the task to its topic. An imported task has no ACCEPT and counts from record 0. */
  ensureTaskLog(task: Task): TaskLog {
    return getOrAdd(this.taskLogs, task, () => {
      const topic = this.linkWorkload(task.workload, Math.max(task.acceptOrdinal, 0))
      topic.tasks.push(task)
      return new TaskLog(task, topic)
    })
  }

  setNeedsOffers(topic: Topic, needsOffers: boolean): void {
    const topics = getOrAdd(this.needingOffersByFramework, topic.framework, () => new Set())
    if (needsOffers) topics.add(topic)
    else topics.delete(topic)
  }

  needingOffers(framework: string): readonly Topic[] {
    return [...(this.needingOffersByFramework.get(framework) ?? [])]
  }
}
