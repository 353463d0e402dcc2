/**
 * Writes the summary of a chapter (an episode of a run) in which the instances of an app fail:
 *
 *     part        text keys   example
 *     result      brief.*     "4 failures: exited with code 1"
 *     statement   line.*      "/web keeps failing: exited with code 1", followed by the `remark` in parentheses
 *     headline    line.*      "/web keeps failing"
 *     sentences   tell.*      the explanation below the headline
 *
 * The summary describes the app at `moment`. `diagnoseAt` finds why the app lacks instances, and `explainAt` also
 * analyses its failures. Both are costly, so `why` and `sentences` are functions, to be called on demand.
 */

import { isLaunchFailure } from '#model/failureKind.ts'
import { isLaunchPhase, isObstacle } from '../../history/causeClasses.ts'
import { endedTasksAt } from '../../history/endedTasks.ts'
import { brokenText } from '../../text/failureText.ts'
import { whyText } from '../../text/whyText.ts'
import { eventsUntil, tasksOf, unique } from '../context.ts'
import { endCauseOf, endCauseOfStep, taskStepAt } from '../facts.ts'
import type { OptionalTexts } from '../phrases.ts'
import { backoffDelaysText } from '../rows/crashLoop.ts'
import { notServingReason, quoteTaskEnd } from '../rows/endings.ts'
import { backoffRuleText } from '../rows/rules.ts'

import type { TaskIncident } from '../scan/types.ts'
import { diagnoseAt, explainAt } from '../waits.ts'
import type { WorkloadLineParts } from './line.ts'
import type { WorkloadContext } from './workloadStatus.ts'

/** From this number on, failures that are all on one agent are no coincidence. */
const MIN_FAILURES_ON_ONE_AGENT = 3

/** Only for a chapter with at least one failure. */
export function describeFailing(context: WorkloadContext): WorkloadLineParts {
  const { phrases, chapter, cursor, workload, scan, moment, counts } = context
  const failures = eventsUntil(chapter.failures, cursor) // `cursor` is the index of the last trace record shown.
  const lastFailure = failures.at(-1) as TaskIncident
  const count = failures.length
  const cause = failureText(context, lastFailure)
  const faultyAgent = findFaultyAgent(context, failures)
  const commonParts = {
    outcome: 'failing',
    isTrouble: true,
    why: () => diagnoseAt(scan, workload, moment).why,
    facts: () => endedTasksAt(scan.traceMomentAt(moment), tasksOf(failures)),
    sentences: () => [...lastFailureSentences(context, lastFailure), ...(count > 1 ? backoffSentences(context) : [])],
  } as const
  // An app must run forever, so a clean exit is a failure too.
  if (endCauseOf(lastFailure.task, lastFailure.ordinal) === 'finished')
    return {
      ...commonParts,
      result: phrases.t('brief.finishes', { count }),
      statement: (name) => phrases.t('line.finishes', { name }),

      remark: phrases.t('remark.times', { count }),
    }
  // More failures than instances means that a replacement has failed too.
  const key = count > counts.wanted ? 'line.failing' : 'line.failed'
  const headline = (name: string): string =>
    faultyAgent ? phrases.t('line.failingOn', { name, agent: faultyAgent }) : phrases.t(key, { name })
  return {
    ...commonParts,
    result: phrases.t('brief.failures', { count, cause }),
    statement: (name) => phrases.withDetail(headline(name), cause),
    headline,
    remark: phrases.t('repeat.failures', { count }),
  }
}

/** Why a task failed, such as "exited with code 1". */
export function failureText(context: WorkloadContext, { task, ordinal }: TaskIncident): string {
  return notServingReason(context, task, taskStepAt(task, ordinal))
}

/** The one agent on which all launches fail although the app is sound; null if there is no such pattern. */
function findFaultyAgent(context: WorkloadContext, failures: readonly TaskIncident[]): string | null {
  const { scan, workload, moment } = context
  const [agent, ...others] = unique(failures.map(({ task }) => task.agent))
  const keepsFailingOnOneAgent = failures.length >= MIN_FAILURES_ON_ONE_AGENT && others.length === 0
  if (!keepsFailingOnOneAgent || scan.scenario.agents.length < 2) return null
  const analysis = explainAt(scan, workload, moment).failures
  // `broken`: the app's own program, image or files are the cause, so it would fail on any agent.
  return agent && analysis && !analysis.broken && isLaunchFailure(analysis.kind) ? agent : null
}

function lastFailureSentences(context: WorkloadContext, { task, ordinal }: TaskIncident): OptionalTexts {
  const { phrases, scan, workload, moment } = context
  const taskState = taskStepAt(task, ordinal)
  const analysis = explainAt(scan, workload, moment).failures
  // The message of a kill names only the signal, so we do not quote it.
  const isWorthQuoting = taskState?.state === 'ended' && taskState.end.status !== 'TASK_KILLED'
  // A task without an image shares its container, and so its memory limit, with its executor.
  const hitSharedMemoryLimit =
    endCauseOfStep(taskState) === 'memory' && task.workload.kind === 'app' && task.image === null
  return [
    isWorthQuoting &&
      quoteTaskEnd(context, { ...taskState.end, message: taskState.end.message || (analysis?.message ?? '') }),
    analysis?.broken && brokenText(phrases.words, analysis),
    outlookText(context),
    hitSharedMemoryLimit && phrases.t('tell.memoryLimit'),
  ]
}

/** What comes next for a failing app, unless it is just the next launch. */
function outlookText(context: WorkloadContext): string | null {
  const { phrases, scan, workload, moment, isChapterOver } = context
  if (isChapterOver) return null
  const { why, facts } = diagnoseAt(scan, workload, moment)
  if (why === null) return null
  const hasDelayPassed = facts.how === 'over' // `how` is the variant of the cause.
  if (why === 'Backoff' && !hasDelayPassed)
    return phrases.t('tell.nextLaunch', { at: phrases.timestamp(Number(facts.untilMs)) })
  // We mention what will not end by itself (an obstacle), and the slow phases of a launch, such as pulling an image.
  const isSlowLaunchPhase = isLaunchPhase(why) && why !== 'Starting'
  return isObstacle(why) || isSlowLaunchPhase ? whyText(phrases.words, why, facts, workload.framework) : null
}

/** Lists Marathon's launch delays and says how they grow. */
function backoffSentences(context: WorkloadContext): OptionalTexts {
  const { phrases, workload, cursor } = context
  const delays = backoffDelaysText(context)
  return delays === '' ? [] : [phrases.t('tell.delays', { delays }), backoffRuleText(context, workload, cursor)]
}
