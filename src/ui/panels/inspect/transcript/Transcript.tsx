/**
 * The run as a table with a row for each event. A row stands for a record of the trace, whose index is its `ordinal`.
 * The selected row and the row at the playback cursor are highlighted. Only the rows in view are rendered.
 */
import { clamp } from '#base/clamp.ts'
import { transcriptOf, type Transcript as Table } from '#views/panels/transcript.ts'
import { visibleRowWindow, scrollPositionForRow } from '#views/panels/virtualScroll.ts'
import { showDetails } from '#store/session/sidePanels.ts'
import { range } from 'd3'
import { type KeyboardEvent, type ReactNode, type RefObject, useEffect, useRef, useState } from 'react'
import { useApp, useGrowingBranch, useSession, useWords } from '../../../widgets/context.ts'
import { useShownCursor } from '../../../widgets/moment.ts'
import { useSize } from '../../../widgets/useSize.ts'
import { CopyRun } from './CopyRun.tsx'
import { COLUMNS, cellsOf } from './cells.ts'
import styles from './transcript.module.css'

const ROW_PX = 28
const HEAD_PX = ROW_PX

interface RowProps {
  readonly table: Table
  readonly index: number
  readonly topPx: number
  readonly isSelected: boolean
  readonly isAtCursor: boolean
  readonly isTabStop: boolean
  readonly onKeyDown: (event: KeyboardEvent) => void
}

/** The event number's button covers the row: a click selects the record, a double click moves the cursor there. */
function Row({ table, index, topPx, isSelected, isAtCursor, isTabStop, onKeyDown }: RowProps): ReactNode {
  const { intents, playback } = useApp()
  const words = useWords()
  const ordinal = table.ordinals.at(index)
  const { isLost, why, ...cells } = cellsOf(words, table, index)
  const description = cells.from === '' ? cells.message : words.t('message.name', cells)
  return (
    <tr
      className={styles.row}
      style={{ transform: `translateY(${topPx}px)` }}
      aria-rowindex={index + 2} // Counts from 1, and the head is row 1.
      aria-current={isAtCursor ? 'step' : undefined}
      data-selected={isSelected || undefined}
      data-lost={isLost || undefined}
    >
      {COLUMNS.map((column) => (
        <td key={column} data-column={column}>
          {column === 'event' ? (
            <button
              type="button"
              className={styles.press}
              tabIndex={isTabStop ? 0 : -1}
              aria-pressed={isSelected}
              title={why || undefined}
              aria-label={`${cells.event}: ${cells.time}, ${description}`}
              onClick={() => showDetails({ intents }, { ordinal })}
              onDoubleClick={() => playback.jumpToRecord(ordinal)}
              onKeyDown={onKeyDown}
            >
              {cells.event}
            </button>
          ) : (
            cells[column]
          )}
        </td>
      ))}
    </tr>
  )
}

/** Scrolls to the active row (the selected one, else the cursor's) when it changes. */
function useScrollToActiveRow(list: RefObject<HTMLDivElement | null>, activeRow: number, rowCount: number): void {
  const scrolledRow = useRef(-1)
  useEffect(() => {
    const element = list.current
    if (!element || activeRow === scrolledRow.current) return
    scrolledRow.current = activeRow
    const top = scrollPositionForRow(activeRow, rowCount, ROW_PX, element.clientHeight - HEAD_PX, element.scrollTop)
    element.scrollTo({ top })
  }, [list, activeRow, rowCount])
}

/** The number of rows by which each key moves. */
const ROWS_BY_KEY = { ArrowDown: 1, ArrowUp: -1, PageDown: 10, PageUp: -10, End: Infinity, Home: -Infinity }

/** Keyboard navigation: arrows, Home, End and page keys select a row and focus it; Enter moves the cursor there. */
function useKeyboardNavigation(list: RefObject<HTMLDivElement | null>, table: Table, activeRow: number) {
  const { intents, playback } = useApp()
  const wantsFocus = useRef(false)
  // The selected row may only exist in a later render, after scrolling, so look for it after every render.
  useEffect(() => {
    const button = wantsFocus.current && list.current?.querySelector<HTMLElement>('[data-selected] button')
    if (!button) return
    wantsFocus.current = false
    button.focus({ preventScroll: true })
  })
  return (event: KeyboardEvent): void => {
    const rowDelta: number | undefined = ROWS_BY_KEY[event.key as keyof typeof ROWS_BY_KEY]
    if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return
    if ((!rowDelta && event.key !== 'Enter') || table.length === 0) return
    event.preventDefault()
    event.stopPropagation()
    if (event.key === 'Enter') return playback.jumpToRecord(table.ordinals.at(activeRow))
    wantsFocus.current = true
    showDetails({ intents }, { ordinal: table.ordinals.at(clamp(activeRow + rowDelta, 0, table.length - 1)) })
  }
}

export function Transcript(): ReactNode {
  const { t } = useWords('inspector')
  const list = useRef<HTMLDivElement>(null)
  const { trace, scenario } = useGrowingBranch()
  const view = useSession((session) => session.view)
  const selected = useSession(({ selection }) => (selection?.kind === 'record' ? selection.ordinal : null))
  const table = transcriptOf(trace, scenario, view)
  // Indices of the selected row and of the shown moment's row; -1 if there is none. A message's row is that of its sending.
  const selectedRow = selected !== null && selected < trace.count ? table.rowAt(trace.sentRecordOf(selected)) : -1
  const cursorRow = table.rowAt(useShownCursor().ordinal)
  const rowCount = table.length
  const activeRow = Math.max(0, selectedRow >= 0 ? selectedRow : cursorRow)
  useScrollToActiveRow(list, activeRow, rowCount)
  const [scrollPx, setScrollPx] = useState(0)
  const viewportPx = Math.max(0, useSize(list).height - HEAD_PX)
  const onKeyDown = useKeyboardNavigation(list, table, activeRow)
  const visible = visibleRowWindow(rowCount, ROW_PX, viewportPx, scrollPx)
  const tabStopRow = activeRow >= visible.first && activeRow < visible.end ? activeRow : visible.first
  return (
    <div className={styles.transcript}>
      <CopyRun table={table} />
      <div ref={list} className={styles.list} onScroll={({ currentTarget }) => setScrollPx(currentTarget.scrollTop)}>
        <table className={styles.table} aria-label={t('transcript.title')} aria-rowcount={rowCount + 1}>
          <thead className={styles.heads}>
            <tr className={styles.row} aria-rowindex={1}>
              {COLUMNS.map((column) => (
                <th key={column} scope="col" data-column={column}>
                  {t(`transcript.${column}`)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody className={styles.space} style={{ height: visible.height }}>
            {range(visible.first, visible.end).map((index, i) => (
              <Row
                key={index}
                table={table}
                index={index}
                topPx={visible.top + i * ROW_PX}
                isSelected={index === selectedRow}
                isAtCursor={index === cursorRow}
                isTabStop={index === tabStopRow}
                onKeyDown={onKeyDown}
              />
            ))}
          </tbody>
        </table>
      </div>
      {rowCount === 0 ? <p className={styles.empty}>{t('transcript.empty')}</p> : null}
    </div>
  )
}
