/** Timer of the landing page's opening animation, which shows the messages of a launch one by one, in a loop. */

/** Delay of the first message after the first paint, or after the end of a round. */
export const LOOP_DELAY_MS = 600
const ARROW_MS = 1200
const REST_MS = 1050
const FINAL_PICTURE_MS = 3000
const POLL_MS = 100

export interface LoopView {
  /** Index of the message in flight or just delivered; -1 before the first. */
  readonly index: number
  /** Whether the last message has arrived. */
  readonly hasLastArrived: boolean
}

export class Loop {
  private index = -1
  private timer: ReturnType<typeof setTimeout> | null = null
  private readonly count: () => number
  private readonly show: (view: LoopView) => void

  /** `count`: number of messages known at the moment. */
  constructor(count: () => number, show: (view: LoopView) => void) {
    this.count = count
    this.show = show
  }

  get isRunning(): boolean {
    return this.timer !== null
  }

  /** Schedules the next step. */
  start(delayMs = LOOP_DELAY_MS): void {
    this.stop()
    this.timer = setTimeout(() => this.step(), delayMs)
  }

  stop(): void {
    if (this.timer !== null) clearTimeout(this.timer)
    this.timer = null
  }

  /** Makes the next start begin with the first message. */
  reset(): void {
    this.stop()
    this.index = -1
  }

  private step(): void {
    const count = this.count()
    // Only the first message is known before the run is simulated, so we stay at that message until then.
    const isSimulated = count > 1
    if (!isSimulated && this.index === 0) return this.start(POLL_MS)
    this.index = this.index === count - 1 ? -1 : this.index + 1
    this.show({ index: this.index, hasLastArrived: false })
    if (this.index < 0) return this.start(LOOP_DELAY_MS)
    if (!isSimulated || this.index < count - 1) return this.start(ARROW_MS + REST_MS)
    this.timer = setTimeout(() => {
      this.show({ index: this.index, hasLastArrived: true })
      this.start(FINAL_PICTURE_MS)
    }, ARROW_MS)
  }
}
