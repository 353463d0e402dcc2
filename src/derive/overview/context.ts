/**
 * Helpers for the code that describes the chapters of the Overview. A chapter is one cause and its outcome, and its
 * topic is the app or job that it is about. An ordinal is the index of a trace record.
 */
import { getOrAdd } from '#base/collections.ts'
import { lastAtMost, partitionPoint } from '#base/search.ts'
import type { Explanation, Subject } from '#model/explanation.ts'
import { appSeries } from '#model/trace/series.ts'
import type { Series } from '#model/trace/store.ts'
import type { Task } from '../history/types.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { appAt } from '../trace/seriesIndex.ts'
import { diagnose, explain } from '../why/explain.ts'
import type { Phrases } from './phrases.ts'
import type { Scan } from './scan/scan.ts'
import type { ChapterEvent, ChapterLog, Moment, Topic } from './scan/types.ts'

export interface OverviewContext {
  /** The trace, sorted into chapters. */
  readonly scan: Scan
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

/** The entries of an ascending list of ordinals that are not after the cursor. */
export function ordinalsUntil(ordinals: readonly number[], cursor: number): readonly number[] {
  return (ordinals.at(-1) ?? -1) <= cursor ? ordinals : ordinals.slice(0, lastAtMost(ordinals, cursor) + 1)
}

export function eventsUntil<T extends { readonly ordinal: number }>(
  events: readonly T[],
  cursor: number,
): readonly T[] {
  const count = partitionPoint(0, events.length, (k) => (events[k] as T).ordinal <= cursor)
  return count === events.length ? events : events.slice(0, count)
}

export function tasksOf(events: readonly { readonly task?: Task }[]): readonly Task[] {
  return events.flatMap(({ task }) => task ?? [])
}

/** The distinct agents, frameworks or messages that some events are about. */
export function subjectsOf(events: readonly ChapterEvent[]): readonly string[] {
  return [...new Set(events.flatMap(({ subject }) => subject ?? []))]
}

/** The tasks that the chapter's ACCEPT calls have launched up to the cursor. */
export function acceptedTasks({ events }: ChapterLog, cursor: number): readonly Task[] {
  return tasksOf(eventsUntil(events, cursor).filter(({ kind }) => kind === 'accept'))
}

/** Whether a chapter continues its topic's previous one, as the launch after a long wait does. */
export function isSequel({ root }: ChapterLog): boolean {
  return root !== null
}

/** The link to the topic's next chapter, if the records up to the cursor show that there is one. */
export function nextChapterAt({ next }: ChapterLog, cursor: number): ChapterLog['next'] {
  return next && next.decidedOrdinal <= cursor ? next : null
}

/**
 * Whether the next chapter begins before the record that revealed it: a launch shows that a wait is over, but the new
 * chapter begins with the offer before that launch. Such a chapter takes over the events in between.
 */
export function isBackdated(next: NonNullable<ChapterLog['next']>): boolean {
  return next.fromOrdinal < next.decidedOrdinal
}

/** The events of a chapter up to the cursor. It may get events after the next one began, unless that is backdated. */
export function chapterEventsUntil(chapter: ChapterLog, cursor: number): readonly ChapterEvent[] {
  const next = nextChapterAt(chapter, cursor)
  return eventsUntil(chapter.events, next && isBackdated(next) ? next.fromOrdinal - 1 : cursor)
}

/** The last record at which a chapter is its topic's current one, up to the cursor. */
export function lastCoveredOrdinal(chapter: ChapterLog, cursor: number): number {
  const next = nextChapterAt(chapter, cursor)
  return next ? next.fromOrdinal - 1 : cursor
}

/** Marathon's apps and BCS' processes have an id, versions and instances. Other topics are only sets of tasks. */
export function isAppOrProcess({ kind }: Topic): boolean {
  return kind === 'app' || kind === 'process'
}

export function appSeriesOfTopic({ trace }: Scan, topic: Topic | null): Series | undefined {
  return topic && isAppOrProcess(topic) ? trace.series.get(appSeries(topic.framework, topic.id)) : undefined
}

/** Number of instances that wait for an offer at the record that is being scanned. */
export function unplacedCountAt({ trace }: Scan, topic: Topic, ordinal: number): number {
  if (topic.kind === 'job') {
    const submittedCount = topic.parts.reduce((sum, { spec }) => sum + (spec.count ?? 1), 0)
    return submittedCount - topic.tasks.length
  }
  const report = appAt(trace, topic.framework, topic.id, ordinal)?.point
  // `unmatched` counts the queued instances that lack an offer. The scheduler omits it if all of them do.
  return report?.unmatched ?? report?.queued ?? 0
}

export function isEndOfRun({ trace }: Scan, ordinal: number): boolean {
  return trace.typeOf(ordinal) === 'halted'
}

/** The first record at or after a time; the trace's length if it has none. */
export function firstOrdinalAtTime({ trace }: Scan, ms: number): number {
  return trace.ordinalAt(ms - 1) + 1
}

/** The argument that `explain` and the history take, for a record or for a moment between two records. */
export function toTraceMoment(scan: Scan, when: number | Moment): TraceMoment {
  const { trace, scenario } = scan
  if (typeof when === 'number') return { trace, scenario, ordinal: when, at: scan.timeOf(when) }
  return { trace, scenario, ordinal: when.ordinal, at: when.atMs }
}

export function explainSubjectOf(topic: Topic): Subject {
  return isAppOrProcess(topic) ? { app: topic.id } : { framework: topic.framework }
}

const MAX_ANSWERS = 8

/** Caches the newest answers for each workload: on a large cluster, one costs as much as reading 10,000 records. */
function cachedPerTopic<T>(ask: (moment: TraceMoment, subject: Subject) => T) {
  const answers = new WeakMap<Topic, Map<string, T>>()
  return (scan: Scan, topic: Topic, when: number | Moment): T => {
    const cache = getOrAdd(answers, topic, () => new Map<string, T>())
    const moment = toTraceMoment(scan, when)
    const key = `${moment.ordinal} ${moment.at}`
    const found = cache.get(key) ?? ask(moment, explainSubjectOf(topic))
    // Inserting the key again keeps the map in order of last use.
    cache.delete(key)
    cache.set(key, found)
    if (cache.size > MAX_ANSWERS) cache.delete(cache.keys().next().value as string)
    return found
  }
}

/** Why a topic waits at a moment, with the details on each agent and on its failures. */
export const explainAt = cachedPerTopic<Explanation>(explain)
/** Only the cause of the wait, which is cheaper. */
export const diagnoseAt = cachedPerTopic(diagnose)

/** The newest event other than an offer. */
export function lastProgressOrdinal(chapter: ChapterLog, cursor: number): number {
  return (
    chapter.events.findLast(({ ordinal, kind }) => ordinal <= cursor && kind !== 'offer')?.ordinal ??
    chapter.firstOrdinal
  )
}
