/** Describes image pulls and fetches for the Overview, up to the trace record with the index (ordinal) `cursor`. */
import { eventsUntil, type OverviewContext, tasksOf, unique } from '../context.ts'
import { taskStepAt } from '../facts.ts'
import type { ChapterLog } from '../scan/types.ts'
import { type RowContext, type RowTexts, rowTexts } from './rowTexts.ts'
import { taskTextParams } from './taskRows.ts'

/** An agent pulls an image or fetches files. Once all tasks have moved on, the label adds the time that it took. */
export function pullRow(context: RowContext<'pull' | 'fetch'>): RowTexts {
  const { phrases, scan, tasks, firstEvent, kind } = context
  const count = unique(tasks.map(({ agent }) => agent)).length
  const params = { ...taskTextParams(context), image: tasks[0]?.image ?? '', count }
  const texts = { ...rowTexts(phrases, kind, params), dependsOnLaterEvents: true }
  const afterPull = eventsAfterPull(context)
  const endMsByTask = new Map<unknown, number>() // A pull ends with its task's next event.
  for (const { task, ordinal } of afterPull) if (!endMsByTask.has(task)) endMsByTask.set(task, scan.timeOf(ordinal))
  if (endMsByTask.size < tasks.length) return texts
  const durationsMs = [...endMsByTask.values()].map((endMs) => endMs - scan.timeOf(firstEvent.ordinal))
  const [least, most] = [phrases.duration(Math.min(...durationsMs)), phrases.duration(Math.max(...durationsMs))]
  const label = phrases.withDetail(texts.label, least === most ? most : phrases.t('range', { least, most }))
  const ledOnlyToFailures = afterPull.every(({ update }) => update?.state === 'TASK_FAILED')
  return { ...texts, label, isTrouble: ledOnlyToFailures }
}

/** What has happened to the row's tasks since its first pull began, except the other tasks' launches and pulls. */
function eventsAfterPull({ chapter, cursor, tasks, firstEvent, kind: rowKind }: RowContext): ChapterLog['events'] {
  const ofOwnTasks = progressUntil(chapter, cursor).filter(({ task }) => task && tasks.includes(task))
  return ofOwnTasks.filter(({ ordinal, kind }) => ordinal > firstEvent.ordinal && kind !== rowKind && kind !== 'launch')
}

/** `agent-3 is still pulling nginx: 3 s so far.`, if the newest event of any task is the pull of its image. */
export function stillPullingText({ phrases, cursor, scan, chapter }: OverviewContext): string | false {
  if (!chapter.events.some(({ kind }) => kind === 'pull')) return false
  const newest = new Map(progressUntil(chapter, cursor).map((event) => [event.task, event]))
  const pulls = [...newest.values()].filter(({ kind }) => kind === 'pull')
  const tasks = tasksOf(pulls).filter((task) => taskStepAt(task, cursor)?.state === 'launching')
  const agents = tasks.map(({ agent }) => agent)
  const [firstTask] = tasks
  if (!firstTask) return false
  const time = phrases.duration(scan.timeOf(cursor) - scan.timeOf(newest.get(firstTask)?.ordinal ?? cursor))
  const params = { agents: phrases.agents(agents), image: firstTask.image ?? '', count: new Set(agents).size, time }
  return phrases.t('tell.stillPulling', params)
}

/** Events without those of TASK_STARTING, which the tasks of a group report before their images are there. */
function progressUntil({ events }: ChapterLog, cursor: number): ChapterLog['events'] {
  return eventsUntil(events, cursor).filter(({ update }) => update?.state !== 'TASK_STARTING')
}
