/**
 * Gathers the facts for the summary of a chapter (an episode of a run) in which the instances of an app fail.
 *
 * The summary describes the app at `moment`. `diagnoseAt` finds why the app lacks instances, and `explainAt` also
 * analyses its failures. Both are costly, so `why` and `sentences` are functions, to be called on demand.
 */
import { isRejectedPodLaunch } from '#model/failureKind.ts'
import { isTerminal } from '#model/taskState.ts'
import { isObstacle } from '../../waits/causeClasses.ts'
import type { TaskStep } from '../../history/types.ts'
import { brokenText, rejectedRelaunchText } from '../../text/failureText.ts'
import { whyText } from '../../text/whyText.ts'
import { eventsUntil } from '../context.ts'
import { quoteMesosStatus } from '../endWording.ts'
import { taskStepAt } from '../facts.ts'
import { type EndReason, endReasonOf, type LostTasks, lostTasks } from '../lostTasks.ts'
import type { OptionalTexts } from '../phrases.ts'
import type { TaskIncident } from '../scan/types.ts'
import { diagnoseAt, explainAt } from '../waits.ts'
import type { WorkloadLineParts } from './line.ts'
import { failingWords } from './wording.ts'
import { progressOf, type WorkloadContext } from './workloadStatus.ts'

/** Only for a chapter with at least one failure. */
export function describeFailing(context: WorkloadContext): WorkloadLineParts {
  const { phrases, workload, scan, moment, counts } = context
  const failed = failedTasks(context)
  return {
    ...failingWords(phrases, failed, counts.wanted),
    outcome: 'failing',
    isTrouble: true,
    why: () => diagnoseAt(scan, workload, moment).why,
    facts: () => [failed, progressOf(context)],
    sentences: () => [...lastFailureSentences(context, failed.why), obstacleText(context)],
  }
}

function isRejected({ task, ordinal }: TaskIncident): boolean {
  const step = taskStepAt(task, ordinal)
  return step?.state === 'ended' && isRejectedPodLaunch(step.end)
}

/** Leaves out a pod's rejected relaunches after the last other failure, because they only follow from it. */
export function failedTasks({ scan, chapter, cursor }: WorkloadContext): LostTasks {
  const all = eventsUntil(chapter.failures, cursor)
  const last = all.findLastIndex((failure) => !isRejected(failure))
  const failures = last < 0 ? all : all.slice(0, last + 1)
  const { task, ordinal } = failures.at(-1) as TaskIncident
  return lostTasks(scan, failures, endReasonOf(scan, task, taskStepAt(task, ordinal) as TaskStep))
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
