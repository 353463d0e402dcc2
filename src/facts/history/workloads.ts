/**
 * Records how the versions and instance counts of a workload (an app, pod or job) change during a run. Each change is
 * appended to the run's history (`log`) as a step, which holds until the next one. Tasks have such steps too.
 *
 * Halfway through the upgrade of an app with 3 instances, 2 old and 1 new instance may be healthy. The counts are then
 * `wanted: 3`, `serving: 3` (healthy, of any version), `running: 1` (healthy, of the newest version) and `old: 2`.
 *
 * Recounting all instances at each change would be slow. So every instance remembers what it has added to the sums (its
 * tally). When one of its tasks changes, we subtract the old tally and add the new one.
 */
import type { DefinitionNote, WorkloadNote } from '#model/trace/causes.ts'
import { undoesUpdate } from './changes.ts'
import type { Appendable, HistoryLog } from './log.ts'
import { doesInstanceServe, type TaskKnowledge } from './taskKnowledge.ts'
import type { InstanceCounts, Launch, ServiceStep, Task, Workload, WorkloadKind } from './types.ts'

/** What one instance adds to the counts of its workload. */
interface Tally {
  /** Whether any task of the instance has not ended. */
  readonly live: boolean
  /** Whether the instance is live, reachable and not being stopped. */
  readonly active: boolean
  /** Whether all tasks that have not finished are running and have passed their checks. */
  readonly serving: boolean
  /** Whether the master is wrong about a task, which is in fact cut off or dead, for example. */
  readonly unconfirmed: boolean
  /** Whether a kill or a drain has been decided. The instance may go on serving until the kill is delivered. */
  readonly leaving: boolean
  readonly draining: boolean
}

const NO_TALLY: Tally = {
  live: false,
  active: false,
  serving: false,
  unconfirmed: false,
  leaving: false,
  draining: false,
}

/** The tasks of one launch of an instance: one task, the containers of a pod, or a taskgroup of Tencent's BCS. */
export interface Instance extends Launch {
  readonly tasks: Task[]
  readonly service: ServiceStep[]
  /** What is known about each of `tasks`. */
  readonly knowledge: TaskKnowledge[]
  tally: Tally
  /** Whether it really serves; the tally has the master's belief. */
  serves: boolean
}

export function newInstance(): Instance {
  return { tasks: [], service: [], knowledge: [], tally: NO_TALLY, serves: false }
}

function tallyOf(tasks: readonly Task[]): Tally {
  // The flags that start as true must hold for every task. For the others, one task is enough.
  const tally = {
    live: false,
    active: true,
    serving: true,
    unconfirmed: false,
    leaving: false,
    draining: false,
  }
  for (const { steps } of tasks) {
    const step = steps.at(-1)
    // A pod goes on without a container that has finished, so we skip it.
    if (!step || (step.state === 'ended' && step.end.cause === 'finished')) continue
    if (step.state !== 'running') tally.serving = false
    if (step.state === 'stopping' || step.state === 'unreachable' || step.state === 'ended') tally.active = false
    if (step.state === 'ended') continue
    tally.live = true
    if (step.discrepancy !== null) tally.unconfirmed = true
    const isKillDecided = step.stopping !== null
    if (isKillDecided) tally.leaving = true
    if (step.stopping === 'drain') tally.draining = true
  }
  return tally.live ? tally : NO_TALLY
}

const COUNT_FIELDS = ['wanted', 'running', 'serving', 'old', 'unconfirmed', 'confirmedRunning', 'draining'] as const

function sameCounts(a: InstanceCounts, b: InstanceCounts): boolean {
  return a.deploying === b.deploying && a.presence === b.presence && COUNT_FIELDS.every((key) => a[key] === b[key])
}

/** What the scheduler declares: how many instances it wants, whether it deploys, and whether the workload exists. */
type DesiredState = Pick<WorkloadNote, 'wanted' | 'deploying' | 'presence'>

