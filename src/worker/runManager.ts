/**
 * Manages the runs of a session: starts them, resumes them from checkpoints and advances the watched run in bounded
 * slices. Independent of the Web Worker: the clock and the function that posts messages are passed in.
 */
import type { ClusterDefinition } from '#sim/kernel/definition.ts'
import { Run, type Checkpoint } from '#sim/kernel/run.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { samePrefix } from '#model/scenario/edit.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { FromWorker, ToWorker } from '#model/protocol.ts'
import { transferables } from '#model/trace/chunk.ts'
import { RestingPoint } from './restingPoint.ts'

type Open = Extract<ToWorker, { type: 'open' }>

interface Kept {
  readonly id: string
  epoch: number
  document: unknown
  run: Run
  checkpoints: Checkpoint[]
  /** Number of records after which the next checkpoint may be taken. */
  nextCheckpoint: number
  /** Time for which the run was advanced since its last checkpoint, ms. */
  advancedMs: number
  /** Time that a checkpoint takes for each object of the run, ms: that of the last checkpoint. */
  copyMs: number
  /**
   * Number of records of this run that the page already holds. They are replayed without being sent; then a `reset`
   * truncates the page's copy. Null once `reset` was sent.
   */
  have: number | null
  /** Time of the last message to the page, ms on the worker's clock. */
  toldAt: number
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
const EVENTS_PER_LOOK = 400
/** Number of events after which the first records that follow an edit are sent: the user is waiting for them. */
const EVENTS_AFTER_EDIT = 16
/**
 * Minimum interval between two chunks sent to the page, ms: short for the first chunks of a run, which the user waits
 * for, then long, because each chunk causes a redraw.
 */
const TELL_EVERY_MS = 32
const TELL_LATER_MS = 160
const FIRST_CHUNKS = 20
const CHECKPOINT_RECORDS = 1000
const CHECKPOINTS_KEPT = 24
/**
 * Maximum total weight of a run's checkpoints, in machines: about 100 MB. Only clusters with thousands of agents
 * reach it.
 */
const MAX_WEIGHT = 80_000
/** First estimate of the time that a checkpoint takes for each object of the run, ms. */
const COPY_MS = 0.01
/** Upper limit for the time spent on checkpoints, as a share of run time. */
const CHECKPOINT_COST = 0.15
/** The same in a long run, whose checkpoints are thinned out soon. */
const LONG_CHECKPOINT_COST = 0.04
const LONG_RECORDS = 50_000
/** Weight of a checkpoint above which a copy for each rest of the cursor costs too much time and memory. */
const MAX_RESTING_WEIGHT = 5000
export const MAX_RUNS = 12

export class RunManager {
  private readonly runs = new Map<string, Kept>()
  /** Requests that start unfinished runs again after they were dropped for newer ones. */
  private readonly dropped = new Map<string, Open>()
  private watched: string | null = null
  /** Id of the run that is compared with the watched run. It advances only while the watched run has no work. */
  private beside: string | null = null
  private resting: RestingPoint | null = null

  private readonly cluster: ClusterDefinition
  private readonly world: RunManagerHost

  constructor(cluster: ClusterDefinition, world: RunManagerHost) {
    this.cluster = cluster
    this.world = world
  }

  open(request: Open, beside = false): void {
    const { run: id, epoch, text } = request
    const parsed = parseScenario(text)
    if (!parsed.ok) {
      this.world.post({ type: 'issues', run: id, epoch, issues: parsed.error }, [])
      return
    }
    const document: unknown = JSON.parse(text)
    const base = this.runs.get(request.from ?? id)
    const kept = this.begin(request, document, parsed.value, base)
    this.resting = null
    this.runs.delete(id)
    this.dropped.delete(id)
    this.runs.set(id, kept)
    if (beside) this.beside = id
    else this.watched = id
    this.forgetOldest()
    if (!this.mayReplay(kept)) this.tellCut(kept)
  }

