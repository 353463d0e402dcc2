/**
 * What one pass over a trace collects for the Overview, which tells a run as chapters: one cause and its outcome each.
 * An ordinal is the index of a trace record, and a message is given by the ordinal at which it is sent. Lists only
 * grow, in ordinal order. `Task` and `Workload` (an app or job) come from the run's history (../../history).
 */
import type { ActionName } from '#model/actions/actions.ts'
import type { Why } from '#model/explanation.ts'
import type { TaskSpec } from '#model/scenario/types.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import type { Task, Workload } from '../../history/types.ts'
import type { ChapterLog } from './chapterLog.ts'
import type { EventKind } from './eventKinds.ts'
import type { OfferRound } from './offers.ts'
import type { Scan } from './scan.ts'
import type { WorkloadLog } from './workloads.ts'

export type { ChapterLog, WorkloadLog }

/** A user's action as the trace records it. `impossible` is set if the simulator could not perform it. */
export interface ActionBody {
  readonly do: ActionName
  readonly impossible?: string
  readonly [key: string]: unknown
}

/** One kind of task of a batch job. */
export interface JobPart {
  readonly spec: TaskSpec
  /** Null until the scheduler receives the submission; then the tasks' history, and the record of the receipt. */
  received: { readonly history: Workload; readonly ordinal: number } | null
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
  /** The chapters that show it. */
  chapters: readonly ChapterLog[]
}

/** Something that happened in a chapter. */
export interface ChapterEvent {
  readonly ordinal: number
  readonly kind: EventKind
  /** The ordinals of its messages. Empty for an event within one component. */
  readonly messages: readonly number[]
  /** Set if the playback's Next button stops for this event in another chapter, or nowhere. */
  readonly isSkippedByNext: boolean
  /** The agent, framework or message that it is about. */
  readonly subject?: string
  readonly task?: Task
  readonly update?: TrackedUpdate
  /** The offers message that it sends or answers. */
  readonly round?: OfferRound
  /** The earlier record that it refers to: the start of a wait, or the request that changed the app's whole group. */
  readonly sinceOrdinal?: number
}

export type NewEvent = Omit<ChapterEvent, 'messages' | 'isSkippedByNext'> & Partial<ChapterEvent>

/**
 * What begins a chapter, besides the start of the run and an action:
 *
 * - `demand`: a scheduler wants tasks without a request
 * - `loss`: a running workload loses a task
 * - `sequel`: a workload's wait or crash loop is over, or has another cause
 * - `join`, `leave`: an agent or a framework comes or goes
 * - `contest`, `idle`: frameworks compete for offers, which one of them can use (`contest`) or none (`idle`)
 */
export type ChapterOrigin = 'start' | 'action' | 'demand' | 'loss' | 'sequel' | 'join' | 'leave' | 'contest' | 'idle'

/** A time, together with the record that is the newest at that time. */
export interface Moment {
  readonly ordinal: number
  readonly atMs: number
}

/** The moment that a finished chapter's summary describes. `interrupted`: the next chapter began before an outcome. */
export interface ChapterEnd extends Moment {
  readonly state: 'running' | 'stopped' | 'ended' | 'interrupted'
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
  readonly visibleFromOrdinal: number
}

/** A chapter about an app or job. */
export interface WorkloadChapter extends ChapterLog {
  readonly workload: WorkloadLog
}

/** The input when the scan checks whether workloads have reached their outcome, or why they wait. */
export interface ProgressCheck {
  readonly scan: Scan
  /** The record being read, from which on the conclusions are visible in playback. */
  readonly scanOrdinal: number
  /** The moment that is judged: that of the record, or the one just before it. */
  readonly moment: Moment
  readonly isEndOfRun: boolean
}
