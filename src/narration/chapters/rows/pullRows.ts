/**
 * Writes the texts about downloads for the Overview's sequence diagram. Before a task can start, its agent may have to
 * `pull` an image or `fetch` files. One row of the diagram covers such a download for several `tasks`. Its events come
 * from a chapter, which is one episode of the run, such as a deployment.
 */
import { extent } from 'd3'
import { eventsUntil, tasksOf } from '#facts/history/steps.ts'
import type { Task } from '#facts/history/types.ts'
import { groupBy, unique } from '#base/collections.ts'
import type { OverviewContext } from '../context.ts'
import { taskStepAt } from '../facts.ts'
import type { ChapterEvent, ChapterLog } from '../scan/types.ts'
import { downloadsOf, isAborted } from './downloads.ts'
import { type RowContext, type RowTexts, rowTexts } from './rowTexts.ts'
import { taskTextParams } from './taskRows.ts'

/** Once all downloads of the row have ended, its label adds how long they took. */
export function pullRow(context: RowContext<'pull' | 'fetch'>): RowTexts {
  const { phrases, scan, tasks, kind, plan, cursor } = context
  const image = phrases.truncatedList(unique(tasks.flatMap((task) => task.image ?? [])))
  const textsOf = (shown: readonly Task[]) =>
    rowTexts(phrases, kind, {
      ...taskTextParams({ ...context, tasks: shown }),
      image,
      count: unique(shown.map(({ agent }) => agent)).length,
    })
  const downloads = downloadsOf(scan, plan.events.concat(plan.joined ?? []), cursor)
  const texts = { ...textsOf(tasks), downloads, dependsOnLaterEvents: true }
  if (downloads.some(({ isOver }) => !isOver)) return texts

  // A download that died with its host would look like a quick one beside the others.
  const completed = plan.events.filter((event) => !isAborted(scan, event))
  const isMixed = completed.length > 0 && completed.length < plan.events.length
  const timed = isMixed ? downloadsOf(scan, completed, cursor) : downloads
  const [leastMs = 0, mostMs = 0] = extent(timed, ({ fromMs, toMs }) => toMs - fromMs)
  const [least, most] = [phrases.duration(leastMs), phrases.duration(mostMs)]
  const time = least === most ? most : phrases.t('range', { least, most })
  const areAborted = completed.length === 0
  const label = phrases.withDetail(
    (isMixed ? textsOf(tasksOf(completed)) : texts).label,
    areAborted ? phrases.t('interrupted.download', { time }) : time,
  )
  return { ...texts, label, isTrouble: areAborted || haveAllFailed(context) }
}

/** Whether no task of the row got past its download. */
function haveAllFailed({ chapter, cursor, plan }: RowContext): boolean {
  const eventsByTask = groupBy(eventsExceptStarting(chapter, cursor), ({ task }) => task)
  return plan.events.every(
    ({ task, ordinal }) =>
      eventsByTask.get(task)?.find((next) => next.ordinal > ordinal)?.update?.state === 'TASK_FAILED',
  )
}

/** "agent-3 is still pulling nginx: 3 s so far." Null if no task of the chapter waits for its image. */
export function stillPullingText({ phrases, cursor, scan, chapter }: OverviewContext): string | null {
  if (!chapter.events.some(({ kind }) => kind === 'pull')) return null
  const newestEventByTask = new Map(eventsExceptStarting(chapter, cursor).map((event) => [event.task, event]))
  const ongoingPulls = [...newestEventByTask.values()].filter(
    ({ kind, task }) => kind === 'pull' && task && taskStepAt(task, cursor)?.state === 'launching',
  )
  const [firstPull] = ongoingPulls
  if (!firstPull) return null
  const agents = tasksOf(ongoingPulls).map(({ agent }) => agent)
  const image = firstPull.task?.image ?? ''
  const time = phrases.duration(scan.timeOf(cursor) - scan.timeOf(firstPull.ordinal))
  return phrases.t('tell.stillPulling', { agents: phrases.agents(agents), count: unique(agents).length, image, time })
}

/** TASK_STARTING does not end a download, because the tasks of a pod report it before their images are pulled. */
function eventsExceptStarting({ events }: ChapterLog, cursor: number): ChapterEvent[] {
  return eventsUntil(events, cursor).filter(({ update }) => update?.state !== 'TASK_STARTING')
}
