/**
 * Gathers the facts for the summary of a lasting wait: "/web is waiting: no agent has 3 CPUs free". The caller has
 * already diagnosed it: `why` is the code of the cause, such as `InsufficientCpus`, and `facts` are its details.
 */
import { isObstacle } from '#facts/waits/causeClasses.ts'
import { delaysOnlyStatus } from '#facts/waits/heldStatus.ts'
import type { Diagnosis } from '#facts/why/explain.ts'
import { acceptedTasks } from '../context.ts'
import { nonEmptyTexts } from '../../text/phrases.ts'
import { healthCheckRuleText } from '../rows/rules.ts'
import { causeDate, hasFleetingCount, periodCount } from './laterFacts.ts'
import type { WorkloadLineParts } from './line.ts'
import { causeSentence, isUnusual, lineCount, pendingCheckClause, progressOf, resultCount } from './status.ts'
import { shortCauseText } from '../../text/shortCauseText.ts'
import { endCountsText, waitingWords } from './wording.ts'
import { endsOfJob, tasksInStates, type WorkloadContext } from './workloadStatus.ts'

export function describeWaiting(context: WorkloadContext, diagnosis: Diagnosis): WorkloadLineParts {
  const { phrases, chapter, workload, census, cursor, isChapterOver, isCauseGone } = context
  const { why } = diagnosis
  // The line already names the constraints that exclude agents.
  const withoutExcluded = ({ facts: { excluded: _excluded, ...facts } }: Diagnosis) => ({ why, facts })
  const ends = endsOfJob(context)
  // The label of these chapters already says that the workload waits, but not that this cause is past.
  const isInLabel = !chapter.isSequel && chapter.events[0]?.kind === 'longWait'
  const tense = isChapterOver || isCauseGone ? 'waited' : 'waiting'
  const hasCount = isUnusual(context) || (census.wanted > 0 && !isDeploymentHanging(context))
  const unhealthy = why === 'Unhealthy' && !phrases.words.hidesCauses ? tasksInStates(context, 'unhealthy') : []
  const date = causeDate(context, diagnosis)
  const count = hasCount && periodCount(context, date.fromMs)
  const counts = phrases.words.series(nonEmptyTexts([count, endCountsText(phrases, ends)]))
  const words = waitingWords(phrases, census, diagnosis, isInLabel && !isChapterOver ? null : tense)
  // A request that has been met only in part says how far it has got. The result of a check is a count already.
  const isPartlyMet = chapter.action && tense === 'waiting' && why && isObstacle(why)
  const isShort = workload.isAppOrBcsProcess && census.serving < census.wanted
  const isAboutCheck = why === 'Unhealthy' || why === 'NotReady'
  const running = isPartlyMet && isShort && !isAboutCheck && lineCount(context)
  const result =
    isAboutCheck && !phrases.words.hidesCauses ? checkResult(context, diagnosis, words.result) : words.result
  return {
    ...words,
    statement: waitingWords(phrases, census, date.firstCause ?? diagnosis, tense).statement,
    result: heldStatusText(context, diagnosis) ?? nonEmptyTexts([running, result]).join(phrases.t('semicolon')),
    outcome: 'waiting',
    why: () => why,
    isTrouble: true,
    remark: nonEmptyTexts([date.remark, counts]).join(phrases.t('semicolon')),
    cause: () => withoutExcluded(date.firstCause ?? diagnosis),
    sentences: () => [
      nonEmptyTexts([
        !isAboutCheck && pendingCheckClause(context),
        causeSentence(context, withoutExcluded(diagnosis)),
      ]).join(phrases.words.gap),
    ],
    rule: () => unhealthy.length > 0 && healthCheckRuleText(context, unhealthy, cursor),
    facts: () => [progressOf(context), ...ends],
  }
}

/** A wait for a check is told by its count, unless that held only for an instant. */
function checkResult(context: WorkloadContext, diagnosis: Diagnosis, count: string): string {
  const { phrases, workload } = context
  if (!hasFleetingCount(context)) return resultCount(context, count)
  return phrases.t('brief.waited', { why: shortCauseText(phrases, diagnosis, workload) })
}

function heldStatusText({ scan, phrases, workload, moment }: WorkloadContext, diagnosis: Diagnosis): string | null {
  if (phrases.words.hidesCauses || !delaysOnlyStatus(scan.traceMomentAt(moment), workload.history, diagnosis.why))
    return null
  return phrases.t('interrupted.heldBy', { why: shortCauseText(phrases, diagnosis, workload) })
}

/** An app's sequel that began with a launch keeps that label, even if the app then waits again. */
export function beganWithLaunch(context: WorkloadContext): boolean {
  const { chapter, workload, events, cursor } = context
  if (!workload.isAppOrBcsProcess || isDeploymentHanging(context)) return false
  return acceptedTasks(chapter, cursor).length > 0 && !events.some(({ kind }) => kind === 'longWait')
}

/** Whether the deployment waits for an old instance that does not stop. */
export function isDeploymentHanging({ diagnosis }: WorkloadContext): boolean {
  return diagnosis?.facts.how === 'stuck' // `how` is the variant of the cause.
}
