/**
 * The Overview divides a run into chapters, each with a sequence diagram. This file writes the texts of a chapter's
 * first rows. Most chapters begin with an action of the user, which can go wrong in two ways:
 * - It is impossible: the simulator cannot perform it, as with the crash of an agent that is not running.
 * - It is an HTTP request, and the scheduler answers with an error. That refusal gets a row of its own.
 *
 * A row has a label in the diagram, and a caption that consists of a headline and sentences. `rowTexts(phrases, NAME)`
 * translates them from the keys `row.NAME`, `head.NAME` and `tell.NAME`. An ordinal is the index of a trace record.
 */
import { explainErrorKeys } from '#content/locales/jsonErrorText.ts'
import { actsOn, targetFrameworkOf } from '#model/actions/traits.ts'
import { whyImpossibleAt } from '#model/errors/refusal.ts'
import { maskCredentials } from '#model/secrets/mask.ts'
import { serviceAt } from '#facts/history/service.ts'
import { errorsOf } from '#facts/why/rejectedSubmission.ts'
import { actionRowLabel, actionText, chapterRemark, drawnActionLabel, submissionText } from '../lines/actionText.ts'
import type { LaneId } from '../chapter.ts'
import type { OverviewContext } from '../context.ts'
import { countsAt, isFault, isServing, NO_COUNTS, taskStepAt } from '../facts.ts'
import { actionTextParams } from '../lines/actionParams.ts'
import { endpointsOfAction } from '../scan/actionTargets.ts'
import type { ActionBody } from '#facts/history/types.ts'
import type { WorkloadLog } from '../scan/types.ts'
import { overviewLaneOf } from './arrows.ts'
import { type RowContext, type RowDescribers, type RowTexts, rowTexts } from './rowTexts.ts'

/** By the kind of event that the row shows. */
export const OPENING_ROWS = {
  action: actionRow,
  refusal: refusalRow,
  demand: demandRow,
  runsAgain: runsAgainRow,
} satisfies RowDescribers

function runsAgainRow({ phrases, chapter, firstEvent: { ordinal } }: RowContext): RowTexts {
  const workload = chapter.workload as WorkloadLog
  const name = phrases.nameOf(workload)
  const texts = rowTexts(phrases, 'runsAgain', { name })
  const { wanted } = countsAt(workload, ordinal) ?? NO_COUNTS
  const hasSurplus = workload.history && serviceAt(workload.history, ordinal) > wanted
  return hasSurplus ? { ...texts, caption: { ...texts.caption, headline: phrases.t('line.running', { name }) } } : texts
}

/** The message with which a scheduler refuses an HTTP request, or its list of errors, or else its HTTP status. */
export function refusalText({ scan, phrases }: OverviewContext, responseOrdinal: number): string {
  const { message } = errorsOf(scan.trace, responseOrdinal)
  const httpStatus = scan.trace.nameAt(responseOrdinal)
  // Marathon's validation errors contain bare message keys (`error.…`), which need an explanation.
  return explainErrorKeys(phrases.words, maskCredentials(message)) || httpStatus
}

/** The first sentence of a refusal. */
export function briefRefusal(context: OverviewContext, responseOrdinal: number): string {
  return refusalText(context, responseOrdinal).split(/\.(?: |$)|\n/)[0] ?? ''
}

/** The lifeline (lane) on which an action is noted: that of the component which it affects. */
function actionLane(context: OverviewContext, action: ActionBody): LaneId {
  const { framework, agent, task, executor } = action
  if (typeof framework === 'string') return `framework:${framework}`
  if (task !== undefined || executor !== undefined) return 'executors'
  // A crash hits the agent, or a daemon on its host. A drain names an agent too, but is a call to the master.
  if (actsOn(action, 'daemon')) return 'daemons'
  if (agent !== undefined) return actsOn(action, 'agent') ? 'agents' : 'master'
  // An action on a network link stands at the end that is not the master.
  const linkEnd = endpointsOfAction(action).find((end) => end !== 'master')
  return linkEnd === undefined ? 'master' : overviewLaneOf(context, linkEnd)
}

