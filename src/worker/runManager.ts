/**
 * Manages the runs of a session: starts them, resumes them from checkpoints and advances the watched run in bounded
 * slices. Independent of the Web Worker: the clock and the function that posts messages are passed in. The page sets
 * each run a `goal` (how far to simulate) and receives its trace records in chunks. `epoch` identifies the version of
 * the scenario, so that the page can drop outdated chunks.
 */
import type { ClusterDefinition } from '#sim/kernel/definition.ts'
import { Run, type Checkpoint } from '#sim/kernel/run.ts'
import { idleUntilMs } from '#model/scenario/idleStart.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { identicalUntilMs } from '#model/scenario/edit.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { FromWorker, ToWorker } from '#model/protocol.ts'
import { transferables } from '#model/trace/chunk.ts'
import { Checkpoints } from './checkpoints.ts'
import { CursorCheckpoint } from './cursorCheckpoint.ts'

export type Open = Extract<ToWorker, { type: 'open' }>

interface ManagedRun {
  readonly id: string
  readonly epoch: number
  readonly document: ScenarioDocument
  readonly run: Run
  readonly checkpoints: Checkpoints
  /** Number of valid records that the page held when the run was opened. */
  readonly recordsOnPage: number
  /** True while these records are simulated again without being sent. Then a `reset` cuts the page's trace there. */
  isReplaying: boolean
  /** Time of the last message to the page, ms on the worker's clock. */
  reportedAt: number
  /** Number of chunks sent to the page, without empty ones. */
  chunks: number
  goal: { untilMs: number; records: number }
}

export interface RunManagerHost {
  readonly nowMs: () => number
  readonly post: (message: FromWorker, transfer: ArrayBuffer[]) => void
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
const FIRST_CHUNKS = 20
/** Virtual time that a step may always cover, even beyond the goal. */
const MIN_ADVANCE_MS = 1000
/** Above this number of state machines, a checkpoint wherever playback pauses would cost too much time and memory. */
const MAX_WEIGHT_AT_CURSOR = 5000
export const MAX_RUNS = 12

export class RunManager {
  private readonly runs = new Map<string, ManagedRun>()
  /** Requests that start unfinished runs again after they were dropped for newer ones. */
  private readonly dropped = new Map<string, Open>()
  /** Id of the run on the screen, which advances first. */
  private watched: string | null = null
  /** Id of the run that is compared with the watched run. It advances only while the watched run has no work. */
  private compared: string | null = null
  private cursorCheckpoint: CursorCheckpoint | null = null

  /** The components of the runs that start from now on. */
  cluster: ClusterDefinition
  private readonly host: RunManagerHost

  constructor(cluster: ClusterDefinition, host: RunManagerHost) {
    this.cluster = cluster
    this.host = host
  }

  open(request: Open, parsed = parseScenario(request.text), isCompared = false): void {
    const { run: id, epoch } = request
    if (!parsed.ok) return this.host.post({ type: 'issues', run: id, epoch, issues: parsed.error }, [])
    const managed = this.createRun(request, parsed.value)
    this.cursorCheckpoint = null
    this.runs.delete(id)
    this.dropped.delete(id)
    this.runs.set(id, managed)
    if (isCompared) this.compared = id
    else this.watched = id
    this.forgetOldest()
    if (!this.hasMoreToReplay(managed)) this.endReplay(managed)
  }

  /**
   * Creates the run: resumed from the last checkpoint that precedes the first difference and lies within the page's
   * records, or started from the beginning.
   */
  private createRun(request: Open, scenario: Scenario): ManagedRun {
    const { run: id, epoch } = request
    const document: ScenarioDocument = JSON.parse(request.text)
    const base = this.runs.get(request.from ?? id)
    const sameUntilMs = base ? identicalUntilMs(base.document, document) : 0
    // The page's records of another run are valid only if that run is known here.
    const recordsOnPage = request.from === null || sameUntilMs > 0 ? request.have : 0
    const isUsable = (checkpoint: Checkpoint): boolean =>
      checkpoint.at < sameUntilMs && checkpoint.records <= recordsOnPage
    const last = base && this.lastCheckpoint(base, isUsable)
    const run =
      base && last ? Run.resume(scenario, this.cluster, last, base.run.strings) : Run.start(scenario, this.cluster)
    return {
      id,
      epoch,
      document,
      run,
      checkpoints: base?.checkpoints.inherit(isUsable, last) ?? new Checkpoints(),
      recordsOnPage,
      isReplaying: true,
      reportedAt: -Infinity,
      chunks: 0,
      goal: { untilMs: 0, records: 0 },
    }
  }

