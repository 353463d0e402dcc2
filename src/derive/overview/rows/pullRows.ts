/** Describes image pulls and fetches for the Overview, up to the trace record with the index (ordinal) `cursor`. */
import { eventsUntil, type OverviewContext, tasksOf, unique } from '../context.ts'
import { taskStepAt } from '../facts.ts'
import { isKind } from '../scan/eventKinds.ts'
import type { ChapterLog } from '../scan/types.ts'
import { type RowContext, type RowTexts, rowTexts } from './rowTexts.ts'
import { taskTextParams } from './taskRows.ts'

/** An agent pulls an image or fetches files: with the time that it took, once the tasks have moved on. */
export function pullRow(context: RowContext<'pull' | 'fetch'>): RowTexts {
  const { phrases, scan, chapter, tasks, firstEvent, cursor, plan } = context
  const ofOwnTasks = progressUntil(chapter, cursor).filter(({ task }) => task && tasks.includes(task))
  // The launches and pulls of the row's other tasks may follow its first event too.
  const afterPull = ofOwnTasks.filter(
    ({ ordinal, kind }) => ordinal > firstEvent.ordinal && !isKind(kind, plan.kind, 'launch'),
  )
  const count = unique(tasks.map(({ agent }) => agent)).length
  const params = { ...taskTextParams(context), image: tasks[0]?.image ?? '', count }
  const texts = { ...rowTexts(phrases, context.kind, params), dependsOnLaterEvents: true }
  // A pull ends with its task's next event. The list is reversed so that the map keeps the earliest one per task.
  const endOrdinals = new Map(afterPull.toReversed().map(({ task, ordinal }) => [task, ordinal]))
  if (endOrdinals.size < tasks.length) return texts
  const durationsMs = [...endOrdinals.values()].map((end) => scan.timeOf(end) - scan.timeOf(firstEvent.ordinal))
  const [least, most] = [phrases.duration(Math.min(...durationsMs)), phrases.duration(Math.max(...durationsMs))]
  const label = phrases.withDetail(texts.label, least === most ? most : phrases.t('range', { least, most }))
  const ledOnlyToFailures = afterPull.every(({ update }) => update?.state === 'TASK_FAILED')
  return { ...texts, label, isTrouble: ledOnlyToFailures }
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
