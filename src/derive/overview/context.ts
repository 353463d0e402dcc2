/**
 * Helpers for the code that describes the chapters of the Overview. A chapter is one cause and its outcome, and its
 * topic is the app or job that it is about. An ordinal is the index of a trace record.
 */
import { getOrAdd } from '#base/collections.ts'
import { partitionPoint, lastAtMost } from '#base/search.ts'
import type { Explanation, Subject } from '#model/questions.ts'
import { appSeries } from '#model/trace/series.ts'
import type { Series } from '#model/trace/store.ts'
import { diagnose, explain } from '../why/explain.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { appAt } from '../trace/seriesIndex.ts'
import type { Phrases } from './phrases.ts'
import type { Scan } from './scan/scan.ts'
import type { ChapterLog, ChapterEvent, Moment, Topic } from './scan/types.ts'

export interface OverviewContext {
  /** The trace, sorted into chapters. */
  readonly scan: Scan
  readonly phrases: Phrases
  /** The playback position, as an ordinal. No text may reveal a later record. */
  readonly cursor: number
}

/** The entries of an ascending list of ordinals that are not after the cursor. */
export function ordinalsUntil(ordinals: readonly number[], cursor: number): readonly number[] {
  return (ordinals.at(-1) ?? -1) <= cursor ? ordinals : ordinals.slice(0, lastAtMost(ordinals, cursor) + 1)
}

export function eventsUntil<T extends { readonly at: number }>(events: readonly T[], cursor: number): readonly T[] {
  const count = partitionPoint(0, events.length, (k) => (events[k] as T).at <= cursor)
  return count === events.length ? events : events.slice(0, count)
}

/** The events of a chapter at a cursor, without those that the next chapter has taken over. */
export function chapterEventsUntil({ events, next }: ChapterLog, cursor: number): readonly ChapterEvent[] {
  return eventsUntil(events, next && next.at <= cursor && next.from < next.at ? next.from - 1 : cursor)
}

/** The last record that a chapter covers: the cursor, or the record before its workload's next chapter. */
export function lastCoveredOrdinal({ next }: ChapterLog, cursor: number): number {
  return next && next.at <= cursor ? next.from - 1 : cursor
}

export function appSeriesOfTopic({ trace }: Scan, topic: Topic | null): Series | undefined {
  return topic?.id ? trace.series.get(appSeries(topic.framework, topic.id)) : undefined
}

/** Number of instances that wait for an offer at the record that is being scanned. */
export function unplacedCountAt(
  { trace }: Scan,
  { kind, framework, id, parts, tasks }: Topic,
  ordinal: number,
): number {
  if (kind === 'job') return parts.reduce((sum, { spec }) => sum + (spec.count ?? 1), 0) - tasks.length
  const point = appAt(trace, framework, id, ordinal)?.point
  return point?.unmatched ?? point?.queued ?? 0
}

/** The first record at or after a time; the trace's length if it has none. */
export function firstOrdinalAtTime({ trace }: Scan, ms: number): number {
  return trace.ordinalAt(ms - 1) + 1
}

/** Converts an ordinal or a `Moment` to the argument that `explain` and the history take. */
export function toTraceMoment({ trace, scenario }: Scan, moment: number | Moment): TraceMoment {
  const { ordinal, at } = typeof moment === 'number' ? { ordinal: moment, at: trace.at[moment] as number } : moment
  return { trace, scenario, ordinal, at }
}

export function explainSubjectOf({ id, framework }: Topic): Subject {
  return id === '' ? { framework } : { app: id }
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

export const explainAt = cachedPerTopic<Explanation>(explain)
export const diagnoseAt = cachedPerTopic(diagnose)
