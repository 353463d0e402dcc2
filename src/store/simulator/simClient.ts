/**
 * The page's client of the Web Worker that simulates. A run is the simulation of one scenario; parameters named `run`
 * are its id. The page calls `open` with the scenario's text, and `setGoal` to say how far to simulate. The worker
 * answers with chunks of records (one record per simulated event), which `SimHandlers` append to the run's trace.
 *
 * Three situations need more than forwarding messages:
 * - Edits: each edit opens the run again with a higher `epoch`, and late messages of an older epoch are dropped.
 * - Crashes: `restart` replaces a dead or hung worker, and reopens each run after the records that the page has.
 * - Page load: `startWith` supplies records before the worker exists, and `holdRecords` delays records until the code
 *   that draws them has loaded.
 */
import type { Question, QuestionKind, Reply } from '#model/questions.ts'
import type { FromWorker, Halt, ToWorker } from '#model/protocol.ts'
import type { ParseIssue } from '#model/scenario/types.ts'
import type { TraceChunk } from '#model/trace/chunk.ts'
import type { FirstRecords } from '#model/trace/firstRecords.ts'
import { createWatchdog } from './watchdog.ts'

export interface SimHandlers {
  /** The page must truncate its trace to this number of records and of interned strings. */
  readonly onReset: (run: string, records: number, strings: number) => void
  readonly onChunk: (run: string, chunk: TraceChunk) => void
  readonly onProgress: (run: string, simulatedUntilMs: number, halted: Halt | null) => void
  readonly onIssues: (run: string, issues: readonly ParseIssue[]) => void
  readonly onCrash: (run: string, message?: string) => void
  /** The worker died or hung and is starting again. */
  readonly onRestart: () => void
  /** The worker hung repeatedly at the same record: the run stops after this number of records. */
  readonly onStuck?: (run: string, records: number) => void
}

/** All messages except replies to pings and to questions (`part` is a partial answer). */
type RunMessage = Exclude<FromWorker, { type: 'pong' | 'answer' | 'part' }>

/** Number of restarts at the same record after which the run is not started again. */
const MAX_RESTARTS_PER_RECORD = 2

interface OpenRun {
  readonly epoch: number
  readonly text: string
  /** The worker hangs at the run's next event, so the run gets no further goals. */
  isStuck?: boolean
  /** Number of leading records in the page's trace that are valid for this run. */
  records: number
  goal: { readonly untilMs: number; readonly records: number; readonly beside?: boolean } | null
}

const endOfChunk = ({ first, count }: TraceChunk): number => first + count

export class SimClient {
  private worker: Worker | null = null
  private readonly runs = new Map<string, OpenRun>()
  private readonly pendingQuestions = new Map<number, (reply: Reply) => void>()
  /** A scenario's first records, simulated at build time. Cleared when the first run is opened. */
  private prebuiltRecords: FirstRecords | null = null
  /** Messages that wait for the worker's start. */
  private readonly unsent: ToWorker[] = []
  private shouldHold: ((run: string, chunk: TraceChunk) => boolean) | null = null
  /** The first chunk that must wait, and all messages about runs since. */
  private readonly heldMessages: RunMessage[] = []
  private lastRequestId = 0
  /** Id of the run on the screen, which the worker advances first. */
  private shownRunId: string | null = null
  /** Where the worker hung last, and how often in a row. */
  private lastHang: { readonly openRun: OpenRun; readonly records: number; readonly count: number } | null = null
  private readonly makeWorker: () => Worker
  private readonly handlers: SimHandlers
  private readonly watchdog: ReturnType<typeof createWatchdog>

  constructor(makeWorker: () => Worker, handlers: SimHandlers, nowMs = () => performance.now()) {
    this.makeWorker = makeWorker
    this.handlers = handlers
    const ping = (): void => this.post({ type: 'ping', n: 0 })
    this.watchdog = createWatchdog({ nowMs, ping, onHang: () => this.restart() })
  }

  start(): void {
    this.worker?.terminate()
    const worker = this.makeWorker()
    this.worker = worker
    worker.onmessage = (event: MessageEvent<FromWorker>) => this.onMessage(event.data)
    worker.onerror = () => this.restart()
    worker.onmessageerror = () => this.restart()
    this.watchdog.watchNewWorker()
    for (const message of this.unsent.splice(0)) this.post(message)
  }

  /** Starts the worker only after `ready`. If the first run has the same document, it gets these records at once. */
  startWith(prebuilt: FirstRecords, ready: Promise<unknown>): void {
    this.prebuiltRecords = prebuilt
    const start = (): void => {
      if (!this.worker) this.start()
    }
    ready.then(start, start)
  }

  /** Once `shouldHold` returns true for a chunk, buffers it and all later run messages until `releaseRecords`. */
  holdRecords(shouldHold: (run: string, chunk: TraceChunk) => boolean): void {
    this.shouldHold = shouldHold
  }

  releaseRecords(): void {
    this.shouldHold = null
    for (const message of this.heldMessages.splice(0)) this.onRunMessage(message)
  }

  stop(): void {
    this.watchdog.stop()
    this.worker?.terminate()
    this.worker = null
  }

  /** Closes all runs and hands over the running worker, so that another client need not wait for a new one. */
  handOverWorker(): Worker | null {
    const { worker } = this
    for (const run of this.runs.keys()) this.post({ type: 'close', run })
    this.watchdog.stop()
    this.worker = null
    return worker
  }

