/**
 * Writes the summary of a chapter (an episode of a run) whose app or job waits: "/web is waiting: no agent has 3 CPUs
 * free". A diagnosis has the code of the cause (`why`) and its details (`facts`); an explanation adds the state of each
 * agent. A sequel is a chapter that continues an earlier one. `hidesCauses` is set while the user must find the cause.
 *
 * The summary's parts and their text keys: the short `result` (`brief.*`), the longer `statement` (`line.*`) with a
 * `remark` in parentheses, and a caption with a `headline` (`head.*`) and `sentences` (`tell.*`).
 */
import { TRAITS } from '#model/actions/traits.ts'
import type { Explanation } from '#model/explanation.ts'
import { quantities, resourcesOf } from '#model/resources.ts'
import { insufficientResource } from '#model/shortages.ts'
import { NO_MATCH_REASONS } from '#model/trace/series.ts'
import { whyText } from '../../text/whyText.ts'
import { agentsAt } from '../../trace/seriesIndex.ts'
import type { Diagnosis } from '../../why/explain.ts'
import { type OptionalTexts, presentTexts } from '../phrases.ts'
import { healthCheckRuleText } from '../rows/rules.ts'
import { NORMAL_WAIT_MS } from '../scan/scan.ts'
import { diagnoseAt, explainAt } from '../waits.ts'
import { newRunningTasks } from './launchTime.ts'
import type { WorkloadLineParts } from './line.ts'
import { blockedByOldText, progressText, runningCount } from './versions.ts'
import { shortCauseText } from './why.ts'
import { endCountsText, tasksInStates, type WorkloadContext } from './workloadStatus.ts'

export function describeWaiting(context: WorkloadContext, diagnosis: Diagnosis): WorkloadLineParts {
  const { phrases, counts, workload } = context
  const { why } = diagnosis
  const [running, wanted] = [runningCount(context), counts.wanted]
  const causeText = shortCauseText(phrases, diagnosis, workload)
  const key = textKeyOf(context)
  // The chapter's diagram already shows a wait for a check, so the result reports the progress: "1 of 3 healthy".
  const awaitsCheck = (why === 'Unhealthy' || why === 'NotReady') && !phrases.words.hidesCauses
  const headlineKey = awaitsCheck ? why : key
  return {
    result: awaitsCheck ? phrases.t(`brief.${why}`, { running, wanted }) : resultWithCause(context, causeText),
    statement: (name) => phrases.t(`line.${key}`, { name, why: causeText, count: running, wanted }),
    headline: (name) =>
      phrases.t(hasFailedCheck(context) ? 'head.notServing' : `head.${headlineKey}`, { name, count: running, wanted }),
    outcome: 'waiting',
    why: () => why,
    isTrouble: true,
    remark: remarkOf(context),
    sentences: () => waitSentences(context),
  }
}

/** "/web is running unmanaged", "is running, but …", "is waiting", or some instances run and the rest wait. */
function textKeyOf(context: WorkloadContext) {
  const { diagnosis, counts, workload } = context
  if (diagnosis?.why === 'SchedulerGone' && counts.running >= counts.wanted) return 'unmanaged'
  if (isDeploymentHanging(context)) return 'hangs'
  if (!isPartlyLaunched(context)) return 'waiting'
  return workload.isAppOrProcess ? 'restWaits' : 'restOfJobWaits'
}

/** Whether the deployment waits for an old instance that does not stop. */
export function isDeploymentHanging({ diagnosis }: WorkloadContext): boolean {
  return diagnosis?.facts.how === 'stuck'
}

/** Whether a first launch has placed some instances. They may be why the rest wait, so the title mentions them. */
function isPartlyLaunched(context: WorkloadContext): boolean {
  const isFirstLaunch = context.chapter.kind === 'launch' && !context.chapter.isSequel
  return isFirstLaunch && runningCount(context) > 0 && newRunningTasks(context).length > 0
}

