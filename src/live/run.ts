/**
 * A simulation without an end time, for the live cluster. To keep memory bounded, its trace records are passed to
 * watchers and then dropped.
 */
import type { SimTime } from '#base/units.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { TracePiece } from '#model/trace/piece.ts'
import type { WorldView } from '#sim/kernel/definition.ts'
import type { Run } from '#sim/kernel/run.ts'
import { startRun } from '#sim/simulate.ts'
import { Mailbox, type MailListener } from './mail.ts'

/** Maximum number of events between two reads of the records, which limits their memory. */
const EVENTS_PER_BATCH = 5000

/** Called for each new trace record, in order: `piece` is a batch of records, and `i` the index in it. */
export type RecordWatcher = (piece: TracePiece, i: number) => void

export class LiveRun {
  protected readonly run: Run
  /** Records refer to texts by their index in this table. We keep it, so the run need not (`strings: false`). */
  private readonly strings: string[] = []
  private readonly mail = new Mailbox()
  /** An array, because it is iterated for every record and a Set is slower. Replaced on change, never mutated. */
  private watchers: readonly RecordWatcher[] = []
  private readonly afterEventHooks = new Set<() => void>()
  private time: SimTime = 0

  constructor(scenario: Scenario) {
    const { actions, frameworks } = scenario
    const extensibleCopy = {
      ...scenario,
      actions: [...actions],
      frameworks: [...frameworks],
      untilMs: Number.MAX_SAFE_INTEGER,
    }
    this.run = startRun(extensibleCopy, { recordsSeries: false, strings: false })
  }

  /** Virtual time up to which the run is computed. */
  get now(): SimTime {
    return this.time
  }

  get records(): number {
    return this.run.records
  }

  /** Whether the run has used up its budget of records: it still answers, but nothing changes any more. */
  get isTraceFull(): boolean {
    return this.run.halted !== null
  }

  view(): WorldView {
    return this.run.view()
  }

  readonly isRunning = (component: string): boolean => this.view().stateOf(component) !== null

  /** Calls `listener` for each message that arrives at a component. Returns a function that removes the listener. */
  listen(component: string, listener: MailListener): () => void {
    return this.mail.listen(component, listener)
  }

  /**
   * Calls `watcher` for each record, and `afterEvent` after the records of each event, while the world is still as that
   * event left it. The latter slows the run down. Returns a function that removes both.
   */
  watch(watcher: RecordWatcher, afterEvent?: () => void): () => void {
    this.watchers = [...this.watchers, watcher]
    if (afterEvent) this.afterEventHooks.add(afterEvent)
    return () => {
      this.watchers = this.watchers.filter((other) => other !== watcher)
      if (afterEvent) this.afterEventHooks.delete(afterEvent)
    }
  }

  /** Advances to a virtual time, by at most `events` events. Returns whether the time was reached. */
  advance(untilMs: SimTime, events = Number.POSITIVE_INFINITY): boolean {
    for (let eventsLeft = events; eventsLeft > 0;) {
      const batch = Math.min(eventsLeft, this.afterEventHooks.size > 0 ? 1 : EVENTS_PER_BATCH)
      const { events: eventsBefore, records: recordsBefore } = this.run
      this.run.advance({ untilMs, events: batch })
      const processed = this.run.events - eventsBefore
      if (this.run.records > recordsBefore) this.notifyWatchers()
      if (processed > 0) for (const afterEvent of this.afterEventHooks) afterEvent()
      const areDueEventsDone = processed < batch
      if (areDueEventsDone) {
        this.time = Math.max(this.time, untilMs)
        return true
      }
      eventsLeft -= processed
    }
    this.time = Math.max(this.time, this.run.now)
    return false
  }

  /** Advances by single milliseconds until a condition holds, for at most `maxMs`. Returns whether it holds. */
  advanceUntil(holds: () => boolean, maxMs: number): boolean {
    const last = this.time + maxMs
    while (!holds() && this.time < last && !this.isTraceFull) this.advance(this.time + 1)
    return holds()
  }

  private notifyWatchers(): void {
    const chunk = this.run.takeChunk()
    for (const text of chunk.strings) this.strings.push(text)
    const piece = new TracePiece(chunk, this.strings)
    for (let i = 0; i < piece.count; i += 1) {
      for (const watcher of this.watchers) watcher(piece, i)
      this.mail.onRecord(piece, i)
    }
  }
}
