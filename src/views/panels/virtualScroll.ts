/**
 * The arithmetic of virtual scrolling through rows of equal height. `scroll` is a position in the scrolled element, and
 * `offset` one in the full list of rows. They are equal unless the list is higher than `MAX_PX`; then the element's
 * range of scrolling is stretched over the whole list.
 */

/** Browsers limit the height of an element. */
const MAX_PX = 8_000_000

export interface RowWindow {
  /** Height of the scrolled element, px. */
  readonly height: number
  /** First row to draw; `end` is the row after the last. */
  readonly first: number
  readonly end: number
  /** Position of the first row, px. */
  readonly top: number
}

/** Rows that are visible in a view of `viewPx` scrolled by `scrollPx`. Every row can be reached. */
export function visibleRowWindow(count: number, rowPx: number, viewPx: number, scrollPx: number): RowWindow {
  const fullHeight = count * rowPx
  const height = Math.min(fullHeight, MAX_PX)
  const maxScroll = Math.max(1, height - viewPx)
  const scroll = Math.max(0, Math.min(scrollPx, maxScroll))
  const offset = fullHeight <= height ? scroll : (scroll / maxScroll) * (fullHeight - viewPx)
  const first = Math.max(0, Math.floor(offset / rowPx))
  const end = Math.min(count, Math.ceil((offset + viewPx) / rowPx))
  return { height, first, end, top: scroll - (offset - first * rowPx) }
}

/** Scroll position nearest to the current one at which a row is completely visible. */
export function scrollPositionForRow(
  row: number,
  count: number,
  rowPx: number,
  viewPx: number,
  scrollPx: number,
): number {
  const fullHeight = count * rowPx
  const height = Math.min(fullHeight, MAX_PX)
  const offsetPerScrollPx = fullHeight <= height ? 1 : (fullHeight - viewPx) / Math.max(1, height - viewPx)
  const offset = scrollPx * offsetPerScrollPx
  if (row * rowPx < offset) return (row * rowPx) / offsetPerScrollPx
  if ((row + 1) * rowPx > offset + viewPx) return ((row + 1) * rowPx - viewPx) / offsetPerScrollPx
  return scrollPx
}
