/**
 * Gathers the facts for the summary of a chapter (an episode of a run) in which the instances of an app fail.
 *
 * The summary describes the app at `moment`. `diagnoseAt` finds why the app lacks instances, and `explainAt` also
 * analyses its failures. Both are costly, so `why` and `sentences` are functions, to be called on demand.
 */
import { isSpoiledRelaunch } from '#model/failureKind.ts'
import { isTerminal } from '#model/taskState.ts'
import { isObstacle } from '#facts/waits/causeClasses.ts'
import type { TaskStep } from '#facts/history/types.ts'
import { brokenText, rejectedRelaunchText } from '../../text/failureText.ts'
import { whyText } from '../../text/whyText.ts'
import { eventsUntil } from '#facts/history/steps.ts'
import { endReasonText, quoteMesosStatus } from '../endWording.ts'
import { taskStepAt } from '../facts.ts'
import { type EndReason, endReasonOf, type LostTasks, lostTasks } from '../lostTasks.ts'
import type { OptionalTexts } from '../../text/phrases.ts'
import type { TaskIncident } from '../scan/types.ts'
import { diagnoseAt, explainAt } from '../waits.ts'
import type { WorkloadLineParts } from './line.ts'
import { failingWords } from './wording.ts'
import { progressOf } from './status.ts'
import type { WorkloadContext } from './workloadStatus.ts'

/** Only for a chapter with at least one failure. */
export function describeFailing(context: WorkloadContext): WorkloadLineParts {
  const { phrases, workload, scan, moment, counts } = context
  const failures = ownFailures(context)
  const failed = lastCauseFailures(context, failures)
  return {
    // More failures than instances means that a replacement has failed too.
    ...failingWords(phrases, failed, failures.length > counts.wanted),
    outcome: 'failing',
    isTrouble: true,
    why: () => diagnoseAt(scan, workload, moment).why,
    facts: () => [failed, progressOf(context)],
    sentences: () => [...lastFailureSentences(context, failed.why), obstacleText(context)],
  }
}

function isSpoiled({ task, ordinal }: TaskIncident): boolean {
  const step = taskStepAt(task, ordinal)
  const isUnstartedPod =
    task.workload.kind === 'pod' && task.steps.every(({ state }) => state === 'launching' || state === 'ended')
  return step?.state === 'ended' && isSpoiledRelaunch(step.end, isUnstartedPod)
}

/** Leaves out a pod's spoiled relaunches after the last other failure, because they only follow from it. */
export function ownFailures({ chapter, cursor }: WorkloadContext): readonly TaskIncident[] {
  const all = eventsUntil(chapter.failures, cursor)
  const last = all.findLastIndex((failure) => !isSpoiled(failure))
  return last < 0 ? all : all.slice(0, last + 1)
}

/** The failures that have the same cause as the last one, because the line prints their number beside that cause. */
export function lastCauseFailures({ scan, phrases }: WorkloadContext, failures: readonly TaskIncident[]): LostTasks {
  const stepOf = ({ task, ordinal }: TaskIncident) => taskStepAt(task, ordinal) as TaskStep
  const reasonOf = (failure: TaskIncident): EndReason => endReasonOf(scan, failure.task, stepOf(failure))
  const why = reasonOf(failures.at(-1) as TaskIncident)
  const isAlike = (failure: TaskIncident): boolean => {
    const step = stepOf(failure)
    // In a long crash loop, this spares wording each failure.
    if (step.state === 'ended' && step.end.cause === why.cause && step.end.message === why.message) return true
    return endReasonText(phrases, reasonOf(failure)) === endReasonText(phrases, why)
  }
  return lostTasks(scan, failures.filter(isAlike), why)
}

function lastFailureSentences(context: WorkloadContext, why: EndReason): OptionalTexts {
  const { phrases, scan, workload, moment } = context
  const analysis = explainAt(scan, workload, moment).failures
  // The message of a kill names only the signal, so we do not quote it.
  const isWorthQuoting = isTerminal(why.state) && why.state !== 'TASK_KILLED'
  const sameFailure = analysis?.state === why.state ? analysis : null
  const { words } = phrases
  return [
    analysis?.container && words.say(words.sentencesOf('why')['failures.container'], { container: analysis.container }),
    isWorthQuoting && quoteMesosStatus(phrases, { ...why, message: why.message || sameFailure?.message }),
    analysis && rejectedRelaunchText(words, analysis),
    analysis?.broken && brokenText(words, analysis),
  ]
}

/** What keeps the next launch from happening, if it will not end by itself. */
function obstacleText({ phrases, scan, workload, moment, isChapterOver }: WorkloadContext): string | null {
  if (isChapterOver) return null
  const { why, facts } = diagnoseAt(scan, workload, moment)
  return why && isObstacle(why) ? whyText(phrases.words, why, facts, workload.framework) : null
}
