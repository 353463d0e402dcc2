/** Decides when the list of names is updated: at once after a single step, later while the diagram moves. */
import { SCRUB_MS } from './following.ts'

export const NAMES_MS = 120

/** The cause of a drawing: a single step, playback or a gliding camera, or a gesture of the reader. */
export type Motion = 'step' | 'animation' | 'gesture'

export class NamesTiming {
  private readonly update: () => void
  private timer: ReturnType<typeof setTimeout> | undefined
  /** Whether seeks follow each other quickly, as while dragging or holding a key. */
  private scrubs = false
  private lastSeek = -Infinity

  constructor(update: () => void) {
    this.update = update
  }

  /** Records a move of the cursor. */
  sought(isDragged: boolean): void {
    const now = performance.now()
    this.scrubs = isDragged || now - this.lastSeek < SCRUB_MS
    this.lastSeek = now
  }

  /** Gestures and scrubs postpone the update until they pause; an animation gets one update in each interval. */
  drawn(motion: Motion): void {
    const postpones = motion === 'gesture' || (this.scrubs && performance.now() - this.lastSeek < SCRUB_MS)
    if (postpones) this.cancel()
    else if (motion === 'step') return this.updateNow()
    this.timer ??= setTimeout(() => this.updateNow(), NAMES_MS)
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
