/** Prepares a checkpoint at a resting cursor, so that an edit there need not replay the events since the last one. */
import type { Checkpoint, Run } from '#sim/kernel/run.ts'

/** Number of events that are replayed in one slice. */
const EVENTS = 1600

export class RestingPoint {
  /** The run that the checkpoint belongs to. */
  readonly of: Run
  /** Null while the replay is under way, and if the run ends before the cursor's time. */
  checkpoint: Checkpoint | null = null
  private replay: Run | null
  private readonly atMs: number

  /** `replay`: the same run, resumed at or before `atMs`. */
  constructor(of: Run, replay: Run, atMs: number) {
    this.of = of
    this.replay = replay
    this.atMs = atMs
  }

  get busy(): boolean {
    return this.replay !== null
  }

  /** Replays one slice; its records are dropped. */
  advance(): void {
    const { replay } = this
    if (!replay) return
    const before = replay.events
    const goesOn = replay.advance({ events: EVENTS, untilMs: this.atMs })
    replay.takeChunk()
    if (goesOn && replay.events - before === EVENTS) return
    this.checkpoint = goesOn ? replay.checkpoint() : null
    this.replay = null
  }
}
