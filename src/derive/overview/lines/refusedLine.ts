/**
 * Writes the summary of an Overview chapter whose action came to nothing: the scheduler rejected the request, the
 * request was lost, or the simulator could not perform the action. An ordinal is the index of a trace record, and
 * `cursor` is the ordinal of the playback position.
 */
import { refusalAt } from '#model/errors/refusal.ts'
import { eventsUntil, isAppOrProcess, type OverviewContext } from '../context.ts'
import { briefRefusal, refusalText } from '../rows/openingRows.ts'
import type { ChapterLog } from '../scan/types.ts'
import { actionText } from './actionText.ts'
import type { ChapterLine } from './line.ts'

/** The action, its HTTP request and the refusal are the first events of a chapter. */
const OPENING_EVENT_COUNT = 3

function sharedFields(context: OverviewContext, chapter: ChapterLog, statement: string, ordinal: number) {
  const label = actionText(context, chapter)
  const isAppSubmission = chapter.kind === 'launch' && chapter.topic && isAppOrProcess(chapter.topic)
  return {
    label,
    title: context.phrases.paragraph([label, statement]),
    toMs: context.scan.timeOf(ordinal),
    outcome: 'refused',
    why: () => (isAppSubmission ? 'NotDeployed' : null),
    isTrouble: true,
    isResultTrouble: true,
  } as const
}

/** `Submit /web: rejected` */
function rejectedLine(context: OverviewContext, chapter: ChapterLog, responseOrdinal: number): ChapterLine {
  const { phrases } = context
  const scheduler = phrases.framework(String(chapter.action?.['framework']))
  const fullMessage = refusalText(context, responseOrdinal)
  const statement = phrases.t('line.refused', { scheduler, message: briefRefusal(context, responseOrdinal) })
  return {
    ...sharedFields(context, chapter, statement, responseOrdinal),
    result: phrases.t('brief.rejected'),
    caption: () => phrases.caption(phrases.t('head.rejected', { scheduler }), phrases.sentence(fullMessage)),
    details: () => (statement.includes(fullMessage) ? [] : [fullMessage]),
  }
}

/** `agent-1 crashes: no effect` */
function noEffectLine(context: OverviewContext, chapter: ChapterLog, reason: string, ordinal: number): ChapterLine {
  const { phrases } = context
  return {
    ...sharedFields(context, chapter, phrases.t('line.impossible', { reason }), ordinal),
    result: phrases.t('brief.impossible'),
    caption: () => phrases.caption(phrases.t('head.impossible'), phrases.sentence(reason)),
    details: () => [],
  }
}

/** Null if the chapter has no action, or nothing has gone wrong with it up to the cursor. */
export function refusedLine(context: OverviewContext, chapter: ChapterLog): ChapterLine | null {
  const { phrases, cursor, scan } = context
  if (!chapter.action) return null
  const events = eventsUntil(chapter.events.slice(0, OPENING_EVENT_COUNT), cursor)
  const rejection = events.find(({ kind }) => kind === 'refusal')
  if (rejection) return rejectedLine(context, chapter, rejection.ordinal)
  const whyImpossible = refusalAt(scan.trace, chapter.firstOrdinal)
  if (whyImpossible) return noEffectLine(context, chapter, phrases.refusal(whyImpossible), chapter.firstOrdinal)
  const request = events.find(({ kind, messages }) => kind === 'action' && messages.length > 0)
  if (!request || scan.deliveryAt(request.ordinal, cursor) !== 'lost') return null
  return noEffectLine(context, chapter, phrases.t('requestLost'), scan.arrivalOrLoss(request.ordinal))
}
