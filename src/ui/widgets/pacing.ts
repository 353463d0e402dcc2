/**
 * Throttles the updates of panels while the playback cursor moves, so that the diagram drops no frames. Each panel has
 * - an `UpdateThrottle`, which times its renders: a light panel updates a few times a second, a heavy one less often;
 * - a `SeekTracker`, which decides whether a seek (a jump of the cursor) is throttled too, or shown at once.
 */

/** `drag`: a series of seeks, by the slider or a held key. */
type Movement = 'play' | 'drag'

/** A drag that pauses for this long updates the panel, even if no update is due. */
const DRAG_PAUSE_MS = 120
/** If playback's moves are further apart than this, a heavy panel is treated as a light one. */
const SINGLE_STEP_GAP_MS = 400
/** Interval of a panel's updates while the cursor moves. */
const LIGHT_INTERVAL_MS = { play: 240, drag: 120 }
/** A panel whose render takes longer is heavy: it does not fit into a frame beside the diagram. */
const HEAVY_RENDER_MS = 4
const MIN_HEAVY_UPDATES = 2
/** Heavy panels update together, at multiples of this: one frame is late, not one for each panel. */
const HEAVY_INTERVAL_MS = { play: 1000, drag: 2000 }
/** Light panels update at staggered times, so that they do not all render in the same frame. */
const STAGGER_MS = 20
const STAGGER_SLOTS = 6
let nextSlot = 0

export class UpdateThrottle {
  private readonly render: () => void
  private readonly staggerMs = (nextSlot++ % STAGGER_SLOTS) * STAGGER_MS
  private timer: ReturnType<typeof setTimeout> | undefined
  /** Time of the next update; null if the panel is up to date. */
  private dueAt: number | null = null
  private updatedAt = -Infinity
  private movedAt = -Infinity
  /** Heavy updates in a row. One alone does not count, because the computer may have stalled. */
  private heavyUpdates = 0

  /** `render` updates the panel before it returns. */
  constructor(render: () => void) {
    this.render = render
  }

  /** Called when the cursor moves. Even a heavy panel updates promptly when a drag pauses or playback steps slowly. */
  scheduleUpdate(movement: Movement): void {
    const now = performance.now()
    const isHeavy = this.heavyUpdates >= MIN_HEAVY_UPDATES
    if (movement === 'play') this.scheduleWhilePlaying(now, isHeavy)
    else this.scheduleWhileDragging(now, isHeavy)
    this.movedAt = now
  }

  private scheduleWhilePlaying(now: number, isHeavy: boolean): void {
    if (this.dueAt !== null) return
    const isSingleStep = now - this.movedAt > SINGLE_STEP_GAP_MS
    this.dueAt = this.nextUpdateTime('play', now, isHeavy && !isSingleStep)
    this.timer = setTimeout(() => this.renderAndMeasure(), this.dueAt - now)
  }

  /** Each move restarts the timer, so that it fires when the update is due or when the drag pauses. */
  private scheduleWhileDragging(now: number, isHeavy: boolean): void {
    if (this.dueAt !== null && this.dueAt <= now) return // The timer is about to fire.
    this.dueAt ??= this.nextUpdateTime('drag', now, isHeavy)
    clearTimeout(this.timer)
    this.timer = setTimeout(() => this.renderAndMeasure(), Math.min(this.dueAt - now, DRAG_PAUSE_MS))
  }

  private nextUpdateTime(movement: Movement, now: number, isHeavy: boolean): number {
    if (!isHeavy) return Math.max(this.updatedAt + LIGHT_INTERVAL_MS[movement], now + this.staggerMs)
    const intervalMs = HEAVY_INTERVAL_MS[movement]
    return (Math.floor(now / intervalMs) + 1) * intervalMs
  }

  /** Drops the scheduled update, because the panel was updated or removed. The next interval starts now. */
  cancel(): void {
    clearTimeout(this.timer)
    this.dueAt = null
    this.updatedAt = performance.now()
  }

  private renderAndMeasure(): void {
    this.cancel()
    const startedAt = performance.now()
    this.render()
    this.heavyUpdates = performance.now() - startedAt > HEAVY_RENDER_MS ? this.heavyUpdates + 1 : 0
  }
}

/** A seek that comes sooner after the last one was drawn belongs to the same movement. */
const SEEK_SERIES_MS = 70
/** A panel that takes longer than this would visibly delay the diagram after a seek. */
const SLOW_SEEK_MS = 50

/** Decides whether a panel follows a seek of the cursor together with the diagram, or after it as in a drag. */
export class SeekTracker {
  private lastBusyAt = -Infinity
  private renderingSince: number | null = null
  private isSlow = false

  /** Called at each seek. Returns whether the panel updates later, because it is slow or seeks come in a series. */
  shouldDeferUpdate(): boolean {
    const now = performance.now()
    const isSeries = now - this.lastBusyAt < SEEK_SERIES_MS
    this.lastBusyAt = now
    return isSeries || this.isSlow
  }

  /** Called at the frame that shows a seek, so that a slow diagram is not mistaken for a user's pause. */
  markFrame(): void {
    this.lastBusyAt = performance.now()
  }

  markRenderStart(): void {
    this.renderingSince = performance.now()
  }

  /** The gap to the next seek counts from here, so that the time spent rendering is not mistaken for a user's pause. */
  markRenderEnd(): void {
    if (this.renderingSince === null) return
    this.lastBusyAt = performance.now()
    this.isSlow = this.lastBusyAt - this.renderingSince > SLOW_SEEK_MS
    this.renderingSince = null
  }
}
