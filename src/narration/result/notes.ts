/** The last sentences of a result, which name its cause. */
import { actsOn, killsHost, losesMessage } from '#model/actions/traits.ts'
import { greatest } from 'd3'
import { lossesOf } from '#facts/history/damage.ts'
import { faultsOn } from '#facts/history/faults.ts'
import { failureAt, stepAt, stepsUntil, tasksUntil, workloadOwner } from '#facts/history/steps.ts'
import { NORMAL_WAIT_MS } from '#facts/history/thresholds.ts'
import type { Workload } from '#facts/history/types.ts'
import { waitCauseAt } from '#facts/waits/waits.ts'
import { actionRemark } from '../text/actionRemarks.ts'
import type { Chapter } from '../chapters/chapter.ts'
import { shortCauseText } from '../text/shortCauseText.ts'
import { nonEmptyTexts, roundedTime } from '../text/phrases.ts'
import { backoffDelaysText } from '../chapters/rows/crashLoop.ts'
import { isFault } from '../chapters/facts.ts'
import { isMisfit, nextOfferAt } from '#facts/why/nextOffer.ts'
import { keepsFailing } from '#facts/why/relaunching.ts'
import { whyText } from '../text/whyText.ts'
import { ownerKey } from '#facts/trace/owners.ts'
import { appAt } from '#facts/trace/seriesIndex.ts'
import type { Context } from './context.ts'
import { lostGroupText } from './groupBy.ts'
import type { Impact } from './impacts.ts'
import { joinSentences } from './impactText.ts'
import { standingOutageTexts } from './others.ts'
import { slowStartTimes } from './slowStart.ts'
import type { Phase } from './phases.ts'
import type { Result } from './types.ts'

/** Why an app is waiting, without its count. Empty if it is not. */
export function waitText(context: Context, workload: Workload): string {
  const { why, facts = {} } = waitCauseAt(context.now, workload) ?? {}
  return why ? lostGroupText(context, workload) || whyText(context.phrases.words, why, facts, workload.framework) : ''
}

/** The main cause of a wait for a suitable offer, in one sentence. Empty for other waits. */
export function briefWaitText(context: Context, workload: Workload): string {
  const { now, phrases } = context
  const cause = phrases.words.hidesCauses ? null : waitCauseAt(now, workload)
  if (!cause?.why || !isMisfit(cause.why)) return ''
  return lostGroupText(context, workload) || phrases.sentence(shortCauseText(phrases, cause, workload))
}

export function nextOfferOf({ now, phrases }: Context, workload: Workload): Result['nextOffer'] {
  const why = phrases.words.hidesCauses ? null : waitCauseAt(now, workload)?.why
  const next = why && isMisfit(why) ? nextOfferAt(now, workload.framework) : null
  if (!next) return null
  const inSeconds = (ms: number): string => phrases.duration(ms < 1000 ? ms : Math.round(ms / 1000) * 1000)
  const params = { scheduler: phrases.framework(workload.framework), interval: inSeconds(next.filterMs) }
  return {
    atMs: next.atMs,
    when: phrases.t('nextOffer', { time: inSeconds(next.atMs - now.at) }),
    why: phrases.t(`nextOffer.${next.reason}`, params),
  }
}

function newestChapterOf({ now, overview }: Context, workload: Workload): Chapter | undefined {
  const key = ownerKey(workloadOwner(workload))
  return overview.chaptersAt(now.ordinal).findLast(({ owner }) => owner && ownerKey(owner) === key)
}

/** "/web keeps failing", whether or not an attempt is running. Empty if something else has ended its last instance. */
export function crashLoopHeadline(context: Context, workload: Workload): string {
  const { now, overview } = context
  const chapter = keepsFailing(now, workload) ? newestChapterOf(context, workload) : undefined
  if (chapter?.outcome !== 'failing') return ''
  const loss = lossesOf(now, workload).at(-1)
  const hasOtherCause = loss?.candidates.some(({ action }) => !actsOn(action, 'workload', 'request', 'launches'))
  return hasOtherCause ? '' : overview.captionAt(chapter.id, now.ordinal).headline
}

