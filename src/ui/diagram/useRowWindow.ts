/**
 * Virtual scrolling through a chapter (a section of the sequence diagram). Only a window of rows is built and drawn;
 * margins of an estimated height stand for the rows above and below it.
 */
import { clamp } from '#base/clamp.ts'
import { useState } from 'react'

/** A chapter of up to so many rows is drawn whole. */
export const MAX_UNWINDOWED_ROWS = 48
/** Rows that are drawn beyond each edge of the view. While the user scrolls, more of them let the window move less often. */
const SPARE_ROWS = { following: 1, scrolling: 12 }
const ROW_PX = { least: 30, usual: 36 }
/** Browsers limit the height of an element. */
const MAX_HEIGHT_PX = 8_000_000

/** The rows to scroll into view whenever `key` changes. */
export interface ScrollTarget {
  readonly key: string
  readonly from: number
  readonly to: number
  /** `nearest` scrolls only if they are out of view. */
  readonly align: 'bottom' | 'middle' | 'nearest'
  /** The chapters of an incident. If they fit into the view together, they are the target instead. */
  readonly chapterIds?: readonly string[] | undefined
  /** Room to keep in view below the row with this index, for its contents. */
  readonly room?: { readonly index: number; readonly px: number } | undefined
}

export interface RowWindow {
  readonly first: number
  readonly end: number
  /** Heights of the rows that are not drawn, px. */
  readonly above: number
  readonly below: number
  readonly count: number
  /** Moves the window so that it covers a view that begins with this row. */
  readonly moveTo: (topRow: number) => void
}

export const estimatedRowPx = (count: number): number => Math.min(ROW_PX.usual, MAX_HEIGHT_PX / count)

export function useRowWindow(count: number, viewHeight: number, target: ScrollTarget): RowWindow {
  const rowsInView = Math.ceil(viewHeight / ROW_PX.least)
  const windowAt = (topRow: number, spare: number) => {
    const onScreen = count <= MAX_UNWINDOWED_ROWS ? count : rowsInView + 2 * spare
    const size = Math.min(count, onScreen)
    const first = clamp(topRow - spare, 0, count - size)
    return { first, end: first + size }
  }
  const [stored, setState] = useState({ key: '', topRow: 0, spare: SPARE_ROWS.following })
  let state = stored
  // A new target moves the window in this same render, unless its rows are drawn already.
  if (state.key !== target.key) {
    const { key, from, to, align, room } = target
    const drawn = windowAt(state.topRow, state.spare)
    const centredTop = Math.floor((from + to - rowsInView) / 2)
    // The view ends one row after the target, or after its room.
    const rowsBelow = Math.max(1, Math.ceil((room?.px ?? 0) / ROW_PX.least))
    const bottomAlignedTop = to + 1 + rowsBelow - rowsInView
    // A clicked row stays where it is, so it needs no more rows below it.
    const lastNeeded = align === 'nearest' ? to : Math.min(to + rowsBelow + SPARE_ROWS.following, count - 1)
    const isDrawn = from >= drawn.first && lastNeeded < drawn.end
    const topRow = Math.min(from, align === 'middle' ? centredTop : bottomAlignedTop)
    state = isDrawn ? { ...state, key } : { key, topRow, spare: SPARE_ROWS.following }
    setState(state)
  }
  const { first, end } = windowAt(state.topRow, state.spare)
  const moveTo = (topRow: number): void => setState({ key: target.key, topRow, spare: SPARE_ROWS.scrolling })
  const rowPx = estimatedRowPx(count)
  return { first, end, count, moveTo, above: first * rowPx, below: (count - end) * rowPx }
}
