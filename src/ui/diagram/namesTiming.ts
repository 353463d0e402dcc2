/** Decides when the list of names is updated: at once after a single step, later while the diagram moves. */
import { SCRUB_MS } from './following.ts'

const PAUSE_MS = 120
/** Interval of the updates during playback; each one takes time from a frame. */
export const PLAYING_MS = 500

/** The cause of a drawing: a single step, playback, a gliding camera, or a gesture of the user. */
export type Motion = 'step' | 'playback' | 'glide' | 'gesture'

export class NamesTiming {
  private readonly update: () => void
  private timer: ReturnType<typeof setTimeout> | undefined
  /** Whether seeks follow each other quickly, as while dragging or holding a key. */
  private scrubs = false
  private lastSeek = -Infinity

  constructor(update: () => void) {
    this.update = update
  }

  /** Records a move of the cursor by the user, not by playback. */
  sought(isDragged: boolean): void {
    const now = performance.now()
    this.scrubs = isDragged || now - this.lastSeek < SCRUB_MS
    this.lastSeek = now
  }

  /** Gestures and scrubs postpone the update until they pause; playback and glides get one update in each interval. */
  drawn(motion: Motion): void {
    const postpones = motion === 'gesture' || (this.scrubs && performance.now() - this.lastSeek < SCRUB_MS)
    if (postpones) this.cancel()
    else if (motion === 'step') return this.updateNow()
    this.timer ??= setTimeout(() => this.updateNow(), motion === 'playback' && !postpones ? PLAYING_MS : PAUSE_MS)
  }

  cancel(): void {
    clearTimeout(this.timer)
    this.timer = undefined
  }

  private updateNow(): void {
    this.cancel()
    this.update()
  }
}
