/**
 * Creates the Overview's chapters while the trace is scanned. A chapter tells one cause and its outcome. The chapters
 * of a workload (an app or job) follow each other, and the current one gets the workload's new events.
 *
 * An ordinal is the index of a trace record, and the parameter `ordinal` is the record being scanned. A chapter can be
 * backdated: at record 500 the scan may find that an app has been waiting since record 300, and begin a chapter with
 * the `firstOrdinal` 300. Playback must not give away the future, so it shows that chapter only from record 500 on.
 */
import type { ChapterKind } from '../chapter.ts'
import { eventsUntil } from '#facts/history/steps.ts'
import { ChapterLog, type NewChapter } from './chapterLog.ts'
import type { Scan } from './scan.ts'
import type { ChapterOrigin, WorkloadChapter, WorkloadLog } from './types.ts'

/** A launch has succeeded only if its instances stay up this long. An earlier failure continues the same chapter. */
const MIN_STABLE_RUN_MS = 15_000
/** An instance that lived longer did not fail in a loop. */
const MAX_CRASH_LOOP_LIFE_MS = 120_000

/** The suffix counts `chaptersById`, so the ids of merged chapters must stay in that map. */
export function unusedChapterId({ chaptersById }: Scan, origin: ChapterOrigin, firstOrdinal: number): string {
  const plainId = `${origin}-${firstOrdinal}`
  return chaptersById.has(plainId) ? `${plainId}-${chaptersById.size}` : plainId
}

/** Adds a chapter to `scan.chapters`, which stays sorted by `firstOrdinal`. */
export function createChapter(scan: Scan, ordinal: number, fields: NewChapter): ChapterLog {
  const id = unusedChapterId(scan, fields.origin, fields.firstOrdinal ?? ordinal)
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
  const existingEnd = chapter.end
  if (existingEnd && existingEnd.atMs <= endMs) return
  // If both chapters begin in the same millisecond, the last record of `endMs` may already belong to the successor.
  const lastOwnOrdinal = Math.min(scan.trace.ordinalAt(endMs), successor.firstOrdinal - 1)
  const endOrdinal = Math.max(chapter.firstOrdinal, lastOwnOrdinal) // A chapter cannot end before it begins.
  chapter.close(ordinal, { state: 'interrupted', ordinal: endOrdinal, atMs: endMs })
}

/** Ends the workload's current chapter, and puts `chapter` in its place. */
export function makeCurrentChapter(scan: Scan, chapter: WorkloadChapter, ordinal: number): void {
  const { workload, firstOrdinal } = chapter
  const previous = workload.currentChapter
  if (previous) {
    interrupt(scan, previous, chapter, ordinal)
    // A backdated chapter takes over the events since its start (300 to 500 above). The previous chapter keeps them
    // too, because playback shows them there until the new chapter appears.
    if (chapter.isBackdated) chapter.events.push(...previous.events.filter((event) => event.ordinal >= firstOrdinal))
    previous.next = chapter
    chapter.previous = previous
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
 * Returns the chapter that gets a workload's new event; null if it has no chapter yet.
 * The chapter of a user's request is set aside as `unansweredChapter`, since the scheduler may refuse it. But a
 * scheduler acts before it answers, so a new event shows that it has accepted, and that chapter becomes current.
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
  /** What the chapter is presented as, such as a launch or a recovery. By default, that follows from `origin`. */
  readonly kind?: ChapterKind
}

/** Creates a chapter that no user's action has begun, and makes it the workload's current one. */
export function beginNextChapter(
  scan: Scan,
  workload: WorkloadLog,
  ordinal: number,
  { origin, firstOrdinal = ordinal, kind = defaultKind(workload, origin) }: NextChapterOptions,
): WorkloadChapter {
  // The `root` of a sequel is the original chapter, which it and any earlier sequels continue.
  const root = origin === 'sequel' ? workload.currentChapter?.root : undefined
  const fields = { kind, origin, subject: workload.subjectId, workload, firstOrdinal, ...(root && { root }) }
  const chapter = createChapter(scan, ordinal, fields) as WorkloadChapter // It has a workload.
  makeCurrentChapter(scan, chapter, ordinal)
  return chapter
}

function defaultKind(workload: WorkloadLog, origin: NextChapterOptions['origin']): ChapterKind {
  if (origin === 'loss') return 'recovery'
  if (!workload.currentChapter) return 'launch'
  if (origin === 'sequel') return workload.currentChapter.root.kind
  // Further demand changes an existing app, whereas a job's tasks are always a launch.
  return workload.isAppOrBcsProcess ? 'change' : 'launch'
}

/** How long a chapter's instances must have run for their next failure to begin a new chapter. */
export function minStableRunMs(scan: Scan, { failures }: ChapterLog, ordinal: number): number {
  const lastFailure = eventsUntil(failures, ordinal).at(-1)
  // An imported task has no ACCEPT call in the trace, so its lifetime is unknown.
  if (!lastFailure || lastFailure.task.acceptOrdinal < 0) return MIN_STABLE_RUN_MS
  const lifeMs = scan.timeOf(lastFailure.ordinal) - scan.timeOf(lastFailure.task.acceptOrdinal)
  if (lifeMs > MAX_CRASH_LOOP_LIFE_MS) return MIN_STABLE_RUN_MS
  // An app that crashes after 30 s looks sound for 30 s each time, so it must run twice as long as the failed instance.
  return MIN_STABLE_RUN_MS + 2 * lifeMs
}