function actionRow(context: RowContext): RowTexts {
  const { phrases, chapter, scan } = context
  const action = chapter.action as ActionBody
  const lane = actionLane(context, action)
  const whyImpossible = whyImpossibleAt(scan.trace, chapter.firstOrdinal)
  if (whyImpossible) {
    const reason = phrases.sentence(phrases.refusal(whyImpossible))
    return { ...rowTexts(phrases, 'impossible', { action: actionText(context) }, [reason]), lane, isTrouble: true }
  }
  // The label depends on later events: it may name the app version that the request goes on to create.
  return { ...performedActionTexts(context, action), lane, isTrouble: isFault(chapter), dependsOnLaterEvents: true }
}

/** Only some actions have their own label, headline (`after.ACTION`) or explanation (`about.ACTION`). */
function performedActionTexts(context: RowContext, action: ActionBody): RowTexts {
  const { phrases, chapter, scan } = context
  const params = actionTextParams(context, action)
  const scheduler = phrases.framework(String(action['framework']))
  const explanation = chapterRemark(context)
  const submittedText = submissionText(context) // "/api × 3, each 2 CPUs, 1 GB", if the action submits an app or job.
  if (submittedText !== null) {
    // The first submission of a run also explains what a scheduler is.
    const introduction = chapter.firstOrdinal === scan.firstSubmitOrdinal && phrases.t('tell.scheduler', { scheduler })
    const brief = submissionText(context, { hasAmounts: false }) ?? submittedText
    return rowTexts(phrases, 'submit', { scheduler, what: submittedText, brief }, [explanation, introduction])
  }
  const isSentToScheduler = targetFrameworkOf(action) !== null
  const defaultHeadline = isSentToScheduler ? phrases.t('head.request.sent', { scheduler }) : phrases.t('after.other')
  const label = actionRowLabel(context)
  // What a scheduler is asked has a label such as "delete /web". A crash or a restart has a headline of its own.
  const request = isSentToScheduler && label && phrases.t('head.do', { scheduler, label })
  const headline =
    phrases.tOrEmpty(`after.${action.do}`, { ...params, count: chapter.subjectsAt(context.cursor).length }) ||
    request ||
    defaultHeadline
  const caption = phrases.caption(headline, explanation)
  if (label) return { label, caption }
  return { label: actionText(context), drawnLabel: drawnActionLabel(context, params) || undefined, caption }
}

function refusalRow(context: RowContext): RowTexts {
  const { phrases, scan, firstEvent } = context
  // The name of an HTTP response is its status.
  const status = scan.trace.nameAt(firstEvent.ordinal)
  const scheduler = phrases.framework(scan.sendingFramework(firstEvent.ordinal))
  const message = briefRefusal(context, firstEvent.ordinal)
  return rowTexts(phrases, 'refusal', { scheduler, status, message }, [refusalText(context, firstEvent.ordinal)])
}

/** What a scheduler wants changes without a request: a batch job is due, a group is rolled back, or it has lost its data. */
function demandRow(context: RowContext): RowTexts {
  const { phrases, chapter, scan, cursor, firstEvent } = context
  const workload = chapter.workload as WorkloadLog
  const scheduler = phrases.framework(workload.framework)
  // The scheduler reports the wanted count a few records later, so we read it at the end of this millisecond, but not
  // beyond the playback position (`cursor`).
  const lastOrdinalOfMs = scan.trace.ordinalAt(scan.timeOf(firstEvent.ordinal))
  const lastOrdinal = Math.min(cursor, lastOrdinalOfMs)
  const counts = countsAt(workload, lastOrdinal)
  const { wanted: count, running, presence } = counts ?? { ...NO_COUNTS, wanted: 1 }
  if (workload.isAppOrBcsProcess && running >= count) {
    const isForgotten = presence === 'gone' && workload.tasks.some((task) => isServing(taskStepAt(task, lastOrdinal)))
    const params = { scheduler, name: phrases.nameOf(workload), count }
    return { ...rowTexts(phrases, isForgotten ? 'forgot' : 'wantsFewer', params), dependsOnLaterEvents: true }
  }
  const arrivedJob = firstEvent.subject
  const what = submissionText(context, { arrivedJob }) ?? `${phrases.nameOf(workload)} × ${count}`
  const brief = submissionText(context, { arrivedJob, hasAmounts: false }) ?? what
  return { ...rowTexts(phrases, 'wants', { scheduler, what, brief }), dependsOnLaterEvents: true }
}
