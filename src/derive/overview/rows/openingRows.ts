/**
 * Writes the texts for the rows that open the sequence diagram of an Overview chapter: an action, its refusal, or a
 * scheduler's own demand for tasks. `topic` is the chapter's app or job. A row without an arrow stands on a lifeline
 * (`lane`). An ordinal is the index of a trace record.
 *
 * Text keys begin with their place: `row.` is the label, `head.` the caption's headline and `tell.` a sentence under
 * it. Some actions have their own headline, `after.ACTION`, and sentence, `about.ACTION`.
 */
import { explainErrorKeys } from '#content/locales/jsonErrorText.ts'
import { actsOn } from '#model/actions/traits.ts'
import { refusalAt } from '#model/errors/refusal.ts'
import { baseComponentOf } from '#model/roles.ts'
import { maskCredentials } from '#model/secrets/mask.ts'
import { errorsOf } from '../../why/rejectedSubmission.ts'
import type { LaneId } from '../chapter.ts'
import type { OverviewContext } from '../context.ts'
import { instanceCountsAt } from '../facts.ts'
import { actionTextParams } from '../lines/actionParams.ts'
import { actionRowText, actionText, submissionText } from '../lines/actionText.ts'
import { endpointsOfAction, isFault } from '../scan/actions.ts'
import type { OpeningEventKind } from '../scan/eventKinds.ts'
import type { ActionBody, Topic } from '../scan/types.ts'
import { overviewLaneOf } from './arrows.ts'
import type { RowContext, RowDescribers, RowTexts } from './rowTexts.ts'

function actionLane(context: OverviewContext, action: ActionBody): LaneId {
  const { framework, agent, task, executor } = action
  if (typeof framework === 'string') return `framework:${framework}`
  if (task !== undefined || executor !== undefined) return 'executors'
  if (agent !== undefined) return actsOn(action, 'agent', 'daemon') ? 'agents' : 'master'
  const end = endpointsOfAction(action).find((one) => one !== 'master')
  return end === undefined ? 'master' : overviewLaneOf(context, end)
}

function actionRow(context: RowContext): RowTexts {
  const { phrases, chapter, scan } = context
  const action = chapter.action as ActionBody
  const text = actionText(context, chapter)
  const lane = actionLane(context, action)
  const refusal = refusalAt(scan.trace, chapter.firstOrdinal)
  if (refusal) {
    const reason = phrases.refusal(refusal)
    const caption = phrases.caption(phrases.t('head.impossible'), phrases.sentence(reason))
    return { label: phrases.t('row.impossible', { action: text }), caption, lane, isTrouble: true }
  }
  const params = actionTextParams(context, chapter, action)
  const scheduler = phrases.framework(String(action['framework']))
  const explanation = phrases.tOrEmpty(`about.${action.do}`, params)
  // The label may name the app version that the request goes on to create.
  const shared = { lane, isTrouble: isFault(chapter), dependsOnLaterEvents: true }
  const what = submissionText(context, chapter)
  if (what !== null) {
    // The first submission of a run also explains what a scheduler is.
    const introduction = chapter.firstOrdinal === scan.firstSubmit && phrases.t('tell.scheduler', { scheduler })
    const caption = phrases.caption(phrases.t('head.submit', { scheduler, what }), explanation, introduction)
    return { ...shared, label: phrases.t('row.submit', { what }), caption }
  }
  const isSentToScheduler = typeof action['framework'] === 'string'
  const defaultHeadline = phrases.t(isSentToScheduler ? 'head.request.sent' : 'after.other', { scheduler })
  const caption = phrases.caption(phrases.tOrEmpty(`after.${action.do}`, params) || defaultHeadline, explanation)
  return { ...shared, label: actionRowText(context, chapter) || text, caption }
}

/** The message of a refusal, or its list of errors, or else its HTTP status. */
export function refusalText({ scan, phrases }: OverviewContext, responseOrdinal: number): string {
  return (
    explainErrorKeys(phrases.words, maskCredentials(errorsOf(scan.trace, responseOrdinal).message)) ||
    scan.trace.nameAt(responseOrdinal)
  )
}

/** The first sentence of a refusal. */
export function briefRefusal(context: OverviewContext, responseOrdinal: number): string {
  return refusalText(context, responseOrdinal).split(/\.(?: |$)|\n/)[0] ?? ''
}

function refusalRow(context: RowContext): RowTexts {
  const { phrases, scan, firstEvent } = context
  // The name of an HTTP response is its status.
  const status = scan.trace.nameAt(firstEvent.ordinal)
  const headline = phrases.t('head.refusal', {
    scheduler: phrases.framework(baseComponentOf(scan.trace.fromAt(firstEvent.ordinal))),
    status,
  })
  const label = phrases.t('row.refusal', { status, message: briefRefusal(context, firstEvent.ordinal) })
  return { label, caption: phrases.caption(headline, refusalText(context, firstEvent.ordinal)), isTrouble: true }
}

/** A scheduler wants to launch tasks without a request, as for a batch job that is due. */
function demandRow(context: RowContext): RowTexts {
  const { phrases, chapter, scan, cursor, firstEvent } = context
  const topic = chapter.topic as Topic
  const scheduler = phrases.framework(topic.framework)
  // The scheduler reports the wanted count a few records later, within the same millisecond.
  const endOfInstant = scan.trace.ordinalAt(scan.timeOf(firstEvent.ordinal))
  const count = instanceCountsAt(topic, Math.min(cursor, endOfInstant))?.wanted ?? 1
  const what = submissionText(context, chapter) ?? `${topic.id} × ${count}`
  const label = phrases.t('row.wants', { scheduler, what })
  return {
    label,
    caption: phrases.caption(phrases.t('head.wants', { scheduler }), phrases.t('tell.wants')),
    dependsOnLaterEvents: true,
    lane: `framework:${topic.framework}`,
  }
}

function runsAgainRow({ phrases, chapter }: RowContext): RowTexts {
  const topic = chapter.topic as Topic
  const label = phrases.t('row.runsAgain', { name: phrases.topicName(topic) })
  return {
    label,
    caption: phrases.caption(phrases.t('head.runsAgain', { name: phrases.topicName(topic) })),
    lane: `framework:${topic.framework}`,
  }
}

export const OPENING_ROWS: RowDescribers<OpeningEventKind> = {
  action: actionRow,
  refusal: refusalRow,
  wants: demandRow,
  runsAgain: runsAgainRow,
}
