/** Hooks for the stops of the tour: follow the target, move to a suitable moment, and restore everything afterwards. */
import type { TourStop } from '#content/tour.ts'
import type { App } from '#store/app.ts'
import type { Cursor } from '#store/session/session.ts'
import { type RefObject, useEffect, useRef } from 'react'
import { useApp } from '../../../widgets/context.ts'
import { type Box, placeOf } from './place.ts'

const RING_PX = 4

/** Moves the card and the ring with their target in every frame, as panels open and lanes move during the tour. */
export function usePlaces(
  card: RefObject<HTMLElement | null>,
  ring: RefObject<HTMLElement | null>,
  target: () => Box | null,
): void {
  const find = useRef(target)
  useEffect(() => {
    find.current = target
  })
  useEffect(() => {
    let before = ''
    let frame = requestAnimationFrame(function tick() {
      frame = requestAnimationFrame(tick)
      if (!card.current || !ring.current) return
      const box = find.current()
      const { offsetWidth: width, offsetHeight: height } = card.current
      const now = JSON.stringify([box, width, height, innerWidth, innerHeight])
      if (now === before) return
      before = now
      const { left, top } = placeOf(box, { width, height }, { width: innerWidth, height: innerHeight })
      card.current.style.translate = `${left}px ${top}px`
      card.current.dataset['placed'] = ''
      ring.current.hidden = box === null
      if (box) {
        const { style } = ring.current
        style.translate = `${box.left - RING_PX}px ${box.top - RING_PX}px`
        style.width = `${box.width + 2 * RING_PX}px`
        style.height = `${box.height + 2 * RING_PX}px`
      }
    })
    return () => cancelAnimationFrame(frame)
  }, [card, ring])
}

/**
 * Stops that need an offer on the screen: if the cursor is earlier, it moves to the first offer with its decline and
 * filter.
 */
const SHOWS_AN_OFFER = new Set<TourStop>(['lanes', 'offers'])

function showOffer(app: App): Cursor | null {
  const { beats, trace } = app.playback.timeline()
  const offer = Math.max(beats.firstOf(2), beats.firstOf(3))
  if (offer < 0 || app.store.getState().cursor.ordinal >= offer) return null
  // The filter is set at the same virtual time as the decline arrives, a few records later.
  let last = offer
  while (last + 1 < trace.count && trace.at[last + 1] === trace.at[offer]) last += 1
  app.playback.land(last)
  return app.store.getState().cursor
}

/** Restores the cursor and the focus when the tour ends, if the tour has moved them. */
export function useReturn(stop: TourStop): void {
  const app = useApp()
  const moved = useRef<Cursor | null>(null)
  useEffect(() => {
    const { cursor } = app.store.getState()
    const focused = document.activeElement
    return () => {
      if (moved.current !== null && app.store.getState().cursor === moved.current) app.intents.seek(cursor)
      const free = document.activeElement === null || document.activeElement === document.body
      const home = focused instanceof HTMLElement && focused.isConnected && focused !== document.body ? focused : null
      const diagram = document.querySelector<HTMLElement>('[role=application]')
      if (free) (home ?? diagram)?.focus({ preventScroll: true })
    }
  }, [app])
  useEffect(() => {
    if (SHOWS_AN_OFFER.has(stop)) moved.current = showOffer(app) ?? moved.current
  }, [app, stop])
}

/** Ends the tour on Esc, unless an open dialog, menu or search is closed by it first. */
export function useEscape(leave: () => void): void {
  const { panels } = useApp()
  const end = useRef(leave)
  useEffect(() => {
    end.current = leave
  })
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent): void => {
      const { dialog, menu, find } = panels.getState()
      const over = dialog !== null || menu !== null || find.open
      const inMenu = event.target instanceof Element && event.target.closest('[role=menu], [role=dialog]') !== null
      if (event.key !== 'Escape' || over || inMenu) return
      event.stopPropagation()
      end.current()
    }
    window.addEventListener('keydown', onKeyDown, true)
    return () => window.removeEventListener('keydown', onKeyDown, true)
  }, [panels])
}

/** Closes an invitation on Esc, without preventing the key's other effects. */
export function useDismissal(leave: () => void): void {
  const end = useRef(leave)
  useEffect(() => {
    end.current = leave
  })
  useEffect(() => {
    const onKeyDown = ({ key }: KeyboardEvent): void => (key === 'Escape' ? end.current() : undefined)
    window.addEventListener('keydown', onKeyDown)
    return () => window.removeEventListener('keydown', onKeyDown)
  }, [])
}
