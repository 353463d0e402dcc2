/** Details of the selected record, or of the row at the cursor: sentence, states, fields, cause, source, JSON. */
import { INSPECTOR_TEXTS } from '#content/locales/features/inspector.ts'
import { LAB_TEXTS } from '#content/locales/features/lab.ts'
import { togglePanel } from '#store/session/sidePanels.ts'
import type { ReactNode } from 'react'
import { CommandButton, IconButton } from '../../../widgets/Button.tsx'
import { useApp, useGrowingBranch, useSession, useWords } from '../../../widgets/context.ts'
import { useThrottledCursor } from '../../../widgets/moment.ts'
import { componentName } from '../../../widgets/names.ts'
import { ComponentDetails } from './ComponentDetails.tsx'
import { Fields, Json } from './Fields.tsx'
import { inspectRecord, type InspectedRecord, type RecordWithType } from './inspected.ts'
import styles from './inspector.module.css'
import { ReasonOf } from './Reason.tsx'
import { Receipt } from './Receipt.tsx'
import { recordSentence, recordTitle } from '../../../wording/sentence.ts'
import { States } from './States.tsx'

function Meta({ inspected }: { readonly inspected: InspectedRecord }): ReactNode {
  const words = useWords(INSPECTOR_TEXTS)
  const { t, seconds, duration } = words
  const { record, endedAt, lost, droppedByMs, standsFor } = inspected
  const nameOf = (id: string): string => componentName(words, standsFor(id))
  if (record.type !== 'sent') return <p className={styles.meta}>{t('inspector.at', { s: seconds(record.at) })}</p>
  return (
    <p className={styles.meta}>
      <code className={styles.name}>{record.name}</code>
      <span>{t('inspector.sent', { from: nameOf(record.from), to: nameOf(record.to), s: seconds(record.at) })}</span>
      {endedAt === null || lost !== null ? null : (
        <span>{t('inspector.arrived', { s: seconds(endedAt), span: duration(endedAt - record.at) })}</span>
      )}
      {endedAt === null || lost === null ? null : (
        <b className={styles.lost}>
          {t(droppedByMs === null ? 'inspector.lostAt' : 'inspector.dropped', { s: seconds(droppedByMs ?? endedAt) })}
        </b>
      )}
      {inspected.isSelected ? (
        <CommandButton id="deliver" variant="link">
          {t('act.deliver')}
        </CommandButton>
      ) : null}
    </p>
  )
}

/** Buttons that select related records. */
function Related({
  title,
  records,
  shown,
}: {
  title: string
  records: readonly RecordWithType[]
  shown: number
}): ReactNode {
  const words = useWords(INSPECTOR_TEXTS)
  const { intents } = useApp()
  if (records.length === 0) return null
  const nameOf = ({ record, messageType }: RecordWithType): string => {
    const message = recordTitle({ words, record, messageType, body: null })
    if (record.type !== 'sent') return message
    const [from, to] = [componentName(words, record.from), componentName(words, record.to)]
    return words.t('message.name', { message, from, to })
  }
  return (
    <section className={styles.section}>
      <h3 className="subheading">{title}</h3>
      {records.map((one) => (
        <button
          key={one.record.i}
          type="button"
          className={styles.link}
          aria-current={one.record.i === shown || undefined}
          onClick={() => intents.select({ kind: 'record', ordinal: one.record.i })}
        >
          {nameOf(one)}
        </button>
      ))}
    </section>
  )
}

function RecordDetails({ inspected }: { readonly inspected: InspectedRecord }): ReactNode {
  const words = useWords(INSPECTOR_TEXTS)
  const shown = inspected.record.i
  return (
    <>
      <section className={styles.section}>
        <Meta inspected={inspected} />
        <p className={styles.sentence}>{recordSentence({ words, ...inspected })}</p>
      </section>
      <ReasonOf inspected={inspected} />
      <States states={inspected.states} />
      <Fields body={inspected.body ?? bodyOf(inspected)} />
      <Related title={words.t('inspector.cause')} records={inspected.cause ? [inspected.cause] : []} shown={shown} />
      <Related title={words.t('inspector.row')} records={inspected.siblings} shown={shown} />
      {inspected.receipts.map((receipt) => (
        <Receipt key={receipt.source} receipt={receipt} />
      ))}
      <Json record={inspected.record} />
    </>
  )
}

/** Fields of a record that is not a message. */
function bodyOf({ record }: InspectedRecord): unknown {
  const { i: _i, at: _at, type: _type, cause: _cause, ...rest } = record
  return rest
}

/** `closes`: whether the panel has a close button. As a tab of a phone's sheet it has none. */
export function Inspector({ closes = false }: { readonly closes?: boolean }): ReactNode {
  const app = useApp()
  const words = useWords(INSPECTOR_TEXTS)
  const { t } = words
  const closeLabel = useWords(LAB_TEXTS).t('close', { name: t('command.inspector') })
  const ordinal = Math.min(useThrottledCursor().ordinal, useGrowingBranch().trace.count - 1)
  const selection = useSession((session) => session.selection)
  useSession((session) => session.view) // Only to render again when the view's options change.
  if (selection?.kind === 'component') return <ComponentDetails id={selection.id} ordinal={ordinal} />
  const inspected = inspectRecord(app.store.getState(), words, ordinal)
  return (
    <div className={styles.inspector}>
      <header className={styles.head}>
        <h2>{inspected ? recordTitle({ words, ...inspected }) : t('inspector.title')}</h2>
        {inspected ? <small>#{inspected.record.i + 1}</small> : null}
        {inspected?.isSelected ? (
          <>
            <CommandButton id="cause" icon="left" />
            <CommandButton id="effect" icon="right" />
            <IconButton icon="cross" label={t('inspector.unselect')} onClick={() => app.intents.select(null)} />
          </>
        ) : (
          closes && <IconButton icon="cross" label={closeLabel} onClick={() => togglePanel(app, 'inspector')} />
        )}
      </header>
      {inspected ? <RecordDetails inspected={inspected} /> : <p className={styles.section}>{t('inspector.empty')}</p>}
    </div>
  )
}
