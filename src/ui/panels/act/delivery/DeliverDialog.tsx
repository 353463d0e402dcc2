/** Dialog in which the user changes when a message arrives, as a time or as a delay. Both fields stay in sync. */
import { DELIVERY_TEXTS } from '#content/locales/features/delivery.ts'
import { deliveryOf, type Delivery } from '#store/session/delivery.ts'
import { currentBranch } from '#store/session/session.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { type ReactNode, useState } from 'react'
import { useApp, useWords } from '../../../widgets/context.ts'
import { DialogFrame, FormDialog } from '../../../widgets/DialogFrame.tsx'
import { TextField } from '../../../widgets/Field.tsx'
import { useFieldsDraft } from '../../../widgets/useDraft.ts'
import { changeArrivalTime, messageNameOf } from './deliver.ts'

/** Converts typed seconds to whole virtual ms; null if the text is not a time. */
function parseSeconds(text: string): number | null {
  const plain = text.trim().replace(',', '.')
  return /^\d{1,9}(\.\d{1,3})?$/.test(plain) ? Math.round(Number(plain) * 1000) : null
}

function useArrivalFields(sent: number, sentAt: number, first: number) {
  const { seconds } = useWords()
  const draft = useFieldsDraft(`deliver ${sent}`, () => ({ at: seconds(first), delay: String(first - sentAt) }))
  const { fields: typed, change: setTyped, clear } = draft
  const setAt = (at: string): void => {
    const ms = parseSeconds(at)
    setTyped({ at, delay: ms === null || ms < sentAt ? '' : String(ms - sentAt) })
  }
  const setDelay = (delay: string): void => {
    const ms = /^\d{1,9}$/.test(delay.trim()) ? sentAt + Number(delay) : null
    setTyped({ at: ms === null ? '' : seconds(ms), delay })
  }
  return { typed, setAt, setDelay, clear, deliverMs: parseSeconds(typed.at) }
}

function ArrivalForm({ delivery, arrivesAt }: { readonly delivery: Delivery; readonly arrivesAt: number }): ReactNode {
  const app = useApp()
  const words = useWords(DELIVERY_TEXTS)
  const { seconds, duration } = words
  const { sentAt, sent } = delivery
  const { typed, setAt, setDelay, clear, deliverMs } = useArrivalFields(sent, sentAt, arrivesAt)
  const early = deliverMs !== null && deliverMs < sentAt
  const validate = (): string | null => {
    if (deliverMs === null) return words.t('number', { s: seconds(arrivesAt) })
    if (early) return words.t('early', { s: seconds(sentAt) })
    return deliverMs === arrivesAt ? words.t('same') : null
  }
  const error = validate()
  const send = (): void => {
    if (deliverMs === null || !changeArrivalTime(app, words, delivery, deliverMs)) return
    clear()
    closeDialog(app.panels)
  }
  return (
    <FormDialog title={words.t('title')} submitLabel={words.t('do')} canSubmit={error === null} onSubmit={send}>
      <p className="muted">
        {words.t('message', { name: messageNameOf(app, words, sent), s: seconds(sentAt) })}
        {words.gap + words.t('now', { s: seconds(arrivesAt), span: duration(arrivesAt - sentAt) })}
      </p>
      <TextField
        label={words.t('at')}
        value={typed.at}
        onChange={setAt}
        isInvalid={deliverMs === null || early}
        inputMode="decimal"
        data-first
      />
      <TextField label={words.t('delay')} value={typed.delay} onChange={setDelay} inputMode="numeric" />
      <output className="muted">{error ?? words.t('hint')}</output>
    </FormDialog>
  )
}

/** `about`: the ordinal of a record of the message. */
export function DeliverDialog({ about }: { readonly about: string | null }): ReactNode {
  const { store } = useApp()
  const { t } = useWords(DELIVERY_TEXTS)
  // Read once when the dialog opens, as the typed values refer to this message.
  const [delivery] = useState(() => deliveryOf(currentBranch(store.getState()).trace, Number(about ?? -1)))
  if (delivery && delivery.arrivesAt !== null) return <ArrivalForm delivery={delivery} arrivesAt={delivery.arrivesAt} />
  return (
    <DialogFrame title={t('title')} size="small">
      {t(delivery ? 'lost' : 'gone')}
    </DialogFrame>
  )
}
