/**
 * Scrolls the sequence diagram. The scrolling `area` lists chapters; the open one has a sticky header and an `svg`
 * with a window of its rows (`useRowWindow.ts`). Positions are px from the top of that svg.
 *
 * 1. The user scrolls beyond the drawn rows, and `onScroll` moves the window. Or the target changes.
 * 2. React draws the new window. Scroll events are ignored now, because the scroll position belongs to the old one.
 * 3. Before the browser paints, `syncScroll` corrects the scroll position.
 */
import { type RefObject, useEffectEvent, useLayoutEffect, useRef } from 'react'
import type { RowLayout } from './rowLayout.ts'
import { estimatedRowPx, type RowWindow, type ScrollTarget } from './useRowWindow.ts'
import { useListener } from '../widgets/useListener.ts'

interface Scrolled {
  readonly area: RefObject<HTMLElement | null>
  readonly svg: RefObject<SVGSVGElement | null>
  readonly layout: RowLayout
  readonly rows: RowWindow
  readonly target: ScrollTarget
}

type Drawn = Pick<Scrolled, 'layout' | 'rows'>

/** Space above the open chapter's sticky header. */
const HEAD_GAP_PX = 3
/** Browsers round scroll positions. */
const ROUNDING_PX = 1
/** The empty space at the top of a row, which the header may cover. */
const ROW_PADDING_PX = 4

/** Position of an element within what the area scrolls. Divides out the zoom of a presentation. */
function topIn(area: HTMLElement, element: Element): number {
  const view = area.getBoundingClientRect()
  const scale = view.height / area.offsetHeight || 1
  return (element.getBoundingClientRect().top - view.top) / scale - area.clientTop + area.scrollTop
}

/** Height of the open chapter's sticky header, which stays above its rows. */
const headHeightOf = (area: HTMLElement): number =>
  (area.querySelector<HTMLElement>('[aria-expanded=true]')?.offsetHeight ?? 0) + HEAD_GAP_PX

/** The top of the view, and the sizes that decide where it should be. */
function measureView(area: HTMLElement, svg: SVGSVGElement) {
  const svgOffset = topIn(area, svg)
  const headerTops = [...area.querySelectorAll('[data-chapter]')].map((header) => topIn(area, header) - svgOffset)
  // The svg's parent is the open chapter's item in the list.
  const nextChapter = svg.parentElement?.nextElementSibling
  return {
    svgOffset,
    top: area.scrollTop - svgOffset,
    height: area.clientHeight,
    headerPx: headHeightOf(area),
    nextChapterPx: nextChapter?.clientHeight ?? 0,
    edgesAboveRows: [-svgOffset, ...headerTops.filter((y) => y < 0)],
  }
}

/** Any top from `minTop` to `maxTop` shows the target's rows; its alignment chooses one. */
function scrollToTarget(area: HTMLElement, svg: SVGSVGElement, target: ScrollTarget, { layout, rows }: Drawn): void {
  const view = measureView(area, svg)
  const [upper, lower] = [layout.rows[target.from - rows.first], layout.rows[target.to - rows.first]]
  const isLast = !lower || lower === layout.rows.at(-1)
  // Under the last row, the next chapter's header comes into view too.
  const bottom = isLast ? layout.height + view.nextChapterPx : lower.top + lower.height
  const minTop = bottom - view.height
  const maxTop = (upper?.top ?? layout.height) - view.headerPx
  if (target.align === 'nearest' && view.top >= minTop && view.top <= maxTop) return
  const aligned = { bottom: minTop, middle: (minTop + maxTop) / 2, nearest: Math.max(minTop, view.top) }
  const top = Math.min(maxTop, aligned[target.align])
  // The view starts with a whole header or row.
  const edges = [...view.edgesAboveRows, ...layout.rows.map((row) => row.top - view.headerPx)]
  area.scrollTop = view.svgOffset + Math.min(maxTop, edges.find((edge) => edge >= top - ROUNDING_PX) ?? top)
}

/** Hides the row that the open chapter's sticky header would cut in half. */
function markCovered(svg: SVGSVGElement, layout: RowLayout, headerBottom: number): void {
  svg.querySelectorAll('.row').forEach((element, k) => {
    const { top = 0, height = 0 } = layout.rows[k] ?? {}
    element.toggleAttribute('data-covered', top + ROW_PADDING_PX < headerBottom && top + height > headerBottom)
  })
}

/** Index of the row at a position; estimated outside the window. */
function rowIndexAt(y: number, { layout, rows: { first, end, count } }: Drawn): number {
  if (y < 0) return Math.floor(first + y / estimatedRowPx(count))
  const k = layout.rows.findIndex(({ top, height }) => top + height > y)
  return k >= 0 ? first + k : Math.floor(end + (y - layout.height) / estimatedRowPx(count))
}

/** How far the rows have jumped when the window moved, because their real heights differ from the estimate. */
function jumpBetween(before: Drawn, now: Drawn): number {
  // Compares the second row that both windows have: a window's first row may be laid out differently.
  const index = Math.max(before.rows.first, now.rows.first) + 1
  const [oldRow, newRow] = [before, now].map(({ layout, rows }) => layout.rows[index - rows.first])
  if (!oldRow || oldRow.row.id !== newRow?.row.id) return 0
  return now.rows.above + newRow.top - (before.rows.above + oldRow.top)
}

/** Calls `run` between the browser's next layout and its paint. Reading positions earlier would cost a layout of its own. */
function beforePaint(element: Element, run: () => void): () => void {
  const observer = new ResizeObserver(() => {
    observer.disconnect()
    run()
  })
  observer.observe(element)
  return () => observer.disconnect()
}

export function useScrolling({ area, svg, layout, rows, target }: Scrolled): void {
  const drawn = { layout, rows, targetKey: target.key }
  // What was drawn when the scroll position was last right.
  const synced = useRef({ ...drawn, targetKey: '' })
  const isSynced = (): boolean => synced.current.targetKey === target.key && synced.current.rows.first === rows.first
  const onScroll = (): void => {
    if (!area.current || !svg.current || !isSynced()) return
    const top = area.current.scrollTop - topIn(area.current, svg.current)
    markCovered(svg.current, layout, top + headHeightOf(area.current))
    const lacksRowsAbove = rows.first > 0 && top < 0
    const lacksRowsBelow = rows.end < rows.count && top + area.current.clientHeight > layout.height
    if (lacksRowsAbove || lacksRowsBelow) rows.moveTo(rowIndexAt(top, drawn))
  }
  const syncScroll = useEffectEvent((): void => {
    const before = synced.current
    synced.current = drawn
    if (!area.current || !svg.current) return
    const jump = rows.first === before.rows.first ? 0 : jumpBetween(before, drawn)
    if (jump !== 0) area.current.scrollBy(0, jump)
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
