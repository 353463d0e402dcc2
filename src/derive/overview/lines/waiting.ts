/**
 * Describes a lasting wait: "/web is waiting: no agent has 3 CPUs free". The Overview lists a run as chapters, such as
 * "Submit /web", and these texts summarize a chapter whose workload (its app or job) does not get its instances.
 *
 * The caller has already diagnosed the wait: `why` is the code of the cause, such as `InsufficientCpus`, and `facts`
 * are its details. In an exercise in which the user must find the cause, `hidesCauses` keeps us from giving it away.
 *
 * The summary comes in several lengths: a short `result` (text keys `brief.*`), a full `statement` (`line.*`), and a
 * `headline` (`head.*`) with explaining `sentences` (`tell.*`).
 */

import type { Explanation } from '#model/explanation.ts'
import { insufficientResource } from '#model/shortages.ts'
import { NO_MATCH_REASONS } from '#model/trace/series.ts'

import { whyText } from '../../text/whyText.ts'
import { agentsAt } from '../../trace/seriesIndex.ts'
import type { Diagnosis } from '../../why/explain.ts'
import { instanceCount } from '../facts.ts'
import { type OptionalTexts, nonEmptyTexts, sumResourcesMilli } from '../phrases.ts'
import { healthCheckRuleText } from '../rows/rules.ts'
import { explainAt } from '../waits.ts'
import { newRunningTasks } from './launchTime.ts'
import type { WorkloadLineParts } from './line.ts'
import { progressText } from './versions.ts'
import { shortCauseText } from './why.ts'
import { confirmedInstances, endCountsText, tasksInStates, type WorkloadContext } from './workloadStatus.ts'

export function describeWaiting(context: WorkloadContext, diagnosis: Diagnosis): WorkloadLineParts {
  const { phrases, counts, workload } = context
  const causeText = shortCauseText(phrases, diagnosis, workload)
  const running = confirmedInstances(context)
  const progress = { count: instanceCount(running.tasks), wanted: counts.wanted }
  const situation = situationOf(context)
  const headKey = situation === 'unmanaged' ? 'line.unmanaged' : (`head.${situation}` as const)
  return {
    result: shortResult(context, causeText, progress.count),
    statement: (name) =>
      situation === 'waiting' || situation === 'unmanaged'
        ? phrases.withDetail(phrases.t(headKey, { name, ...progress }), causeText)
        : phrases.t(`line.${situation}`, { name, why: causeText, ...progress }),
    headline: (name) => {
      if (hasFailedCheck(context)) return phrases.t('head.notServing', { name })
      const check = awaitedCheck(context)
      return phrases.t(check ? `head.${check}` : headKey, { name, ...progress })
    },
    outcome: 'waiting',
    why: () => diagnosis.why,
    isTrouble: true,
    remark: remarkOf(context),
    sentences: () => waitSentences(context),
    facts: () => [running],
  }
}

/** Names the kind of wait. The name is the last part of a text key. */
function situationOf(context: WorkloadContext) {
  const { diagnosis, counts, workload } = context
  const areAllRunning = counts.running >= counts.wanted
  if (diagnosis?.why === 'SchedulerGone' && areAllRunning) return 'unmanaged' // "/web is running unmanaged"
  if (isDeploymentHanging(context) && counts.wanted > 0) return 'hangs' // "/web is running, but …"
  if (isPartlyLaunched(context)) return workload.isAppOrBcsProcess ? 'restWaits' : 'restOfJobWaits'
  return 'waiting'
}

/** The cause of the wait if it is a health or readiness check, and we may reveal that. */
function awaitedCheck({ diagnosis, phrases }: WorkloadContext): 'Unhealthy' | 'NotReady' | null {
  if (phrases.words.hidesCauses) return null
  const why = diagnosis?.why
  return why === 'Unhealthy' || why === 'NotReady' ? why : null
}

/** Whether the deployment waits for an old instance that does not stop. */
export function isDeploymentHanging({ diagnosis }: WorkloadContext): boolean {
  return diagnosis?.facts.how === 'stuck' // `how` is the variant of the cause.
}

/** Whether a first launch has placed some instances. They may be why the rest wait, so we mention them. */
function isPartlyLaunched(context: WorkloadContext): boolean {
  // A sequel is a chapter that continues an earlier one, so it is not the first launch.
  const isFirstLaunch = context.chapter.kind === 'launch' && !context.chapter.isSequel
  return isFirstLaunch && confirmedInstances(context).tasks.length > 0 && newRunningTasks(context).length > 0
}

