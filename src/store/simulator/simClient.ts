/**
 * The page's client of the Web Worker that simulates. A run is the simulation of one scenario, and its trace is a list
 * with one record per simulated event. Parameters named `run` are a run's id. A typical exchange:
 *
 *     open('b0', 1, text, null)    sends the scenario's text
 *     setGoal('b0', 5000, 600)     asks to simulate 5000 virtual ms, but at most 600 records
 *     onChunk, onProgress, …       the worker sends the records in chunks, which the handlers append to the trace
 *     open('b0', 2, edited, 'b0')  an edit raises the run's `epoch` to 2, so late messages of epoch 1 are dropped
 *
 * The client remembers each run's text and goal, so that it can replace a worker that has died or hangs.
 *
 * The messages of model/protocol.ts have short names: `have` is `receivedRecords`, `beside` marks a background run,
 * `aheadMs` is the time simulated so far, and `rest` reports a pause.
 */
import type { FromWorker, Halt, ToWorker } from '#model/protocol.ts'
import type { ParseIssue } from '#model/scenario/types.ts'
import type { TraceChunk } from '#model/trace/chunk.ts'
import { createStore } from 'zustand/vanilla'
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
type RunMessage = Extract<FromWorker, { run: string }>

/** Number of restarts at the same record after which the run is not started again. */
const MAX_RESTARTS_PER_RECORD = 2

type Goal = Extract<ToWorker, { type: 'goal' }>
type Progress = Extract<RunMessage, { type: 'progress' }>
/** A virtual time that the run must pass, or its goal. */
type HoldEnd = number | 'goal'

interface OpenRun {
  readonly epoch: number
  readonly text: string
  /** How many of the run's records the page has. The worker need not send these again. */
  receivedRecords: number
  goalMessage: Goal | null
  /** The worker hangs at the run's next event, so the run gets no further goals. */
  isStuck?: boolean
  /** Messages that wait for the end of a replay. */
  held?: { readonly until: HoldEnd; readonly messages: RunMessage[] } | undefined
}

const recordCountAfter = ({ first, count }: TraceChunk): number => first + count

function endsReplay(message: RunMessage, until: HoldEnd, goal: Goal | null): boolean {
  if (message.type !== 'progress') return message.type === 'issues' || message.type === 'crashed'
  const isAtGoal = goal !== null && (message.aheadMs >= goal.untilMs || message.records >= goal.records)
  return message.halted !== null || isAtGoal || (until !== 'goal' && message.aheadMs > until)
}

export class SimClient {
  /** How far a held replay has come. It is not in the session, so that only the progress bar is drawn meanwhile. */
  readonly heldProgress = createStore<Progress | null>(() => null)
  private worker: Worker | null = null
  /** Messages that wait for the worker's start. */
  private readonly unsent: ToWorker[] = []
  private readonly runs = new Map<string, OpenRun>()
  /** The run on the screen. Others are background runs, which it is compared with. */
  private shownRunId: string | null = null
  private readonly makeWorker: () => Worker
  private readonly handlers: SimHandlers
  private readonly watchdog: ReturnType<typeof createWatchdog>

