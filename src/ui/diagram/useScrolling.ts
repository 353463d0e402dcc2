/**
 * Virtual scrolling of the sequence diagram. Only a window of rows is drawn, in an `svg` inside the scrolling `area`.
 * Margins of an estimated height stand for the other rows. Positions are px from the top of the svg.
 *
 * When the user scrolls past the drawn rows, we move the window. Real heights then replace estimated ones, which would
 * make the rows jump. So the scroll position is stale until we correct it, just before the browser paints. It is also
 * stale when there is a new `target` to scroll to.
 */
import { type RefObject, useEffectEvent, useLayoutEffect, useRef } from 'react'
import { SLIDE_MS } from './contents/cardSpace.ts'
import type { Drawing } from './contents/drawCard.ts'
import type { RowLayout } from './rowStack.ts'
import { estimatedRowPx, type RowWindow, type ScrollTarget } from './useRowWindow.ts'
import { useListener } from '../widgets/useListener.ts'
import { beforePaint, topIn } from './listElements.ts'
import { scrollToTarget } from './scrollToTarget.ts'
import type { ClickAnchor } from './useClickAnchor.ts'

const PLAY_GLIDE_MS = 320

interface ScrollingOptions {
  readonly area: RefObject<HTMLElement | null>
  readonly svg: RefObject<SVGSVGElement | null>
  /** The positions of the drawn rows. */
  readonly layout: RowLayout
  /** The window: of `count` rows, those from `first` up to `end` are drawn, below a margin of `above` px. */
  readonly rows: RowWindow
  /** The place to scroll into view. We scroll only when its `key` changes. */
  readonly target: ScrollTarget
  readonly card: Drawing | null
  /** Duration of the row that is being animated; 0 if none is. */
  readonly flightMs: number
  /** Whether rows slide to make way for a card, instead of jumping. */
  readonly isSliding: boolean
  readonly isGliding?: boolean | undefined
  readonly anchor: ClickAnchor
  readonly isPassive?: boolean
}

export type DrawnRows = Pick<ScrollingOptions, 'layout' | 'rows'>

export function useScrolling(options: ScrollingOptions): void {
  const { area, svg, layout, rows, target, card, flightMs, isSliding, isGliding, anchor, isPassive } = options
  const drawn = { layout, rows }
  // The rows and the target for which the scroll position was last correct. The null key forces a first scroll.
  const lastCorrected = useRef<{ drawn: DrawnRows; targetKey: string | null }>({ drawn, targetKey: null })
  const hasWindowMoved = (): boolean => lastCorrected.current.drawn.rows.first !== rows.first
  const hasNewTarget = (): boolean => lastCorrected.current.targetKey !== target.key
  const isScrollStale = (): boolean => hasWindowMoved() || hasNewTarget()

  // The list glides for an animated row, and again if that row turns out to be a result, which needs less room.
  const lastScroll = useRef({ row: -1, flightMs: 0 })
  const scrollToNewTarget = (areaElement: HTMLElement, svgElement: SVGSVGElement): void => {
    const { row, flightMs: lastFlightMs } = lastScroll.current
    const isFirst = row < 0
    const isSelection = target.align === 'nearest'
    const stepMs = isSelection && isSliding ? SLIDE_MS : flightMs || (row === target.from ? lastFlightMs : 0)
    const wantedMs = isGliding ? PLAY_GLIDE_MS : Math.min(SLIDE_MS, stepMs)
    const placed = layout.rows[target.from - rows.first]
    const before = lastCorrected.current.drawn.layout.rows.find((old) => old.row.id === placed?.row.id)
    anchor.removeMargins()
    scrollToTarget(areaElement, svgElement, target, drawn, {
      glideMs: isFirst || target.chapterIds ? 0 : wantedMs,
      movedPx: placed && before && !hasWindowMoved() ? placed.top - before.top : 0,
    })
    lastScroll.current = { row: target.from, flightMs }
  }

  const onScroll = (): void => {
    if (!area.current || !svg.current || isScrollStale()) return
    const viewportTop = area.current.scrollTop - topIn(area.current, svg.current)
    const lacksRowsAbove = rows.first > 0 && viewportTop < 0
    const lacksRowsBelow = rows.end < rows.count && viewportTop + area.current.clientHeight > layout.height
    if (lacksRowsAbove || lacksRowsBelow) rows.moveTo(rowIndexAt(viewportTop, drawn))
  }

  const correctScroll = useEffectEvent((): void => {
    if (card) anchor.releaseUnlessFits(card.row.row.id, cardRoomPx(card, target))
    if (anchor.isHolding) anchor.keep()
    else if (area.current && svg.current) {
      const jumpPx = hasWindowMoved() ? jumpBetween(lastCorrected.current.drawn, drawn) : 0
      if (jumpPx !== 0) area.current.scrollBy(0, jumpPx)
      if (hasNewTarget() && !isPassive) scrollToNewTarget(area.current, svg.current)
    }
    lastCorrected.current = { drawn, targetKey: target.key }
    onScroll()
  })

  useLayoutEffect(() => {
    if (isScrollStale()) return area.current ? beforePaint(area.current, 'scroll', () => correctScroll()) : undefined
    lastCorrected.current.drawn = drawn // Any render may change row heights, from which the next jump is measured.
    return undefined
  })
  useListener(area, 'scroll', onScroll)
}

/** The height of a row together with its card. */
const cardRoomPx = ({ row }: Drawing, { room }: ScrollTarget): number => row.height + (room?.px ?? 0)

/** Index of the row at a position; estimated outside the window. */
function rowIndexAt(y: number, { layout, rows: { first, end, count } }: DrawnRows): number {
  if (y < 0) return Math.floor(first + y / estimatedRowPx(count))
  const i = layout.rows.findIndex(({ top, height }) => top + height > y)
  return i >= 0 ? first + i : Math.floor(end + (y - layout.height) / estimatedRowPx(count))
}

/** How far the rows have jumped when the window moved, because their real heights differ from the estimate. */
function jumpBetween(before: DrawnRows, now: DrawnRows): number {
  // Compares the second row that both windows have: a window's first row may be laid out differently.
  const index = Math.max(before.rows.first, now.rows.first) + 1
  const oldRow = before.layout.rows[index - before.rows.first]
  const newRow = now.layout.rows[index - now.rows.first]
  if (!oldRow || oldRow.row.id !== newRow?.row.id) return 0
  return now.rows.above + newRow.top - (before.rows.above + oldRow.top)
}
