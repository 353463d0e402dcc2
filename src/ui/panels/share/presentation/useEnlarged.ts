/**
 * Enlarges the page for a projector: it is laid out for a small window and scaled as a whole, including text, arrows
 * and buttons.
 */
import { useLayoutEffect } from 'react'

/** Width and minimum height of the layout, px: room for the text and eight lanes. */
const WIDTH_PX = 1060
const MIN_HEIGHT_PX = 580
/** Width of the layout with a state chart beside five lanes, or with all boxes of Flow, px. */
const WIDE_PX = 1160
/** In portrait windows, the text is below the diagram. */
const PORTRAIT_WIDTH_PX = 780
/** Same limit as in `media.ts`. */
const PORTRAIT_BELOW_PX = 1100

/** Scale factor for a window size; at least 1. */
export function enlargementFor(width: number, height: number, isWide = false): number {
  const layoutWidth = width <= PORTRAIT_BELOW_PX ? PORTRAIT_WIDTH_PX : isWide ? WIDE_PX : WIDTH_PX
  return Math.max(1, Math.min(width / layoutWidth, height / MIN_HEIGHT_PX))
}

/** The diagram is enlarged once more, so that the 13 px of its rows become 20 px on a screen of 1280×720. */
const rowsEnlargement = (isWide: boolean): number => 20 / 13 / enlargementFor(1280, 720, isWide)

/** So are the cluster and the state machines, whose 12 px become just over 18 px. */
const panelsEnlargement = (isWide: boolean): number => 18.1 / 12 / enlargementFor(1280, 720, isWide)

export function useEnlarged({ isWide, hasLargeRows }: Record<'isWide' | 'hasLargeRows', boolean>): void {
  useLayoutEffect(() => {
    const { style } = document.documentElement
    if (hasLargeRows) style.setProperty('--rows-enlarged', rowsEnlargement(isWide).toFixed(4))
    return () => void style.removeProperty('--rows-enlarged')
  }, [hasLargeRows, isWide])
  useLayoutEffect(() => {
    const { style } = document.documentElement
    const fit = (): void => style.setProperty('--enlarged', enlargementFor(innerWidth, innerHeight, isWide).toFixed(4))
    fit()
    style.setProperty('--panels-enlarged', panelsEnlargement(isWide).toFixed(4))
    window.addEventListener('resize', fit)
    return () => {
      window.removeEventListener('resize', fit)
      style.removeProperty('--enlarged')
      style.removeProperty('--panels-enlarged')
    }
  }, [isWide])
}
