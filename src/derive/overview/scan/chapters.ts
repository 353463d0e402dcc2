/**
 * Creates the Overview's chapters, each one cause and its outcome. Each workload (an app or job) has a series of
 * chapters, of which the current one gets its new events. An ordinal is the index of a trace record; the parameter
 * `ordinal` is always the record being scanned, from which on playback shows the change.
 */
import type { ChapterKind } from '../chapter.ts'
import { eventsUntil } from '../context.ts'
import { ChapterLog, type NewChapter } from './chapterLog.ts'
import type { Scan } from './scan.ts'
import type { WorkloadChapter, WorkloadLog } from './types.ts'

/** A launch has succeeded only if its instances stay up this long. An earlier failure continues the same chapter. */
const BRIEF_RUN_MS = 15_000
/** An instance that lived longer did not fail in a loop. */
const MAX_CRASH_LOOP_LIFE_MS = 120_000

/** Adds a chapter to the scan. Its `firstOrdinal` may be in the past. */
export function createChapter(scan: Scan, ordinal: number, fields: NewChapter): ChapterLog {
  const plainId = `${fields.origin}-${fields.firstOrdinal ?? ordinal}`
  const id = scan.chaptersById.has(plainId) ? `${plainId}-${scan.chapters.length}` : plainId
  const chapter = new ChapterLog(id, ordinal, fields)
  const position = scan.chapters.findLastIndex((other) => other.firstOrdinal <= chapter.firstOrdinal) + 1
  scan.chapters.splice(position, 0, chapter)
  scan.chaptersById.set(id, chapter)
  return chapter
}

export function hasWorkload(chapter: ChapterLog): chapter is WorkloadChapter {
  return chapter.workload !== null
}

export function msSinceLastEvent(scan: Scan, chapter: ChapterLog, ordinal: number): number {
  return scan.timeOf(ordinal) - scan.timeOf(chapter.events.at(-1)?.ordinal ?? chapter.firstOrdinal)
}

/** Ends a chapter in the millisecond before its successor begins, unless it had reached an outcome by then. */
function interrupt(scan: Scan, chapter: ChapterLog, successor: ChapterLog, ordinal: number): void {
  const endMs = Math.max(scan.timeOf(successor.firstOrdinal) - 1, scan.timeOf(chapter.firstOrdinal))
  const outcome = chapter.end
  if (outcome && outcome.atMs <= endMs) return
  // Both chapters may begin in the same millisecond, so the record is clamped to lie between their first records.
  const endOrdinal = Math.max(chapter.firstOrdinal, Math.min(scan.trace.ordinalAt(endMs), successor.firstOrdinal - 1))
  chapter.close(ordinal, { state: 'interrupted', ordinal: endOrdinal, atMs: endMs })
}

/** Makes a chapter get its workload's events from now on, or from its first record if that is past (backdated). */
export function makeCurrentChapter(scan: Scan, chapter: WorkloadChapter, ordinal: number): void {
  const { workload, firstOrdinal } = chapter
  const previous = workload.currentChapter
  if (previous) {
    interrupt(scan, previous, chapter, ordinal)
    // The events are copied, not moved: until `ordinal`, playback shows them in the previous chapter.
    if (chapter.isBackdated) chapter.events.push(...previous.events.filter((event) => event.ordinal >= firstOrdinal))
    previous.next = chapter
    previous.invalidateSummary(ordinal)
  }
  workload.currentChapter = chapter
  workload.unansweredChapter = null
  workload.cachedDemand = null
  chapter.currentSinceOrdinal = chapter.isBackdated ? firstOrdinal : ordinal
  chapter.invalidateSummary(ordinal)
  scan.workloads.dueForCheck.add(workload)
}

/**
 * Returns the chapter for a new event of a workload; null if it has none yet. A scheduler acts on a request before it
 * answers, so the event shows that any unanswered request was accepted. So that request's chapter becomes current.
 */
export function resolveCurrentChapter(scan: Scan, workload: WorkloadLog, ordinal: number): WorkloadChapter | null {
  if (workload.unansweredChapter) makeCurrentChapter(scan, workload.unansweredChapter, ordinal)
  return workload.currentChapter
}

interface NextChapterOptions {
  /** `demand`: the scheduler wants tasks. `loss`: a running task is lost. `sequel`: the last chapter is continued. */
  readonly origin: 'demand' | 'loss' | 'sequel'
  /** An earlier record to which the chapter is backdated. */
  readonly firstOrdinal?: number
  readonly kind?: ChapterKind
}

/** Ends the workload's current chapter, and replaces it with a new one that has no action of its own. */
export function beginNextChapter(
  scan: Scan,
  workload: WorkloadLog,
  ordinal: number,
  { origin, firstOrdinal = ordinal, kind: givenKind }: NextChapterOptions,
): WorkloadChapter {
  const root = origin === 'sequel' && workload.currentChapter ? workload.currentChapter.root : null
  // A sequel has the kind of its `root`, the chapter that it and any earlier sequels continue.
  // Further demand changes an existing app, whereas a job's tasks are always a launch.
  const demandKind = workload.currentChapter && workload.isAppOrProcess ? 'change' : 'launch'
  const kind = givenKind ?? root?.kind ?? (origin === 'loss' ? 'recovery' : demandKind)
  const fields = { kind, origin, subject: workload.subjectId, workload, firstOrdinal, ...(root && { root }) }
  const chapter = createChapter(scan, ordinal, fields) as WorkloadChapter // It has a workload.
  makeCurrentChapter(scan, chapter, ordinal)
  return chapter
}

/** How long the instances of a chapter must run before a failure begins a new chapter. */
export function minStableRunMs(scan: Scan, { failures }: ChapterLog, ordinal: number): number {
  const failure = eventsUntil(failures, ordinal).at(-1)
  // An imported task has no ACCEPT call in the trace, so its lifetime is unknown.
  if (!failure || failure.task.acceptOrdinal < 0) return BRIEF_RUN_MS
  const lifeMs = scan.timeOf(failure.ordinal) - scan.timeOf(failure.task.acceptOrdinal)
  // An app that crashes after 30 s looks sound for 30 s each time, so it must run twice as long as the failed instance.
  return BRIEF_RUN_MS + (lifeMs > MAX_CRASH_LOOP_LIFE_MS ? 0 : 2 * lifeMs)
}
