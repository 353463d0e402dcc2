/**
 * Writes the summary of a chapter (an episode of a run) whose action came to nothing: the scheduler refused the
 * request, the request was lost, or the simulator could not perform the action. An ordinal is the index of a trace
 * record, and `cursor` is the ordinal of the playback position. line.ts shows where each field of a summary appears.
 */
import { whyImpossibleAt } from '#model/errors/refusal.ts'
import { conflictingKeys } from '#model/marathon/omittedKeys.ts'
import type { LineContext } from '../context.ts'
import { briefRefusal, refusalText } from '../rows/openingRows.ts'
import { actionText } from './actionText.ts'
import type { ChapterLine } from './line.ts'
import { keptKeysText } from './updateEffects.ts'

/** The action, its HTTP request (both of kind `action`) and any refusal are a chapter's first events. */
const OPENING_EVENT_COUNT = 3

/** Null if the chapter has no action, or nothing has gone wrong with it up to the cursor. */
export function refusedLine(context: LineContext): ChapterLine | null {
  const { phrases, cursor, scan, chapter } = context
  if (!chapter.action) return null
  const events = context.events.slice(0, OPENING_EVENT_COUNT)
  const refusal = events.find(({ kind }) => kind === 'refusal')
  if (refusal) return schedulerRefusalLine(context, refusal.ordinal)
  const whyImpossible = whyImpossibleAt(scan.trace, chapter.firstOrdinal)
  if (whyImpossible) return noEffectLine(context, phrases.refusal(whyImpossible), chapter.firstOrdinal)
  const request = events.find(({ kind, messages }) => kind === 'action' && messages.length > 0)
  if (!request || scan.deliveryAt(request.ordinal, cursor) !== 'lost') return null
  return noEffectLine(context, phrases.t('requestLost'), scan.arrivalOrLoss(request.ordinal))
}

/** `Submit /web: rejected` */
function schedulerRefusalLine(context: LineContext, responseOrdinal: number): ChapterLine {
  const { phrases, chapter } = context
  const scheduler = phrases.framework(String(chapter.action?.['framework']))
  const fullMessage = refusalText(context, responseOrdinal)
  const briefMessage = briefRefusal(context, responseOrdinal)
  const statement = phrases.t('line.refused', { scheduler, message: briefMessage })
  const keptKey = keptKeysText(context, conflictingKeys)
  return {
    ...sharedFields(context, statement, responseOrdinal),
    result: phrases.t('brief.rejected'),
    caption: () => phrases.caption(phrases.t('head.rejected', { scheduler }), phrases.sentence(fullMessage), keptKey),
    // The statement has only the first sentence of the scheduler's message.
    details: () => [fullMessage.slice(briefMessage.length).replace(/^\.?\s*/, ''), keptKey],
  }
}

/** The fields that are the same however the action failed. `ordinal` is the record at which it did. */
function sharedFields(context: LineContext, statement: string, ordinal: number) {
  const { chapter } = context
  const label = actionText(context)
  const isAppSubmission = chapter.kind === 'launch' && chapter.workload?.isAppOrBcsProcess
  return {
    label,
    title: context.phrases.paragraph([label, statement]),
    toMs: context.scan.timeOf(ordinal),
    outcome: 'refused',
    why: () => (isAppSubmission ? 'NotDeployed' : null), // The answer to "Why does the app not run?"
    isTrouble: true,
    isResultTrouble: true,
  } as const
}

/** `agent-1 crashes: no effect` */
function noEffectLine(context: LineContext, reason: string, ordinal: number): ChapterLine {
  const { phrases } = context
  return {
    ...sharedFields(context, phrases.t('line.impossible', { reason }), ordinal),
    result: phrases.t('brief.impossible'),
    caption: () => phrases.caption(phrases.t('head.impossible'), phrases.sentence(reason)),
    details: () => [],
  }
}
