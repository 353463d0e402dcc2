/** Prepares a checkpoint (a copy of the simulation's state) where playback has paused, to speed up an edit there. */
import type { Checkpoint, Run } from '#sim/kernel/run.ts'

/** Number of events that are replayed in one slice. */
const EVENTS_PER_SLICE = 1600

export class CursorCheckpoint {
  /** The run that the checkpoint belongs to. */
  readonly ownerRun: Run
  /** Null while the replay is under way, and if the run ends before the cursor's time. */
  checkpoint: Checkpoint | null = null
  private replay: Run | null
  private readonly atMs: number

  /** `replay`: the same run, resumed at or before `atMs`. */
  constructor(ownerRun: Run, replay: Run, atMs: number) {
    this.ownerRun = ownerRun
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
    const canContinue = replay.advance({ events: EVENTS_PER_SLICE, untilMs: this.atMs })
    replay.takeChunk()
    const usedWholeSlice = replay.events - before === EVENTS_PER_SLICE
    if (canContinue && usedWholeSlice) return
    this.checkpoint = canContinue ? replay.checkpoint() : null
    this.replay = null
  }
}
