/**
 * The Overview lists a run as chapters, such as "Destroy /web". This file summarizes a chapter whose app is stopping or
 * has stopped, or whose batch job has ended. `result` says that in a few words, and `statement` in a sentence.
 *
 * `moment` is the point of the run that is described, and an ordinal is the index of a trace record.
 */
import { endedTasksAt } from '../../history/endedTasks.ts'
import { tasksOf } from '../context.ts'
import { isServing, taskStepAt } from '../facts.ts'
import { quoteTaskEnd } from '../rows/endings.ts'

import type { WorkloadLineParts } from './line.ts'
import { endCountsText, taskEnds, tasksInStates, type WorkloadContext } from './workloadStatus.ts'

type Wording =
  | 'stopping' // "/web is stopping instances"
  | 'stopped' // "/web has no instances left": it was scaled to zero.
  | 'gone' // "/web is gone": it was destroyed.
  | 'leftRunning' // "/web still has instances whose end is not confirmed"
  | 'forgotten' // "/web is unknown to its scheduler now, but its tasks keep running"

/** Whether the scheduler has restarted without its stored state, so that nobody stops the app's tasks. */
function isForgotten({ counts: app, workload, moment }: WorkloadContext): boolean {
  return app.presence === 'gone' && workload.tasks.some((task) => isServing(taskStepAt(task, moment.ordinal)))
}

/** A summary has no rows, so it repeats those that tell of a process which did not stop as it should. */
export function processEventSentences({ phrases, events }: WorkloadContext): readonly string[] {
  return (['destroyed', 'sigkill', 'orphan'] as const).flatMap((kind) => {
    const tasks = tasksOf(events.filter((event) => event.kind === kind))
    const params = { what: phrases.tasks(tasks), agents: phrases.agentsOf(tasks) }
    return tasks.length === 0 ? [] : phrases.sentence(phrases.t(`row.${kind}`, params))
  })
}

function textsFor({ phrases }: WorkloadContext, wording: Wording) {
  return { result: phrases.t(`brief.${wording}`), statement: (name: string) => phrases.t(`line.${wording}`, { name }) }
}

export function describeStoppingApp(context: WorkloadContext): WorkloadLineParts {
  return textsFor(context, isForgotten(context) ? 'forgotten' : 'stopping')
}

export function describeStoppedApp(context: WorkloadContext): WorkloadLineParts {
  const { phrases, scan, chapter, counts: app, moment, workload } = context
  if (isForgotten(context)) return { ...textsFor(context, 'forgotten'), outcome: 'stopped' }
  const taskStates = workload.tasks.flatMap((task) => taskStepAt(task, moment.ordinal) ?? [])
  const endedStates = taskStates.filter((step) => step.state === 'ended')
  const hasTasksLeft = endedStates.length < taskStates.length
  const lastEndInChapter = endedStates.findLast(({ ordinal }) => ordinal >= chapter.firstOrdinal)?.end
  const time = phrases.duration(moment.atMs - scan.timeOf(chapter.root.firstOrdinal))
  const wordingIfAllEnded = app.presence === 'present' ? 'stopped' : 'gone'
  return {
    ...textsFor(context, hasTasksLeft ? 'leftRunning' : wordingIfAllEnded),
    outcome: 'stopped',
    remark: lastEndInChapter && !hasTasksLeft ? phrases.t('remark.took', { time }) : '',
    sentences: () => [
      lastEndInChapter?.status === 'TASK_FAILED' && quoteTaskEnd(context, lastEndInChapter),
      ...processEventSentences(context),
    ],
  }
}

export function describeEndedJob(context: WorkloadContext): WorkloadLineParts {
  const { scan, phrases, chapter, moment } = context
  const endings = taskEnds(context)
  const hasFailed = endings.some(({ status }) => status === 'TASK_FAILED' || status === 'TASK_ERROR')
  const outcomeWithoutFailure = endings.every(({ cause }) => cause === 'finished') ? 'finished' : 'stopped'
  const unplannedEnd = endings.findLast(({ planned }) => !planned)
  // The chapter must include the launch (ACCEPT), and must not be a sequel, which continues an earlier chapter.
  const coversWholeJob = chapter.events.some(({ kind }) => kind === 'accept') && !chapter.isSequel
  const countsByEndText = endCountsText(context)
  const tasks = tasksInStates(context, 'ended')
  const headline = (name: string): string => phrases.t('head.ended', { name })
  return {
    result: countsByEndText,
    statement: (name) =>
      coversWholeJob
        ? phrases.t('line.ended', { name, places: phrases.placement(tasks), ends: countsByEndText })
        : phrases.withDetail(headline(name), countsByEndText),
    headline,
    facts: () => endedTasksAt(scan.traceMomentAt(moment), tasks),
    outcome: hasFailed ? 'failing' : outcomeWithoutFailure,
    remark: coversWholeJob ? phrases.t('remark.ended', { at: phrases.timestamp(moment.atMs) }) : '',
    isTrouble: hasFailed,
    sentences: () => [unplannedEnd && quoteTaskEnd(context, unplannedEnd), ...processEventSentences(context)],
  }
}
