/** Dialog in which the user changes when a message arrives, as a time or as a delay. Both fields stay in sync. */
import type { Words } from '#content/locales/words.ts'
import { runIndex } from '#facts/records/runIndex.ts'
import { recordAt } from '#model/trace/decode.ts'
import { deliveryOf, type Delivery, withDelivery } from '#store/session/delivery.ts'
import { currentBranch } from '#store/session/session.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import type { App } from '#store/app.ts'
import { type ReactNode, useState } from 'react'
import { useApp, useWords } from '../../../widgets/context.ts'
import { DialogFrame, FormDialog } from '../../../widgets/DialogFrame.tsx'
import { TextField } from '../../../widgets/Field.tsx'
import { useFieldsDraft } from '../../../widgets/useDraft.ts'
import { branchNameFromFeatureText } from '../../../acting/branchName.ts'
import { componentName, messageText } from '../../../widgets/names.ts'

/** Name of a message: `Offer, Master to driver of Marathon`. */
function messageNameOf(app: App, words: Words, sentOrdinal: number): string {
  const { trace, scenario } = currentBranch(app.store.getState())
  const record = recordAt(trace, sentOrdinal)
  if (record.type !== 'sent') return ''
  const messageType = runIndex(trace, scenario).messageTypeOf(sentOrdinal)
  // 'figure' selects the short name of a message type, such as `Offer`.
  const message = messageText(words, messageType, 'figure')
  const [from, to] = [componentName(words, record.from), componentName(words, record.to)]
  return words.t('message.name', { message, from, to })
}

/** Reruns the scenario, in a branch, with the new arrival time. If that is refused, shows why and returns false. */
function changeArrivalTime(app: App, words: Words, delivery: Delivery, newArrivalMs: number): boolean {
  const session = app.store.getState()
  const { trace, scenario, document } = currentBranch(session)
  const messageLabel = { key: `message.${runIndex(trace, scenario).messageTypeOf(delivery.sent).figure}` }
  const nameParams = { name: messageLabel, s: words.seconds(newArrivalMs) }
  const branchName = branchNameFromFeatureText(words, 'delivery', 'branch', nameParams)
  // Nothing else differs until the former or the new arrival.
  const differsFromMs = Math.min(newArrivalMs, delivery.arrivesAt ?? Infinity)
  return app.intents.applyAction(withDelivery(document, trace, delivery.sent, newArrivalMs), branchName, {
    fromMs: differsFromMs,
  })
}

/** Converts typed seconds to whole virtual ms; null if the text is not a time. */
function parseSeconds(text: string): number | null {
  const decimal = text.trim().replace(',', '.')
  return /^\d{1,9}(\.\d{1,3})?$/.test(decimal) ? Math.round(Number(decimal) * 1000) : null
}

function ArrivalForm({ delivery, arrivesAt }: { readonly delivery: Delivery; readonly arrivesAt: number }): ReactNode {
  const app = useApp()
  const words = useWords('delivery')
  const { seconds, duration } = words
  const { sentAt, sent: sentOrdinal } = delivery
  // `at`, the arrival time, is typed in seconds; `delay`, the time since sending, in milliseconds.
  const initial = { at: seconds(arrivesAt), delay: String(arrivesAt - sentAt) }
  const { fields: typed, change: setTyped, clear } = useFieldsDraft(`deliver ${sentOrdinal}`, () => initial)
  const setArrival = (at: string): void => {
    const ms = parseSeconds(at)
    setTyped({ at, delay: ms === null || ms < sentAt ? '' : String(ms - sentAt) })
  }
  const setDelay = (delay: string): void => {
    const ms = /^\d{1,9}$/.test(delay.trim()) ? sentAt + Number(delay) : null
    setTyped({ at: ms === null ? '' : seconds(ms), delay })
  }
  const newArrivalMs = parseSeconds(typed.at)
  const isBeforeSending = newArrivalMs !== null && newArrivalMs < sentAt
  const validate = (): string | null => {
    if (newArrivalMs === null) return words.t('number', { s: seconds(arrivesAt) })
    if (isBeforeSending) return words.t('early', { s: seconds(sentAt) })
    return newArrivalMs === arrivesAt ? words.t('same') : null
  }
  const error = validate()
  const submit = (): void => {
    if (newArrivalMs === null || !changeArrivalTime(app, words, delivery, newArrivalMs)) return
    clear()
    closeDialog(app.panels)
  }
  return (
    <FormDialog title={words.t('title')} submitLabel={words.t('do')} canSubmit={error === null} onSubmit={submit}>
      <p className="muted">
        {words.t('message', { name: messageNameOf(app, words, sentOrdinal), s: seconds(sentAt) })}
        {words.gap + words.t('now', { s: seconds(arrivesAt), span: duration(arrivesAt - sentAt) })}
      </p>
      <TextField
        label={words.t('at')}
        value={typed.at}
        onChange={setArrival}
        isInvalid={newArrivalMs === null || isBeforeSending}
        inputMode="decimal"
        data-first
      />
      <TextField label={words.t('delay')} value={typed.delay} onChange={setDelay} inputMode="numeric" />
      <output className="muted">{error ?? words.t('hint')}</output>
    </FormDialog>
  )
}

/** `about`: the ordinal (index) of one of the message's trace records, as text. */
export function DeliverDialog({ about }: { readonly about: string | null }): ReactNode {
  const { store } = useApp()
  const { t } = useWords('delivery')
  // Read once when the dialog opens, as the typed values refer to this message.
  const [delivery] = useState(() => deliveryOf(currentBranch(store.getState()).trace, Number(about ?? -1)))
  if (delivery && delivery.arrivesAt !== null) return <ArrivalForm delivery={delivery} arrivesAt={delivery.arrivesAt} />
  return (
    <DialogFrame title={t('title')} size="small">
      {t(delivery ? 'lost' : 'gone')}
    </DialogFrame>
  )
}
