/**
 * Scrolls some rows of the sequence diagram into view. The scrolling `area` lists chapters; the open one has a sticky
 * header and an `svg` with the rows from the index `rows.first` on. Positions are px from the top of that svg.
 */
import type { ScrollTarget } from './useRowWindow.ts'
import type { Drawn } from './useScrolling.ts'

/** Space above the open chapter's sticky header. */
const HEADER_GAP_PX = 3
/** Browsers round scroll positions. */
const ROUNDING_PX = 1

/** Any top from `minTop` to `maxTop` shows the target's rows; its alignment chooses one. */
export function scrollToTarget(
  area: HTMLElement,
  svg: SVGSVGElement,
  target: ScrollTarget,
  { layout, rows }: Drawn,
): void {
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
    headerPx: headerHeightOf(area),
    nextChapterPx: nextChapter?.clientHeight ?? 0,
    edgesAboveRows: [-svgOffset, ...headerTops.filter((y) => y < 0)],
  }
}

/** Position of an element within what the area scrolls. Divides out the zoom of a presentation. */
export function topIn(area: HTMLElement, element: Element): number {
  const view = area.getBoundingClientRect()
  const scale = view.height / area.offsetHeight || 1
  return (element.getBoundingClientRect().top - view.top) / scale - area.clientTop + area.scrollTop
}

/** Height of the open chapter's sticky header, which stays above its rows. */
export const headerHeightOf = (area: HTMLElement): number =>
  (area.querySelector<HTMLElement>('[aria-expanded=true]')?.offsetHeight ?? 0) + HEADER_GAP_PX
