/**
 * Begins the Overview chapter about the loss or the end of a task at its first sign, not when the master hears of it:
 *
 *     ordinal (index of the trace record)   300    303                    305
 *     event                                 KILL   the executor reports   the master has TASK_KILLED
 *     new chapter                           |- begins ------------------- is created -…
 */
import type { Task } from '../../history/types.ts'
import { beginNextChapter } from './chapters.ts'
import { isKind } from './eventKinds.ts'
import { NORMAL_WAIT_MS, type Scan } from './scan.ts'
import { isStartingOrRunning } from './taskEvents.ts'
import type { ChapterEvent, ChapterLog } from './types.ts'

/** What one fault does to the tasks of an agent happens within this time. */
export const SAME_FAULT_MS = 1000

/** `origin`: a running app loses the task (`loss`), or the task's end continues the previous chapter (`sequel`). */
export function beginChapterAtIncident(scan: Scan, task: Task, ordinal: number, origin: 'loss' | 'sequel') {
  const { workload } = scan.taskLog(task)
  const nowMs = scan.timeOf(ordinal)
  const events = workload.currentChapter ? recentEvents(scan, workload.currentChapter, nowMs) : []
  const sign = events.find((event) => event.task === task && isSignOfLoss(event, nowMs - scan.timeOf(event.ordinal)))
  return beginNextChapter(scan, workload, ordinal, { origin, firstOrdinal: sign?.ordinal ?? ordinal })
}

/** The old chapter's events that the new one may take over: those of the last 7 s, since it last ended or reopened. */
function recentEvents(scan: Scan, chapter: ChapterLog, nowMs: number): readonly ChapterEvent[] {
  const endOrdinal = chapter.endHistory.at(-1)?.visibleFromOrdinal ?? chapter.firstOrdinal
  const lastKeptOrdinal = Math.max(endOrdinal, scan.firstOrdinalAtTime(nowMs - NORMAL_WAIT_MS))
  return chapter.events.slice(chapter.events.findLastIndex(({ ordinal }) => ordinal <= lastKeptOrdinal) + 1)
}

function isSignOfLoss({ kind, update }: ChapterEvent, ageMs: number): boolean {
  if (kind === 'status' && update) return !isStartingOrRunning(update.state)
  if (isKind(kind, 'unhealthyUpdate', 'unhealthy')) return ageMs < SAME_FAULT_MS
  return isKind(kind, 'kill', 'processExits', 'removedWith') // `removedWith`: with its framework, in a teardown.
}
