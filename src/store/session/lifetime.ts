/**
 * Decides which asynchronous work still counts. A run lives from its opening until another run is opened; edits,
 * branches and a new workspace id do not end it. Of two openings that overlap, the one that was asked for last wins.
 */
import { createStore } from 'zustand/vanilla'

/** Hands out abort signals, of which each aborts the one before. */
class Succession {
  private controller = new AbortController()

  next(): AbortSignal {
    const previous = this.controller
    const controller = new AbortController()
    this.controller = controller
    previous.abort()
    return controller.signal
  }
}

export class Lifetimes {
  /** Whether an opening waits for a download or for storage. */
  readonly isLoading = createStore(() => false)
  private readonly runs = new Succession()
  private readonly openings = new Succession()
  private readonly jumps = new Succession()

  /** Ends the open run and any opening that is still loading. Returns the next run's `Session.lifetime`. */
  beginRun(): AbortSignal {
    this.openings.next()
    this.isLoading.setState(false)
    return this.runs.next()
  }

  /** For a move of the cursor that must wait for records. The next such move aborts the signal. */
  beginJump(): AbortSignal {
    return this.jumps.next()
  }

  /** Awaits what an opening needs. Gives `superseded` as soon as another opening begins: the caller must then stop. */
  async loadForOpening<T>(loading: Promise<T>): Promise<T | 'superseded'> {
    const signal = this.openings.next()
    const superseded = new Promise<'superseded'>((resolve) =>
      signal.addEventListener('abort', () => resolve('superseded')),
    )
    this.isLoading.setState(true)
    try {
      const loaded = await Promise.race([loading, superseded])
      return signal.aborted ? 'superseded' : loaded
    } finally {
      if (!signal.aborted) this.isLoading.setState(false)
    }
  }
}