/** The cause `Unhealthy` also covers instances that still await their first check, so we look at the tasks. */
function hasFailedCheck(context: WorkloadContext): boolean {
  return context.diagnosis?.why === 'Unhealthy' && tasksInStates(context, 'unhealthy').length > 0
}

/** `waiting: no agent has 3 CPUs free` */
function resultWithCause({ phrases, chapter, isOver, isCauseGone }: WorkloadContext, causeText: string): string {
  const labelSaysWaiting = chapter.isSequel || chapter.events[0]?.kind === 'longWait'
  if (labelSaysWaiting) return causeText
  return phrases.t(isOver || isCauseGone ? 'brief.waited' : 'brief.waiting', { why: causeText })
}

function remarkOf(context: WorkloadContext): string {
  const titleSaysWhatRuns = isPartlyLaunched(context) || isDeploymentHanging(context)
  const progress = !titleSaysWhatRuns && context.counts.wanted > 0 && progressText(context)
  return context.phrases.words.series(presentTexts([progress, causeBeganText(context), endCountsText(context)]))
}

/** If the wait is due to a fault in the chapter's first seconds, says when that was. Otherwise the text is empty. */
function causeBeganText({ scan, chapter, workload, moment, phrases, diagnosis }: WorkloadContext): string {
  const startMs = scan.timeOf(chapter.firstOrdinal)
  const untilMs = Math.min(moment.atMs, startMs + NORMAL_WAIT_MS)
  const fault = scan.history.actions.find(
    ({ action, atMs }) => atMs > startMs && atMs <= untilMs && TRAITS[action.do].kind === 'fault',
  )
  if (!fault) return ''
  const beforeFault = diagnoseAt(scan, workload, { ordinal: fault.ordinal - 1, atMs: fault.atMs })
  return beforeFault.why === diagnosis?.why ? '' : phrases.t('remark.causeBegan', { at: phrases.timestamp(fault.atMs) })
}

function waitSentences(context: WorkloadContext): OptionalTexts {
  const { phrases, scan, workload, moment, cursor } = context
  const explanation = explainAt(scan, workload, moment)
  return [
    blockedByOldText(context),
    explanation.why && whyText(phrases.words, explanation.why, explanation.facts, workload.framework),
    fragmentationText(context, explanation),
    nextOfferText(context, explanation),
    hasFailedCheck(context) && !phrases.words.hidesCauses && healthCheckRuleText(context, workload, cursor),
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
    agents.find(({ closed }) => closed !== ''), // Free resources are reserved for other roles.
  ]
  if (betterExplanations.some((reason) => reason !== undefined)) return false
  const free = totalFree(context, resource)
  return free >= Number(facts.needed) && phrases.t('tell.scattered', { free: phrases.amount(resource, free) })
}

/** The unused amount of a resource on all active agents, in its own unit. */
function totalFree({ scan, moment }: WorkloadContext, resource: string): number {
  const milliIn = (text: string): number => quantities(resourcesOf(text)).get(resource) ?? 0
  const sumMilli = (texts: readonly string[]): number => texts.reduce((sum, text) => sum + milliIn(text), 0)
  const agents = agentsAt(scan.trace, moment.ordinal).flatMap(({ active, point }) => (active ? point : []))
  const usedMilli = sumMilli(agents.flatMap(({ used }) => Object.values(used)))
  return (sumMilli(agents.map(({ total }) => total)) - usedMilli) / 1000
}

/** Says when the next filter expires, if the workload waits because its scheduler declines the offers. */
function nextOfferText({ phrases, isOver }: WorkloadContext, { why, filters }: Explanation): string | false {
  const isDeclining = why === 'ClusterFull' || NO_MATCH_REASONS.some((reason) => reason === why)
  const filterEndMs = filters.reduce((earliest, { untilMs }) => Math.min(earliest, untilMs), Infinity)
  if (isOver || !isDeclining || filterEndMs === Infinity) return false
  return phrases.t('tell.due', { at: phrases.timestamp(filterEndMs) })
}
