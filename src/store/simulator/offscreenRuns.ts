/** Simulates off-screen runs, such as those of thumbnails, one after the other in a separate worker. */
// Imported for its side effect: callers need this code to draw the runs, and the page may not have loaded it yet.
import '#derive/overview/workloadCode.ts'
import type { FromWorker, ToWorker } from '#model/protocol.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { printScenario } from '#model/scenario/print.ts'
import { TraceStore } from '#model/trace/store.ts'

/** By default, longer runs are cut after this number of records. */
const MAX_RECORDS = 20_000

interface PendingRun {
  readonly trace: TraceStore
  readonly records: number
  readonly done: (trace: TraceStore | null) => void
}

export class OffscreenRuns {
  private readonly worker: Worker
  private readonly pendingRuns = new Map<string, PendingRun>()
  private count = 0

  constructor(makeWorker: () => Worker) {
    this.worker = makeWorker()
    this.worker.onmessage = (event: MessageEvent<FromWorker>) => this.onMessage(event.data)
  }

  /** Returns the complete trace once the run has ended, or null if the scenario cannot be run. */
  run(document: ScenarioDocument, records = MAX_RECORDS): Promise<TraceStore | null> {
    this.count += 1
    const run = `side-${this.count}`
    return new Promise((done) => {
      this.pendingRuns.set(run, { trace: new TraceStore(), records, done })
      // The first version (`epoch`) of a new run, which reuses no records (`have`) of another run (`from`).
      this.post({ type: 'open', run, epoch: 1, text: printScenario(document), from: null, have: 0 })
      this.post({ type: 'goal', run, untilMs: Number.MAX_SAFE_INTEGER, records })
    })
  }

  /** Ends the worker and drops pending runs. */
  stop(): void {
    this.worker.terminate()
    this.pendingRuns.clear()
  }

  private post(message: ToWorker): void {
    this.worker.postMessage(message)
  }

  private onMessage(message: FromWorker): void {
    if (!('run' in message)) return
    const pending = this.pendingRuns.get(message.run)
    if (!pending) return
    if (message.type === 'reset') pending.trace.truncate(message.records, message.strings)
    else if (message.type === 'chunk') pending.trace.append(message.chunk)
    else if (message.type === 'progress') {
      if (message.halted !== null || message.records >= pending.records) this.end(message.run, pending, pending.trace)
    } else this.end(message.run, pending, null)
  }

  private end(run: string, { done }: PendingRun, trace: TraceStore | null): void {
    this.pendingRuns.delete(run)
    this.post({ type: 'close', run })
    done(trace)
  }
}
