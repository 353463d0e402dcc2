/**
 * What one pass over a trace collects for the Overview, which tells a run as chapters: one cause and its outcome each.
 * Messages and positions are ordinals (indexes of trace records). Lists only grow, in ordinal order.
 */
import type { ActionName } from '#model/actions/actions.ts'
import type { Why, WhyFacts } from '#model/questions.ts'
import type { TaskSpec } from '#model/scenario/types.ts'
import type { Task, Workload } from '../../history/types.ts'
import type { Demand } from '#model/demand.ts'
import type { ChapterKind } from '../chapter.ts'
import type { EventKind } from './eventKinds.ts'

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
  chapter: ChapterLog | null
  /** The chapter of a request that has arrived and is not answered yet. */
  pending: ChapterLog | null
  /** What one more instance needs, cached until the next request. */
  demand: Demand | null
}

export interface JobPart {
  readonly spec: TaskSpec
  /** The history's workload with the spec's id, and the record at which the scheduler took this submission. */
  taken: { readonly workload: Workload; readonly ordinal: number } | null
}

/** The messages about a task, and the chapters under which they are filed. */
export interface TaskLog {
  readonly topic: Topic
  readonly statuses: TrackedUpdate[]
  /** The newest state that was sent to the scheduler. */
  reportedState: string
  /** The messages of the newest kill. */
  kill: number[] | null
  /** The chapter of the offer among competing frameworks that launched the task. */
  contest: ChapterLog | null
  /** The chapter of an action that is aimed at the task. */
  target: ChapterLog | null
}

/** A status update on its way. */
export interface TrackedUpdate {
  readonly state: string
  readonly messages: number[]
  /** The `LAUNCH_STEP` of its newest message. */
  step: number
  readonly chapters: ChapterLog[]
}

export interface OfferSummary {
  readonly id: string
  readonly agent: string
  readonly resources: string
}

/** One message with offers, and the answers to it. */
export interface OfferRound {
  readonly framework: string
  readonly sent: number
  /** The `allocation` record, if frameworks competed in it; else -1. */
  readonly allocation: number
  readonly size: number
  readonly declines: number[]
  readonly accepts: number[]
  readonly rescinds: number[]
  contest: ChapterLog | null
  /** Chapters without a workload that show it. */
  readonly chapters: ChapterLog[]
  /** Decoded on demand. */
  offers: readonly OfferSummary[] | null
  signature: string | null
  readonly declinedIds: (readonly string[])[]
}

/** Something that happened in a chapter. `at` is the ordinal of its trace record, not a time. */
export interface ChapterEvent {
  readonly at: number
  readonly kind: EventKind
  /** `sent` records; empty for a note. */
  readonly messages: readonly number[]
  /** Set if Next stops for this event in another chapter, or nowhere. */
  readonly isSkippedByNext: boolean
  /** The agent, framework or message that it is about. */
  readonly subject?: string
  readonly task?: Task
  readonly status?: TrackedUpdate
  readonly round?: OfferRound
  /** For a wait: the record at which it began. For a member of a group: the group's request. */
  readonly since?: number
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
  readonly at: number
}

/** The moment that the line of a finished chapter describes. `interrupted`: the next chapter began before an outcome. */
export interface ChapterEnd extends Moment {
  readonly state: 'running' | 'stopped' | 'ended' | 'interrupted'
}

/** What happened to a task at a record of the history. */
export interface TaskIncident {
  readonly at: number
  readonly task: Task
}

/** The events of one chapter, and what the scan has concluded about it. */
export interface ChapterLog {
  readonly id: string
  readonly kind: ChapterKind
  readonly origin: ChapterOrigin
  /** Its first record. */
  readonly first: number
  /** The record from which it is listed; later than `first` if only later records show that it is a chapter. */
  readonly listed: number
  readonly action: ActionBody | null
  readonly subject: string | null
  readonly topic: Topic | null
  /** For a sequel, the first chapter of its series: the launch, change or loss that it continues. */
  readonly root: ChapterLog | null
  readonly events: ChapterEvent[]
  /** The records at which the chapter's line may change. */
  readonly marks: number[]
  /** The chapters of the apps that it changes or harms. */
  readonly children: ChapterLog[]
  /** Tasks of the newest version that ended by themselves although they should run. */
  readonly failures: TaskIncident[]
  /** Running tasks that its workload lost, or that its fault cut off. */
  readonly losses: TaskIncident[]
  /** Each end, with the record from which it is known. Null reopens the chapter: the app ran for only a few seconds. */
  readonly ends: { readonly at: number; readonly end: ChapterEnd | null }[]
  /** The lasting cause for which its workload waits, from the record `at` on. A chapter has one at most. */
  wait: { readonly at: number; readonly why: Why; readonly facts: WhyFacts; readonly seen: Moment } | null
  /** Diagnose waits once the chapter is this old; null in its first seconds. */
  diagnoseAfterMs: number | null
  /** The record from which the chapter gets its topic's events; Infinity until `Scan.makeCurrent` sets it. */
  opened: number
  /** The topic's next chapter. It takes over the events from the record `from` on, which is decided at the record `at`. */
  next: { readonly chapter: ChapterLog; readonly from: number; readonly at: number } | null
}
