/** What the scan of a trace collects. Nothing here has a text; lists only grow, in the order of their ordinals. */
import type { ActionName } from '#model/actions/actions.ts'
import type { TaskSpec } from '#model/scenario/types.ts'
import type { Demand } from '../../why/demand.ts'
import type { ChapterKind } from '../chapter.ts'

/** The body of an `action` record. */
export interface ActionBody {
  readonly do: ActionName
  readonly impossible?: string
  readonly [key: string]: unknown
}

/** Tasks that are wanted together: a Marathon app, a BCS process, a batch job, or all tasks of another scheduler. */
export interface Workload {
  readonly kind: 'app' | 'process' | 'job' | 'outside'
  readonly framework: string
  /** Id of the app or process; empty otherwise. */
  readonly id: string
  readonly specs: readonly TaskSpec[]
  readonly tasks: Task[]
  /** The chapter that gets its events. */
  thread: Thread | null
  /** The chapter of a request that has arrived and is not answered yet. */
  pending: Thread | null
  /** For a job or a process: the number of launches to come. */
  unplaced: number
  /** What one more instance needs, cached until the next request. */
  demand: Demand | null
}

export interface Task {
  readonly id: string
  /** Shared by the tasks of one instance of a pod or a BCS process. */
  readonly instance: string
  readonly workload: Workload
  /** The master's id of the framework; empty for a task that was launched before the trace. */
  readonly frameworkId: string
  readonly agent: string
  readonly resources: string
  readonly image: string | null
  /** Its ACCEPT, or -1. */
  readonly accepted: number
  /** Its states as the master sees them. */
  readonly ordinals: number[]
  readonly states: string[]
  readonly statuses: Status[]
  /** The newest state that was sent to the scheduler. */
  reportedState: string
  /** The chapter of the offer among competing frameworks that launched it. */
  contest: Thread | null
  /** The chapter of an action that is aimed at it. */
  target: Thread | null
  /** The messages of its newest kill. */
  kill: number[] | null
  isUnhealthy: boolean
  /** Whether Marathon kills it because its launch takes too long. */
  isOverdue: boolean
}

/** A status update on its way. */
export interface Status {
  readonly state: string
  readonly messages: number[]
  /** The step of its newest message. */
  step: number
  /** Whether the task ended by itself although it should run. */
  readonly isFailure: boolean
  readonly threads: Thread[]
}

export interface Offered {
  readonly id: string
  readonly agent: string
  readonly resources: string
}

/** One message with offers, and the answers to it. */
export interface Round {
  readonly framework: string
  readonly sent: number
  /** The `allocation` record, if frameworks competed in it; else -1. */
  readonly allocation: number
  readonly size: number
  readonly declines: number[]
  readonly accepts: number[]
  readonly rescinds: number[]
  contest: Thread | null
  /** Chapters without a workload that show it. */
  readonly threads: Thread[]
  /** Decoded on demand. */
  offers: readonly Offered[] | null
  signature: string | null
  readonly declinedIds: (readonly string[])[]
}

export interface Event {
  readonly at: number
  /** Selects the texts of its row. */
  readonly kind: string
  /** `sent` records; empty for a note. */
  readonly messages: readonly number[]
  /** Whether Next stops for it in another chapter, or nowhere. */
  readonly isEcho: boolean
  /** The agent, framework or message that it is about. */
  readonly subject?: string
  readonly task?: Task
  readonly status?: Status
  readonly round?: Round
  /** For a wait: the record at which it began. */
  readonly since?: number
}

/** What begins a chapter. `demand`: a scheduler wants tasks by itself; `loss`: a workload loses one. */
export type Origin = 'start' | 'action' | 'demand' | 'loss' | 'join' | 'leave' | 'contest' | 'idle'

/** The events of one chapter. */
export interface Thread {
  readonly id: string
  readonly kind: ChapterKind
  readonly origin: Origin
  readonly first: number
  /** The record from which it is listed; later than `first` if only the answer to an offer makes it a chapter. */
  readonly born: number
  readonly action: ActionBody | null
  readonly subject: string | null
  readonly workload: Workload | null
  readonly events: Event[]
  /** Records that change its line. */
  readonly marks: number[]
  /** The chapters of the apps that it changes or harms. */
  readonly children: Thread[]
  readonly failures: Event[]
  /** From this record until before `closed`, it gets the events of its workload. */
  opened: number
  closed: number
  /** The record at which the next chapter of its workload begins; at most a moment after `closed`. */
  followed: number
}
