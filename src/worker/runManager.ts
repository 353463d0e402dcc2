/**
 * Keeps the worker's simulations (runs), one for each variant of the scenario, and decides which advances next.
 *
 * The page opens a run and sets its goal. Each call of `work` then simulates a little, and posts the new trace records
 * to the page in a chunk. A run that is opened again, as after an edit, resumes from a checkpoint (a copy of its
 * state). It first "replays": it simulates the records that the page already has, without posting them.
 */
import type { ClusterDefinition } from '#sim/kernel/definition.ts'
import { Run } from '#sim/kernel/run.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import type { ToWorker } from '#model/protocol.ts'
import { createRun, lastCheckpoint } from './createRun.ts'
import { CursorCheckpoint } from './cursorCheckpoint.ts'
import { endReplay, hasMoreToReplay, hasWork, postChunk, runSlice } from './managedRun.ts'
import type { ManagedRun, RunHost } from './managedRun.ts'

/**
 * Asks to simulate the scenario `text` under the id `run`. `epoch` rises with each edit of it. `have` is the
 * number of valid records that the page has. `from` is the id of the run that was edited or forked, or null.
 */
export type Open = Extract<ToWorker, { type: 'open' }>

/** A run with more state machines than this is too large to copy whenever playback pauses. */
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

  /** Starts a run, or replaces it after an edit. It becomes the shown run, unless it `isCompared`. */
  open(request: Open, parsed = parseScenario(request.text), isCompared = false): void {
    const { run: id, epoch } = request
    if (!parsed.ok) return this.host.post({ type: 'issues', run: id, epoch, issues: parsed.error }, /* transfer */ [])
    const earlier = this.runs.get(request.from ?? id)
    const managed = createRun(request, parsed.value, this.cluster, earlier, this.cursorCheckpoint)
    this.cursorCheckpoint = null
    this.runs.delete(id) // Moves the run to the end of the map, which is ordered by age.
    this.evicted.delete(id)
    this.runs.set(id, managed)
    if (isCompared) this.comparedId = id
    else this.shownId = id
    this.evictOldest()
    if (!hasMoreToReplay(managed)) endReplay(managed, this.host)
  }

  /** Speeds up an edit where playback has paused: a copy of the run simulates up to there and makes a checkpoint. */
  prepareCheckpointAt(id: string, atMs: number): void {
    const managed = this.runs.get(id)
    if (!managed || managed.run.now <= atMs) return
    const latest = lastCheckpoint(managed, this.cursorCheckpoint, ({ at }) => at <= atMs)
    const isTooLarge = managed.checkpoints.list.some(({ weight: machines }) => machines > MAX_MACHINES_AT_CURSOR)
    if (!latest || isTooLarge) return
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
    const pageAwaitsReport = hasWork(managed) || managed.reportedAt === null
    managed.goal = { untilMs, records }
    if (isCompared) this.comparedId = id
    else this.shownId = id
    // `work` reports to the page when a run reaches its goal, but it skips a run that is past the new goal already.
    if (pageAwaitsReport && !hasWork(managed)) postChunk(managed, this.host)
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