  /** The latest usable one among the checkpoints of a run and the one prepared where playback paused. */
  private lastCheckpoint(managed: ManagedRun, isUsable: (checkpoint: Checkpoint) => boolean): Checkpoint | undefined {
    const last = managed.checkpoints.list.findLast(isUsable)
    const atCursor = this.cursorCheckpoint?.of === managed.run ? this.cursorCheckpoint.checkpoint : null
    return atCursor && isUsable(atCursor) && atCursor.records > (last?.records ?? 0) ? atCursor : last
  }

  /** Prepares a checkpoint at a time that the run has passed, after its first checkpoint. */
  prepareCheckpointAt(id: string, atMs: number): void {
    const managed = this.runs.get(id)
    if (!managed || managed.run.now <= atMs) return
    const last = this.lastCheckpoint(managed, ({ at }) => at <= atMs)
    if (!last || managed.checkpoints.list.some(({ weight }) => weight > MAX_WEIGHT_AT_CURSOR)) return
    const { run } = managed
    this.cursorCheckpoint = new CursorCheckpoint(run, Run.resume(run.scenario, this.cluster, last, run.strings), atMs)
  }

  private forgetOldest(): void {
    for (const [id, managed] of this.runs) {
      if (this.runs.size <= MAX_RUNS) return
      if (id !== this.watched && id !== this.compared) this.drop(managed)
    }
  }

  private drop(managed: ManagedRun): void {
    const { id, epoch, run, isReplaying, recordsOnPage } = managed
    this.runs.delete(id)
    if (!isReplaying && run.halted !== null) return
    // The page must hold all records that the next start replays without sending them.
    if (!isReplaying) this.postChunk(managed)
    const text = JSON.stringify(managed.document)
    const have = isReplaying ? recordsOnPage : run.records
    this.dropped.set(id, { type: 'open', run: id, epoch, text, from: null, have })
  }

  /** Sets how far a run advances: until it reaches the time or the number of records. */
  setGoal(id: string, untilMs: number, records: number, isCompared = false): void {
    const dropped = this.dropped.get(id)
    if (dropped) this.open(dropped, parseScenario(dropped.text), isCompared)
    const managed = this.runs.get(id)
    if (!managed) return
    managed.goal = { untilMs, records }
    if (!isCompared) this.watched = id
    else this.compared = id
    // A branch that resumed beyond its goal has no work, but the page waits to hear how far it reaches.
    if (managed.reportedAt === -Infinity && !this.hasWork(managed)) this.postChunk(managed)
  }

  close(id: string): void {
    this.cursorCheckpoint = null
    this.runs.delete(id)
    this.dropped.delete(id)
    if (this.watched === id) this.watched = null
    if (this.compared === id) this.compared = null
  }

  /** Whether the watched run or the compared run has not reached its goal yet, or a checkpoint is being prepared. */
  get busy(): boolean {
    return this.next() !== null || this.cursorCheckpoint?.busy === true
  }

  private next(): ManagedRun | null {
    for (const id of [this.watched, this.compared]) {
      const managed = id === null ? undefined : this.runs.get(id)
      if (managed && this.hasWork(managed)) return managed
    }
    return null
  }

  private hasWork(managed: ManagedRun): boolean {
    const { run, goal } = managed
    if (managed.isReplaying) return true
    return run.halted === null && run.now < goal.untilMs && run.records < goal.records
  }

