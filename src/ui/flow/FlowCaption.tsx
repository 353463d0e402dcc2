/** The left column's text in Flow: a selected row, or else the progress and then the result of the user's last action. */
import { explainFlowRow, type FlowResult } from '#derive/flow/explain.ts'
import { narratedRows } from '#derive/flow/narration.ts'
import { firstRecordOf, type FlowSheet, flowSheetOf } from '#derive/flow/sheet.ts'
import type { FlowRow } from '#derive/flow/types.ts'
import type { UserAction } from '#derive/history/types.ts'
import { Phrases } from '#derive/text/phrases.ts'
import type { App } from '#store/app.ts'
import { play } from '#store/playback/example.ts'
import { selectedRowIndex } from '#store/playback/flowMoves.ts'
import { chooseTab } from '#store/session/level.ts'
import { isLive } from '#store/live/live.ts'
import { currentBranch, isAwaitingLink } from '#store/session/session.ts'
import { memo, type ReactNode, useMemo } from 'react'
import captionStyles from '../caption/caption.module.css'
import { ExperimentsAt } from '../caption/Experiments.tsx'
import { ResultView } from '../caption/ResultView.tsx'
import { WhyLink } from '../caption/WhyLink.tsx'
import { WithTerms } from '../caption/WithTerms.tsx'
import { Button } from '../widgets/Button.tsx'
import { useApp, useSession, useWords } from '../widgets/context.ts'
import { useActionMoment } from '../widgets/moment.ts'
import { Unbroken } from '../widgets/Unbroken.tsx'
import { useFlight } from '../widgets/useMoment.ts'
import { labelOf, verdictLines } from './labels.ts'
import styles from './side.module.css'
import { followedAction, ResultSearch } from './followedAction.ts'

/** These rows stay the newest long enough to be read. The others are a part of their action. */
const LASTING_KINDS = /ping|pull|fetch|Unreachable|Disconnected|Removed|abdicates|masterLeads|repeat/
const KEY_LOOKS = ['free', 'offered', 'starting', 'serving', 'dead'] as const

function openInOverview(app: App, ordinal: number, { isResult }: { readonly isResult: boolean }): void {
  app.intents.setPlaying(false)
  chooseTab(app, 0)
  app.playback.selectRow({ ordinal })
  if (isResult) app.intents.select({ kind: 'chapter', ordinal })
}

function Key({ isOpen }: { readonly isOpen: boolean }): ReactNode {
  const { t } = useWords('flow')
  return (
    <details className={styles.key} open={isOpen}>
      <summary>{t('key')}</summary>
      <ul>
        {KEY_LOOKS.map((look) => (
          <li key={look}>
            <i data-look={look} />
            {t(`key.${look}`)}
          </li>
        ))}
      </ul>
      <p>{t('key.time')}</p>
    </details>
  )
}

interface RowTextProps {
  readonly sheet: FlowSheet
  readonly row: FlowRow
  /** The line above the headline. */
  readonly context: string
  readonly listsVerdicts?: boolean
}

const RowText = memo(function RowText({ sheet, row, context, listsVerdicts = false }: RowTextProps): ReactNode {
  const words = useWords()
  const { headline, sentences } = useMemo(
    () => explainFlowRow(sheet.run, words, row, labelOf(sheet.run, words, row, row.stop)),
    [sheet, words, row],
  )
  const verdicts = listsVerdicts ? verdictLines(sheet.run, words, row) : []
  return (
    <>
      <div className={captionStyles.place}>
        <Unbroken text={context} />
      </div>
      <h2>
        <Unbroken text={headline} />
      </h2>
      <p key={headline}>
        <WithTerms text={sentences.join(words.gap)} />
      </p>
      {verdicts.length > 0 ? (
        <ul className={styles.verdicts}>
          {verdicts.map((line, index) => (
            <li key={index}>{line}</li>
          ))}
        </ul>
      ) : null}
    </>
  )
})

/** The row to speak of while an action is under way. `last` is the index of the newest row. */
function rowOfProgress(sheet: FlowSheet, action: UserAction, last: number): FlowRow | undefined {
  const start = sheet.indexOfRecord(action.ordinal)
  const narrated = narratedRows(sheet)
  const told = narrated[0] === start ? narrated : []
  const isTold = (row: FlowRow, index: number): boolean =>
    index === 0 || told.includes(start + index) || (!row.isMinor && LASTING_KINDS.test(row.kind))
  return start < 0 ? undefined : sheet.rows.slice(start, last + 1).findLast(isTold)
}

