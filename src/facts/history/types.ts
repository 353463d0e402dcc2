/**
 * The types of a run's history: what happened to each workload, task and component. It is derived from the trace, the
 * simulator's log of records. Everything that changes is stored as an append-only list of steps, each valid until the
 * next. No step depends on a later record, so the steps up to the playback position (cursor) never reveal the future.
 */
import type { ActionName } from '#model/actions/actions.ts'
import type { Why } from '#model/explanation.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import type { Action } from '#model/scenario/document.ts'
import type { FieldChange, KillReason, Note, VersionCause } from '#model/trace/causes.ts'
import type { CutLinks } from './links.ts'

/** The index of the trace record from which something holds, and that record's simulated time. */
export interface RecordStamp {
  readonly ordinal: number
  readonly atMs: number
}

/** `job`: of a batch framework. `process`: an app of Tencent's BCS. `tasks`: all tasks of an external scheduler. */
export type WorkloadKind = 'app' | 'pod' | 'job' | 'process' | 'tasks'

/** An app, pod, job or process. One that is destroyed and submitted again stays the same workload. */
export interface Workload {
  readonly id: string
  readonly framework: string
  readonly kind: WorkloadKind
  readonly versions: readonly Version[]
  /** Never empty: it begins at the workload's first record. */
  readonly counts: readonly InstanceCounts[]
  /** How many instances really serve. Never empty: it begins with 0. */
  readonly service: readonly ServiceStep[]
  /** In order of launch. */
  readonly tasks: readonly Task[]
  /** In the order of their ACCEPTs. Unlike `tasks`, it includes those that the master has not heard of. */
  readonly acceptedTasks: readonly Task[]
  /** When its scheduler restarted without its stored data. */
  readonly dataLosses: readonly RecordStamp[]
}

/**
 * An instance serves from the start of its process, or from its first passed checks if it has some; if nobody probes it,
 * from when it would pass them. It stops when the process ends, and while that is unhealthy, whether or not a probe has
 * noticed. A pod needs all containers that have not finished. What the master believes plays no part: an instance
 * serves behind a cut link, and does not on a dead host.
 */
export interface ServiceStep extends RecordStamp {
  /** Of any version. */
  readonly instances: number
  /**
   * The most instances that have served together, but no more than are wanted. Fewer than these are a shortfall, so a
   * first launch and scaling are none. Always 0 for a job, whose tasks are meant to end.
   */
  readonly expected: number
  /** What its scheduler declares. Also 0 for a job. */
  readonly wanted: number
  /** The task whose instance has begun or ceased to serve; null if only `expected` or `wanted` has changed. */
  readonly task: Task | null
  /** Whether that task's program runs. If its instance ceases to serve nevertheless, it is unhealthy. */
  readonly isTaskUp: boolean
}

/** One launch of an instance: a task, the containers of a pod, or a BCS taskgroup. */
export interface Launch {
  /** In the order in which the master heard of them. */
  readonly tasks: readonly Task[]
  /** The steps of `Workload.service` at which it began and ceased to serve, alternately. */
  readonly service: readonly ServiceStep[]
}

/** A definition of a workload. A rollback or a restart creates a version; scaling does not. */
export interface Version extends RecordStamp {
  /** From 1. */
  readonly number: number
  readonly cause: VersionCause
  /** Differences from the version before, without `instances`. */
  readonly changes: readonly FieldChange[]
  /** For a rollback, or an update that undoes the one before: the number of the version whose definition returns. */
  readonly restores?: number
}

/** Instances of a workload by the states of their tasks. A pod's instance counts once, when all its containers do. */
export interface InstanceCounts extends RecordStamp {
  /** For a job: its tasks that are due and have not ended. */
  readonly wanted: number
  /** Instances of any version that run and have passed their checks, as the master believes. `service` has the fact. */
  readonly serving: number
  /** The serving instances that are in fact cut off or dead (`TaskStep.discrepancy`). */
  readonly unconfirmed: number
  /** The serving instances of the newest version that are not about to be killed: the 2 in "2 of 3 running". */
  readonly running: number
  /** The instances counted in the field `running` that are neither cut off nor dead. */
  readonly confirmedRunning: number
  /** Instances of the newest version that a drain is stopping. Their scheduler misses them only once they end. */
  readonly draining: number
  /** Instances of older versions that have not ended, are not unreachable and are not stopping. */
  readonly old: number
  /** Whether a deployment changes the workload. */
  readonly deploying: boolean
  /** `deleted`: its tasks are still being stopped. `gone`: nothing is left of it; lists omit it. */
  readonly presence: 'present' | 'deleted' | 'gone'
}

/**
 * The last state that the master knew, refined by the scheduler's checks and kills. `checking`: it runs, but has not
 * passed its health or readiness check yet. `stopping`: it is being killed.
 */
export type TaskState = 'launching' | 'checking' | 'running' | 'unhealthy' | 'stopping' | 'unreachable'

