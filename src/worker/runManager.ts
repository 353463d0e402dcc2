/**
 * Keeps the worker's simulations (runs), one for each variant of the scenario, and decides which advances next.
 *
 * A run sends trace records to the page, and takes checkpoints, which are copies of its state. They make edits fast.
 * If the user adds an action at 60 s:
 * 1. The page sends `open` with the new scenario. `have` is the number of its records that are still valid. `from` is
 *    the run that produced them, or null for the opened run itself.
 * 2. The new run resumes from the last checkpoint before 60 s.
 * 3. It "replays": it simulates up to record `have` without sending anything.
 * 4. It sends new records until it reaches the goal that the page sets.
 */
import type { ClusterDefinition } from '#sim/kernel/definition.ts'
import { Run, type Checkpoint } from '#sim/kernel/run.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { identicalUntilMs } from '#model/scenario/edit.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { ToWorker } from '#model/protocol.ts'
import { Checkpoints } from './checkpoints.ts'
import { CursorCheckpoint } from './cursorCheckpoint.ts'
import { endReplay, hasMoreToReplay, hasWork, postChunk, runSlice } from './managedRun.ts'
import type { ManagedRun, RunHost } from './managedRun.ts'

export type Open = Extract<ToWorker, { type: 'open' }>

/** A run with more state machines (a checkpoint's `weight`) is too large to copy whenever playback pauses. */
const MAX_MACHINES_AT_CURSOR = 5000
export const MAX_RUNS = 12

export class RunManager {
  private readonly runs = new Map<string, ManagedRun>()
  /** For each unfinished run that was evicted to stay within `MAX_RUNS`, the request that opens it again. */
  private readonly evicted = new Map<string, Open>()
  /** Id of the run on the screen, which advances first. */
  private shownId: string | null = null
  /** Id of the run that is compared with the shown run. It advances only while the shown run has no work. */
  private comparedId: string | null = null
  /** An extra checkpoint where playback has paused, because the user is likely to edit there. */
  private cursorCheckpoint: CursorCheckpoint | null = null

  /** The code of the simulated components, for the runs that start from now on. */
  cluster: ClusterDefinition
  private readonly host: RunHost

  constructor(cluster: ClusterDefinition, host: RunHost) {
    this.cluster = cluster
    this.host = host
  }

  /** Starts a run, or replaces it after an edit. `epoch` counts the edits. */
  open(request: Open, parsed = parseScenario(request.text), isCompared = false): void {
    const { run: id, epoch } = request
    if (!parsed.ok) return this.host.post({ type: 'issues', run: id, epoch, issues: parsed.error }, /* transfer */ [])
    const managed = this.createRun(request, parsed.value)
    this.cursorCheckpoint = null
    this.runs.delete(id) // Moves the run to the end of the map, which is ordered by age.
    this.evicted.delete(id)
    this.runs.set(id, managed)
    if (isCompared) this.comparedId = id
    else this.shownId = id
    this.evictOldest()
    if (!hasMoreToReplay(managed)) endReplay(managed, this.host)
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
    // Records from another run count only if we can confirm that both runs begin alike. That run may be evicted.
    const areOwnRecords = request.from === null
    const recordsOnPage = areOwnRecords || sameUntilMs > 0 ? request.have : 0
    const isUsable = (checkpoint: Checkpoint): boolean =>
      checkpoint.at < sameUntilMs && checkpoint.records <= recordsOnPage
    const latest = base && this.lastCheckpoint(base, isUsable)
    // A resumed run takes over the interned `strings` and the usable checkpoints of its base.
    const run =
      base && latest ? Run.resume(scenario, this.cluster, latest, base.run.strings) : Run.start(scenario, this.cluster)
    return {
      id,
      epoch,
      document,
      run,
      checkpoints: base?.checkpoints.inherit(isUsable, latest) ?? new Checkpoints(),
      recordsOnPage,
      isReplaying: true,
      reportedAt: null,
      chunksSent: 0,
      goal: { untilMs: 0, records: 0 },
    }
  }

