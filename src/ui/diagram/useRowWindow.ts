/**
 * Virtual scrolling through a chapter (a section of the sequence diagram). Only a window of rows is built and drawn;
 * margins of an estimated height stand for the rows above and below it.
 */
import { type RefObject, useEffectEvent, useLayoutEffect, useRef, useState } from 'react'
import { create } from 'zustand'
import type { RowLayout } from './rowLayout.ts'

/** A chapter of up to so many rows is drawn whole. */
const MAX_UNWINDOWED_ROWS = 48
/** The same while the diagram is exported as a picture. */
const MAX_EXPORTED_ROWS = 400
/** Rows that are drawn beyond each edge of the view. While the user scrolls, more of them let the window move less often. */
const SPARE_ROWS = { following: 1, scrolling: 12 }
const ROW_PX = { least: 30, usual: 36 }
/** Browsers limit the height of an element. */
const MAX_HEIGHT_PX = 8_000_000
/** Space above the open chapter's sticky header. */
const HEAD_GAP_PX = 3

/** The rows to scroll into view whenever `key` changes. */
export interface ScrollTarget {
  readonly key: string
  readonly from: number
  readonly to: number
  /** `nearest` scrolls only if they are out of view. */
  readonly align: 'bottom' | 'middle' | 'nearest'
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

/** True while the page's diagrams are exported. */
export const useExporting = create(() => false)

const rowHeightOf = (count: number): number => Math.min(ROW_PX.usual, MAX_HEIGHT_PX / count)

export function useRowWindow(count: number, viewHeight: number, target: ScrollTarget): RowWindow {
  const rowsInView = Math.ceil(viewHeight / ROW_PX.least)
  const isExporting = useExporting()
  const windowAt = (topRow: number, spare: number) => {
    const onScreen = count <= MAX_UNWINDOWED_ROWS ? count : rowsInView + 2 * spare
    const size = Math.min(count, isExporting ? MAX_EXPORTED_ROWS : onScreen)
    const first = Math.max(0, Math.min(count - size, topRow - spare))
    return { first, end: first + size }
  }
  const [stored, setState] = useState({ key: '', topRow: 0, spare: SPARE_ROWS.following })
  let state = stored
  if (state.key !== target.key) {
    const { key, from, to, align } = target
    const drawn = windowAt(state.topRow, state.spare)
    // Centre the target, or end the view one row after it, but never start below its first row.
    const topRow = Math.min(from, align === 'middle' ? Math.floor((from + to - rowsInView) / 2) : to + 2 - rowsInView)
    state = from >= drawn.first && to < drawn.end ? { ...state, key } : { key, topRow, spare: SPARE_ROWS.following }
    setState(state)
  }
  const { first, end } = windowAt(state.topRow, state.spare)
  const moveTo = (topRow: number): void => setState({ key: target.key, topRow, spare: SPARE_ROWS.scrolling })
  return { first, end, count, moveTo, above: first * rowHeightOf(count), below: (count - end) * rowHeightOf(count) }
}

/** Position of an element within what the area scrolls. Divides out the zoom of a presentation. */
function topIn(area: HTMLElement, element: Element): number {
  const view = area.getBoundingClientRect()
  const scale = view.height / area.offsetHeight || 1
  return (element.getBoundingClientRect().top - view.top) / scale - area.clientTop + area.scrollTop
}

/** Height of the open chapter's sticky header, which stays above its rows. */
const headHeightOf = (area: HTMLElement): number =>
  (area.querySelector<HTMLElement>('[aria-expanded=true]')?.offsetHeight ?? 0) + HEAD_GAP_PX

/** Any `scrollTop` from `minTop` to `maxTop` shows the target's rows; its alignment chooses one. */
function scrollToTarget(
  area: HTMLElement,
  svg: SVGSVGElement,
  layout: RowLayout,
  first: number,
  target: ScrollTarget,
): void {
  const [svgTop, headerPx, height] = [topIn(area, svg), headHeightOf(area), area.clientHeight]
  const [upper, lower] = [layout.rows[target.from - first], layout.rows[target.to - first]]
  const isLast = !lower || lower === layout.rows.at(-1)
  const maxTop = svgTop + (upper?.top ?? layout.height) - headerPx
  const headerTops = [...area.querySelectorAll('[data-chapter]')].map((header) => topIn(area, header))
  // Under the last row, the next chapter's header comes into view too.
  const nextHeaderHeight = isLast ? (svg.parentElement?.nextElementSibling?.clientHeight ?? 0) : 0
  const minTop = svgTop + nextHeaderHeight + (isLast ? layout.height : lower.top + lower.height) - height
  if (target.align === 'nearest' && area.scrollTop >= minTop && area.scrollTop <= maxTop) return
  const wanted = { bottom: minTop, middle: (minTop + maxTop) / 2, nearest: Math.max(minTop, area.scrollTop) }
  const top = Math.min(maxTop, wanted[target.align])
  // The view starts with a whole header or row.
  const edges = [0, ...headerTops.filter((y) => y < svgTop), ...layout.rows.map((row) => svgTop + row.top - headerPx)]
  area.scrollTop = Math.min(maxTop, edges.find((edge) => edge >= top - 1) ?? top)
}

/** Hides the row that the open chapter's sticky header would cut in half. */
function markCovered(svg: SVGSVGElement, layout: RowLayout, edge: number): void {
  svg.querySelectorAll('.row').forEach((element, k) => {
    const { top = 0, height = 0 } = layout.rows[k] ?? {}
    element.toggleAttribute('data-covered', top < edge - 4 && top + height > edge)
  })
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

interface Scrolled {
  readonly area: RefObject<HTMLElement | null>
  readonly svg: RefObject<SVGSVGElement | null>
  readonly layout: RowLayout
  readonly rows: RowWindow
  readonly target: ScrollTarget
}

/** Keeps the target in view, moves the window while the user scrolls, and holds the rows still when it moves. */
export function useScrolling({ area, svg, layout, rows, target }: Scrolled): void {
  const { first, end, count, above } = rows
  const last = useRef({ first, above, layout, key: '' })
  const isScrollSynced = (): boolean => last.current.key === target.key && last.current.first === first
  const onScroll = useEffectEvent((): void => {
    if (!area.current || !svg.current || !isScrollSynced()) return
    const y = area.current.scrollTop - topIn(area.current, svg.current)
    markCovered(svg.current, layout, y + headHeightOf(area.current))
    const showsUndrawnRows = (first > 0 && y < 0) || (end < count && y + area.current.clientHeight > layout.height)
    if (!showsUndrawnRows) return
    const drawnIndex = layout.rows.findIndex(({ top, height }) => top + height > y)
    const estimatedRow = y < 0 ? first + y / rowHeightOf(count) : end + (y - layout.height) / rowHeightOf(count)
    rows.moveTo(Math.floor(y < 0 || drawnIndex < 0 ? estimatedRow : first + drawnIndex))
  })
  const syncScroll = useEffectEvent((): void => {
    const before = last.current
    last.current = { first, above, layout, key: target.key }
    if (!area.current || !svg.current) return
    // Real heights differ from the estimate, so scroll by as much as a row drawn in both windows has moved.
    const sharedRow = Math.max(first, before.first) + 1
    const [old, now] = [before.layout.rows[sharedRow - before.first], layout.rows[sharedRow - first]]
    if (first !== before.first && old && old.row.id === now?.row.id)
      area.current.scrollBy(0, above + now.top - (before.above + old.top))
    if (target.key !== before.key) scrollToTarget(area.current, svg.current, layout, first, target)
    onScroll()
  })
  useLayoutEffect(() => {
    if (!isScrollSynced() && area.current) return beforePaint(area.current, () => syncScroll())
    last.current = { ...last.current, above, layout }
    return undefined
  })
  useLayoutEffect(() => {
    const element = area.current
    const listener = (): void => onScroll()
    element?.addEventListener('scroll', listener, { passive: true })
    return () => element?.removeEventListener('scroll', listener)
  }, [area])
}
