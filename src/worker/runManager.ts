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
import type { Scenario } from '#model/scenario/types.ts'
import type { FromWorker, ToWorker } from '#model/protocol.ts'
import { transferables } from '#model/trace/chunk.ts'
import { CursorCheckpoint } from './cursorCheckpoint.ts'

export type Open = Extract<ToWorker, { type: 'open' }>

interface ManagedRun {
  readonly id: string
  epoch: number
  document: unknown
  run: Run
  checkpoints: Checkpoint[]
  /** Number of records after which the next checkpoint may be taken. */
  nextCheckpoint: number
  /** Time for which the run was advanced since its last checkpoint, ms. */
  advancedMs: number
  /** Cost of a checkpoint per object of the run, in ms, as measured at the last checkpoint. */
  copyMs: number
  /**
   * Number of records of this run that the page already holds. They are replayed without being sent; then a `reset`
   * truncates the page's copy. Null once `reset` was sent.
   */
  have: number | null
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
const CHECKPOINT_RECORDS = 1000
const CHECKPOINTS_KEPT = 24
/** Limit on the weight (number of state machines) of all checkpoints of a run: about 100 MB, or thousands of agents. */
const MAX_WEIGHT = 80_000
/** First estimate of the time that a checkpoint takes for each object of the run, ms. */
const COPY_MS = 0.01
/** Upper limit for the time spent on checkpoints, as a share of run time. */
const CHECKPOINT_COST = 0.15
/** The same in a long run, whose checkpoints are thinned out soon. */
const LONG_CHECKPOINT_COST = 0.04
const LONG_RECORDS = 50_000
/** Above this weight, an extra checkpoint wherever the cursor stops would cost too much time and memory. */
const MAX_RESTING_WEIGHT = 5000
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

  open(request: Open, parsed = parseScenario(request.text), beside = false): void {
    const { run: id, epoch, text } = request
    if (!parsed.ok) {
      this.host.post({ type: 'issues', run: id, epoch, issues: parsed.error }, [])
      return
    }
    const document: unknown = JSON.parse(text)
    const base = this.runs.get(request.from ?? id)
    const managed = this.createRun(request, document, parsed.value, base)
    this.cursorCheckpoint = null
    this.runs.delete(id)
    this.dropped.delete(id)
    this.runs.set(id, managed)
    if (beside) this.compared = id
    else this.watched = id
    this.forgetOldest()
    if (!this.mayReplay(managed)) this.postReset(managed)
  }

  /**
   * Creates the run: resumed from the last checkpoint that precedes the first difference and lies within the page's
   * records, or started from the beginning.
   */
  private createRun(request: Open, document: unknown, scenario: Scenario, base: ManagedRun | undefined): ManagedRun {
    const { run: id, epoch } = request
    // Documents are kept as untyped JSON, but both have passed `parseScenario`.
    const sameUntilMs = base ? identicalUntilMs(base.document as never, document as never) : 0
    // The page's records of another run are valid only if that run is known here.
    const have = request.from === null || sameUntilMs > 0 ? request.have : 0
    const isUsable = (checkpoint: Checkpoint): boolean => checkpoint.at < sameUntilMs && checkpoint.records <= have
    const usable = base?.checkpoints.filter(isUsable) ?? []
    const last = base && this.lastCheckpoint(base, isUsable)
    if (last && last !== usable.at(-1) && usable.length < CHECKPOINTS_KEPT) usable.push(last)
    const run =
      base && last ? Run.resume(scenario, this.cluster, last, base.run.strings) : Run.start(scenario, this.cluster)
    const goal = { untilMs: 0, records: 0 }
    const next = { nextCheckpoint: run.records + CHECKPOINT_RECORDS, advancedMs: 0, copyMs: base?.copyMs ?? COPY_MS }
    const fresh = { ...next, reportedAt: -Infinity, chunks: 0, goal }
    return { id, epoch, document, run, checkpoints: usable, have, ...fresh }
  }

  /** The latest usable one among the checkpoints of a run and that of the resting cursor. */
  private lastCheckpoint(managed: ManagedRun, isUsable: (checkpoint: Checkpoint) => boolean): Checkpoint | undefined {
    const last = managed.checkpoints.findLast(isUsable)
    const atCursor = this.cursorCheckpoint?.of === managed.run ? this.cursorCheckpoint.checkpoint : null
    return atCursor && isUsable(atCursor) && atCursor.records > (last?.records ?? 0) ? atCursor : last
  }

