/** Virtual time that follows wall time multiplied by a speed, or is paused. */
export class Clock {
  state = { speed: 1, paused: false }
  /** A reference point: the virtual time was `virtualMs` at the wall time `wallMs`. */
  private wallMs = 0
  private virtualMs = 0

  /** Virtual time that the cluster should have reached. */
  at(wallMs: number): number {
    return this.virtualMs + (this.state.paused ? 0 : Math.floor((wallMs - this.wallMs) * this.state.speed))
  }

  /** Sets the virtual time: after a jump, or if the cluster is too slow. */
  setAt(wallMs: number, virtualMs: number): void {
    this.wallMs = wallMs
    this.virtualMs = virtualMs
  }

  change(wallMs: number, { speed, paused }: { speed?: number | undefined; paused?: boolean | undefined }): void {
    this.setAt(wallMs, this.at(wallMs))
    this.state = { speed: speed ?? this.state.speed, paused: paused ?? this.state.paused }
  }
}
