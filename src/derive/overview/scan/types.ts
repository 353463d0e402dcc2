/**
 * What one pass over a trace collects for the Overview, which tells a run as chapters: one cause and its outcome each.
 * An ordinal is the index of a trace record, and a message is given by the ordinal at which it is sent. Lists only
 * grow, in ordinal order. `Task` and `Workload` come from the run's history (../../history), which all views share.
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

/** The body of an `action` record. */
export interface ActionBody {
  readonly do: ActionName
  readonly impossible?: string
  readonly [key: string]: unknown
}

export interface JobPart {
  readonly spec: TaskSpec
  /** Set at the record `ordinal`, at which the scheduler receives the submission. */
  received: { readonly history: Workload; readonly ordinal: number } | null
}

/** One message on the way of a status update, by its receiver. */
export type UpdateHop = 'toAgent' | 'toMaster' | 'toScheduler' | 'toClient'

/** A status update on its way. */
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
  /** Empty for an event within one component. */
  readonly messages: readonly number[]
  /** Set if the playback's Next button stops for this event in another chapter, or nowhere. */
  readonly isSkippedByNext: boolean
  /** The agent, framework or message that it is about. */
  readonly subject?: string
  readonly task?: Task
  readonly update?: TrackedUpdate
  readonly round?: OfferRound
  /** The earlier record that it refers to: the start of a wait, or the request for the group of a `member`. */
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
 * - `contest`, `idle`: frameworks compete for offers, and one of them or none can use them
 */
export type ChapterOrigin = 'start' | 'action' | 'demand' | 'loss' | 'sequel' | 'join' | 'leave' | 'contest' | 'idle'

/** A record, and a time at or after it. */
export interface Moment {
  readonly ordinal: number
  readonly atMs: number
}

/** The moment that a finished chapter's summary describes. `interrupted`: the next chapter began before an outcome. */
export interface ChapterEnd extends Moment {
  readonly state: 'running' | 'stopped' | 'ended' | 'interrupted'
}

/** What happened to a task at a record of the history. */
export interface TaskIncident {
  readonly ordinal: number
  readonly task: Task
}

/** The cause for which a workload has waited for some seconds. */
export interface RecordedWait {
  readonly why: Why
  readonly facts: WhyFacts
  readonly diagnosedAt: Moment
  readonly visibleFromOrdinal: number
}

/** A chapter about an app or job. */
export interface WorkloadChapter extends ChapterLog {
  readonly workload: WorkloadLog
}

/** One occasion on which the scan judges the state of workloads. */
export interface Check {
  readonly scan: Scan
  /** The record being read, from which on the conclusions are visible in playback. */
  readonly scanOrdinal: number
  /** The moment that is judged: that of the record, or the one just before it. */
  readonly moment: Moment
  readonly isEndOfRun: boolean
}
