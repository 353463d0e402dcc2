/** Changes the arrival time of a message, and names the action. */
import type { Words } from '#content/locales/words.ts'
import { DELIVERY_TEXTS } from '#content/locales/features/delivery.ts'
import { runIndex } from '#derive/diagram/runIndex.ts'
import { recordAt } from '#model/trace/decode.ts'
import type { App } from '#store/app.ts'
import { deliverAt, withDelivery, type Delivery } from '#store/session/delivery.ts'
import { currentBranch } from '#store/session/session.ts'
import { branchNameFromFeatureText } from '../../../acting/branchName.ts'
import { componentName, messageText } from '../../../widgets/names.ts'

/** Name of a message: `Offer, Master to driver of Marathon`. */
export function messageNameOf(app: App, words: Words, sent: number): string {
  const { trace, scenario } = currentBranch(app.store.getState())
  const record = recordAt(trace, sent)
  if (record.type !== 'sent') return ''
  const message = messageText(words, runIndex(trace, scenario).messageTypeOf(sent), 'figure')
  const [from, to] = [componentName(words, record.from), componentName(words, record.to)]
  return words.t('message.name', { message, from, to })
}

/** Performs the action. Returns false if the scenario refuses it; a notice then shows the reason. */
export function changeArrivalTime(app: App, words: Words, delivery: Delivery, deliverMs: number): boolean {
  const session = app.store.getState()
  const action = deliverAt(delivery, deliverMs, session.cursor.at)
  const { trace, scenario } = currentBranch(session)
  const message = { key: `message.${runIndex(trace, scenario).messageTypeOf(delivery.sent).figure}` }
  const name = branchNameFromFeatureText(words, DELIVERY_TEXTS, 'branch', {
    name: message,
    s: words.seconds(deliverMs),
  })
  const document = withDelivery(currentBranch(session).document, action)
  const issues = app.intents.editFrom(document, action.atMs ?? 0, name)
  if (issues.length === 0) return true
  app.intents.notify({ key: 'notice.refused', params: {}, tone: 'error', details: issues })
  return false
}