const ResultText = memo(function ResultText({ result }: FlowResult): ReactNode {
  return <ResultView result={result} earlier={null} link={<WhyLink moment={{ chapter: result.chapter, result }} />} />
})

const ResultControls = memo(function ResultControls({ now, result }: FlowResult): ReactNode {
  const app = useApp()
  const words = useWords('flow')
  const isEmbedded = useSession(({ embed }) => embed)
  return (
    <>
      <div className={styles.links}>
        <small>{words.t('resultAt', { time: new Phrases(words).timestamp(now.at) })}</small>
        <Button variant="link" onClick={() => openInOverview(app, now.ordinal, { isResult: true })}>
          {words.t('inOverview')}
        </Button>
      </div>
      {isEmbedded ? null : <ExperimentsAt moment={now} chapter={result.chapter} result={result} isAtRow={false} />}
    </>
  )
})

function RowControls({ row }: { readonly row: FlowRow }): ReactNode {
  const app = useApp()
  const { t } = useWords('flow')
  return (
    <div className={styles.links}>
      <Button onClick={() => play(app)}>{t('resume')}</Button>
      <Button variant="link" onClick={() => openInOverview(app, firstRecordOf(row), { isResult: false })}>
        {t('inOverview')}
      </Button>
    </div>
  )
}

function useResultOf(atMs: number | undefined, cursor: number): FlowResult | null {
  const { store } = useApp()
  const words = useWords()
  // A live cluster's document grows every second, but its past stays as it is.
  const version = useSession(
    (session) => `${session.workspace} ${session.current} ${isLive(session) || currentBranch(session).epoch}`,
  )
  const search = useMemo(
    () => (version && atMs !== undefined ? new ResultSearch(atMs, words) : null),
    [version, atMs, words],
  )
  return useSession(() => search?.resultAt(store.getState(), Math.min(cursor, store.getState().cursor.ordinal)) ?? null)
}

function Texts(): ReactNode {
  const words = useWords('flow')
  const now = useActionMoment()
  const base = useSession((session) => session.base)
  const sheet = flowSheetOf(now)
  const selected = sheet.rows[useSession(selectedRowIndex)]
  // A row is explained from the moment that it sets off.
  const ordinal = Math.max(now.ordinal, useFlight()?.stop.ordinal ?? -1)
  const last = sheet.indexAt(ordinal)
  const action = followedAction({ ...now, ordinal: sheet.rows[last]?.stop ?? -1 }, base)
  const outcome = useResultOf(action?.atMs, now.ordinal)
  const isNarrating = narratedRows(sheet).includes(last) && sheet.rows[last]?.stop === ordinal
  const isPlaying = useSession(({ playing }) => playing)
  const result = selected || (isNarrating && isPlaying) ? null : outcome
  const row = selected ?? (action && rowOfProgress(sheet, action, last))
  const start = action && sheet.rows[sheet.indexOfRecord(action.ordinal)]
  const time = new Phrases(words).timestamp(row?.fromMs ?? 0)
  const context = selected || !start || start === row ? time : labelOf(sheet.run, words, start, ordinal)
  return (
    <>
      <div className={captionStyles.text} aria-live="polite" aria-atomic>
        {result ? (
          <ResultText {...result} />
        ) : row ? (
          <RowText sheet={sheet} row={row} context={context} listsVerdicts={row === selected} />
        ) : (
          <>
            <h2>{words.t('intro.title')}</h2>
            <p>{words.t('intro.text')}</p>
          </>
        )}
      </div>
      {selected ? <RowControls row={selected} /> : null}
      {result ? <ResultControls {...result} /> : null}
      <Key
        isOpen={!selected && !result && (!action || narratedRows(sheet)[0] === sheet.rows.indexOf(start as FlowRow))}
      />
    </>
  )
}

export function FlowCaption({ className }: { readonly className: string }): ReactNode {
  const { t } = useWords('overview')
  const isRunLoading = useSession((session) => session.opening || isAwaitingLink(session))
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it scrolls, and gets the focus after an action
    <section className={className} aria-label={t('caption')} tabIndex={0} data-caption data-main-focus>
      {isRunLoading ? null : <Texts />}
    </section>
  )
}
