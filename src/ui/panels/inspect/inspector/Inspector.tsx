/** Details of the selected record, or of the one at the cursor: sentence, reason, states, fields, JSON, source. */
import { INSPECTOR_TEXTS } from '#content/locales/features/inspector.ts'
import type { MessageLook } from '#derive/diagram/messages.ts'
import { currentBranch } from '#store/session/session.ts'
import type { ReactNode } from 'react'
import { CROSS, FILLED, headPath } from '../../../diagram/draw/shapes.ts'
import tones from '../../../diagram/tones.module.css'
import { CommandButton, IconButton } from '../../../widgets/Button.tsx'
import { useApp, useSession, useWords } from '../../../widgets/context.ts'
import { useMoment } from '../../../widgets/moment.ts'
import { componentName } from '../../../widgets/names.ts'
import { CloseButton, type Closing } from '../../../widgets/CloseButton.tsx'
import { ComponentDetails } from './ComponentDetails.tsx'
import { Fields, Json } from './Fields.tsx'
import { inspectedAt, type Inspected } from './inspected.ts'
import styles from './inspector.module.css'
import { ReasonOf } from './Reason.tsx'
import { Receipt } from './Receipt.tsx'
import { sentenceOf, titleOf } from '../../../wording/sentence.ts'
import { States } from './States.tsx'

const TIP = { x: 7, y: 0, ux: 1, uy: 0 }

/** The head of a message's arrow as in the diagram, which shows the kind by its shape and colour. */
function Glyph({ look, lost }: { readonly look: MessageLook; readonly lost: boolean }): ReactNode {
  return (
    <svg className={`${styles.glyph} ${tones[lost ? 'fault' : look.kind]}`} viewBox="-9 -9 18 18" aria-hidden="true">
      <path
        d={lost ? CROSS : headPath(look.glyph, TIP, look.glyph === 'crossed' ? 0.85 : 1)}
        className={!lost && FILLED.has(look.glyph) ? styles.full : styles.hollow}
      />
    </svg>
  )
}

function Head({ found, closes }: { readonly found: Inspected } & Closing): ReactNode {
  const words = useWords(INSPECTOR_TEXTS)
  const { intents } = useApp()
  const { t } = words
  return (
    <header className={styles.head}>
      {found.look ? <Glyph look={found.look} lost={found.lost !== null} /> : null}
      <h2 className={styles.title}>{titleOf({ words, ...found })}</h2>
      <span className={styles.number}>#{found.record.i + 1}</span>
      <span className={styles.space} />
      {found.chosen ? (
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

function Meta({ found }: { readonly found: Inspected }): ReactNode {
  const words = useWords(INSPECTOR_TEXTS)
  const { t, seconds, duration } = words
  const { record, endedAt, lost, standsFor } = found
  const nameOf = (id: string): string => componentName(words, standsFor(id))
  if (record.type !== 'sent') return <p className={styles.meta}>{t('inspector.at', { s: seconds(record.at) })}</p>
  return (
    <p className={styles.meta}>
      <span>{t('inspector.way', { from: nameOf(record.from), to: nameOf(record.to) })}</span>
      <span>{t('inspector.sent', { s: seconds(record.at) })}</span>
      {endedAt === null ? null : (
        <span>{t(lost === null ? 'inspector.arrived' : 'inspector.lostAt', { s: seconds(endedAt) })}</span>
      )}
      {endedAt === null ? null : <span>{duration(endedAt - record.at)}</span>}
      {found.chosen ? (
        <CommandButton id="deliver" variant="bare">
          {t('act.deliver')}
        </CommandButton>
      ) : null}
    </p>
  )
}

function RecordDetails({ found, closes }: { readonly found: Inspected } & Closing): ReactNode {
  const words = useWords()
  return (
    <>
      <Head found={found} closes={closes} />
      <section className={styles.section}>
        <p className={styles.sentence}>{sentenceOf({ words, ...found })}</p>
        <Meta found={found} />
      </section>
      <ReasonOf found={found} />
      <States states={found.states} />
      <Fields body={found.body ?? bodyOf(found)} />
      <Json record={found.record} />
      {found.receipts.map((receipt) => (
        <Receipt key={receipt.source} receipt={receipt} />
      ))}
    </>
  )
}

/** Fields of a record that is not a message. */
function bodyOf({ record }: Inspected): unknown {
  const { i: _i, at: _at, type: _type, cause: _cause, ...rest } = record
  return rest
}

export function Inspector({ closes = false }: Closing): ReactNode {
  const { store } = useApp()
  const { t } = useWords(INSPECTOR_TEXTS)
  const moment = useMoment()
  const selection = useSession((session) => session.selection)
  useSession((session) => currentBranch(session).revision)
  useSession((session) => session.view)
  const session = store.getState()
  const ordinal = Math.min(moment.ordinal, currentBranch(session).trace.count - 1)
  const found = selection?.kind === 'component' ? null : inspectedAt(session, ordinal)
  return (
    <div className={styles.inspector}>
      {selection?.kind === 'component' ? <ComponentDetails id={selection.id} ordinal={ordinal} /> : null}
      {found ? <RecordDetails found={found} closes={closes} /> : null}
      {!found && selection?.kind !== 'component' ? (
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