  /**
   * Creates the run: resumed from the last checkpoint that precedes the first difference and lies within the page's
   * records, or started from the beginning.
   */
  private begin(request: Open, document: unknown, scenario: Scenario, base: Kept | undefined): Kept {
    const { run: id, epoch } = request
    const same = base ? samePrefix(base.document as never, document as never) : 0
    // The page's records of another run are valid only if that run is known here.
    const have = request.from === null || same > 0 ? request.have : 0
    const isUsable = (known: Checkpoint): boolean => known.at < same && known.records <= have
    const usable = base?.checkpoints.filter(isUsable) ?? []
    const last = base && this.lastCheckpoint(base, isUsable)
    if (last && last !== usable.at(-1) && usable.length < CHECKPOINTS_KEPT) usable.push(last)
    const run =
      base && last ? Run.resume(scenario, this.cluster, last, base.run.strings) : Run.start(scenario, this.cluster)
    const goal = { untilMs: 0, records: 0 }
    const next = { nextCheckpoint: run.records + CHECKPOINT_RECORDS, advancedMs: 0, copyMs: base?.copyMs ?? COPY_MS }
    const fresh = { ...next, toldAt: -Infinity, chunks: 0, goal }
    return { id, epoch, document, run, checkpoints: usable, have, ...fresh }
  }

  /** The latest usable one among the checkpoints of a run and that of the resting cursor. */
  private lastCheckpoint(kept: Kept, isUsable: (known: Checkpoint) => boolean): Checkpoint | undefined {
    const last = kept.checkpoints.findLast(isUsable)
    const rested = this.resting?.of === kept.run ? this.resting.checkpoint : null
    return rested && isUsable(rested) && rested.records > (last?.records ?? 0) ? rested : last
  }

  /** Prepares a checkpoint at a time that the run has passed, after its first checkpoint. */
  rest(id: string, atMs: number): void {
    const kept = this.runs.get(id)
    if (!kept || kept.run.now <= atMs) return
    const last = this.lastCheckpoint(kept, ({ at }) => at <= atMs)
    if (!last || kept.checkpoints.some(({ weight }) => weight > MAX_RESTING_WEIGHT)) return
    const { run } = kept
    this.resting = new RestingPoint(run, Run.resume(run.scenario, this.cluster, last, run.strings), atMs)
  }

  private forgetOldest(): void {
    for (const [id, kept] of this.runs) {
      if (this.runs.size <= MAX_RUNS) return
      if (id !== this.watched && id !== this.beside) this.drop(kept)
    }
  }

  private drop(kept: Kept): void {
    const { id, epoch, run, have } = kept
    this.runs.delete(id)
    if (have === null && run.halted !== null) return
    // The page must hold all records that the next start replays without sending them.
    if (have === null) this.postChunk(kept)
    const text = JSON.stringify(kept.document)
    this.dropped.set(id, { type: 'open', run: id, epoch, text, from: null, have: have ?? run.records })
  }

  goal(id: string, untilMs: number, records: number, beside = false): void {
    const dropped = this.dropped.get(id)
    if (dropped) this.open(dropped, beside)
    const kept = this.runs.get(id)
    if (!kept) return
    kept.goal = { untilMs, records }
    if (!beside) this.watched = id
    else this.beside = id
  }

  close(id: string): void {
    this.resting = null
    this.runs.delete(id)
    this.dropped.delete(id)
    if (this.watched === id) this.watched = null
    if (this.beside === id) this.beside = null
  }

  /** Whether the watched run or the compared run has not reached its goal yet, or a checkpoint is being prepared. */
  get busy(): boolean {
    return this.next() !== null || this.resting?.busy === true
  }

  private next(): Kept | null {
    for (const id of [this.watched, this.beside]) {
      const kept = id === null ? undefined : this.runs.get(id)
      if (kept && this.hasWork(kept)) return kept
    }
    return null
  }

  private hasWork(kept: Kept): boolean {
    const { run, goal } = kept
    if (kept.have !== null) return true
    return run.halted === null && run.now < goal.untilMs && run.records < goal.records
  }

