/**
 * One simulation in the worker, which runs in time slices and posts its trace records to the page in chunks. Example:
 * after an edit, the page's first 900 records are still valid, and the run resumes from a checkpoint at record 500.
 * 1. We replay records 500 to 900 without sending them.
 * 2. We post `reset`, and the page drops its records from 900 on.
 * 3. We post new records until the run reaches its `goal`.
 */
import type { FromWorker } from '#model/protocol.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { idleUntilMs } from '#model/scenario/idleStart.ts'
import { transferables } from '#model/trace/chunk.ts'
import type { Run } from '#sim/kernel/run.ts'
import type { Checkpoints } from './checkpoints.ts'

export interface RunHost {
  readonly nowMs: () => number
  readonly post: (message: FromWorker, transfer: ArrayBuffer[]) => void
}

export interface ManagedRun {
  readonly id: string
  /** Version of the scenario, from 1, by which the page drops outdated chunks. */
  readonly epoch: number
  readonly document: ScenarioDocument
  readonly run: Run
  readonly checkpoints: Checkpoints
  /** Number of valid records that the page held when the run was opened. */
  readonly recordsOnPage: number
  /** Whether the run is in step 1 above. */
  isReplaying: boolean
  /** Wall time of the last progress message; null before the first. */
  reportedAt: number | null
  chunksSent: number
  /** The run advances until it reaches this time or this number of records. */
  goal: { untilMs: number; records: number }
}

/** Wall time of one slice, ms, and the number of events between two reads of the clock. */
const SLICE_MS = 10
const EVENTS_PER_CLOCK_READ = 400
/** Number of events after which the first records that follow an edit are sent: the user is waiting for them. */
const EVENTS_AFTER_EDIT = 16
/**
 * Minimum interval between two chunks sent to the page, ms: short for the first chunks of a run, which the user waits
 * for, then long, because each chunk causes a redraw.
 */
const EARLY_CHUNK_INTERVAL_MS = 32
const CHUNK_INTERVAL_MS = 160
const EARLY_CHUNKS = 20
/** Virtual time that one call of `run.advance` may always cover, even beyond the goal. */
const MIN_ADVANCE_MS = 1000

export function hasWork({ run, goal, isReplaying }: ManagedRun): boolean {
  return isReplaying || (run.halted === null && run.now < goal.untilMs && run.records < goal.records)
}

export function runSlice(managed: ManagedRun, host: RunHost): void {
  const { run, checkpoints } = managed
  const startedAt = host.nowMs()
  for (let now = startedAt; hasWork(managed) && now - startedAt < SLICE_MS; now = host.nowMs()) {
    if (managed.isReplaying) replay(managed, host)
    else advance(managed, host)
    checkpoints.simulatingMs += host.nowMs() - now
    if (!checkpoints.isDue(run)) continue
    if (!managed.isReplaying) postChunk(managed, host)
    checkpoints.take(run, host.nowMs)
  }
  if (managed.isReplaying) return
  if (!hasWork(managed) || isChunkDue(managed, host.nowMs())) postChunk(managed, host)
  if (run.halted !== null) run.release() // Frees the cluster's memory.
}

/** Simulates some events whose records the page has already, and discards these records. */
function replay(managed: ManagedRun, host: RunHost): void {
  if (!hasMoreToReplay(managed)) return endReplay(managed, host)
  const { run, recordsOnPage } = managed
  const sizeBefore = traceSize(run)
  const canContinue = run.advance({ events: EVENTS_PER_CLOCK_READ, records: recordsOnPage })
  // After an edit removes the last action, the run may end before the page's last record. The page then keeps only
  // what came before this call, and gets the run's final records as new ones.
  if (!canContinue) return endReplay(managed, host, sizeBefore)
  run.takeChunk() // Discards the records.
}

export function hasMoreToReplay({ run, recordsOnPage }: ManagedRun): boolean {
  return run.halted === null && run.records < recordsOnPage
}

const traceSize = (run: Run) => ({ records: run.records, strings: run.strings.length })

/** Has the page truncate its trace to `size`: a number of records, and of their interned strings. */
export function endReplay(managed: ManagedRun, host: RunHost, size = traceSize(managed.run)): void {
  managed.isReplaying = false
  host.post({ type: 'reset', run: managed.id, epoch: managed.epoch, ...size }, [])
}

/**
 * The user waits for the first records after an edit and when the page loads. In these two cases, returns a limit that
 * stops `run.advance` early, so that those records can be posted at once. Otherwise returns null.
 */
function urgentLimit({ run, chunksSent, epoch }: ManagedRun, untilMs: number) {
  const isFirstAfterEdit = chunksSent === 0 && run.records > 0 // Its records so far came from before the edit.
  if (isFirstAfterEdit) return { events: EVENTS_AFTER_EDIT, untilMs }
  const isPageLoad = run.records === 0 && epoch === 1
  if (!isPageLoad) return null
  // The page can draw the part before the first action while the rest of its code is still loading.
  const beforeActionMs = idleUntilMs(run.scenario) - 1
  return beforeActionMs > 0 ? { events: EVENTS_PER_CLOCK_READ, untilMs: Math.min(beforeActionMs, untilMs) } : null
}

/** Simulates some events whose records are new to the page. Urgent records are posted at once. */
function advance(managed: ManagedRun, host: RunHost): void {
  const { run, goal } = managed
  const recordsBefore = run.records
  const untilMs = Math.max(goal.untilMs, run.now + MIN_ADVANCE_MS)
  const urgent = urgentLimit(managed, untilMs)
  run.advance(urgent ?? { events: EVENTS_PER_CLOCK_READ, untilMs })
  if (urgent && run.records > recordsBefore) postChunk(managed, host)
}

function isChunkDue({ chunksSent, reportedAt }: ManagedRun, now: number): boolean {
  const intervalMs = chunksSent < EARLY_CHUNKS ? EARLY_CHUNK_INTERVAL_MS : CHUNK_INTERVAL_MS
  return reportedAt === null || now - reportedAt >= intervalMs
}

/** Posts the new records and then the run's progress; the page draws when the progress arrives. */
export function postChunk(managed: ManagedRun, host: RunHost): void {
  const { id, run, epoch } = managed
  managed.reportedAt = host.nowMs()
  const chunk = run.takeChunk()
  if (chunk.count > 0) {
    managed.chunksSent += 1
    host.post({ type: 'chunk', run: id, epoch, chunk }, transferables(chunk))
  }
  host.post({ type: 'progress', run: id, epoch, aheadMs: run.now, records: run.records, halted: run.halted }, [])
}
