/**
 * Begins the Overview chapter about the loss or the end of a task at its first sign, not when the master hears of it:
 *
 *     ordinal (index of the trace record)   300    303                    305
 *     event                                 KILL   the executor reports   the master has TASK_KILLED
 *     new chapter                           |- begins ------------------- is created -…
 */
import { NORMAL_WAIT_MS } from '#facts/history/thresholds.ts'
import type { Task } from '#facts/history/types.ts'
import { beginNextChapter } from './chapters.ts'
import { isKind } from './eventKinds.ts'
import type { Scan } from './scan.ts'
import { isStartingOrRunning } from './taskEvents.ts'
import type { ChapterEvent, ChapterLog } from './types.ts'

/** Events that are less than this time apart are taken to be effects of the same fault. */
export const SAME_FAULT_MS = 1000
/** How far back we look for the first sign. */
const MAX_SIGN_AGE_MS = NORMAL_WAIT_MS

/** `origin`: a running app loses the task (`loss`), or the task's end continues the previous chapter (`sequel`). */
export function beginChapterAtIncident(scan: Scan, task: Task, ordinal: number, origin: 'loss' | 'sequel') {
  const { workload } = scan.taskLog(task)
  const nowMs = scan.timeOf(ordinal)
  // So far, any signs have been added to the current chapter of the task's workload (its app or job).
  const events = workload.currentChapter ? recentEvents(scan, workload.currentChapter, nowMs) : []
  const sign = events.find((event) => event.task === task && isSignOfLoss(event, nowMs - scan.timeOf(event.ordinal)))
  return beginNextChapter(scan, workload, ordinal, { origin, firstOrdinal: sign?.ordinal ?? ordinal })
}

/**
 * The events that the new chapter may take over from the old one. A chapter still collects events after it has ended
 * (reached its outcome). Only those qualify, because the earlier ones are part of the old chapter's story.
 */
function recentEvents(scan: Scan, oldChapter: ChapterLog, nowMs: number): readonly ChapterEvent[] {
  const { events, endHistory } = oldChapter
  // The record at which the chapter last ended or was reopened. If it has never ended, we go back to its start.
  const boundaryOrdinal = endHistory.at(-1)?.visibleFromOrdinal ?? oldChapter.waitsFromOrdinal()
  const cutoffOrdinal = Math.max(boundaryOrdinal, scan.firstOrdinalAtTime(nowMs - MAX_SIGN_AGE_MS))
  return events.slice(events.findLastIndex(({ ordinal }) => ordinal <= cutoffOrdinal) + 1)
}

function isSignOfLoss({ kind, update }: ChapterEvent, ageMs: number): boolean {
  if (kind === 'status' && update) return !isStartingOrRunning(update.state)
  // A task can survive a failed health check (reported by Mesos or by Marathon), so only a very recent one counts.
  if (isKind(kind, 'unhealthyUpdate', 'unhealthy')) return ageMs < SAME_FAULT_MS
  return isKind(kind, 'kill', 'processExits', 'removedWith') // `removedWith`: with its framework, in a teardown.
}
