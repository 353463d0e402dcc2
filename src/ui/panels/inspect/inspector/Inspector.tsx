/** Details of the selected record, or of the row at the cursor: sentence, states, fields, cause, source, JSON. */
import { INSPECTOR_TEXTS } from '#content/locales/features/inspector.ts'
import { currentBranch } from '#store/session/session.ts'
import type { ReactNode } from 'react'
import { CommandButton, IconButton } from '../../../widgets/Button.tsx'
import { useApp, useSession, useWords } from '../../../widgets/context.ts'
import { useThrottledCursor } from '../../../widgets/moment.ts'
import { componentName } from '../../../widgets/names.ts'
import { CloseButton, type Closing } from '../../../widgets/CloseButton.tsx'
import { ComponentDetails } from './ComponentDetails.tsx'
import { Fields, Json } from './Fields.tsx'
import { inspectRecord, type InspectedRecord, type RecordWithType } from './inspected.ts'
import styles from './inspector.module.css'
import { ReasonOf } from './Reason.tsx'
import { Receipt } from './Receipt.tsx'
import { recordSentence, recordTitle } from '../../../wording/sentence.ts'
import { States } from './States.tsx'

function Head({ inspected, closes }: { readonly inspected: InspectedRecord } & Closing): ReactNode {
  const words = useWords(INSPECTOR_TEXTS)
  const { intents } = useApp()
  const { t } = words
  return (
    <header className={styles.head}>
      <h2 className={styles.title}>{recordTitle({ words, ...inspected })}</h2>
      <span className={styles.number}>#{inspected.record.i + 1}</span>
      <span className={styles.space} />
      {inspected.isSelected ? (
        <>
          <CommandButton id="cause" icon="left" />
          <CommandButton id="effect" icon="right" />
          <IconButton icon="cross" label={t('inspector.unselect')} onClick={() => intents.select(null)} />
        </>
      ) : closes ? (
        <CloseButton panel="inspector" />
      ) : null}
    </header>
  )
}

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
        <CommandButton id="deliver" variant="bare">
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
      <h3 className={styles.sub}>{title}</h3>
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

function RecordDetails({ inspected, closes }: { readonly inspected: InspectedRecord } & Closing): ReactNode {
  const words = useWords(INSPECTOR_TEXTS)
  const shown = inspected.record.i
  return (
    <>
      <Head inspected={inspected} closes={closes} />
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

export function Inspector({ closes = false }: Closing): ReactNode {
  const { store } = useApp()
  const words = useWords()
  const { t } = useWords(INSPECTOR_TEXTS)
  const moment = useThrottledCursor()
  const selection = useSession((session) => session.selection)
  useSession((session) => currentBranch(session).revision)
  useSession((session) => session.view)
  const session = store.getState()
  const ordinal = Math.min(moment.ordinal, currentBranch(session).trace.count - 1)
  const inspected = selection?.kind === 'component' ? null : inspectRecord(session, words, ordinal)
  return (
    <div className={styles.inspector}>
      {selection?.kind === 'component' ? <ComponentDetails id={selection.id} ordinal={ordinal} /> : null}
      {inspected ? <RecordDetails inspected={inspected} closes={closes} /> : null}
      {!inspected && selection?.kind !== 'component' ? (
        <section className={styles.section}>
          <div className={styles.sub}>
            <h2 className={styles.title}>{t('inspector.title')}</h2>
            <span className={styles.space} />
            {closes ? <CloseButton panel="inspector" /> : null}
          </div>
          <p className={styles.sentence}>{t('inspector.empty')}</p>
        </section>
      ) : null}
    </div>
  )
}
