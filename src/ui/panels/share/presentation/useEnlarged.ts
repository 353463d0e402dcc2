/**
 * Enlarges the page for a projector: it is laid out for a small window and scaled as a whole, including text, arrows
 * and buttons.
 */
import type { LaneRegistry } from '#derive/diagram/lanes.ts'
import { layoutOf, NARROW_BELOW } from '#derive/diagram/layout.ts'
import { modelOf } from '#store/commands/playCommands.ts'
import { useLayoutEffect, useMemo } from 'react'
import { useApp, useSession } from '../../../widgets/context.ts'

/** Width of the layout, px, unless the lanes need more; minimum height below. */
const WIDTH_PX = 960
/** Share of the width that the diagram has next to the text. */
const DIAGRAM_PART = 0.7
const MIN_HEIGHT_PX = 520
/** In portrait windows, the text is below the diagram. */
const UPRIGHT_WIDTH_PX = 780
/** Same limit as in `media.ts`. */
const UPRIGHT_BELOW_PX = 1100

/** Scale factor for a window size and lanes that need `lanesPx`; at least 1. */
export function enlargementFor(width: number, height: number, lanesPx = 0): number {
  const isUpright = width <= UPRIGHT_BELOW_PX
  const layout = isUpright ? Math.max(UPRIGHT_WIDTH_PX, lanesPx) : Math.max(WIDTH_PX, lanesPx / DIAGRAM_PART)
  return Math.max(1, Math.min(width / layout, height / MIN_HEIGHT_PX))
}

/** Maximum number of iterations: lanes with more room also use more width. */
const MAX_TRIES = 8

function leastWidth(entry: LaneRegistry): number {
  let width = NARROW_BELOW
  for (let tries = 0; tries < MAX_TRIES; tries += 1) {
    const taken = Math.ceil(layoutOf(entry, width).width)
    if (taken <= width) break
    width = taken
  }
  return width
}

/** Minimum width at which all lanes are visible, px. */
function useLanesWidth(): number {
  const { store } = useApp()
  const version = useSession((session) => modelOf(session).lanes.version)
  const hidden = useSession((session) => session.view.hidden)
  return useMemo(
    () => (version < 0 || !hidden ? 0 : leastWidth(modelOf(store.getState()).lanes)),
    [store, version, hidden],
  )
}

export function useEnlarged(): void {
  const lanesPx = useLanesWidth()
  useLayoutEffect(() => {
    const { style } = document.documentElement
    const fit = (): void => style.setProperty('--enlarged', enlargementFor(innerWidth, innerHeight, lanesPx).toFixed(4))
    fit()
    window.addEventListener('resize', fit)
    return () => {
      window.removeEventListener('resize', fit)
      style.removeProperty('--enlarged')
    }
  }, [lanesPx])
}