  /** The latest usable one among the checkpoints of a run and the one prepared where playback paused. */
  private lastCheckpoint(managed: ManagedRun, isUsable: (checkpoint: Checkpoint) => boolean): Checkpoint | undefined {
    const latest = managed.checkpoints.list.findLast(isUsable)
    const atCursor = this.cursorCheckpoint?.ownerRun === managed.run ? this.cursorCheckpoint.checkpoint : null
    return atCursor && isUsable(atCursor) && atCursor.records > (latest?.records ?? 0) ? atCursor : latest
  }

  /** Speeds up an edit where playback has paused: a copy of the run simulates up to there and makes a checkpoint. */
  prepareCheckpointAt(id: string, atMs: number): void {
    const managed = this.runs.get(id)
    if (!managed || managed.run.now <= atMs) return
    const latest = this.lastCheckpoint(managed, ({ at }) => at <= atMs)
    if (!latest || managed.checkpoints.list.some(({ weight }) => weight > MAX_MACHINES_AT_CURSOR)) return
    const { run } = managed
    this.cursorCheckpoint = new CursorCheckpoint(run, Run.resume(run.scenario, this.cluster, latest, run.strings), atMs)
  }

  private evictOldest(): void {
    for (const [id, managed] of this.runs) {
      if (this.runs.size <= MAX_RUNS) return
      if (id !== this.shownId && id !== this.comparedId) this.evict(managed)
    }
  }

  private evict(managed: ManagedRun): void {
    const { id, epoch, run, isReplaying, recordsOnPage } = managed
    this.runs.delete(id)
    const isFinished = !isReplaying && run.halted !== null
    if (isFinished) return // The page has all its records, so it need not be reopened.
    // Send the remaining records now, because the reopened run will assume that the page has them.
    if (!isReplaying) postChunk(managed, this.host)
    const text = JSON.stringify(managed.document)
    const have = isReplaying ? recordsOnPage : run.records
    this.evicted.set(id, { type: 'open', run: id, epoch, text, from: null, have })
  }

  /** Sets how far a run advances: until it reaches the time or the number of records. */
  setGoal(id: string, untilMs: number, records: number, isCompared = false): void {
    const evicted = this.evicted.get(id)
    if (evicted) this.open(evicted, parseScenario(evicted.text), isCompared)
    const managed = this.runs.get(id)
    if (!managed) return
    const hadWork = hasWork(managed)
    const hasNeverReported = managed.reportedAt === null
    managed.goal = { untilMs, records }
    if (isCompared) this.comparedId = id
    else this.shownId = id
    // A run reports to the page on reaching its goal. If it is past the new goal already, we must report for it.
    if (!hasWork(managed) && (hadWork || hasNeverReported)) postChunk(managed, this.host)
  }

  close(id: string): void {
    this.cursorCheckpoint = null
    this.runs.delete(id)
    this.evicted.delete(id)
    if (this.shownId === id) this.shownId = null
    if (this.comparedId === id) this.comparedId = null
  }

  /** Whether the shown run or the compared run has not reached its goal yet, or a checkpoint is being prepared. */
  get busy(): boolean {
    return this.nextRunWithWork() !== null || this.cursorCheckpoint?.busy === true
  }

  private nextRunWithWork(): ManagedRun | null {
    const byPriority = [this.shownId, this.comparedId].flatMap((id) => this.runs.get(id ?? '') ?? [])
    return byPriority.find(hasWork) ?? null
  }

  /** Advances one run by one slice and posts the new records. */
  work(): void {
    this.cursorCheckpoint?.advance()
    const managed = this.nextRunWithWork()
    if (!managed) return
    try {
      runSlice(managed, this.host)
    } catch (error) {
      const message = error instanceof Error ? error.message : String(error)
      this.runs.delete(managed.id)
      this.host.post({ type: 'crashed', run: managed.id, epoch: managed.epoch, message }, /* transfer */ [])
    }
  }
}
