/**
 * The input of the code that describes a chapter of the Overview (one cause and its outcome), and small helpers for
 * reading it. An ordinal is the index of a trace record, and a workload is an app or a job.
 */
import { unique } from '#base/collections.ts'
import { eventsUntil, tasksOf } from '#facts/history/steps.ts'
import type { Task } from '#facts/history/types.ts'
import type { Owner } from '#facts/trace/owners.ts'
import type { Phrases } from '../text/phrases.ts'
import type { Scan } from './scan/scan.ts'
import type { ChapterEvent, ChapterLog, WorkloadLog } from './scan/types.ts'

export interface OverviewContext {
  /** The trace, sorted into chapters. */
  readonly scan: Scan
  /** Translates texts, and formats names and times. */
  readonly phrases: Phrases
  /** The chapter that is described. */
  readonly chapter: ChapterLog
  /** The playback position, as an ordinal. No text may reveal a later record. */
  readonly cursor: number
}

/** The input for a chapter's summary line. */
export interface LineContext extends OverviewContext {
  /** The chapter's events up to the playback position, oldest first. */
  readonly events: readonly ChapterEvent[]
}

/** The distinct agents, frameworks or messages that some events are about. */
export function subjectsOf(events: readonly ChapterEvent[]): readonly string[] {
  return unique(events.flatMap(({ subject }) => subject ?? []))
}

/** The tasks that the chapter's ACCEPT calls have launched up to the cursor. */
export function acceptedTasks({ events }: ChapterLog, cursor: number): readonly Task[] {
  return tasksOf(eventsUntil(events, cursor).filter(({ kind }) => kind === 'accept'))
}

/** Kills and checks are repeated until the master gives up a dead host, which takes five minutes on DC/OS. */
const MAX_REPEAT_MS = 360_000

/** Whether a task has had the same event long ago. Behind a cut link, kills and failed checks repeat for ever. */
function keepsRepeating(scan: Scan, { events }: ChapterLog, { kind, task, ordinal }: ChapterEvent): boolean {
  if (kind === 'status') return false // Each has a new state.
  const first = task && events.find((event) => event.task === task && event.kind === kind)
  return first ? scan.timeOf(ordinal) - scan.timeOf(first.ordinal) > MAX_REPEAT_MS : false
}

/** The chapter's newest event, or else its beginning. Offers, BCS' periodic reports and endless repetitions are no progress. */
export function lastProgressOrdinal(scan: Scan, chapter: ChapterLog, cursor: number): number {
  const isProgress = (event: ChapterEvent): boolean =>
    event.kind !== 'offer' && event.kind !== 'report' && !keepsRepeating(scan, chapter, event)
  return (
    chapter.events.findLast((event) => event.ordinal <= cursor && isProgress(event))?.ordinal ?? chapter.firstOrdinal
  )
}

/** A workload that is no app, such as a batch job, has an empty id and belongs to its framework as a whole. */
export function ownerOfWorkload({ framework, id }: WorkloadLog): Owner {
  return { framework, app: id === '' ? null : id }
}