  /** Advances one run by one slice and posts the new records. */
  work(): void {
    this.cursorCheckpoint?.advance()
    const managed = this.next()
    if (!managed) return
    const started = this.host.nowMs()
    try {
      let now = started
      while (this.hasWork(managed) && now - started < SLICE_MS) {
        if (managed.isReplaying) this.replay(managed)
        else this.advance(managed)
        managed.checkpoints.simulatingMs += this.host.nowMs() - now
        this.takeCheckpointIfDue(managed)
        now = this.host.nowMs()
      }
      if (!managed.isReplaying) this.postChunkIfDue(managed)
      if (!managed.isReplaying && managed.run.halted !== null) managed.run.release()
    } catch (error) {
      const message = error instanceof Error ? error.message : String(error)
      this.runs.delete(managed.id)
      this.host.post({ type: 'crashed', run: managed.id, epoch: managed.epoch, message }, [])
    }
  }

  private takeCheckpointIfDue(managed: ManagedRun): void {
    if (!managed.checkpoints.isDue(managed.run)) return
    if (!managed.isReplaying) this.postChunk(managed)
    managed.checkpoints.take(managed.run, this.host.nowMs)
  }

  /** Simulates some events whose records are new to the page. */
  private advance(managed: ManagedRun): void {
    const { run, goal } = managed
    const recordsBefore = run.records
    // A run that has records but has sent none was resumed or replayed, as after an edit.
    const isFirstAfterEdit = managed.chunks === 0 && recordsBefore > 0
    const events = isFirstAfterEdit ? EVENTS_AFTER_EDIT : EVENTS_PER_CLOCK_READ
    const isFirstOfPage = recordsBefore === 0 && managed.epoch === 1
    // End the first chunk before the first action: the page can draw that part before all its code has loaded.
    const idleMs = isFirstOfPage ? idleUntilMs(run.scenario) - 1 : 0
    const untilMs = Math.max(goal.untilMs, run.now + MIN_ADVANCE_MS)
    run.advance({ events, untilMs: idleMs > 0 ? Math.min(idleMs, untilMs) : untilMs })
    const isUrgent = isFirstAfterEdit || idleMs > 0
    if (isUrgent && run.records > recordsBefore) this.postChunk(managed)
  }

  /** Simulates some events whose records the page has already, and discards these records. */
  private replay(managed: ManagedRun): void {
    if (!this.hasMoreToReplay(managed)) return this.endReplay(managed)
    const { run, recordsOnPage } = managed
    const before = { records: run.records, strings: run.strings.length }
    const canContinue = run.advance({ events: EVENTS_PER_CLOCK_READ, records: recordsOnPage })
    // After an edit removes the last action, the run may end before the page's last record. Send its final records.
    if (!canContinue) return this.endReplay(managed, before)
    run.takeChunk()
  }

  private hasMoreToReplay({ run, recordsOnPage }: ManagedRun): boolean {
    return run.halted === null && run.records < recordsOnPage
  }

  private endReplay(
    managed: ManagedRun,
    at = { records: managed.run.records, strings: managed.run.strings.length },
  ): void {
    managed.isReplaying = false
    this.host.post({ type: 'reset', run: managed.id, epoch: managed.epoch, ...at }, [])
  }

  /** Posts the chunk if the run has no more work or the last message was sent long enough ago. */
  private postChunkIfDue(managed: ManagedRun): void {
    const everyMs = managed.chunks < FIRST_CHUNKS ? EARLY_CHUNK_INTERVAL_MS : CHUNK_INTERVAL_MS
    if (!this.hasWork(managed) || this.host.nowMs() - managed.reportedAt >= everyMs) this.postChunk(managed)
  }

  /** Posts the new records and then the run's progress; the page draws when the progress arrives. */
  private postChunk(managed: ManagedRun): void {
    const { id: run, epoch } = managed
    managed.reportedAt = this.host.nowMs()
    const chunk = managed.run.takeChunk()
    if (chunk.count > 0) {
      managed.chunks += 1
      this.host.post({ type: 'chunk', run, epoch, chunk }, transferables(chunk))
    }
    const { now: aheadMs, records, halted } = managed.run
    this.host.post({ type: 'progress', run, epoch, aheadMs, records, halted }, [])
  }
}