  /** Restarts the worker as after a crash. Also called by tests and the command palette. */
  restart(): void {
    if (!this.giveUpIfStuck()) this.handlers.onRestart()
    for (const resolve of this.pendingQuestions.values()) resolve({ ok: false, answer: 'the worker was restarted' })
    this.pendingQuestions.clear()
    // The new worker sends these records again.
    this.heldMessages.length = 0
    this.start()
    for (const [run, { epoch, text, records }] of this.runs)
      this.post({ type: 'open', run, epoch, text, from: null, have: records })
    for (const run of this.runs.keys()) this.sendGoal(run)
    this.prioritizeShownRun()
  }

  /** Stops the shown run if the worker hangs at the same record after each restart; returns whether it did. */
  private giveUpIfStuck(): boolean {
    const { shownRunId, lastHang } = this
    const openRun = shownRunId === null ? undefined : this.runs.get(shownRunId)
    if (shownRunId === null || !openRun || openRun.isStuck) return false
    const isSamePlace = lastHang?.openRun === openRun && lastHang.records === openRun.records
    this.lastHang = { openRun, records: openRun.records, count: isSamePlace ? lastHang.count + 1 : 1 }
    if (this.lastHang.count <= MAX_RESTARTS_PER_RECORD) return false
    openRun.isStuck = true
    this.handlers.onStuck?.(shownRunId, openRun.records)
    return true
  }

  /** The worker gives priority to the run that was last opened or given a goal, so the shown run's goal is repeated. */
  private prioritizeShownRun(): void {
    if (this.shownRunId !== null) this.sendGoal(this.shownRunId)
  }

  private sendGoal(run: string): void {
    const { goal, isStuck } = this.runs.get(run) ?? {}
    if (goal && !isStuck) this.post({ type: 'goal', run, ...goal })
  }

  /**
   * Opens a run. `from` is a run that begins alike, such as the same run before an edit: the worker resumes it instead
   * of starting at 0 ms, and does not send the first `sharedRecords` again if the page has received them.
   */
  open(run: string, epoch: number, text: string, from: string | null, sharedRecords = 0): void {
    const receivedRecords = from === null ? 0 : (this.runs.get(from)?.records ?? 0)
    const records = Math.min(sharedRecords, receivedRecords)
    this.runs.set(run, { epoch, text, records, goal: null })
    const prebuilt = from === null && this.prebuiltRecords?.text === text ? this.prebuiltRecords : null
    this.prebuiltRecords = null
    const lastChunk = prebuilt?.parts.at(-1)?.chunk
    const recordsToSkip = lastChunk ? endOfChunk(lastChunk) : records
    this.post({ type: 'open', run, epoch, text, from, have: recordsToSkip })
    if (prebuilt) queueMicrotask(() => this.deliverPrebuilt(run, epoch, prebuilt))
  }

  /** Passes the prebuilt records on as if the worker had sent them. `aheadMs` is the virtual time after a chunk. */
  private deliverPrebuilt(run: string, epoch: number, { parts }: FirstRecords): void {
    for (const { chunk, aheadMs } of parts) {
      this.onRunMessage({ type: 'chunk', run, epoch, chunk })
      this.onRunMessage({ type: 'progress', run, epoch, aheadMs, records: endOfChunk(chunk), halted: null })
    }
  }

  /** Opens a run in the background, to compare it with the shown run. */
  openInBackground(run: string, epoch: number, text: string, from: string | null): void {
    this.open(run, epoch, text, from)
    this.prioritizeShownRun()
  }

  /** Simulates until either limit is reached. The run becomes the shown run, unless `beside` is set. */
  setGoal(run: string, untilMs: number, records: number, beside = false): void {
    const openRun = this.runs.get(run)
    if (!openRun) return
    openRun.goal = { untilMs, records, ...(beside ? { beside } : {}) }
    if (!beside) this.shownRunId = run
    this.sendGoal(run)
  }

  /** Tells the worker where playback has paused, so that it prepares a checkpoint for an edit there. */
  reportPause(run: string, atMs: number): void {
    this.post({ type: 'rest', run, atMs })
  }

  close(run: string): void {
    this.runs.delete(run)
    if (this.shownRunId === run) this.shownRunId = null
    this.post({ type: 'close', run })
  }

  /** Has the worker answer a question that needs simulations of its own. The reply is matched by the number `n`. */
  ask<Kind extends QuestionKind>(question: Question<Kind>): Promise<Reply<Kind>> {
    this.lastRequestId += 1
    const n = this.lastRequestId
    return new Promise((resolve) => {
      this.pendingQuestions.set(n, resolve as (reply: Reply) => void)
      this.post({ type: 'ask', n, question: question as Question })
    })
  }

  private post(message: ToWorker): void {
    if (this.worker) this.worker.postMessage(message)
    else this.unsent.push(message)
  }

  private onMessage(message: FromWorker): void {
    this.watchdog.onMessage(message)
    if (message.type === 'answer') {
      this.pendingQuestions.get(message.n)?.(message)
      this.pendingQuestions.delete(message.n)
    } else if (message.type !== 'pong' && message.type !== 'part') this.onRunMessage(message)
  }

  private onRunMessage(message: RunMessage): void {
    const openRun = this.runs.get(message.run)
    if (openRun?.epoch !== message.epoch) return
    const startsHold = message.type === 'chunk' && this.shouldHold?.(message.run, message.chunk)
    if (startsHold || this.heldMessages.length > 0) return void this.heldMessages.push(message)
    switch (message.type) {
      case 'reset':
        openRun.records = message.records
        return this.handlers.onReset(message.run, message.records, message.strings)
      case 'chunk':
        openRun.records = endOfChunk(message.chunk)
        return this.handlers.onChunk(message.run, message.chunk)
      case 'progress':
        return this.handlers.onProgress(message.run, message.aheadMs, message.halted)
      case 'issues':
        return this.handlers.onIssues(message.run, message.issues)
      case 'crashed':
        return this.handlers.onCrash(message.run, message.message)
    }
  }
}