export class WorkloadWriter {
  readonly workload: Appendable<Workload>
  /**
   * Whether the workload is in `log.workloads`. A writer may be created as soon as a scheduler sends an ACCEPT, but
   * that call can be lost. So we list the workload only once it has a task or its scheduler declares what it wants.
   */
  isListed = false
  /** Number of a batch job's tasks that have been submitted and still wait for their launch. */
  private unlaunchedCount = 0
  /** The sums leave out the tasks that the master knew before this record. */
  private countedFromOrdinal = 0
  private readonly log: HistoryLog
  private desiredState: DesiredState = { wanted: 0, deploying: false, presence: 'present' }
  /** Maps the scheduler's key for a definition to the version number, which counts from 1. */
  private readonly versionByKey = new Map<number, number>()
  private readonly totalSums = { live: 0, active: 0, serving: 0, servingUnconfirmed: 0 }
  /** Sums over the newest version only. An instance counts as running if it serves and is not leaving. */
  private newestSums = { active: 0, running: 0, confirmedRunning: 0, draining: 0 }

  constructor(log: HistoryLog, framework: string, id: string, kind: WorkloadKind) {
    this.log = log
    this.workload = {
      id,
      framework,
      kind,
      versions: [],
      counts: [],
      service: [],
      tasks: [],
      acceptedTasks: [],
      dataLosses: [],
    }
  }

  /**
   * Marathon and BCS declare versions and a number of instances. A batch `job` has neither, nor
   * have the plain `tasks` of a scheduler whose intentions we do not know.
   */
  private get hasDefinition(): boolean {
    return this.workload.kind !== 'job' && this.workload.kind !== 'tasks'
  }

  /** At least 1, because a task may be known before any definition. */
  get newestVersion(): number {
    return Math.max(1, this.workload.versions.length)
  }

  versionWithKey(key: number | undefined): number | undefined {
    return key === undefined ? undefined : this.versionByKey.get(key)
  }

  private ensureListed(): void {
    if (this.isListed) return
    this.isListed = true
    const { log, workload } = this
    log.workloads.push(workload)
    workload.service.push({
      ordinal: log.ordinal,
      atMs: log.atMs,
      instances: 0,
      expected: 0,
      wanted: 0,
      task: null,
      isTaskUp: false,
    })
    // No scheduler will declare a version of such a workload, so it gets its only one here.
    if (!this.hasDefinition) this.addVersion({ key: 0, cause: 'created', changes: [] })
  }

  addTask(task: Task, known: TaskKnowledge, instance: Instance): void {
    this.ensureListed()
    if (this.unlaunchedCount > 0) this.unlaunchedCount -= 1
    this.workload.tasks.push(task)
    instance.tasks.push(task)
    instance.knowledge.push(known)
  }

  setUnlaunched(count: number): void {
    this.ensureListed()
    this.unlaunchedCount = count
    if (count > 0) this.dropForgottenTasks()
    this.recordCounts()
  }

  /** A job that is launched again counts only its new tasks. The forgotten ones stay in `service` while they run. */
  private dropForgottenTasks(): void {
    if ((this.workload.dataLosses.at(-1)?.ordinal ?? 0) <= this.countedFromOrdinal) return
    this.countedFromOrdinal = this.log.ordinal
    Object.assign(this.totalSums, { live: 0, active: 0, serving: 0, servingUnconfirmed: 0 })
    this.newestSums = { active: 0, running: 0, confirmedRunning: 0, draining: 0 }
  }

  /** The scheduler has lost its state, and no longer wants any instances. */
  clearDesiredState(): void {
    const wasEverDeclared = this.workload.versions.length > 0
    if (!wasEverDeclared) return
    const { ordinal, atMs } = this.log
    if (this.workload.tasks.some(({ acceptOrdinal }) => acceptOrdinal >= 0))
      this.workload.dataLosses.push({ ordinal, atMs })
    if (this.hasDefinition) this.setDesiredState({ wanted: 0, deploying: false, presence: 'gone' })
    else this.setUnlaunched(0)
  }

