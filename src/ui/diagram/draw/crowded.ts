/** Whether there are too many arrows to draw dots, dashes and labels for each of them. */
import type { Frame } from './frame.ts'

/** Minimum height of a row with dots. */
const ROW_PX = 6
/** Upper and lower limit of the threshold, which otherwise depends on the view's height. */
const MAX_THRESHOLD = 220
const MIN_THRESHOLD = 60

export function isCrowded({ scene, height }: Pick<Frame, 'scene' | 'height'>): boolean {
  return scene.arrows.length > Math.min(MAX_THRESHOLD, Math.max(MIN_THRESHOLD, height / ROW_PX))
}
