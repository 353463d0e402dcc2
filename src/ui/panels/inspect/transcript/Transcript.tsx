/**
 * The run as a table with a row for each event, in which the selection and the cursor are highlighted. Usable by
 * pointer and keyboard.
 */
import { INSPECTOR_TEXTS } from '#content/locales/features/inspector.ts'
import {
  visibleRowWindow,
  scrollOffsetForRow,
  transcriptOf,
  type Transcript as Table,
} from '#derive/panels/transcript.ts'
import { sentRecordOrSelf } from '#store/playback/causeAndEffect.ts'
import { type KeyboardEvent, type ReactNode, type RefObject, useCallback, useEffect, useRef, useState } from 'react'
import { useApp, useGrowingBranch, useSession, useWords } from '../../../widgets/context.ts'
import { useThrottledCursor } from '../../../widgets/moment.ts'
import { useSize } from '../../../widgets/useSize.ts'
import { CopyRun } from './CopyRun.tsx'
import { COLUMNS } from './cells.ts'
import { Row, ROW_PX } from './Row.tsx'
import styles from './transcript.module.css'

/** Number of rows that Page Up and Page Down move by. */
const PAGE = 10

/** Scrolls to the active row (the selected one, else the cursor's) when it changes. */
function useScrolledTo(list: RefObject<HTMLDivElement | null>, activeRow: number, count: number): void {
  const shown = useRef(-1)
  useEffect(() => {
    const element = list.current
    if (!element || activeRow === shown.current) return
    shown.current = activeRow
    element.scrollTo({
      top: scrollOffsetForRow(activeRow, count, ROW_PX, element.clientHeight - ROW_PX, element.scrollTop),
    })
  }, [list, activeRow, count])
}

/** Indices of the selected row and of the cursor's row; -1 if there is none. */
function useRows(): { readonly table: Table; readonly selected: number; readonly now: number } {
  const moment = useThrottledCursor()
  const { trace, scenario } = useGrowingBranch()
  const view = useSession((session) => session.view)
  const selection = useSession((session) => session.selection)
  const table = transcriptOf(trace, scenario, view)
  const chosen = selection?.kind === 'record' && selection.ordinal < trace.count ? selection.ordinal : -1
  return {
    table,
    selected: chosen < 0 ? -1 : table.rowAt(sentRecordOrSelf(trace, chosen)),
    now: table.rowAt(moment.ordinal),
  }
}

const MOVES: Readonly<Record<string, (row: number, count: number) => number>> = {
  ArrowDown: (row) => row + 1,
  ArrowUp: (row) => row - 1,
  PageDown: (row) => row + PAGE,
  PageUp: (row) => row - PAGE,
  Home: () => 0,
  End: (_, count) => count - 1,
}

/** Keyboard navigation: arrows, Home, End and page keys select a row and focus it; Enter moves the cursor there. */
function useKeys(table: Table, activeRow: number) {
  const { intents, playback } = useApp()
  const wantsFocus = useRef(false)
  const onKeyDown = (event: KeyboardEvent): void => {
    const move = MOVES[event.key]
    if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return
    if ((!move && event.key !== 'Enter') || table.length === 0) return
    event.preventDefault()
    event.stopPropagation()
    if (move) {
      wantsFocus.current = true
      const to = Math.min(table.length - 1, Math.max(0, move(activeRow, table.length)))
      intents.select({ kind: 'record', ordinal: table.ordinals.at(to) })
    } else if (activeRow >= 0) playback.jumpToRecord(table.ordinals.at(activeRow))
  }
  /** Whether the row was reached by keyboard; true only once for each key press. */
  const takesFocus = useCallback((): boolean => {
    const was = wantsFocus.current
    wantsFocus.current = false
    return was
  }, [])
  return { onKeyDown, takesFocus }
}

export function Transcript(): ReactNode {
  const { t } = useWords(INSPECTOR_TEXTS)
  const list = useRef<HTMLDivElement>(null)
  const { table, selected, now } = useRows()
  const count = table.length
  const activeRow = Math.max(0, selected >= 0 ? selected : now)
  useScrolledTo(list, activeRow, count)
  const [scrollPx, setScrollPx] = useState(0)
  // The head takes one row.
  const viewPx = Math.max(0, useSize(list).height - ROW_PX)
  const { onKeyDown, takesFocus } = useKeys(table, activeRow)
  const shown = visibleRowWindow(count, ROW_PX, viewPx, scrollPx)
  return (
    <div className={styles.transcript}>
      <CopyRun table={table} />
      <div ref={list} className={styles.list} onScroll={({ currentTarget }) => setScrollPx(currentTarget.scrollTop)}>
        <table className={styles.table} aria-label={t('transcript.title')} aria-rowcount={count + 1}>
          <thead className={styles.heads}>
            <tr className={styles.row} aria-rowindex={1}>
              {COLUMNS.map((column) => (
                <th key={column} scope="col" data-column={column}>
                  {t(`transcript.${column}`)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody className={styles.space} style={{ height: shown.height }}>
            {Array.from({ length: shown.end - shown.first }, (_, i) => shown.first + i).map((k, i) => (
              <Row
                key={k}
                table={table}
                k={k}
                top={shown.top + i * ROW_PX}
                selected={k === selected}
                now={k === now}
                stop={k === activeRow || (i === 0 && (activeRow < shown.first || activeRow >= shown.end))}
                takesFocus={k === activeRow ? takesFocus : null}
                onKeyDown={onKeyDown}
              />
            ))}
          </tbody>
        </table>
      </div>
      {count === 0 ? <p className={styles.empty}>{t('transcript.empty')}</p> : null}
    </div>
  )
}
