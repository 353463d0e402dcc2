/**
 * Keeps a clicked row or chapter line under the pointer while cards, folds and chapters open and close around it. Where
 * the list cannot scroll far enough, it gets a margin, which the next scroll to a target removes.
 */
import { type RefObject, useLayoutEffect, useState } from 'react'
import { stopTween } from '../widgets/tween.ts'
import { useListener } from '../widgets/useListener.ts'
import { chapterElement, rowElement, rowTopIn, topIn } from './listElements.ts'

interface Held {
  readonly id: string
  readonly topOf: () => number | null
  /** The element's position in the view. */
  readonly y: number
  /** Whether a menu has opened at the element. */
  readonly hasMenu: boolean
  scrollTop: number
}

export class ClickAnchor {
  private readonly area: RefObject<HTMLElement | null>
  private held: Held | null = null
  private margins = { top: 0, bottom: 0 }
  private isTouch = false

  constructor(area: RefObject<HTMLElement | null>) {
    this.area = area
  }

  get isHolding(): boolean {
    return this.held !== null && this.held.topOf() !== null && this.held.y < (this.area.current?.clientHeight ?? 0)
  }

  release(event?: Event): void {
    this.held = null
    if (event instanceof PointerEvent) this.isTouch = event.pointerType === 'touch'
  }

  /** Lets the view scroll to a clicked row's card, if the two need more than the room below the pointer. */
  releaseUnlessFits(rowId: string, heightPx: number): void {
    const [area, held] = [this.area.current, this.held]
    if (area && held?.id === rowId && !held.hasMenu && held.y + heightPx > area.clientHeight) this.release()
  }

  /** A finger does not rest on a row, so the view may scroll to that row's card instead. So it may for a step's number. */
  hold(target: Element, { hasMenu = false } = {}): void {
    const area = this.area.current
    const row = target.closest<SVGGElement>('[data-row]')
    const id = (row ?? target.closest('button')?.parentElement)?.getAttribute(row ? 'data-row' : 'data-chapter')
    if (!area || !id || target.closest('[data-transition], .step') || (this.isTouch && row?.matches(':not(.fold)')))
      return
    const topOf = (): number | null => {
      const element = row ? rowElement(area, id) : chapterElement(area, id)
      return element && (element instanceof SVGGElement ? rowTopIn(area, element) : topIn(area, element))
    }
    stopTween(area)
    // An open chapter's line sticks to the top of the view.
    const y = Math.max(row ? -Infinity : 0, (topOf() ?? 0) - area.scrollTop)
    this.held = { id, topOf, y, hasMenu, scrollTop: area.scrollTop }
  }

  /** Any scrolling but ours, or the browser's when the list gets shorter, ends the hold. */
  onScroll(): void {
    const area = this.area.current
    if (!area || !this.held) return
    const isClamped =
      area.scrollTop < this.held.scrollTop && area.scrollTop + area.clientHeight >= area.scrollHeight - 1
    if (Math.abs(area.scrollTop - this.held.scrollTop) > 1 && !isClamped) this.release()
  }

  keep(): void {
    this.onScroll()
    const [area, top] = [this.area.current, this.held?.topOf()]
    if (!area || !this.held || typeof top !== 'number' || !this.isHolding) return
    const scrollTop = Math.round(top - this.margins.top - this.held.y)
    const listPx = area.querySelector('ol')?.offsetHeight ?? 0
    const bottom = scrollTop > 0 ? Math.max(0, scrollTop + area.clientHeight - listPx) : 0
    this.scrollTo(area, scrollTop, { top: Math.max(0, -scrollTop), bottom })
    this.held.scrollTop = area.scrollTop
  }

  removeMargins(): void {
    const [area, { top, bottom }] = [this.area.current, this.margins]
    if (area && top + bottom > 0) this.scrollTo(area, area.scrollTop - top, { top: 0, bottom: 0 })
  }

  private scrollTo(area: HTMLElement, scrollTop: number, margins: ClickAnchor['margins']): void {
    this.margins = margins
    area.querySelector('ol')?.style.setProperty('margin-block', `${margins.top}px ${margins.bottom}px`)
    area.scrollTop = scrollTop
  }
}

/** The hold ends with the user's next input, or when `positionKey` changes. */
export function useClickAnchor(area: RefObject<HTMLElement | null>, positionKey: string): ClickAnchor {
  const [anchor] = useState(() => new ClickAnchor(area))
  const onKeyDown = ({ target, key }: KeyboardEvent): void => {
    anchor.release()
    if ((key === 'Enter' || key === ' ') && target instanceof Element && target.matches('.fold')) anchor.hold(target)
  }
  useListener(document, 'pointerdown', (event) => anchor.release(event), { capture: true })
  useListener(document, 'keydown', onKeyDown, { capture: true })
  useListener(area, 'click', (event) => event.isTrusted && anchor.hold(event.target as Element), { capture: true })
  useListener(area, 'contextmenu', ({ target }) => anchor.hold(target as Element, { hasMenu: true }), { capture: true })
  useListener(area, 'scroll', () => anchor.onScroll())
  useLayoutEffect(() => anchor.release(), [anchor, positionKey])
  return anchor
}