  /** Prepares a checkpoint at a time that the run has passed, after its first checkpoint. */
  rest(id: string, atMs: number): void {
    const managed = this.runs.get(id)
    if (!managed || managed.run.now <= atMs) return
    const last = this.lastCheckpoint(managed, ({ at }) => at <= atMs)
    if (!last || managed.checkpoints.some(({ weight }) => weight > MAX_RESTING_WEIGHT)) return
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
    const { id, epoch, run, have } = managed
    this.runs.delete(id)
    if (have === null && run.halted !== null) return
    // The page must hold all records that the next start replays without sending them.
    if (have === null) this.postChunk(managed)
    const text = JSON.stringify(managed.document)
    this.dropped.set(id, { type: 'open', run: id, epoch, text, from: null, have: have ?? run.records })
  }

  goal(id: string, untilMs: number, records: number, beside = false): void {
    const dropped = this.dropped.get(id)
    if (dropped) this.open(dropped, parseScenario(dropped.text), beside)
    const managed = this.runs.get(id)
    if (!managed) return
    managed.goal = { untilMs, records }
    if (!beside) this.watched = id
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
    if (managed.have !== null) return true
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
        this.advance(managed)
        const after = this.host.nowMs()
        managed.advancedMs += after - now
        if (this.isCheckpointDue(managed)) this.keepCheckpoint(managed)
        now = this.host.nowMs()
      }
      if (managed.have === null) this.postChunkIfDue(managed)
      if (managed.have === null && managed.run.halted !== null) managed.run.release()
    } catch (error) {
      const message = error instanceof Error ? `${error.message}` : String(error)
      this.runs.delete(managed.id)
      this.host.post({ type: 'crashed', run: managed.id, epoch: managed.epoch, message }, [])
    }
  }

  /**
   * Advances a run by one slice. While records are replayed, it stops at the page's last record: that record ended
   * an event, so the replay ends there too.
   */
  private advance(managed: ManagedRun): void {
    const { run, have, goal } = managed
    if (have === null) {
      const isEdited = managed.chunks === 0 && run.records > 0
      const events = isEdited ? EVENTS_AFTER_EDIT : EVENTS_PER_CLOCK_READ
      const before = run.records
      const isFirstStart = before === 0 && managed.epoch === 1
      // End the first chunk before the first action: the page can draw that part before all its code has loaded.
      const idleMs = isFirstStart ? idleUntilMs(run.scenario) - 1 : 0
      const untilMs = Math.max(goal.untilMs, run.now + MIN_ADVANCE_MS)
      run.advance({ events, untilMs: idleMs > 0 ? Math.min(idleMs, untilMs) : untilMs })
      if ((isEdited || idleMs > 0) && run.records > before) this.postChunk(managed)
    } else if (this.mayReplay(managed)) {
      const before = { records: run.records, strings: run.strings.length }
      // After an edit removes the last action, the run may end before the page's last record. Send its final records.
      if (run.advance({ events: EVENTS_PER_CLOCK_READ, records: have })) run.takeChunk()
      else this.postReset(managed, before)
    } else this.postReset(managed)
  }

  private mayReplay({ run, have }: ManagedRun): boolean {
    return have !== null && run.halted === null && run.records < have
  }

  private postReset(
    managed: ManagedRun,
    at = { records: managed.run.records, strings: managed.run.strings.length },
  ): void {
    managed.have = null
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

  /**
   * The cost of a checkpoint is estimated before it is taken: copying 10,000 agents takes longer than simulating tens of
   * thousands of records again.
   */
  private isCheckpointDue({ run, nextCheckpoint, advancedMs, copyMs }: ManagedRun): boolean {
    if (run.halted !== null || run.records < nextCheckpoint) return false
    const share = run.records < LONG_RECORDS ? CHECKPOINT_COST : LONG_CHECKPOINT_COST
    return run.objects * copyMs <= advancedMs * share
  }

  /** Adds a checkpoint and thins out the older ones. */
  private keepCheckpoint(managed: ManagedRun): void {
    if (managed.have === null) this.postChunk(managed)
    const before = this.host.nowMs()
    managed.checkpoints.push(managed.run.checkpoint())
    managed.copyMs = (this.host.nowMs() - before) / managed.run.objects
    managed.advancedMs = 0
    managed.nextCheckpoint = managed.run.records + CHECKPOINT_RECORDS
    if (managed.checkpoints.length > CHECKPOINTS_KEPT) {
      // Keep the newest four, and every second one of the others.
      const newest = managed.checkpoints.length - 4
      managed.checkpoints = managed.checkpoints.filter((_, k) => k % 2 === 0 || k >= newest)
    }
    let weight = managed.checkpoints.reduce((sum, checkpoint) => sum + checkpoint.weight, 0)
    while (weight > MAX_WEIGHT && managed.checkpoints.length > 1) weight -= managed.checkpoints.shift()?.weight ?? 0
  }
}