  /** Advances one run by one slice and posts the new records. */
  work(): void {
    this.resting?.advance()
    const kept = this.next()
    if (!kept) return
    const started = this.world.nowMs()
    try {
      let now = started
      while (this.hasWork(kept) && now - started < SLICE_MS) {
        this.advance(kept)
        const after = this.world.nowMs()
        kept.advancedMs += after - now
        if (this.isCheckpointDue(kept)) this.keepCheckpoint(kept)
        now = this.world.nowMs()
      }
      if (kept.have === null) this.postSoon(kept)
      if (kept.have === null && kept.run.halted !== null) kept.run.release()
    } catch (error) {
      const message = error instanceof Error ? `${error.message}` : String(error)
      this.runs.delete(kept.id)
      this.world.post({ type: 'crashed', run: kept.id, epoch: kept.epoch, message }, [])
    }
  }

  /**
   * Advances a run by one slice. While records are replayed, it stops at the page's last record: that record ended
   * an event, so the replay ends there too.
   */
  private advance(kept: Kept): void {
    const { run, have, goal } = kept
    if (have === null) {
      const isEdited = kept.chunks === 0 && run.records > 0
      const events = isEdited ? EVENTS_AFTER_EDIT : EVENTS_PER_LOOK
      const before = run.records
      run.advance({ events, untilMs: Math.max(goal.untilMs, run.now + 1000) })
      if (isEdited && run.records > before) this.postChunk(kept)
    } else if (this.mayReplay(kept)) {
      const before = { records: run.records, strings: run.strings.length }
      // A run that has lost its last action can go quiet before the page's last record. The page gets its end.
      if (run.advance({ events: EVENTS_PER_LOOK, records: have })) run.takeChunk()
      else this.tellCut(kept, before)
    } else this.tellCut(kept)
  }

  private mayReplay({ run, have }: Kept): boolean {
    return have !== null && run.halted === null && run.records < have
  }

  private tellCut(kept: Kept, at = { records: kept.run.records, strings: kept.run.strings.length }): void {
    kept.have = null
    this.world.post({ type: 'reset', run: kept.id, epoch: kept.epoch, ...at }, [])
  }

  /** Posts the chunk if the run has no more work or the last message was sent long enough ago. */
  private postSoon(kept: Kept): void {
    const everyMs = kept.chunks < FIRST_CHUNKS ? TELL_EVERY_MS : TELL_LATER_MS
    if (!this.hasWork(kept) || this.world.nowMs() - kept.toldAt >= everyMs) this.postChunk(kept)
  }

  /** Posts the new records and then the run's progress; the page draws when the progress arrives. */
  private postChunk(kept: Kept): void {
    const { id: run, epoch } = kept
    kept.toldAt = this.world.nowMs()
    const chunk = kept.run.takeChunk()
    if (chunk.count > 0) {
      kept.chunks += 1
      this.world.post({ type: 'chunk', run, epoch, chunk }, transferables(chunk))
    }
    const { now: aheadMs, records, halted } = kept.run
    this.world.post({ type: 'progress', run, epoch, aheadMs, records, halted }, [])
  }

  /**
   * The cost of a checkpoint is estimated before it is taken: copying 10,000 agents takes longer than simulating tens of
   * thousands of records again.
   */
  private isCheckpointDue({ run, nextCheckpoint, advancedMs, copyMs }: Kept): boolean {
    if (run.halted !== null || run.records < nextCheckpoint) return false
    const share = run.records < LONG_RECORDS ? CHECKPOINT_COST : LONG_CHECKPOINT_COST
    return run.objects * copyMs <= advancedMs * share
  }

  /** Adds a checkpoint and thins out the older ones. */
  private keepCheckpoint(kept: Kept): void {
    if (kept.have === null) this.postChunk(kept)
    const before = this.world.nowMs()
    kept.checkpoints.push(kept.run.checkpoint())
    kept.copyMs = (this.world.nowMs() - before) / kept.run.objects
    kept.advancedMs = 0
    kept.nextCheckpoint = kept.run.records + CHECKPOINT_RECORDS
    if (kept.checkpoints.length > CHECKPOINTS_KEPT) {
      const newest = kept.checkpoints.length - 4
      kept.checkpoints = kept.checkpoints.filter((_, k) => k % 2 === 0 || k >= newest)
    }
    let weight = kept.checkpoints.reduce((sum, known) => sum + known.weight, 0)
    while (weight > MAX_WEIGHT && kept.checkpoints.length > 1) weight -= kept.checkpoints.shift()?.weight ?? 0
  }
}
