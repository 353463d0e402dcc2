/**
 * Creates, fills and ends the Overview's chapters, each one cause and its outcome. Each app or job (a topic) has a
 * series of chapters, of which the current one, `topic.chapter`, gets its new events. An ordinal is the index of a trace
 * record; the parameter `ordinal` is always the record being read, from which on the change is visible in playback.
 * A chapter begins at `firstOrdinal`, is listed from `listedOrdinal`, and gets events from `currentSinceOrdinal`.
 */
import type { ChapterKind } from '../chapter.ts'
import { isAppOrProcess } from '../context.ts'
import { chapterEndAt, NO_MESSAGES, rootChapterOf, type Scan } from './scan.ts'
import type { ChapterEnd, ChapterEvent, ChapterLog, Topic, TopicChapter } from './types.ts'

type NewChapter = Pick<ChapterLog, 'kind' | 'origin' | 'subject'> & Partial<ChapterLog>
export type NewEvent = Omit<ChapterEvent, 'messages' | 'isSkippedByNext'> & Partial<ChapterEvent>

/** Adds a chapter to the scan. Its `firstOrdinal` may be in the past. */
export function createChapter(scan: Scan, ordinal: number, fields: NewChapter): ChapterLog {
  const firstOrdinal = fields.firstOrdinal ?? ordinal
  const plainId = `${fields.origin}-${firstOrdinal}`
  const chapter: ChapterLog = {
    id: scan.byId.has(plainId) ? `${plainId}-${scan.chapters.length}` : plainId,
    kind: fields.kind,
    origin: fields.origin,
    subject: fields.subject,
    action: fields.action ?? null,
    topic: fields.topic ?? null,
    root: fields.root ?? null,
    firstOrdinal,
    listedOrdinal: ordinal,
    currentSinceOrdinal: Infinity, // Until `makeCurrent`.
    changeOrdinals: [ordinal],
    events: [],
    children: [],
    failures: [],
    losses: [],
    ends: [],
    wait: null,
    hadCrashLoop: false,
    diagnoseAfterMs: null,
    next: null,
  }
  const position = scan.chapters.findLastIndex((other) => other.firstOrdinal <= firstOrdinal) + 1
  scan.chapters.splice(position, 0, chapter)
  scan.byId.set(chapter.id, chapter)
  return chapter
}

export function hasTopic(chapter: ChapterLog): chapter is TopicChapter {
  return chapter.topic !== null
}

/** Whether the chapter has reached its outcome. A topic's chapter still gets events then, until the next one begins. */
export function isOver(chapter: ChapterLog): boolean {
  return chapterEndAt(chapter) !== null
}

/** Whether the chapter, or the one that it continues, began with an action of the user. */
export function isBegunByUser(chapter: ChapterLog): boolean {
  return rootChapterOf(chapter).origin === 'action'
}

export function msSinceLastEvent(scan: Scan, chapter: ChapterLog, ordinal: number): number {
  return scan.timeOf(ordinal) - scan.timeOf(chapter.events.at(-1)?.ordinal ?? chapter.firstOrdinal)
}

/** Notes that the chapter's summary may change at this record, so that the cached text is computed again. */
export function markChanged(chapter: ChapterLog, ordinal: number): void {
  if ((chapter.changeOrdinals.at(-1) as number) < ordinal) chapter.changeOrdinals.push(ordinal)
}

/** Playback's Next button stops at the event unless it `isSkippedByNext`, as when another chapter shows it too. */
export function addEvent(chapter: ChapterLog, event: NewEvent): void {
  const { ordinal, kind, subject, task, status, round, sinceOrdinal } = event
  const { messages = NO_MESSAGES, isSkippedByNext = false } = event
  // All events get the same fields, which keeps the loops over them fast. The cast allows those that are undefined.
  const fields = { ordinal, kind, messages, isSkippedByNext, subject, task, status, round, sinceOrdinal }
  chapter.events.push(fields as ChapterEvent)
  markChanged(chapter, ordinal)
}

export function endChapter(chapter: ChapterLog, ordinal: number, end: ChapterEnd): void {
  chapter.ends.push({ ordinal, end })
  markChanged(chapter, ordinal)
}

