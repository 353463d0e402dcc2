/**
 * Writes the texts about image pulls and fetches (both called pulls here) for the Overview's sequence diagram. One row
 * covers the pulls of several `tasks`. Events count up to the trace record with the index (ordinal) `cursor`.
 */
import type { Task } from '../../history/types.ts'
import { eventsUntil, type OverviewContext, tasksOf, unique } from '../context.ts'
import { taskStepAt } from '../facts.ts'
import type { ChapterLog } from '../scan/types.ts'
import { type RowContext, type RowTexts, rowTexts } from './rowTexts.ts'
import { taskTextParams } from './taskRows.ts'

/** An agent pulls an image or fetches files. Once all pulls have ended, the label adds the time that it took. */
export function pullRow(context: RowContext<'pull' | 'fetch'>): RowTexts {
  const { phrases, scan, tasks, firstEvent, kind } = context
  const agentCount = unique(tasks.map(({ agent }) => agent)).length
  const params = { ...taskTextParams(context), image: tasks[0]?.image ?? '', count: agentCount }
  const texts = { ...rowTexts(phrases, kind, params), dependsOnLaterEvents: true }
  const afterPull = eventsAfterPull(context)
  const endMsByTask = new Map<Task | undefined, number>() // A pull ends with its task's next event.
  for (const { task, ordinal } of afterPull) if (!endMsByTask.has(task)) endMsByTask.set(task, scan.timeOf(ordinal))
  if (endMsByTask.size < tasks.length) return texts // Some are still pulling.
  const durationsMs = [...endMsByTask.values()].map((endMs) => endMs - scan.timeOf(firstEvent.ordinal))
  const [least, most] = [phrases.duration(Math.min(...durationsMs)), phrases.duration(Math.max(...durationsMs))]
  const label = phrases.withDetail(texts.label, least === most ? most : phrases.t('range', { least, most }))
  const ledOnlyToFailures = afterPull.every(({ update }) => update?.state === 'TASK_FAILED')
  return { ...texts, label, isTrouble: ledOnlyToFailures }
}

/** The events that follow the pulls of the row's tasks. Some tasks start later, so launches and pulls are skipped. */
function eventsAfterPull({ chapter, cursor, tasks, firstEvent, kind: rowKind }: RowContext): ChapterLog['events'] {
  const taskEvents = eventsExceptStarting(chapter, cursor).filter(({ task }) => task && tasks.includes(task))
  return taskEvents.filter(({ ordinal, kind }) => ordinal > firstEvent.ordinal && kind !== rowKind && kind !== 'launch')
}

/** `agent-3 is still pulling nginx: 3 s so far.`, if the newest event of any task is the pull of its image. */
export function stillPullingText({ phrases, cursor, scan, chapter }: OverviewContext): string | false {
  if (!chapter.events.some(({ kind }) => kind === 'pull')) return false
  const newestEventByTask = new Map(eventsExceptStarting(chapter, cursor).map((event) => [event.task, event]))
  const pulls = [...newestEventByTask.values()].filter(({ kind }) => kind === 'pull')
  const tasks = tasksOf(pulls).filter((task) => taskStepAt(task, cursor)?.state === 'launching')
  const agents = tasks.map(({ agent }) => agent)
  const [firstTask] = tasks
  if (!firstTask) return false
  const time = phrases.duration(scan.timeOf(cursor) - scan.timeOf(newestEventByTask.get(firstTask)?.ordinal ?? cursor))
  const params = { agents: phrases.agents(agents), image: firstTask.image ?? '', count: new Set(agents).size, time }
  return phrases.t('tell.stillPulling', params)
}

/** TASK_STARTING does not end a pull, because the tasks of a group report it before their images are there. */
function eventsExceptStarting({ events }: ChapterLog, cursor: number): ChapterLog['events'] {
  return eventsUntil(events, cursor).filter(({ update }) => update?.state !== 'TASK_STARTING')
}
