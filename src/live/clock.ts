/** Virtual time that follows wall time multiplied by a speed, or is paused. */
export class Clock {
  private speed = 1
  private isPaused = false
  private wallMs: number
  private virtualMs: number

  constructor(wallMs: number, virtualMs: number) {
    this.wallMs = wallMs
    this.virtualMs = virtualMs
  }

  /** Virtual time that the cluster should have reached. */
  at(wallMs: number): number {
    return this.isPaused ? this.virtualMs : this.virtualMs + Math.floor((wallMs - this.wallMs) * this.speed)
  }

  /** Sets the virtual time: after a jump, or if the cluster is too slow. */
  setAt(wallMs: number, virtualMs: number): void {
    this.wallMs = wallMs
    this.virtualMs = virtualMs
  }

  change(wallMs: number, { speed, paused }: { speed?: number | undefined; paused?: boolean | undefined }): void {
    this.setAt(wallMs, this.at(wallMs))
    this.speed = speed ?? this.speed
    this.isPaused = paused ?? this.isPaused
  }

  get state(): { readonly speed: number; readonly paused: boolean } {
    return { speed: this.speed, paused: this.isPaused }
  }
}