/** Why the app still lacks instances; else what a fault of this kind does. */
export function impactNotes(context: Context, { workload, isOpen, severity }: Impact): readonly string[] {
  const { now, overview, phrases, change } = context
  if (phrases.words.hidesCauses) return []
  const { task, end } = lastLossOf(context, workload) ?? {}
  // A scale-down's own caption says why Marathon chose instances that were serving.
  const scaling = change.actions.findLast((action) => action.workload?.history === workload)
  const killOrder = !isOpen && end?.cause === 'scale' && scaling && overview.captionAt(scaling.id, now.ordinal).rule
  if (killOrder) return [killOrder]
  if (isOpen || (keepsFailing(now, workload) && !context.period.helped.includes(workload))) {
    const chapter = newestChapterOf(context, workload)
    const caption = chapter && overview.captionAt(chapter.id, now.ordinal)
    if (caption && chapter.outcome === 'failing')
      return nonEmptyTexts([
        phrases.sentence(caption.headline),
        slowStartText(context, workload) || caption.sentences[0] || phrases.sentence(chapter.result),
      ])
    const { why } = waitCauseAt(now, workload) ?? {}
    // The result names an outage that began before the change in any case.
    const isTold =
      (why === 'MasterGone' || why === 'SchedulerGone') && standingOutageTexts(phrases, now, change).length > 0
    if (isTold) return []
    if (why) return nonEmptyTexts([waitText(context, workload), caption?.rule])
  }
  if (!isOpen && task && end?.cause === 'givenUp' && (task.steps.at(-1)?.ordinal ?? 0) > change.ordinal) {
    const params = { scheduler: phrases.framework(workload.framework), agent: task.agent }
    return nonEmptyTexts([phrases.t('cause.givenUp', params), lateReturnText(context)])
  }
  if (context.period.helped.includes(workload))
    return nonEmptyTexts([!isOpen && backoffText(context, workload), lateReturnText(context)])
  if (!isOpen && end?.cause === 'finished')
    return [phrases.t('cause.finished', { scheduler: phrases.framework(workload.framework) })]
  if (!isOpen && drainsWorkingAgent(context)) return [phrases.t('cause.drain')]
  if (severity === 'wasShort' && change.actions.some(({ action }) => killsHost(action)))
    return [...faultRule(context), phrases.t('cause.spread', { name: phrases.nameOf(workload) })]
  return hasLostMessage(context) ? lossStory(context, workload) : faultRule(context)
}

/** The last instance that an app has lost, if its task has ended. */
function lastLossOf({ now }: Context, { service }: Workload) {
  const loss = stepsUntil(service, now.ordinal).findLast(({ task, isTaskUp }) => task && !isTaskUp)
  const step = stepAt(loss?.task?.steps ?? [], now.ordinal)
  return step?.state === 'ended' ? { task: loss?.task, end: step.end } : null
}

function drainsWorkingAgent({ now, change }: Context): boolean {
  return change.actions.some(
    ({ action, subject }) =>
      action?.do === 'drainAgent' && faultsOn(now, subject ?? '', change.ordinal - 1).length === 0,
  )
}

function hasLostMessage({ change }: Context): boolean {
  return change.actions.some(({ action }) => losesMessage(action))
}

/** How a lost message has led to a shortfall is told by the launch that it belonged to. */
function lossStory({ now, scan, overview }: Context, app: Workload): readonly string[] {
  const launch = scan.chapters.findLast(
    ({ workload, origin, firstOrdinal }) =>
      workload?.history === app && origin === 'action' && firstOrdinal <= now.ordinal,
  )
  return launch ? overview.captionAt(launch.id, now.ordinal).sentences.slice(0, 1) : []
}

export function faultRule({ now, phrases, change }: Context, { actions } = change): readonly string[] {
  const faults = actions.filter(isFault)
  const chapter = faults.find(({ affectedChapters }) => affectedChapters.length > 0) ?? faults[0]
  if (!chapter?.action || phrases.words.hidesCauses) return []
  return nonEmptyTexts([actionRemark(now, phrases, chapter.firstOrdinal)])
}

