/**
 * What one pass over a trace collects for the Overview, which tells a run as chapters: one cause and its outcome each.
 * An ordinal is the index of a trace record, and a message is given by the ordinal at which it is sent. Lists only grow,
 * in ordinal order. Tasks and workloads come from the run's history (../../history), which all views share.
 */
import type { ActionName } from '#model/actions/actions.ts'
import type { Demand } from '#model/demand.ts'
import type { Why } from '#model/explanation.ts'
import type { TaskSpec } from '#model/scenario/types.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import type { Task, Workload } from '../../history/types.ts'
import type { ChapterKind } from '../chapter.ts'
import type { EventKind } from './eventKinds.ts'
import type { OfferRound } from './offers.ts'

/** The body of an `action` record. */
export interface ActionBody {
  readonly do: ActionName
  readonly impossible?: string
  readonly [key: string]: unknown
}

/**
 * What a series of chapters is about: a Marathon app, a BCS process, one submission to a batch scheduler, or all tasks
 * of another scheduler. A topic begins with the request, so it also exists for an app that is never stored.
 */
export interface Topic {
  readonly kind: 'app' | 'process' | 'job' | 'outside'
  readonly framework: string
  /** Id of the app or process; empty otherwise. */
  readonly id: string
  /** Null until the history has the workload, and for a job. */
  workload: Workload | null
  /** For a job: the kinds of tasks that were submitted together. */
  readonly parts: readonly JobPart[]
  /** The tasks that its chapters tell about, in order of launch. */
  readonly tasks: Task[]
  /** The chapter that gets new events. */
  chapter: TopicChapter | null
  /** The chapter of a request that has arrived and is not answered yet. */
  pendingChapter: TopicChapter | null
  /** What one more instance needs, cached until the next request. */
  cachedDemand: Demand | null
}

export interface JobPart {
  readonly spec: TaskSpec
  /** The history's workload with the spec's id, and the record at which the scheduler took this submission. */
  received: { readonly workload: Workload; readonly ordinal: number } | null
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
  readonly status?: TrackedUpdate
  readonly round?: OfferRound
  /** For a wait: the record at which it began. For a member of a group: the group's request. */
  readonly sinceOrdinal?: number
}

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

/**
 * The events of one chapter, and what the scan has concluded about it. Playback must not reveal the future, so each
 * conclusion has the ordinal from which it is known. For example, the chapter "Scale /web to 5":
 *
 *     100   the action                        `firstOrdinal` and `listedOrdinal`
 *     104   Marathon accepts the request      `currentSinceOrdinal`
 *     180   five instances run                an entry of `ends`
 *     300   an executor reports a failure     `next.fromOrdinal`; the next chapter's `firstOrdinal`
 *     305   the master hears of the failure   `next.decidedOrdinal`; the next chapter's `listedOrdinal`
 */
export interface ChapterLog {
  readonly id: string
  readonly kind: ChapterKind
  readonly origin: ChapterOrigin
  /** Its first record. */
  readonly firstOrdinal: number
  /** The record from which it is listed; later than its first if the chapter was dated back. */
  readonly listedOrdinal: number
  readonly action: ActionBody | null
  /** The id of the app, group, agent or framework that it is about, or `master`. */
  readonly subject: string | null
  readonly topic: Topic | null
  /** For a sequel, the first chapter of its series: the launch, change or loss that it continues. */
  readonly root: ChapterLog | null
  readonly events: ChapterEvent[]
  /** The records at which the chapter's one-line summary may change. */
  readonly changeOrdinals: number[]
  /** The chapters of the apps that it changes or harms. */
  readonly children: ChapterLog[]
  /** Tasks of the newest version that ended by themselves although they should run. */
  readonly failures: TaskIncident[]
  /** Running tasks that its workload lost, or that its fault cut off. */
  readonly losses: TaskIncident[]
  /** Each end, with the record from which it is known. Null reopens the chapter: the app ran for only a few seconds. */
  readonly ends: { readonly ordinal: number; readonly end: ChapterEnd | null }[]
  /** The lasting cause for which its topic waits, as diagnosed at the moment `seen`. A chapter has one at most. */
  wait: { readonly ordinal: number; readonly why: Why; readonly facts: WhyFacts; readonly seen: Moment } | null
  /** Whether all instances have run at some time, but only between repeated failures. */
  hadCrashLoop: boolean
  /** Diagnose waits once the chapter is this old; null in its first seconds. */
  diagnoseAfterMs: number | null
  /** The record from which the chapter gets its topic's events; Infinity until `makeCurrent` sets it. */
  currentSinceOrdinal: number
  /** The topic's next chapter, which takes over the events from `fromOrdinal` on. */
  next: { readonly chapter: ChapterLog; readonly fromOrdinal: number; readonly decidedOrdinal: number } | null
}

/** A chapter about an app or job. */
export interface TopicChapter extends ChapterLog {
  readonly topic: Topic
}
