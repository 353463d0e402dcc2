/** Throttles the updates of panels while the cursor moves, so that the diagram drops no frames. Used by moment.ts. */

/** `drag`: seeks by the slider or a held key. */
type Movement = 'play' | 'drag'

/** After this long without a move the cursor rests. */
const REST_MS = 120
/** Moves that are further apart are single steps. */
const STEP_MS = 400
/** Interval of a panel's updates while the cursor moves. */
const EVERY_MS = { play: 240, drag: 120 }
/** A panel that takes longer than this does not fit into a frame beside the diagram. */
const HEAVY_MS = 4
const SLOW_UPDATES_UNTIL_HEAVY = 2
/** Heavy panels update together, at multiples of this: one frame is late, not one for each panel. */
const HEAVY_EVERY_MS = { play: 1000, drag: 2000 }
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
  private shownAt = -Infinity
  private movedAt = -Infinity
  /** Number of slow updates in a row: a single one may be a pause of the machine. */
  private slowUpdates = 0

  /** `render` updates the panel before it returns. */
  constructor(render: () => void) {
    this.render = render
  }

  /** Called when the cursor moves. Even a heavy panel updates promptly when a drag pauses or playback steps slowly. */
  scheduleUpdate(movement: Movement): void {
    const now = performance.now()
    const isStep = movement === 'play' && now - this.movedAt > STEP_MS
    this.movedAt = now
    // Playback keeps a scheduled update. A drag restarts the timer to detect a rest, unless the update is overdue.
    if (this.dueAt !== null && movement === 'play') return
    this.dueAt ??= this.nextUpdate(movement, now, this.slowUpdates >= SLOW_UPDATES_UNTIL_HEAVY && !isStep)
    if (this.dueAt <= now && this.timer !== undefined) return
    clearTimeout(this.timer)
    this.timer = setTimeout(() => this.show(), Math.min(this.dueAt - now, movement === 'drag' ? REST_MS : Infinity))
  }

  private nextUpdate(movement: Movement, now: number, isHeavy: boolean): number {
    if (!isHeavy) return Math.max(this.shownAt + EVERY_MS[movement], now + this.staggerMs)
    const everyMs = HEAVY_EVERY_MS[movement]
    return (Math.floor(now / everyMs) + 1) * everyMs
  }

  /** Drops the scheduled update, because the panel was updated or removed. */
  cancel(): void {
    clearTimeout(this.timer)
    this.timer = undefined
    this.dueAt = null
    this.shownAt = performance.now()
  }

  private show(): void {
    this.cancel()
    this.render()
    this.slowUpdates = performance.now() - this.shownAt > HEAVY_MS ? this.slowUpdates + 1 : 0
  }
}

/** Seeks at shorter intervals count as one movement. */
const SCRUB_MS = 90
/** A panel that takes longer than this would visibly delay the diagram after a jump. */
const SLOW_MS = 50

/** Decides whether a panel follows a jump of the cursor together with the diagram, or after it as in a drag. */
export class SeekTracker {
  private busyUntil = -Infinity
  private renderingSince: number | null = null
  private isSlow = false

  /** Called at each jump. Returns whether the panel updates later, because it is slow or jumps come in a series. */
  shouldDeferUpdate(): boolean {
    const now = performance.now()
    const isSeries = now - this.busyUntil < SCRUB_MS
    this.busyUntil = now
    return isSeries || this.isSlow
  }

  markRenderStart(): void {
    this.renderingSince = performance.now()
  }

  /** The pause between two jumps starts here: otherwise slow panels would make every series look like single jumps. */
  markRenderEnd(): void {
    if (this.renderingSince === null) return
    this.busyUntil = performance.now()
    this.isSlow = this.busyUntil - this.renderingSince > SLOW_MS
    this.renderingSince = null
  }
}
