/**
 * Decides when to take checkpoints of a run, and which to keep. A checkpoint is a copy of the simulation's state, from
 * which an edited run resumes. Its `weight` is its number of state machines, a measure of its memory.
 */
import type { Checkpoint, Run } from '#sim/kernel/run.ts'

const MIN_RECORDS_BETWEEN = 1000
const MAX_CHECKPOINTS = 24
/** So many of the newest checkpoints are never thinned out. */
const NEWEST_KEPT = 4
/** Limit for all checkpoints of a run together: about 100 MB, or thousands of agents. */
const MAX_WEIGHT = 80_000
/** Upper limit for the time spent on checkpoints, as a share of the time spent simulating. */
const TIME_SHARE = 0.15
/** The same in a long run, whose checkpoints are thinned out soon. */
const LONG_RUN_TIME_SHARE = 0.04
const LONG_RUN_RECORDS = 50_000
/** The user waits for an edited run, so no checkpoint delays it within this wall time. */
const URGENT_AFTER_EDIT_MS = 100

export class Checkpoints {
  /** Oldest first. */
  list: Checkpoint[] = []
  /** Wall time spent simulating since the last checkpoint; the caller adds to it. */
  simulatingMs = 0
  private recordsAtLast = 0
  private urgentMs = 0
  /** Wall time for copying one object of the run's state: an estimate, and then as last measured. */
  private copyMsPerObject = 0.01

  /** Checkpoints for an edited run: those that are still valid, plus `start`, from which the edited run resumes. */
  inherit(isValid: (checkpoint: Checkpoint) => boolean, start: Checkpoint | undefined): Checkpoints {
    const heir = new Checkpoints()
    heir.list = this.list.filter(isValid)
    if (start && start !== heir.list.at(-1) && heir.list.length < MAX_CHECKPOINTS) heir.list.push(start)
    heir.recordsAtLast = start?.records ?? 0
    heir.copyMsPerObject = this.copyMsPerObject
    heir.urgentMs = URGENT_AFTER_EDIT_MS
    return heir
  }

  /** Estimates the cost first: copying 10,000 agents takes longer than simulating tens of thousands of records again. */
  isDue(run: Run, isAtGoal: boolean): boolean {
    if (!isAtGoal && this.simulatingMs < this.urgentMs) return false
    if (run.halted !== null || run.records < this.recordsAtLast + MIN_RECORDS_BETWEEN) return false
    const share = run.records < LONG_RUN_RECORDS ? TIME_SHARE : LONG_RUN_TIME_SHARE
    return run.objectCount * this.copyMsPerObject <= this.simulatingMs * share
  }

  /** Adds a checkpoint and, if there are too many, drops every second one. If they are too large, the oldest go. */
  take(run: Run, nowMs: () => number): void {
    const startedMs = nowMs()
    this.list.push(run.checkpoint())
    this.copyMsPerObject = (nowMs() - startedMs) / run.objectCount
    this.simulatingMs = 0
    this.urgentMs = 0
    this.recordsAtLast = run.records
    const { length } = this.list
    if (length > MAX_CHECKPOINTS) this.list = this.list.filter((_, k) => k % 2 === 0 || k >= length - NEWEST_KEPT)
    let weight = this.list.reduce((sum, checkpoint) => sum + checkpoint.weight, 0)
    while (weight > MAX_WEIGHT && this.list.length > 1) weight -= this.list.shift()?.weight ?? 0
  }
}