  setDesiredState({ wanted, deploying, presence, definition }: Omit<WorkloadNote, 'note' | 'id' | 'kind'>): void {
    this.ensureListed()
    this.desiredState = { wanted, deploying, presence }
    if (definition) this.addVersion(definition)
    this.recordCounts()
    this.recordService(0, null, false)
  }

  private addVersion({ key, cause, changes, restores: restoredKey }: DefinitionNote): void {
    const { workload, log } = this
    const number = workload.versions.length + 1
    // A rollback names the earlier version that it restores.
    const restores = this.versionWithKey(restoredKey) ?? (undoesUpdate(changes, workload.versions.at(-1)) && number - 2)
    const step = { ordinal: log.ordinal, atMs: log.atMs, number, cause, changes, ...(restores && { restores }) }
    this.versionByKey.set(key, number)
    // All existing instances become old, except at the first definition: earlier tasks already count as version 1.
    if (number > 1) this.newestSums = { active: 0, running: 0, confirmedRunning: 0, draining: 0 }
    workload.versions.push(step)
    log.events.push({ kind: 'version', step, workload })
  }

  /** Updates the counts after a task of an instance has changed. */
  recount(instance: Instance, version: number): void {
    if ((instance.tasks[0]?.steps[0]?.ordinal ?? Infinity) < this.countedFromOrdinal) return
    this.addTally(instance.tally, version, -1)
    instance.tally = tallyOf(instance.tasks)
    this.addTally(instance.tally, version, 1)
    this.recordCounts()
  }

  /** Updates the service after the process or the checks of a task have changed. */
  reviewService(instance: Instance, task: Task, isTaskUp: boolean): void {
    const serves = doesInstanceServe(instance.knowledge)
    if (serves === instance.serves) return
    instance.serves = serves
    this.recordService(serves ? 1 : -1, task, isTaskUp)
    instance.service.push(this.workload.service.at(-1) as ServiceStep)
  }

  private recordService(change: number, task: Task | null, isTaskUp: boolean): void {
    const { workload, log } = this
    const { wanted } = this.desiredState
    const last = workload.service.at(-1) as ServiceStep
    // A process that ends in the millisecond of its start, as with the command `exit 1`, has not served.
    const haveServed = log.atMs > last.atMs ? last.instances : 0
    const expected = Math.min(wanted, Math.max(last.expected, haveServed))
    if (change === 0 && expected === last.expected && wanted === last.wanted) return
    const instances = last.instances + change
    workload.service.push({ ordinal: log.ordinal, atMs: log.atMs, instances, expected, wanted, task, isTaskUp })
  }

  private addTally(
    { live, active, serving, unconfirmed, leaving, draining }: Tally,
    version: number,
    sign: 1 | -1,
  ): void {
    const { totalSums, newestSums } = this
    if (live) totalSums.live += sign
    if (active) totalSums.active += sign
    if (serving) totalSums.serving += sign
    if (serving && unconfirmed) totalSums.servingUnconfirmed += sign
    if (version !== this.newestVersion) return
    if (active) newestSums.active += sign
    if (serving && !leaving) newestSums.running += sign
    if (serving && !leaving && !unconfirmed) newestSums.confirmedRunning += sign
    if (draining && !unconfirmed) newestSums.draining += sign
  }

  /** Appends the counts to the history if any has changed. */
  private recordCounts(): void {
    const { workload, log, totalSums, newestSums, desiredState } = this
    const step: InstanceCounts = {
      ordinal: log.ordinal,
      atMs: log.atMs,
      wanted: this.hasDefinition ? desiredState.wanted : this.unlaunchedCount + totalSums.live,
      running: newestSums.running,
      serving: totalSums.serving,
      unconfirmed: totalSums.servingUnconfirmed,
      confirmedRunning: newestSums.confirmedRunning,
      draining: newestSums.draining,
      old: totalSums.active - newestSums.active,
      deploying: desiredState.deploying,
      presence: desiredState.presence,
    }
    const last = workload.counts.at(-1)
    if (last && sameCounts(last, step)) return
    workload.counts.push(step)
    log.events.push({ kind: 'counts', step, workload })
  }
}
