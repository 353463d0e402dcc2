/**
 * Scroll position of the diagram: follows the cursor, scrolls smoothly to a position, and stops following when the
 * user scrolls. Times in ms of real time.
 */
export const FOLLOW_AT = 0.75
const GLIDE_NEAR_MS = 240
const GLIDE_FAR_MS = 400
/** Space above the first row, px. */
export const HEAD_ROOM = 36

interface Glide {
  readonly from: number
  readonly to: number
  readonly start: number
  readonly ms: number
}

export interface Bounds {
  readonly height: number
  readonly endY: number
}

export class Camera {
  y = -HEAD_ROOM
  x = 0
  /** Whether the view follows the cursor; false after the user has scrolled away. */
  follows = true
  private glide: Glide | null = null

  get gliding(): boolean {
    return this.glide !== null
  }

  /** Sets the top edge of the view. */
  set(y: number, bounds: Bounds): void {
    this.glide = null
    this.y = clamped(y, bounds)
  }

  /** Scrolls at the user's request and stops following the cursor. */
  move(dy: number, bounds: Bounds): void {
    this.follows = false
    this.set(this.y + dy, bounds)
  }

  /** Scrolls smoothly to a position; jumps under reduced motion. */
  go(y: number, bounds: Bounds, now: number, still: boolean): void {
    const to = clamped(y, bounds)
    const distance = Math.abs(to - this.y)
    if (still || distance < 1) return this.set(to, bounds)
    // Long distances are shortened: the animation starts one screen before the target.
    const from = distance > 3 * bounds.height ? to - Math.sign(to - this.y) * bounds.height : this.y
    this.glide = { from, to, start: now, ms: distance < bounds.height ? GLIDE_NEAR_MS : GLIDE_FAR_MS }
  }

  step(now: number): void {
    if (!this.glide) return
    const { from, to, start, ms } = this.glide
    const t = Math.min(1, Math.max(0, (now - start) / ms))
    this.y = from + (to - from) * eased(t)
    if (t >= 1) this.glide = null
  }
}

/** Top edge of the view that places the cursor at `FOLLOW_AT`. */
export function followTop(nowY: number, height: number): number {
  return nowY - FOLLOW_AT * height
}

function clamped(y: number, { height, endY }: Bounds): number {
  const lowest = Math.max(-HEAD_ROOM, endY - height * 0.35)
  return Math.min(lowest, Math.max(-HEAD_ROOM, y))
}

/** Easing function, close to cubic-bezier(.2, 0, .38, .9). */
export function eased(t: number): number {
  return t < 0.5 ? 4 * t * t * t : 1 - (-2 * t + 2) ** 3 / 2
}