/** Takes back the end of a chapter whose outcome did not hold. */
export function reopenChapter(chapter: ChapterLog, ordinal: number): void {
  chapter.ends.push({ ordinal, end: null })
  markChanged(chapter, ordinal)
}

/** Ends a chapter in the millisecond before its successor begins, unless it had reached an outcome by then. */
function interrupt(scan: Scan, chapter: ChapterLog, successor: ChapterLog, ordinal: number): void {
  const endMs = Math.max(scan.timeOf(successor.firstOrdinal) - 1, scan.timeOf(chapter.firstOrdinal))
  const outcome = chapterEndAt(chapter)
  if (outcome && outcome.atMs <= endMs) return
  // Both chapters may begin in the same millisecond, so the record is clamped to lie between their first records.
  const endOrdinal = Math.max(chapter.firstOrdinal, Math.min(scan.trace.ordinalAt(endMs), successor.firstOrdinal - 1))
  endChapter(chapter, ordinal, { state: 'interrupted', ordinal: endOrdinal, atMs: endMs })
}

/**
 * Makes a chapter get its topic's events from `fromOrdinal` on: its first record, or a later one if its request was
 * pending. Past events are copied, not moved, because playback shows them in the previous chapter until `ordinal`:
 *
 *     record     100 … 180     200     205      207
 *     event      declines      offer   accept   the master has the task: the wait is over
 *     chapter    |- waiting -| |- new chapter, with fromOrdinal = 200 and ordinal = 207 -…
 */
export function makeCurrent(scan: Scan, chapter: TopicChapter, ordinal: number, fromOrdinal = ordinal): void {
  const { topic } = chapter
  const previous = topic.chapter
  if (previous) {
    interrupt(scan, previous, chapter, ordinal)
    if (fromOrdinal < ordinal) chapter.events.push(...previous.events.filter((event) => event.ordinal >= fromOrdinal))
    previous.next = { chapter, fromOrdinal, decidedOrdinal: ordinal }
    markChanged(previous, ordinal)
  }
  topic.chapter = chapter
  topic.pendingChapter = null
  topic.cachedDemand = null
  chapter.currentSinceOrdinal = fromOrdinal
  markChanged(chapter, ordinal)
  scan.topics.dueForCheck.add(topic)
}

/**
 * To be called before an event is added to `topic.chapter`. A scheduler acts on a request before it answers, so any
 * event of the topic shows that an unanswered request was accepted, and belongs in that request's chapter.
 */
export function promotePendingChapter(scan: Scan, topic: Topic, ordinal: number): void {
  if (topic.pendingChapter) makeCurrent(scan, topic.pendingChapter, ordinal)
}

interface Beginning {
  /** `demand`: the scheduler wants tasks. `loss`: a running task is lost. `sequel`: the previous chapter is continued. */
  readonly origin: 'demand' | 'loss' | 'sequel'
  /** An earlier record to which the chapter is dated back. */
  readonly fromOrdinal?: number
  readonly kind?: ChapterKind
}

/** Creates a chapter that has no action of its own, and makes it the topic's current one. */
export function beginNextChapter(scan: Scan, topic: Topic, ordinal: number, beginning: Beginning): TopicChapter {
  const { origin, fromOrdinal = ordinal } = beginning
  const root = origin === 'sequel' && topic.chapter ? rootChapterOf(topic.chapter) : null
  // Further demand changes an existing app, whereas a job's tasks are always a launch.
  const demandKind = topic.chapter && isAppOrProcess(topic) ? 'change' : 'launch'
  const kind = beginning.kind ?? root?.kind ?? (origin === 'loss' ? 'recovery' : demandKind)
  const subject = topic.id || topic.framework // A job has an empty id.
  const fields = { kind, origin, subject, topic, root, firstOrdinal: fromOrdinal }
  const chapter = createChapter(scan, ordinal, fields) as TopicChapter // The cast holds because a topic is passed.
  makeCurrent(scan, chapter, ordinal, fromOrdinal)
  return chapter
}
