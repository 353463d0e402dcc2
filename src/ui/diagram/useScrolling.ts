/**
 * Scrolls the sequence diagram. The scrolling `area` lists chapters; the open one has a sticky header and an `svg`
 * with a window of its rows (`useRowWindow.ts`). Positions are px from the top of that svg.
 *
 * 1. The user scrolls out of the window, and `onScroll` moves it. Or the `target` (the rows to show) changes.
 * 2. React draws the new window. Scroll events are ignored now, because the scroll position belongs to the old one.
 * 3. Before the browser paints, `syncScroll` corrects the scroll position.
 */
import { type RefObject, useEffectEvent, useLayoutEffect, useRef } from 'react'
import type { RowLayout } from './rowStack.ts'
import { estimatedRowPx, type RowWindow, type ScrollTarget } from './useRowWindow.ts'
import { useListener } from '../widgets/useListener.ts'
import { headerHeightOf, scrollToTarget, topIn } from './scrollToTarget.ts'

interface ScrollingOptions {
  readonly area: RefObject<HTMLElement | null>
  readonly svg: RefObject<SVGSVGElement | null>
  readonly layout: RowLayout
  readonly rows: RowWindow
  readonly target: ScrollTarget
}

export type Drawn = Pick<ScrollingOptions, 'layout' | 'rows'>

/** The empty space at the top of a row, which the header may cover. */
const ROW_PADDING_PX = 4

export function useScrolling({ area, svg, layout, rows, target }: ScrollingOptions): void {
  const drawn = { layout, rows, targetKey: target.key }
  // What was drawn when the scroll position was last right. The empty key forces a first sync.
  const synced = useRef({ ...drawn, targetKey: '' })
  const isSynced = (): boolean => synced.current.targetKey === target.key && synced.current.rows.first === rows.first
  const onScroll = (): void => {
    if (!area.current || !svg.current || !isSynced()) return
    const top = area.current.scrollTop - topIn(area.current, svg.current)
    hideCoveredRow(svg.current, layout, top + headerHeightOf(area.current))
    const lacksRowsAbove = rows.first > 0 && top < 0
    const lacksRowsBelow = rows.end < rows.count && top + area.current.clientHeight > layout.height
    if (lacksRowsAbove || lacksRowsBelow) rows.moveTo(rowIndexAt(top, drawn))
  }
  const syncScroll = useEffectEvent((): void => {
    const before = synced.current
    synced.current = drawn
    if (!area.current || !svg.current) return
    const jumpPx = rows.first === before.rows.first ? 0 : jumpBetween(before, drawn)
    if (jumpPx !== 0) area.current.scrollBy(0, jumpPx)
    if (target.key !== before.targetKey) scrollToTarget(area.current, svg.current, target, drawn)
    onScroll()
  })
  // Runs after every render, because each has a new layout.
  useLayoutEffect(() => {
    if (!isSynced() && area.current) return beforePaint(area.current, () => syncScroll())
    if (isSynced()) synced.current = drawn
    return undefined
  })
  useListener(area, 'scroll', onScroll)
}

/** Hides the row that the open chapter's sticky header would cut in half. */
function hideCoveredRow(svg: SVGSVGElement, layout: RowLayout, headerBottom: number): void {
  svg.querySelectorAll('.row').forEach((element, i) => {
    const { top = 0, height = 0 } = layout.rows[i] ?? {}
    element.toggleAttribute('data-covered', top + ROW_PADDING_PX < headerBottom && top + height > headerBottom)
  })
}

/** Index of the row at a position; estimated outside the window. */
function rowIndexAt(y: number, { layout, rows: { first, end, count } }: Drawn): number {
  if (y < 0) return Math.floor(first + y / estimatedRowPx(count))
  const i = layout.rows.findIndex(({ top, height }) => top + height > y)
  return i >= 0 ? first + i : Math.floor(end + (y - layout.height) / estimatedRowPx(count))
}

/** How far the rows have jumped when the window moved, because their real heights differ from the estimate. */
function jumpBetween(before: Drawn, now: Drawn): number {
  // Compares the second row that both windows have: a window's first row may be laid out differently.
  const index = Math.max(before.rows.first, now.rows.first) + 1
  const [oldRow, newRow] = [before, now].map(({ layout, rows }) => layout.rows[index - rows.first])
  if (!oldRow || oldRow.row.id !== newRow?.row.id) return 0
  return now.rows.above + newRow.top - (before.rows.above + oldRow.top)
}

/** Calls `run` between the next layout and its paint. Reading positions earlier would cost a layout of its own. */
function beforePaint(element: Element, run: () => void): () => void {
  const observer = new ResizeObserver(() => {
    observer.disconnect()
    run()
  })
  observer.observe(element)
  return () => observer.disconnect()
}
