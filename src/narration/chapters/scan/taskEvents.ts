/**
 * Adds the events of a task to the Overview's chapters, which each tell one cause and its outcome. If an agent's crash
 * ends a task of /web, that event goes both to the chapter of the crash (`faultChapter`) and to the current chapter of
 * /web, the task's workload. Each `add…` function returns the chapters that got the event.
 *
 * A workload's current chapter is its newest, even if that has ended. If it has none yet, the event may begin one. The
 * `origin` then says why: the scheduler wants tasks (`demand`), or a running task is lost (`loss`).
 */
import type { Task } from '#facts/history/types.ts'
import { isKilledOnReturn } from '../facts.ts'
import { beginNextChapter, resolveCurrentChapter } from './chapters.ts'
import type { Scan } from './scan.ts'
import type { ChapterLog, NewEvent } from './types.ts'

export type TaskEvent = NewEvent & { readonly task: Task }

export function isStartingOrRunning(state: string): boolean {
  return state === 'TASK_STAGING' || state === 'TASK_STARTING' || state === 'TASK_RUNNING'
}

/** The playback's Next button must stop at an event only once: it stops in `main`, and skips the event in `copy`. */
function addTo(event: TaskEvent, { main, copy }: { main: ChapterLog; copy?: ChapterLog | null }): ChapterLog[] {
  copy?.addEvent({ ...event, isSkippedByNext: true })
  main.addEvent(event)
  return copy ? [main, copy] : [main]
}

/** A step of a task's launch. If frameworks competed for the task's offer, the chapter of that contest shows it too. */
export function addLaunchEvent(scan: Scan, event: TaskEvent): ChapterLog[] {
  const { workload, contestChapter } = scan.taskLog(event.task)
  const current = resolveCurrentChapter(scan, workload, event.ordinal)
  const chapter = current ?? beginNextChapter(scan, workload, event.ordinal, { origin: 'demand' })
  // A user who has asked for the launch follows it in the chapter of that request.
  if (!contestChapter || chapter.isAwaitedByUser) return addTo(event, { main: chapter, copy: contestChapter })
  return addTo(event, { main: contestChapter, copy: chapter })
}

/** What happens to a launched task, such as a kill or its end. */
export function addTaskEvent(scan: Scan, event: TaskEvent, faultChapter?: ChapterLog | null): ChapterLog[] {
  const { workload, actionChapter } = scan.taskLog(event.task)
  const current = resolveCurrentChapter(scan, workload, event.ordinal)
  // `actionChapter` is set if the user has aimed an action, such as a kill, at this task. For an app, that chapter is
  // one of the workload's own, and needs no copy. For a job, it stands alone, like the chapter of a fault.
  const isStandaloneAction = actionChapter !== null && actionChapter.workload === null
  const causeChapter = isStandaloneAction ? actionChapter : faultChapter
  if (!causeChapter)
    return addTo(event, { main: current ?? beginNextChapter(scan, workload, event.ordinal, { origin: 'loss' }) })
  // Once the app has recovered, its chapter omits an unreachable task that comes back only to be killed.
  const isLeftover = current?.hasEnded && isKilledOnReturn(event.task, event.ordinal)
  return addTo(event, { main: causeChapter, copy: isLeftover ? null : current })
}

/** An event that needs no recovery, such as a repeated status update, and so never begins a chapter. */
export function addMinorTaskEvent(scan: Scan, event: TaskEvent, faultChapter?: ChapterLog | null): ChapterLog[] {
  const { workload } = scan.taskLog(event.task)
  const current = resolveCurrentChapter(scan, workload, event.ordinal)
  if (!faultChapter) return current ? addTo(event, { main: current }) : []
  return addTo(event, { main: faultChapter, copy: current?.hasEnded ? null : current })
}
