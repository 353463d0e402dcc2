/**
 * Scrolls some rows of the sequence diagram (the target) into view. The scrolling `area` is a list of chapters:
 *
 *     header of an earlier chapter     y < 0
 *     header of the open chapter       sticky, so it covers the top of the view
 *     svg with the drawn rows          y = 0 at its top
 *     header of the next chapter
 *
 * A scroll position here is the y of the view's top edge, in px.
 */
import { clamp } from '#base/clamp.ts'
import { easeCubicOut } from 'd3'
import { stopTween, tween } from '../widgets/tween.ts'
import { hangingY, ROOM_PX } from './contents/placeCard.ts'
import { TAIL_PX } from './incident/barShapes.ts'
import { chapterElement, rowTopIn, topIn } from './listElements.ts'
import type { ScrollTarget } from './useRowWindow.ts'
import type { DrawnRows } from './useScrolling.ts'

/** Space above the open chapter's sticky header. */
const HEADER_GAP_PX = 3
/** Browsers round scroll positions. */
const ROUNDING_PX = 1
/** Of a longer way only the end is animated, so that the target is in view from the start. */
const MAX_GLIDE_PX = { up: ROOM_PX.tall + 10, down: ROOM_PX.usual }

interface ScrollOptions {
  /** With 0, the target is in view at once. */
  readonly glideMs: number
  /** How far the target's first row has just moved down, because the card has changed its place. */
  readonly movedPx: number
}

export function scrollToTarget(
  area: HTMLElement,
  svg: SVGSVGElement,
  target: ScrollTarget,
  drawn: DrawnRows,
  { glideMs, movedPx }: ScrollOptions,
): void {
  const whole = target.chapterIds ? positionShowing(area, target.chapterIds) : null
  if (whole !== null) return glideTo(area, whole, glideMs)
  const svgOffset = topIn(area, svg)
  const headerPx = headerHeightOf(svg.closest('li') ?? area)
  const { top, bottom: rowsBottom } = extentOfTarget(svg, target, drawn)
  const bottom = Math.max(rowsBottom, bottomOfRoom(target, drawn))

  // At the position `min`, the target ends at the view's bottom. At `max`, it begins right under the sticky header.
  const min = bottom - area.clientHeight
  const max = top - headerPx
  const current = area.scrollTop - svgOffset + movedPx
  const isInView = current >= min && current <= max
  if (target.align === 'nearest' && isInView)
    return movedPx === 0 ? undefined : glideTo(area, svgOffset + current, glideMs)
  // Centring the last rows would leave half of the view empty.
  const middle = Math.min((min + max) / 2, Math.max(min, drawn.layout.height + drawn.rows.below - area.clientHeight))
  const byAlignment = { bottom: min, middle, nearest: Math.max(min, current) }
  const wanted = Math.min(max, byAlignment[target.align]) // A target that is taller than the view shows its start.

  // Scroll a little further, so that the view does not begin with half a header or half a row.
  const listStart = -svgOffset
  const ownStart = topIn(area, svg.closest('li') ?? svg) - svgOffset
  // The line of a fault that splits the chapter would lie under the sticky header.
  const headerStarts = [...area.querySelectorAll('[data-chapter]')]
    .map((header) => topIn(area, header) - svgOffset)
    .map((y) => (y > ownStart && y < 0 ? y - headerPx : y))
  const rowStarts = drawn.layout.rows.map((row) => row.top - headerPx)
  const otherRows = [...area.querySelectorAll<SVGGElement>('[data-row]')].filter((row) => row.ownerSVGElement !== svg)
  const above = [
    ...headerStarts,
    ...otherRows.map((row) => rowTopIn(area, row) - svgOffset - headerHeightOf(row.closest('li') ?? area)),
  ]
  const snapPositions = [listStart, ...above.filter((y) => y < 0).sort((a, b) => a - b), ...rowStarts]
  const snapped = snapPositions.find((y) => y >= wanted - ROUNDING_PX) ?? wanted
  glideTo(area, svgOffset + Math.min(max, snapped), glideMs)
}

/** The topmost scroll position that begins with a chapter's line and shows these chapters whole; null if none does. */
function positionShowing(area: HTMLElement, chapterIds: readonly string[]): number | null {
  const chapters = chapterIds.flatMap((id) => chapterElement(area, id) ?? [])
  const top = Math.min(...chapters.map((chapter) => topIn(area, chapter)))
  const drawings = chapters.flatMap((chapter) => [...chapter.querySelectorAll('[role=group], [data-picture]')])
  const tailPx = area.querySelector('[data-bars]') ? TAIL_PX : 0
  const bottomOf = (svg: Element) => topIn(area, svg) + svg.clientHeight + (svg.matches('[role=group]') ? tailPx : 0)
  const faultLines = area.querySelectorAll('[data-interrupts]')
  const min = Math.max(...[...drawings, ...faultLines].map(bottomOf)) - area.clientHeight
  if (min > top + tailPx + ROUNDING_PX) return null
  const starts = [...area.querySelectorAll('ol > li')].map((item) => topIn(area, item))
  return Math.min(top, starts.find((y) => y >= min - ROUNDING_PX) ?? top)
}

/** Scrolls by differences, so that the user and a moving window of rows may scroll meanwhile. */
function glideTo(area: HTMLElement, scrollTop: number, durationMs: number): void {
  stopTween(area)
  const before = area.scrollTop
  area.scrollTop = scrollTop
  if (durationMs === 0) return
  // The browser has limited the position to what can be scrolled.
  const distance = Math.round(clamp(area.scrollTop - before, -MAX_GLIDE_PX.up, MAX_GLIDE_PX.down))
  if (distance === 0) return
  let done = 0
  area.scrollBy(0, -distance)
  tween(area, durationMs, (progress) => {
    const step = Math.round(distance * easeCubicOut(progress)) - done
    area.scrollBy(0, step)
    done += step
  })
}

/** The y range to bring into view. A row that is not drawn counts as the end of the svg. */
function extentOfTarget(svg: SVGSVGElement, { from, to }: ScrollTarget, { layout, rows: rowWindow }: DrawnRows) {
  // The target's indexes count all rows of the chapter, but the layout has only a window of them.
  const firstRow = layout.rows[from - rowWindow.first]
  const lastRow = layout.rows[to - rowWindow.first]
  const top = firstRow?.top ?? layout.height
  if (lastRow && lastRow !== layout.rows.at(-1)) return { top, bottom: lastRow.top + lastRow.height }
  // At the end of the svg, the next chapter's header comes into view too, or else the label under the bars.
  const nextChapter = svg.closest('li')?.nextElementSibling?.firstElementChild
  const tailPx = svg.closest('[data-bars-end]') ? TAIL_PX : 0
  return {
    top,
    bottom: layout.height + (nextChapter instanceof HTMLElement ? nextChapter.offsetHeight + HEADER_GAP_PX : tailPx),
  }
}

/** The end of the room for a row's contents; 0 unless that row is part of the target. */
function bottomOfRoom({ from, to, room }: ScrollTarget, { layout, rows: rowWindow }: DrawnRows): number {
  const row = room && room.index >= from && room.index <= to ? layout.rows[room.index - rowWindow.first] : undefined
  return room && row ? hangingY(layout, row) + room.px : 0
}

/** Height of the open chapter's sticky header, which stays above its rows. */
export const headerHeightOf = (area: HTMLElement): number =>
  (area.querySelector<HTMLElement>('[data-chapter] > [aria-expanded=true]')?.offsetHeight ?? 0) + HEADER_GAP_PX
