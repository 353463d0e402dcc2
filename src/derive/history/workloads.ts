/** Records the versions and instance counts of a workload in the history. `TaskWriter` (tasks.ts) calls it. */
import type { DefinitionNote, WorkloadNote } from '#model/trace/causes.ts'
import type { Appendable, HistoryLog } from './log.ts'
import type { InstanceCounts, Workload, WorkloadKind } from './types.ts'

/** What one instance adds to the counts of its workload. */
export interface Tally {
  /** Whether any task of the instance has not ended. */
  readonly open: boolean
  /** Whether the instance is open, reachable and not being stopped. */
  readonly active: boolean
  /** Whether all tasks that have not finished are running and have passed their checks. */
  readonly serving: boolean
  /** Whether the master takes the instance for serving, although a task is cut off or dead. */
  readonly unconfirmed: boolean
  /** Whether a kill or a drain of the instance has been decided. */
  readonly leaving: boolean
}

export const NO_TALLY: Tally = { open: false, active: false, serving: false, unconfirmed: false, leaving: false }

function sameCounts(a: InstanceCounts, b: InstanceCounts): boolean {
  const sameInstances = a.wanted === b.wanted && a.running === b.running && a.serving === b.serving && a.old === b.old
  return (
    sameInstances &&
    a.unconfirmed === b.unconfirmed &&
    a.confirmed === b.confirmed &&
    a.deploying === b.deploying &&
    a.presence === b.presence
  )
}

export class WorkloadWriter {
  readonly workload: Appendable<Workload>
  /** Undefined until `addToHistory` is called, then the same object as `workload`. */
  listed: Workload | undefined
  /** Tasks of a job that are due and not launched. */
  unlaunched = 0
  private readonly log: HistoryLog
  private desiredState: Pick<WorkloadNote, 'wanted' | 'deploying' | 'presence'> = {
    wanted: 0,
    deploying: false,
    presence: 'present',
  }
  /** Maps the scheduler's key for a definition to the version number, which counts from 1. */
  private readonly versionByKey = new Map<number, number>()
  private readonly sums = { open: 0, active: 0, serving: 0, unconfirmed: 0 }
  /** Sums over the instances of the newest version. */
  private newest = { active: 0, running: 0, confirmed: 0 }

  constructor(log: HistoryLog, framework: string, id: string, kind: WorkloadKind) {
    this.log = log
    this.workload = { id, framework, kind, since: { ordinal: 0, atMs: 0 }, versions: [], counts: [], tasks: [] }
  }

  /** Adds the workload to the history. An ACCEPT alone does not: the master may never hear of its tasks. */
  addToHistory(): this {
    if (this.listed) return this
    const { ordinal, atMs, workloads } = this.log
    this.listed = Object.assign(this.workload, { since: { ordinal, atMs } })
    workloads.push(this.workload)
    // Only Marathon and BCS name their definitions.
    if (this.isCountedByTasks) this.addVersion({ key: 0, cause: 'created', changes: [] })
    return this
  }

  private get isCountedByTasks(): boolean {
    return this.workload.kind === 'job' || this.workload.kind === 'tasks'
  }

  /** Number of the version with a scheduler's key, else of the newest. A task may be known before any definition. */
  versionOf(key?: number): number {
    return (key === undefined ? undefined : this.versionByKey.get(key)) ?? Math.max(1, this.workload.versions.length)
  }

  setDesiredState({ wanted, deploying, presence, definition }: Omit<WorkloadNote, 'note' | 'id' | 'kind'>): void {
    this.desiredState = { wanted, deploying, presence }
    if (definition) this.addVersion(definition)
    this.recordCounts()
  }

  private addVersion({ key, cause, changes, restores: restoredKey }: DefinitionNote): void {
    const { workload, log } = this
    const number = workload.versions.length + 1
    const restores = restoredKey === undefined ? undefined : this.versionByKey.get(restoredKey)
    const step = { ordinal: log.ordinal, atMs: log.atMs, number, cause, changes, ...(restores && { restores }) }
    this.versionByKey.set(key, number)
    if (number > 1) this.newest = { active: 0, running: 0, confirmed: 0 }
    workload.versions.push(step)
    log.events.push({ kind: 'version', step, workload })
  }

  /** Adds an instance to the sums, or with the sign -1 takes it out. */
  addTally({ open, active, serving, unconfirmed, leaving }: Tally, version: number, sign: 1 | -1): void {
    const { sums, newest } = this
    if (open) sums.open += sign
    if (active) sums.active += sign
    if (serving) sums.serving += sign
    if (unconfirmed) sums.unconfirmed += sign
    if (version !== this.versionOf()) return
    if (active) newest.active += sign
    if (serving && !leaving) newest.running += sign
    if (serving && !leaving && !unconfirmed) newest.confirmed += sign
  }

  /** Appends a step if a count has changed. */
  recordCounts(): void {
    const { workload, log, sums, newest, desiredState } = this
    const step: InstanceCounts = {
      ordinal: log.ordinal,
      atMs: log.atMs,
      wanted: this.isCountedByTasks ? this.unlaunched + sums.open : desiredState.wanted,
      running: newest.running,
      serving: sums.serving,
      unconfirmed: sums.unconfirmed,
      confirmed: newest.confirmed,
      old: sums.active - newest.active,
      deploying: desiredState.deploying,
      presence: desiredState.presence,
    }
    const last = workload.counts.at(-1)
    if (last && sameCounts(last, step)) return
    workload.counts.push(step)
    log.events.push({ kind: 'counts', step, workload })
  }
}