/**
 * How the actual state of a task differs from the master's view of it.
 *
 * - `cutOff`: its agent is cut off or down, and the master has not marked it unreachable; its process runs
 * - `dead`: its process has ended, and the master cannot hear of it, or the status update is overdue
 * - `stillRunning`: the master has it as unreachable or lost, but its process runs
 */
export type Discrepancy = 'cutOff' | 'dead' | 'stillRunning'

/**
 * Why a task ended: a scheduler's reason for killing it, or one of these.
 *
 * - `finished`, `failed`: it exited by itself, or its launch failed
 * - `memory`: it exceeded its limit
 * - `drain`, `maintenance`, `lost`: its agent was drained, taken down for maintenance, or lost
 * - `teardown`: its framework was removed
 * - `sibling`: another container of its pod ended
 * - `invalid`: the master refused the launch
 * - `killed`: by a scheduler that gives no reason
 */
export type EndCause =
  | KillReason
  | 'finished'
  | 'failed'
  | 'memory'
  | 'drain'
  | 'maintenance'
  | 'lost'
  | 'teardown'
  | 'sibling'
  | 'invalid'
  | 'killed'

export interface TaskEnd {
  readonly cause: EndCause
  /** Whether the end was intended (an upgrade, a scaling, a drain, a finished job), so it is not shown as a failure. */
  readonly planned: boolean
  /** As Mesos reports them: `TASK_FAILED`, `REASON_COMMAND_EXECUTOR_FAILED`, `Command exited with status 1`. */
  readonly status: string
  readonly reason: string | null
  readonly message: string
  /** Set if a pod's executor gave up the launch, because its agent had stopped. */
  readonly isLaunchAborted?: true
}

/** The start or end of a task's Unix process, whether or not the master hears of it. */
export interface ProcessChange extends RecordStamp {
  readonly task: Task
  readonly isAlive: boolean
}

/** One image pull or file fetch on one agent. `downloads.ts` measures it. */
export interface Download {
  readonly kind: 'pull' | 'fetch'
  readonly start: RecordStamp
  /** When it ends unless it is aborted. */
  readonly dueMs: number
  /** Never empty. A container that finds its image being pulled joins that pull. */
  readonly waits: readonly DownloadWait[]
}

/** The time that one container spends waiting for a download. */
export interface DownloadWait {
  readonly download: Download
  readonly tasks: readonly Task[]
  readonly start: RecordStamp
  /** Null until the trace has the end, which may be after the cursor. */
  readonly end: (RecordStamp & { readonly isAborted?: true }) | null
}

interface TaskStepBase extends RecordStamp {
  readonly discrepancy: Discrepancy | null
}

export interface LiveStep extends TaskStepBase {
  readonly state: TaskState
  /** Why it is being stopped, once that is decided; also while it is unreachable. */
  readonly stopping: EndCause | null
}

/** Usually the last step. A task that was lost with its agent may return, or turn out to be dead. */
export interface EndStep extends TaskStepBase {
  readonly state: 'ended'
  readonly end: TaskEnd
}

export type TaskStep = LiveStep | EndStep

/** A task, from the ACCEPT that launches it. It is listed in `History.tasks` once the master has heard of it. */
export interface Task {
  /** Mesos' task id. */
  readonly id: string
  readonly workload: Workload
  /** The scenario's id of its framework. */
  readonly framework: string
  /** Id of its app, pod or process; empty for a task of any other scheduler. */
  readonly app: string
  /** Ordinal of its ACCEPT; -1 for a task that ran before the scenario began. */
  readonly acceptOrdinal: number
  /** The id that the master gave its framework. Like `resources` and `image`, it is empty without an ACCEPT. */
  readonly frameworkId: string
  readonly resources: string
  readonly image: string | null
  /** Id of its executor; a command executor has the id of its task. */
  readonly executor: string
  /** Shared by the containers of a pod's instance, and by the successive tasks of one instance of an app. */
  readonly instance: string
  readonly launch: Launch
  readonly agent: string
  /** `Version.number`. */
  readonly version: number
  /** Who checks its health or readiness, and for what. Absent if its scheduler has announced no check. */
  readonly checks?: Pick<Extract<Note, { note: 'launch' }>, 'checkers' | 'needs'> | undefined
  /** Empty only while its ACCEPT has not reached the master. */
  readonly steps: readonly TaskStep[]
  /** The starts and ends of its process. BCS can restart the process of a task. */
  readonly processChanges: readonly ProcessChange[]
  /** Ordinals of its `task` records: each state as the master, agent, executor and scheduler learn of it. */
  readonly records: readonly number[]
}

/**
 * The actual state: `down`, `cutOff` (from the master). The master's view: `disconnected` (it noticed a broken
 * connection), `unreachable`, `deactivated`, `draining` (also once drained), `maintenance`, `removed`.
 */
export type ComponentState =
  | 'down'
  | 'cutOff'
  | 'disconnected'
  | 'unreachable'
  | 'deactivated'
  | 'draining'
  | 'maintenance'
  | 'removed'

