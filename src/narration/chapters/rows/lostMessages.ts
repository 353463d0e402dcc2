/** Counts a row's lost messages, and corrects its caption, which assumes that they arrive and that their sender is up. */
import type { Caption } from '../../text/phrases.ts'
import type { OverviewRow } from '../chapter.ts'
import { ordinalsUntil } from '#facts/history/steps.ts'
import { unique } from '#base/collections.ts'
import { type EventKind, isKind } from '../scan/eventKinds.ts'
import type { RowContext } from './rowTexts.ts'

/** Their headlines say what the sender does or what has happened on a host, which holds whether or not that arrives. */
const HEADLINE_OF_SENDER: readonly EventKind[] = [
  'action',
  'offer',
  'accept',
  'decline',
  'launch',
  'status',
  'resend',
  'kill',
  'killAgain',
  'revive',
  'reregister',
  'frameworkError',
]

/** Undefined unless only some of the row's messages are lost. A message that travels in several hops counts once. */
export function partialLossOf({ scan, plan, cursor }: RowContext): OverviewRow['partialLoss'] {
  const messages = unique(plan.events.flatMap((event) => ordinalsUntil(event.messages, cursor)))
  const count = messages.filter((sent) => scan.deliveryAt(sent, cursor) === 'lost').length
  const hasHops =
    plan.events.some(({ update }) => update) ||
    isKind(plan.kind, 'kill', 'killAgain', 'reloadCommand', 'restartCommand')
  const total = hasHops ? new Set(plan.events.map((event) => event.messages[0])).size : messages.length
  return count > 0 && count < total ? { count, total } : undefined
}

/** For messages whose sender has gone down. A headline that reports trouble, such as a failed task, stays. */
export function captionInFlight({ phrases, kind }: RowContext, caption: Caption, isTrouble = false): Caption {
  const what = (['offer', 'accept', 'decline', 'launch', 'status', 'kill'] as const).find((one) => one === kind)
  const headline = isTrouble ? caption.headline : phrases.t(`head.inFlight.${what ?? 'other'}`)
  return { headline, sentences: [phrases.t('tell.inFlight'), ...caption.sentences] }
}

export function captionWithLoss(context: RowContext, caption: Caption, loss: OverviewRow['partialLoss']): Caption {
  const { phrases, kind } = context
  const alreadyTellsOfLoss = isKind(kind, 'lost', 'ping', 'probe', 'readinessProbe')
  if (alreadyTellsOfLoss) return caption
  const sentence = loss ? phrases.t('tell.partlyLost', loss) : phrases.t('tell.neverArrives')
  const headline = isKind(kind, ...HEADLINE_OF_SENDER)
    ? caption.headline
    : phrases.t(loss ? 'head.partlyLost' : 'head.lost')
  // A status update's sentences say how its task ended, or that it is repeated. Others describe the effect of arriving.
  const stillHolds = loss || isKind(kind, 'status', 'resend', 'killAgain', 'frameworkError')
  return { headline, sentences: [sentence, ...(stillHolds ? caption.sentences : [])] }
}
