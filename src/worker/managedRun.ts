/**
 * Drives one simulation (`Run`) in the worker, in slices of wall time, and posts its trace records to the page in
 * chunks. `run.now` is the virtual time that it has reached, and `run.records` is its number of records.
 *
 * After the user edits the scenario, the run resumes from a checkpoint (a copy of an earlier state). Suppose that the
 * checkpoint is at record 500, and that the edit leaves the page's first 900 records valid:
 * 1. We replay records 500 to 900 without sending them.
 * 2. We post `reset`, and the page drops its records from 900 on.
 * 3. We post new records until the run reaches its `goal`.
 */
import type { FromWorker } from '#model/protocol.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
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
/** If the goal is nearer than this in virtual time, the run overshoots it instead of taking a tiny step. */
const MIN_ADVANCE_MS = 1000

export function hasWork({ run, goal, isReplaying }: ManagedRun): boolean {
  return isReplaying || (run.halted === null && run.now < goal.untilMs && run.records < goal.records)
}

export function runSlice(managed: ManagedRun, host: RunHost): void {
  const { run, checkpoints } = managed
  let stepStartMs = host.nowMs()
  const sliceEndMs = stepStartMs + SLICE_MS
  while (hasWork(managed) && stepStartMs < sliceEndMs) {
    if (managed.isReplaying) replay(managed, host)
    else advance(managed, host)
    checkpoints.simulatingMs += host.nowMs() - stepStartMs // Checkpoints may cost only a share of this time.
    if (checkpoints.isDue(run, !hasWork(managed))) {
      if (!managed.isReplaying) postChunk(managed, host) // The page then need not wait while the state is copied.
      checkpoints.take(run, host.nowMs)
    }
    stepStartMs = host.nowMs()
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
  // The run can end early if the edit removed the last action. The page lacks the record of this end, so
  // we cut its trace back to before this step, and keep this step's records for the next chunk.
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

/** Simulates some events whose records are new to the page. If the user is waiting, the step is kept short. */
function advance(managed: ManagedRun, host: RunHost): void {
  const { run, goal, chunksSent } = managed
  const limits = { events: EVENTS_PER_CLOCK_READ, untilMs: Math.max(goal.untilMs, run.now + MIN_ADVANCE_MS) }

  const isFirstAfterEdit = chunksSent === 0 && run.records > 0 // Only a resumed run starts out with records.
  const before = { now: run.now, records: run.records }
  run.advance(isFirstAfterEdit ? { ...limits, events: EVENTS_AFTER_EDIT } : limits)
  // Time advances only with events. If the goal lies in a long silence, the run gets past it with the next one.
  if (run.now === before.now && run.records === before.records) run.advance({ events: 1 })
  if (isFirstAfterEdit && run.records > before.records) postChunk(managed, host)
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