function slowStartText({ now, phrases }: Context, workload: Workload): string {
  const times = slowStartTimes(now, phrases, workload)
  return times ? phrases.t('cause.slowStart', times) : ''
}

/** For an agent that was waiting between two attempts to register when its link was repaired. */
export function lateReturnText({ now, scan, phrases, change }: Context): string {
  const repair = change.actions.find(({ action }) => action?.do === 'healLink')
  const attempt = repair?.events.find(({ kind, ordinal }) => kind === 'reregister' && ordinal <= now.ordinal)
  if (!attempt?.subject) return ''
  const timer = scan.causes.causeOf(attempt.ordinal)
  const wasBackingOff =
    scan.trace.nameAt(timer) === 'registrationBackoff' && scan.causes.causeOf(timer) < change.ordinal
  const ms = scan.timeOf(attempt.ordinal) - change.atMs
  if (!wasBackingOff || ms < NORMAL_WAIT_MS) return ''
  return phrases.t('cause.lateReturn', { agent: attempt.subject, time: roundedTime(phrases, ms) })
}

/** For the chapter in which a master becomes the leader again. */
export function leaderlessText({ now, scan, phrases }: Context, { id }: Chapter): string {
  const election = scan.chaptersById.get(id)?.events.find(({ kind }) => kind === 'masterLeads')
  if (!election || election.ordinal > now.ordinal || phrases.words.hidesCauses) return ''
  const master = scan.history.components.find(({ kind }) => kind === 'master')
  const steps = stepsUntil(master?.steps ?? [], election.ordinal - 1)
  const crash = steps[steps.findLastIndex(({ states }) => !states.includes('down')) + 1]
  if (!crash) return ''
  return phrases.t('cost.noLeader', { time: roundedTime(phrases, scan.timeOf(election.ordinal) - crash.atMs) })
}

/** The failed launches that a repair has ended, and the backoff that outlasted them. */
function backoffText({ now, scan, phrases, change, period }: Context, workload: Workload): string {
  const launches = tasksUntil(workload, now.ordinal).filter(({ acceptOrdinal }) => acceptOrdinal > period.ordinal)
  const failed = launches.filter((task) => failureAt(task, now.ordinal))
  const count = new Set(failed.map(({ instance, acceptOrdinal }) => `${instance} ${acceptOrdinal}`)).size
  const untilMs = appAt(scan.trace, workload.framework, workload.id, change.ordinal)?.point.delayUntilMs ?? 0
  if (!period.fault || !actsOn(period.fault.action, 'launches') || count === 0 || untilMs <= change.atMs) return ''
  const chapter = scan.chapters.findLast(
    (one) => one.workload?.history === workload && one.firstOrdinal < change.ordinal,
  )
  const delays = count > 1 && chapter && backoffDelaysText({ scan, phrases, chapter, cursor: change.ordinal })
  return joinSentences(phrases, [
    phrases.t('cause.backoff', { count, time: phrases.duration(untilMs - change.atMs) }),
    delays && phrases.t('cause.delays', { delays }),
  ])
}

/** The timer or setting behind the outcome of a workload's chapter; empty if its caption says it all. */
export function causeText(
  context: Context,
  workload: Workload,
  { outcome, why }: Chapter,
  phases: readonly Phase[],
): string {
  const { now, phrases } = context
  if (phrases.words.hidesCauses) return ''
  if (outcome === 'failing') return slowStartText(context, workload)
  if (outcome === 'waiting')
    return why === 'HeldByOthers' &&
      now.scenario.master.offerTimeoutMs === null &&
      waitCauseAt(now, workload)?.facts.how !== 'passed'
      ? phrases.t('cause.noOfferTimeout')
      : ''
  if (greatest(phases, ({ ms }) => ms)?.kind !== 'filter') return backoffText(context, workload)
  return phrases.t('cause.filter', { scheduler: phrases.framework(workload.framework) })
}
