/** Limits of the time axis's zoom: from a few rows to the whole run, on every scale. */
import type { Axis } from '#derive/diagram/axis.ts'
import { DENSITY_FACTOR, type Cursor, type ViewOptions } from '#derive/view.ts'

/** Minimum zoom that is available even for a short run. */
const MIN_ZOOM = 0.08
export const MAX_ZOOM = 16
/** Space around a whole run. */
const AROUND_PX = 60

/** The zoom that shows the whole simulated run; at most the readable scale. */
export function wholeZoom(axis: Axis, view: ViewOptions, heightPx: number): number {
  const stretch = axis.stretchForAll(Math.max(1, heightPx - AROUND_PX))
  return Math.min(1, stretch / DENSITY_FACTOR[view.density])
}

/** The zoom at which the span between two moments has a given height. */
export function spanZoom(axis: Axis, view: ViewOptions, span: readonly [Cursor, Cursor], heightPx: number): number {
  return axis.stretchFor(span[0], span[1], Math.max(1, heightPx)) / DENSITY_FACTOR[view.density]
}

export function clampZoom(zoom: number, whole: number): number {
  return Math.min(MAX_ZOOM, Math.max(Math.min(MIN_ZOOM, whole), zoom))
}