/** The cause `Unhealthy` also covers instances that still await their first check, so we look at the tasks. */
function hasFailedCheck(context: WorkloadContext): boolean {
  return context.diagnosis?.why === 'Unhealthy' && tasksInStates(context, 'unhealthy').length > 0
}

/** The few words after the chapter's label ("Submit /web"), such as "waiting: no agent has 3 CPUs free". */
function shortResult(context: WorkloadContext, causeText: string, running: number): string {
  const { phrases, chapter, counts, isChapterOver, isCauseGone } = context
  // The chapter's diagram already shows a wait for a check, so we report the progress instead: "1 of 3 healthy".
  const check = awaitedCheck(context)
  if (check) return phrases.t(`brief.${check}`, { running, wanted: counts.wanted })
  // The label of these chapters already says that the workload waits, so the cause alone is enough.
  const labelSaysWaiting = chapter.isSequel || chapter.events[0]?.kind === 'longWait'
  if (labelSaysWaiting) return causeText
  const isPastWait = isChapterOver || isCauseGone
  return phrases.t(isPastWait ? 'brief.waited' : 'brief.waiting', { why: causeText })
}

/** The text in parentheses after the statement, such as "2 of 5 running". */
function remarkOf(context: WorkloadContext): string {
  const statementSaysWhatRuns = isPartlyLaunched(context) || isDeploymentHanging(context)
  const progress = !statementSaysWhatRuns && context.counts.wanted > 0 && progressText(context)
  return context.phrases.words.series(nonEmptyTexts([progress, endCountsText(context)]))
}

/** The longer explanation, most important sentence first. Entries that are not texts are left out. */
function waitSentences(context: WorkloadContext): OptionalTexts {
  const { phrases, scan, workload, moment, cursor } = context
  const explanation = explainAt(scan, workload, moment) // The diagnosis, plus details about agents and filters.
  return [
    explanation.why && whyText(phrases.words, explanation.why, explanation.facts, workload.framework),
    fragmentationText(context, explanation),
    nextOfferText(context, explanation),
    hasFailedCheck(context) &&
      !phrases.words.hidesCauses &&
      healthCheckRuleText(context, tasksInStates(context, 'unhealthy'), cursor),
  ]
}

/** Says that the cluster has enough of the missing resource in total, although no single agent has. */
function fragmentationText(context: WorkloadContext, { why, facts, agents }: Explanation): string | false {
  const { phrases } = context
  const resource = insufficientResource(why ?? '')
  // Disks are of different types, so their sum would say little.
  if (resource === undefined || resource === 'disk' || phrases.words.hidesCauses) return false
  const betterExplanations = [
    facts.near, // The best agent fails another requirement.
    facts.oldOn, // The app's old instances hold the room.
    facts.withheld, // An agent has more, but does not offer it.
    facts.unaccepted, // The room is in a role that the app does not accept.
    agents.find(({ closed: freeInOtherRoles }) => freeInOtherRoles !== ''),
  ]
  if (betterExplanations.some((reason) => reason !== undefined)) return false
  const free = totalFree(context, resource)
  return free >= Number(facts.needed) && phrases.t('tell.scattered', { free: phrases.amount(resource, free) })
}

/** The unused amount of a resource on all active agents, in its own unit. */
function totalFree({ scan, moment }: WorkloadContext, resource: string): number {
  const sumMilli = (texts: readonly string[]): number => sumResourcesMilli(texts).get(resource) ?? 0
  const agents = agentsAt(scan.trace, moment.ordinal).flatMap(({ active, point: state }) => (active ? [state] : []))
  const usedMilli = sumMilli(agents.flatMap(({ used }) => Object.values(used)))
  return (sumMilli(agents.map(({ total }) => total)) - usedMilli) / 1000
}

/** Says when the next of Mesos' decline filters expires, if the wait is due to declined offers. */
function nextOfferText({ phrases, isChapterOver }: WorkloadContext, { why, filters }: Explanation): string | false {
  const isDeclining = why === 'ClusterFull' || NO_MATCH_REASONS.some((reason) => reason === why)
  const filterEndMs = filters.reduce((earliest, { untilMs }) => Math.min(earliest, untilMs), Infinity)
  if (isChapterOver || !isDeclining || filterEndMs === Infinity) return false
  return phrases.t('tell.due', { at: phrases.timestamp(filterEndMs) })
}