export interface ComponentStep extends RecordStamp {
  /** All states that hold, in the order of `ComponentState`; empty once the outage is over. */
  readonly states: readonly ComponentState[]
  /** With `cutOff`: the direction in which messages are lost. */
  readonly cut?: 'both' | 'toMaster' | 'fromMaster'
  /** With `removed`: an operator has marked the agent as gone, so that it cannot return. */
  readonly isMarkedGone?: true
  /**
   * With `down`: `shutdown` is an orderly stop; `recovering`: a master that runs again, but does not lead yet;
   * `restarting`: a Marathon that exited because the leading master changed, and waits for its supervisor.
   */
  readonly down?: 'crash' | 'powerOff' | 'shutdown' | 'recovering' | 'restarting'
}

/** The master, an agent or a scheduler (by its framework's id) that has had an outage. */
export interface Component {
  readonly id: string
  readonly kind: 'master' | 'agent' | 'scheduler'
  /** Never empty. */
  readonly steps: readonly ComponentStep[]
}

export interface UserAction extends RecordStamp {
  /** `impossible` is set if the simulator refused the action, and says why. */
  readonly action: Action & { readonly impossible?: string }
}

/** What an operator has announced for an agent's machine. */
export interface MaintenanceStep extends RecordStamp {
  /** In simulated ms; null if it was cancelled or is over. */
  readonly window: readonly [startMs: number, endMs: number] | null
  /** Whether the agent was shut down for maintenance and not restarted. */
  readonly isDown: boolean
}

/** One step of anything, for readers that follow the whole run. */
export type HistoryEvent =
  | { readonly kind: 'action'; readonly step: UserAction }
  | { readonly kind: 'version'; readonly step: Version; readonly workload: Workload }
  | { readonly kind: 'counts'; readonly step: InstanceCounts; readonly workload: Workload }
  | { readonly kind: 'task'; readonly step: TaskStep; readonly task: Task }
  | { readonly kind: 'component'; readonly step: ComponentStep; readonly component: Component }

/** All that the trace holds so far. Lists are in order of their first record, and grow in place. */
export interface History {
  readonly workloads: readonly Workload[]
  readonly tasks: readonly Task[]
  readonly components: readonly Component[]
  readonly actions: readonly UserAction[]
  /** The allocator's runs. */
  readonly allocations: readonly RecordStamp[]
  /** Which network links are cut, and when. */
  readonly links: Pick<CutLinks, 'cutAt' | 'directionAt' | 'waysCutAt'>
  /** By agent. */
  readonly maintenance: ReadonlyMap<string, readonly MaintenanceStep[]>
  /** All steps, ascending by ordinal. */
  readonly events: readonly HistoryEvent[]
  /** Ascending by ordinal. */
  readonly processChanges: readonly ProcessChange[]
  /** In order of their start. */
  readonly downloadWaits: readonly DownloadWait[]
  /** Without `framework`: the first workload with this id. */
  workload(id: string, framework?: string): Workload | undefined
  /** The newest task with this id in the whole trace. A framework may use an id again. */
  task(id: string, framework?: string): Task | undefined
  tasksOn(agent: string): readonly Task[]
  downloadWaitsOf(task: Task): readonly DownloadWait[]
  /** The tasks that one ACCEPT launches. */
  launchedBy(acceptOrdinal: number): readonly Task[]
  /** The tasks with this id that were launched up to a record, in any framework, oldest first. */
  tasksWithId(id: string, ordinal: number): readonly Task[]
  /** The same for the id of an executor, on any agent. */
  tasksOfExecutor(executor: string, ordinal: number): readonly Task[]
  /** The tasks that have not ended, of one executor. `key` is the name of its machines; see `HistoryLog.parseKey`. */
  liveTasksOfExecutor(agent: string, key: string, ordinal: number): readonly Task[]
  /** The master calls an external scheduler's framework by the name that it subscribed with, not by its id. */
  frameworkName(id: string): string
  frameworkIdOfName(name: string): string
  component(id: string): Component | undefined
}

/** A period that includes `fromMs` and excludes `toMs`. */
export interface Span<Step> {
  readonly step: Step
  readonly fromMs: number
  /** The cursor's time if `open`. */
  readonly toMs: number
  /** Whether the period still lasts at the cursor. */
  readonly open: boolean
}

/** The start of a time in which a workload waits for one cause. */
export interface Wait extends RecordStamp {
  /** Null for a wait that was too short to have a cause of its own, as in a plain launch. */
  readonly why: Why | null
  readonly facts: WhyFacts
  /** The last moment at which the cause was found: `explain` at this record and time gives `why` and `facts`. */
  readonly diagnosedAt: RecordStamp
}

/** A user's action as the trace records it. If the simulator could not perform it, `impossible` says why. */
export interface ActionBody {
  readonly do: ActionName
  readonly impossible?: string
  readonly [key: string]: unknown
}