  constructor(makeWorker: () => Worker, handlers: SimHandlers, nowMs = () => performance.now()) {
    this.makeWorker = makeWorker
    this.handlers = handlers
    const ping = (): void => this.post({ type: 'ping', n: 0 }) // Any reply will do, so pings are not numbered.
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

  /**
   * Opens a run. `resumeFrom` names a run that begins alike, such as the same run before an edit, so that the worker
   * need not start at 0 ms. `sharedRecords` says how many records are the same in both runs.
   */
  open(run: string, epoch: number, text: string, resumeFrom: string | null, sharedRecords = 0): void {
    const resumedRun = resumeFrom === null ? undefined : this.runs.get(resumeFrom)
    const receivedRecords = Math.min(sharedRecords, resumedRun?.receivedRecords ?? 0)
    this.runs.set(run, { epoch, text, receivedRecords, goalMessage: null })
    this.post({ type: 'open', run, epoch, text, from: resumeFrom, have: receivedRecords })
  }

  /** Delivers a replay in one go, so that the page draws once and does not flash an empty run in between. */
  holdReplay(run: string, until: HoldEnd): void {
    const openRun = this.runs.get(run)
    if (openRun) openRun.held = { until, messages: [] }
  }

  hasOpened(run: string, epoch: number): boolean {
    return this.runs.get(run)?.epoch === epoch
  }

  isHeldUntilGoal(run: string): boolean {
    return this.runs.get(run)?.held?.until === 'goal'
  }

  /** Delivers what has been replayed so far. */
  release(run: string): void {
    const openRun = this.runs.get(run)
    if (!openRun?.held) return
    const { messages } = openRun.held
    openRun.held = undefined
    this.heldProgress.setState(null, /* replace */ true)
    const lastProgress = messages.findLast(({ type }) => type === 'progress')
    for (const message of messages)
      if (message.type !== 'progress' || message === lastProgress) this.onRunMessage(message)
  }

  /** Opens a run that is only compared with the shown run. */
  openInBackground(run: string, epoch: number, text: string, resumeFrom: string | null): void {
    this.open(run, epoch, text, resumeFrom)
    this.prioritizeShownRun()
  }

  /** Simulates until either limit is reached. A background run advances only while the shown run is idle. */
  setGoal(run: string, untilMs: number, maxRecords: number, isBackground = false): void {
    const openRun = this.runs.get(run)
    if (!openRun) return
    openRun.goalMessage = { type: 'goal', run, untilMs, records: maxRecords, ...(isBackground && { beside: true }) }
    if (!isBackground) this.shownRunId = run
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

  /** The worker gives priority to the run that was last opened or given a goal, so the shown run's goal is repeated. */
  private prioritizeShownRun(): void {
    if (this.shownRunId !== null) this.sendGoal(this.shownRunId)
  }

  private sendGoal(run: string): void {
    const { goalMessage, isStuck } = this.runs.get(run) ?? {}
    if (goalMessage && !isStuck) this.post(goalMessage)
  }

  private post(message: ToWorker): void {
    if (this.worker) this.worker.postMessage(message)
    else this.unsent.push(message)
  }

  private onMessage(message: FromWorker): void {
    this.watchdog.onMessage(message)
    if ('run' in message) this.onRunMessage(message)
  }

  private onRunMessage(message: RunMessage): void {
    const openRun = this.runs.get(message.run)
    if (openRun?.epoch !== message.epoch) return
    if (openRun.held) {
      openRun.held.messages.push(message)
      if (message.type === 'progress') this.heldProgress.setState(message, /* replace */ true)
      return endsReplay(message, openRun.held.until, openRun.goalMessage) ? this.release(message.run) : undefined
    }
    switch (message.type) {
      case 'reset':
        openRun.receivedRecords = message.records
        return this.handlers.onReset(message.run, message.records, message.strings)
      case 'chunk':
        openRun.receivedRecords = recordCountAfter(message.chunk)
        return this.handlers.onChunk(message.run, message.chunk)
      case 'progress':
        return this.handlers.onProgress(message.run, message.aheadMs, message.halted)
      case 'issues':
        return this.handlers.onIssues(message.run, message.issues)
      case 'crashed':
        return this.handlers.onCrash(message.run, message.message)
    }
  }

  // Recovery: a new worker takes over all runs. If the shown run makes each new worker hang too, we give up that run.

  private lastHang: { readonly openRun: OpenRun; readonly atRecord: number; readonly timesInRow: number } | null = null

  restart(): void {
    for (const run of this.runs.keys()) this.release(run)
    const hasGivenUpRun = this.giveUpShownRunIfStuck()
    if (!hasGivenUpRun) this.handlers.onRestart()
    this.start()
    for (const [run, { epoch, text, receivedRecords }] of this.runs)
      this.post({ type: 'open', run, epoch, text, from: null, have: receivedRecords })
    for (const run of this.runs.keys()) this.sendGoal(run)
    this.prioritizeShownRun()
  }

  private giveUpShownRunIfStuck(): boolean {
    const { shownRunId, lastHang } = this
    if (shownRunId === null) return false
    const openRun = this.runs.get(shownRunId)
    if (!openRun || openRun.isStuck) return false
    const atRecord = openRun.receivedRecords
    const isSamePlace = lastHang?.openRun === openRun && lastHang.atRecord === atRecord
    const timesInRow = isSamePlace ? lastHang.timesInRow + 1 : 1
    this.lastHang = { openRun, atRecord, timesInRow }
    if (timesInRow <= MAX_RESTARTS_PER_RECORD) return false
    openRun.isStuck = true
    this.handlers.onStuck?.(shownRunId, atRecord)
    return true
  }
}
