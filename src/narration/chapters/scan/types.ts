/**
 * The types of the scan, the single pass over a trace that sorts its records into the Overview's chapters. A chapter is
 * one cause and its outcome, such as "Scale /web to 5" and all that follows until five instances run.
 *
 * An ordinal is the index of a trace record, and a message is given by the ordinal at which it is sent. A workload is
 * an app or a batch job. A `ChapterLog` or `WorkloadLog` is what the scan has collected about a chapter or workload.
 * All lists are in ordinal order, and only grow.
 */
import type { Why } from '#model/explanation.ts'
import type { TaskSpec } from '#model/scenario/types.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import { type RecordStamp, type Task, type Workload } from '#facts/history/types.ts'
import type { ChapterLog } from './chapterLog.ts'
import type { EventKind } from './eventKinds.ts'
import type { OfferRound } from './offers.ts'
import type { Scan } from './scan.ts'
import type { WorkloadLog } from './workloads.ts'

export type { ChapterLog, WorkloadLog }

/** A set of equal tasks that is submitted as part of a batch job. */
export interface JobPart {
  readonly spec: TaskSpec
  /** Whether the user has stopped it, as of the last scanned record. It then launches no more tasks. */
  isStopped?: boolean
  /** Null until the submission reaches the scheduler. */
  received: {
    /** What happens to these tasks during the run. */
    readonly history: Workload
    /** The record at which the scheduler received them. */
    readonly ordinal: number
  } | null
}

/** One message on the way of a status update, by its receiver. */
export type UpdateHop = 'toAgent' | 'toMaster' | 'toScheduler' | 'toClient'

/** A status update on its way from the executor to the user. `messages` has one entry for each hop so far. */
export interface TrackedUpdate {
  readonly task: Task
  readonly state: string
  readonly messages: number[]
  readonly firstHop: UpdateHop
  lastHop: UpdateHop
  /** Set if its agent had it queued during an outage. Its way on from there is tracked as another update. */
  isContinued?: true
  /** The chapters that show it. */
  chapters: readonly ChapterLog[]
}

/** Something that happened in a chapter. */
export interface ChapterEvent {
  readonly ordinal: number
  readonly kind: EventKind
  /** The ordinals of its messages. Empty for an event within one component. */
  readonly messages: readonly number[]
  /**
   * The playback's Next button stops at every event without this flag. An offer that is shown in three chapters, for
   * example, has the flag in two of them, so that the user is stopped only once.
   */
  readonly isSkippedByNext: boolean
  /** The agent, framework or message that it is about. */
  readonly subject?: string
  readonly task?: Task
  readonly update?: TrackedUpdate
  /** The offers message that it sends or answers. */
  readonly round?: OfferRound
  /**
   * For an event that reports a wait, the record at which the wait began. For a `member` event, which says that an app
   * is changed along with its group, the first record of the group's chapter.
   */
  readonly sinceOrdinal?: number
}

/** An event as it is passed to `addEvent`. By default it has no messages, and the Next button stops at it. */
export type NewEvent = Omit<ChapterEvent, 'messages' | 'isSkippedByNext'> & Partial<ChapterEvent>

/** What begins a chapter. */
export type ChapterOrigin =
  | 'start' // The run starts.
  | 'action' // The user does something.
  | 'demand' // A scheduler wants tasks although the user has not asked for any.
  | 'loss' // A running workload loses a task.
  | 'sequel' // A workload's wait or crash loop ends, or the workload now waits for another reason.
  | 'join' // An agent or a framework joins the cluster.
  | 'leave' // An agent or a framework leaves it.
  | 'contest' // Frameworks compete for offers that one of them can use.
  | 'idle' // Offers go round among frameworks of which none can use them.

/** A time, together with the record that is the newest at that time. */
export type Moment = RecordStamp

/** The moment that a finished chapter's summary describes. */
export interface ChapterEnd extends Moment {
  readonly state:
    | 'running' // All wanted instances run.
    | 'stopped' // An app that wants no instances has none left.
    | 'ended' // All tasks of a batch job have ended.
    | 'interrupted' // The next chapter began before any of these outcomes.
}

/** The failure or loss of a task. */
export interface TaskIncident {
  readonly ordinal: number
  readonly task: Task
}

/** The cause for which a workload has waited for some seconds. */
export interface RecordedWait {
  readonly why: Why
  /** The numbers and names for the text about the cause. */
  readonly facts: WhyFacts
  readonly diagnosedAt: Moment
  /** Playback hides the cause before this record, so that it does not reveal the future. */
  readonly visibleFromOrdinal: number
}

/** A place at which a chapter goes on instead of getting a sequel. */
export interface Continuation {
  readonly firstOrdinal: number
  readonly visibleFromOrdinal: number
  /** The cause that the chapter had recorded until then. */
  readonly endedWait: RecordedWait | null
}

/** A chapter about an app or job. */
export interface WorkloadChapter extends ChapterLog {
  readonly workload: WorkloadLog
}

/** The input when the scan checks whether workloads have reached their outcome, or why they wait. */
export interface ProgressCheck {
  readonly scan: Scan
  /** The record that the scan has reached. Playback shows the check's conclusions from this record on. */
  readonly scanOrdinal: number
  /**
   * The moment whose state is checked: that of `scanOrdinal`, or just before it if that record must not count yet.
   * For example, when the user adds an agent, we ask why an app had been waiting just before.
   */
  readonly moment: Moment
  readonly isEndOfRun: boolean
}
