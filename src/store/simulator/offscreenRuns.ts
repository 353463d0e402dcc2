/** Simulates off-screen runs, such as those of thumbnails, one after the other in a separate worker. */
import type { FromWorker, ToWorker } from '#model/protocol.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { printScenario } from '#model/scenario/print.ts'
import { TraceStore } from '#model/trace/store.ts'

/** By default, longer runs are cut after this number of records. */
const MAX_RECORDS = 20_000

export class OffscreenRuns {
  private readonly worker: Worker
  /** The handler of each unfinished run's messages. */
  private readonly handlers = new Map<string, (message: FromWorker) => void>()
  /** Resolves if the worker cannot be loaded, or crashes. */
  private readonly failed: Promise<null>
  private count = 0

  constructor(makeWorker: () => Worker) {
    this.worker = makeWorker()
    this.failed = new Promise((resolve) => void (this.worker.onerror = () => resolve(null)))
    this.worker.onmessage = ({ data }: MessageEvent<FromWorker>) => {
      if ('run' in data) this.handlers.get(data.run)?.(data)
    }
  }

  /** Returns the complete trace once the run has ended, or null if the scenario cannot be run. */
  run(document: ScenarioDocument, maxRecords = MAX_RECORDS): Promise<TraceStore | null> {
    this.count += 1
    const run = `side-${this.count}`
    const trace = new TraceStore()
    const finished = new Promise<TraceStore | null>((resolve) => {
      this.handlers.set(run, (message) => {
        if (message.type === 'reset') return trace.truncate(message.records, message.strings)
        if (message.type === 'chunk') return trace.append(message.chunk)
        const hasFailed = message.type !== 'progress' // The scenario is invalid, or the simulation has crashed.
        if (!hasFailed && message.halted === null && message.records < maxRecords) return
        this.handlers.delete(run)
        this.post({ type: 'close', run })
        resolve(hasFailed ? null : trace)
      })
      // The first version (`epoch`) of a new run, which reuses no records (`have`) of another run (`from`).
      this.post({ type: 'open', run, epoch: 1, text: printScenario(document), from: null, have: 0 })
      this.post({ type: 'goal', run, untilMs: Number.MAX_SAFE_INTEGER, records: maxRecords })
    })
    return Promise.race([finished, this.failed])
  }

  /** Ends the worker and drops pending runs. */
  stop(): void {
    this.worker.terminate()
    this.handlers.clear()
  }

  private post(message: ToWorker): void {
    this.worker.postMessage(message)
  }
}
