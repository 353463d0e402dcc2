/**
 * Writes the summary of a chapter (an episode of a run) whose app is stopping or has stopped, or whose job has ended. A
 * step is one state in a task's history. `moment` is what the summary describes: a trace record (its index is the
 * `ordinal`, also given as `cursor`) and a time (`atMs`).
 *
 * The summary's parts and their text keys: the short `result` (`brief.*`), the longer `statement` (`line.*`) with a
 * `remark` in parentheses, and a caption with a `headline` (`head.*`) and `sentences` (`tell.*`).
 */
import { isServing, taskStepAt } from '../facts.ts'
import { quoteTaskEnd } from '../rows/endings.ts'
import { incidentSentences } from './incidents.ts'
import type { WorkloadLineParts } from './line.ts'
import { endCountsText, taskEnds, tasksInStates, type WorkloadContext } from './workloadStatus.ts'

/** Whether the scheduler has restarted without its stored state, so that nobody stops the app's tasks. */
function isForgotten({ counts, workload, cursor }: WorkloadContext): boolean {
  return counts.presence === 'gone' && workload.tasks.some((task) => isServing(taskStepAt(task, cursor)))
}

function textsFor({ phrases }: WorkloadContext, key: 'stopping' | 'stopped' | 'gone' | 'leftRunning' | 'forgotten') {
  return { result: phrases.t(`brief.${key}`), statement: (name: string) => phrases.t(`line.${key}`, { name }) }
}

export function describeStopping(context: WorkloadContext): WorkloadLineParts {
  return textsFor(context, isForgotten(context) ? 'forgotten' : 'stopping')
}

export function describeStopped(context: WorkloadContext): WorkloadLineParts {
  const { phrases, scan, chapter, counts, moment, workload, cursor } = context
  if (isForgotten(context)) return { ...textsFor(context, 'forgotten'), outcome: 'stopped' }
  const steps = workload.tasks.flatMap((task) => taskStepAt(task, cursor) ?? [])
  const endedSteps = steps.filter((step) => step.state === 'ended')
  const hasTasksLeft = endedSteps.length < steps.length
  const lastEnd = endedSteps.findLast(({ ordinal }) => ordinal >= chapter.firstOrdinal)?.end
  const time = phrases.duration(moment.atMs - scan.timeOf(chapter.firstOrdinal))
  // An app that is still present was only scaled to zero.
  const keyIfAllEnded = counts.presence === 'present' ? 'stopped' : 'gone'
  return {
    ...textsFor(context, hasTasksLeft ? 'leftRunning' : keyIfAllEnded),
    outcome: 'stopped',
    remark: lastEnd && !hasTasksLeft ? phrases.t('remark.took', { time }) : '',
    sentences: () => [
      lastEnd?.status === 'TASK_FAILED' && quoteTaskEnd(context, lastEnd),
      ...incidentSentences(context),
    ],
  }
}

export function describeEnded(context: WorkloadContext): WorkloadLineParts {
  const { phrases, chapter, moment } = context
  const ends = taskEnds(context)
  const hasFailed = ends.some(({ status }) => status === 'TASK_FAILED' || status === 'TASK_ERROR')
  const outcomeWithoutFailure = ends.every(({ cause }) => cause === 'finished') ? 'finished' : 'stopped'
  const unplannedEnd = ends.findLast(({ planned }) => !planned)
  // A sequel continues an earlier chapter, so it has only the last part of the job.
  const coversWholeJob = chapter.events.some(({ kind }) => kind === 'accept') && !chapter.isSequel
  const params = { places: phrases.placement(tasksInStates(context, 'ended')), ends: endCountsText(context) }
  return {
    result: params.ends,
    statement: (name) => phrases.t(coversWholeJob ? 'line.ended' : 'line.noTasksLeft', { name, ...params }),
    headline: (name) => phrases.t('head.ended', { name }),
    outcome: hasFailed ? 'failing' : outcomeWithoutFailure,
    remark: coversWholeJob ? phrases.t('remark.ended', { at: phrases.timestamp(moment.atMs) }) : '',
    isTrouble: hasFailed,
    sentences: () => [unplannedEnd && quoteTaskEnd(context, unplannedEnd), ...incidentSentences(context)],
  }
}
