/**
 * Client of the simulation worker. The page `open`s a run with a scenario's text and sets its `goal` (how far
 * to simulate); the worker answers with chunks of trace records, which go to `SimHandlers`. A `run` is always an id.
 * - Edits: a run's `epoch` rises with each one, and messages of an older epoch are dropped.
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

  /** Returns the running worker without ending it and stops watching it; null if there is none. */
  release(): Worker | null {
    const { worker } = this
    for (const run of this.runs.keys()) this.post({ type: 'close', run })
    this.worker = null
    this.stop()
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
    for (const run of [...this.runs.keys(), this.shownRunId]) this.sendGoal(run)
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

  /** The worker prefers the run of the newest goal, so callers send the shown run's goal last. */
  private sendGoal(run: string | null): void {
    if (run === null) return
    const { goal, isStuck } = this.runs.get(run) ?? {}
    if (goal && !isStuck) this.post({ type: 'goal', run, ...goal })
  }

  /** Opens a run. It may resume the run `from`, of whose trace the page keeps the first `sharedRecords`. */
  open(run: string, epoch: number, text: string, from: string | null, sharedRecords = 0): void {
    const records = Math.min(sharedRecords, from === null ? 0 : (this.runs.get(from)?.records ?? 0))
    this.runs.set(run, { epoch, text, records, goal: null })
    const prebuilt = from === null && this.prebuiltRecords?.text === text ? this.prebuiltRecords : null
    this.prebuiltRecords = null
    const lastChunk = prebuilt?.parts.at(-1)?.chunk
    this.post({ type: 'open', run, epoch, text, from, have: lastChunk ? endOfChunk(lastChunk) : records })
    if (prebuilt) queueMicrotask(() => this.deliverPrebuilt(run, epoch, prebuilt))
  }

  private deliverPrebuilt(run: string, epoch: number, { parts }: FirstRecords): void {
    for (const { chunk, aheadMs } of parts) {
      this.onRunMessage({ type: 'chunk', run, epoch, chunk })
      this.onRunMessage({ type: 'progress', run, epoch, aheadMs, records: endOfChunk(chunk), halted: null })
    }
  }

  /** Opens a run that is not on the screen. */
  openBeside(run: string, epoch: number, text: string, from: string | null): void {
    this.open(run, epoch, text, from)
    this.sendGoal(this.shownRunId)
  }

  /** Sets the goal of a run. `beside`: a compared run, which advances only while the shown run is idle. */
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
