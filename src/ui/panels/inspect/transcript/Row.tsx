/**
 * A row of the transcript. Its number is a button that covers the row: a click selects the record, a double click moves
 * the cursor there.
 */
import type { Transcript } from '#derive/panels/transcript.ts'
import { type KeyboardEvent, type ReactNode, useEffect, useRef } from 'react'
import { useApp, useWords } from '../../../widgets/context.ts'
import { COLUMNS, cellsOf } from './cells.ts'
import styles from './transcript.module.css'

export const ROW_PX = 28

interface RowProps {
  readonly table: Transcript
  /** Index of the row in `table`. */
  readonly k: number
  /** Position in px. */
  readonly top: number
  readonly selected: boolean
  /** Whether the cursor is at this row. */
  readonly now: boolean
  /** Whether the row is the table's tab stop. */
  readonly stop: boolean
  /** Returns whether the row was reached by keyboard and takes the focus; null for all other rows. */
  readonly takesFocus: (() => boolean) | null
  readonly onKeyDown: (event: KeyboardEvent) => void
}

export function Row({ table, k, top, selected, now, stop, takesFocus, onKeyDown }: RowProps): ReactNode {
  const { intents, playback } = useApp()
  const words = useWords()
  const button = useRef<HTMLButtonElement>(null)
  useEffect(() => {
    if (takesFocus?.()) button.current?.focus({ preventScroll: true })
  })
  const ordinal = table.ordinals.at(k)
  const { isLost, ...cells } = cellsOf(words, table, k)
  const ends = cells.from === '' ? cells.message : words.t('message.name', cells)
  return (
    <tr
      className={styles.row}
      style={{ transform: `translateY(${top}px)` }}
      aria-rowindex={k + 2}
      aria-current={now ? 'step' : undefined}
      data-selected={selected || undefined}
      data-lost={isLost || undefined}
    >
      {COLUMNS.map((column) => (
        <td key={column} data-column={column}>
          {column === 'event' ? (
            <button
              ref={button}
              type="button"
              className={styles.press}
              tabIndex={stop ? 0 : -1}
              aria-pressed={selected}
              aria-label={`${cells.event}: ${cells.time}, ${ends}`}
              onClick={() => intents.select({ kind: 'record', ordinal })}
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
