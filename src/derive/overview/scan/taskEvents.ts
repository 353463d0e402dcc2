/**
 * Adds the events of a task to the Overview's chapters, which each tell one cause and its outcome. If an agent's crash
 * ends a task of /web, that event goes both to the chapter of the crash and to the current chapter of /web (the task's
 * workload). Each function returns the chapters that got the event. An ordinal is the index of a trace record.
 */
import type { Task } from '../../history/types.ts'
import { isKilledOnReturn } from '../facts.ts'
import { beginNextChapter, chapterForEvent } from './chapters.ts'
import type { Scan } from './scan.ts'
import type { ChapterLog, NewEvent } from './types.ts'

export type TaskEvent = NewEvent & { readonly task: Task }

export function isLaunchState(state: string): boolean {
  return state === 'TASK_STAGING' || state === 'TASK_STARTING' || state === 'TASK_RUNNING'
}

/** The playback's Next button must stop at an event only once, so it skips the copy in the second chapter. */
function addTo(event: TaskEvent, main: ChapterLog, second: ChapterLog | null = null): readonly ChapterLog[] {
  if (second) second.addEvent({ ...event, isSkippedByNext: true })
  main.addEvent(event)
  return second ? [main, second] : [main]
}

/** A step of a task's launch. If frameworks competed for the task's offer, the chapter of that contest shows it too. */
export function addLaunchEvent(scan: Scan, event: TaskEvent): readonly ChapterLog[] {
  const { workload, contestChapter } = scan.taskLog(event.task)
  const current = chapterForEvent(scan, workload, event.ordinal)
  const chapter = current ?? beginNextChapter(scan, workload, event.ordinal, { origin: 'demand' })
  if (!contestChapter) return addTo(event, chapter)
  // A user who has asked for the launch follows it in the chapter of that request.
  return chapter.isBegunByUser ? addTo(event, chapter, contestChapter) : addTo(event, contestChapter, chapter)
}

/** What happens to a launched task, such as a kill or its end. `fault` is the chapter of the outage behind it. */
export function addTaskEvent(scan: Scan, event: TaskEvent, fault: ChapterLog | null = null): readonly ChapterLog[] {
  const { workload, actionChapter } = scan.taskLog(event.task)
  const current = chapterForEvent(scan, workload, event.ordinal)
  // The chapter of a user's action, such as a kill, belongs to the app. For a job's task it belongs to no workload.
  const separateActionChapter = actionChapter?.workload === null ? actionChapter : null
  const cause = separateActionChapter ?? fault
  if (!cause) return addTo(event, current ?? beginNextChapter(scan, workload, event.ordinal, { origin: 'loss' }))
  // An app that has recovered is not concerned with a task that comes back only to be killed.
  const isLeftover = current?.end && isKilledOnReturn(event.task, event.ordinal)
  return isLeftover ? addTo(event, cause) : addTo(event, cause, current)
}

/** An event that needs no recovery, such as a repeated status update, and so never begins a chapter. */
export function addMinorTaskEvent(
  scan: Scan,
  event: TaskEvent,
  fault: ChapterLog | null = null,
): readonly ChapterLog[] {
  const { workload } = scan.taskLog(event.task)
  const chapter = chapterForEvent(scan, workload, event.ordinal)
  if (!fault) return chapter ? addTo(event, chapter) : []
  const unfinishedChapter = chapter?.end ? null : chapter
  return addTo(event, fault, unfinishedChapter)
}
