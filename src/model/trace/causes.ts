/**
 * Facts that the simulator knows but no message shows, such as why a scheduler kills a task. It records these "notes"
 * in the time series `causes` (`series.ts`), and `facts/history` reads them to explain the run.
 */
import type { EndStatus } from '../failureKind.ts'

/**
 * Why a scheduler kills a task.
 *
 * - `upgrade`: a newer definition replaces it, also in a rollback or a restart
 * - `scale`: fewer instances are wanted
 * - `surplus`: more run than are wanted, because an unreachable instance returned after it was replaced
 * - `destroy`: its workload is deleted
 * - `user`: a request named it
 * - `health`: it failed its health check too often
 * - `overdue`: its launch took too long
 * - `givenUp`: it returned after its scheduler had given it up
 */
export type KillReason = 'upgrade' | 'scale' | 'surplus' | 'destroy' | 'user' | 'health' | 'overdue' | 'givenUp'

/**
 * What lets an upgrade kill an old instance: a new one has become `ready`, or at its beginning `minimumHealthCapacity`
 * (`capacity`), or more instances than the app wants (`surplus`).
 */
export type UpgradeTrigger = 'ready' | 'capacity' | 'surplus'

/** The instances that a scale-down has killed, if only their age (`killSelection`) chose them. */
export type KilledAge = 'newest' | 'oldest'

/** Why an app has a new version. A `restart` does not change the app's document. */
export type VersionCause = 'created' | 'update' | 'rollback' | 'restart'

/** A value that differs between two definitions. A side is absent if that definition does not have the value. */
export interface FieldChange {
  /** Keys joined by dots: `mem`, `env.MODE`, `container.docker.image`, `healthChecks.0.path`. */
  readonly path: string
  readonly from?: unknown
  readonly to?: unknown
}

/** A new definition of a workload. */
export interface DefinitionNote {
  /** The number by which the scheduler identifies this version. */
  readonly key: number
  readonly cause: VersionCause
  readonly changes: readonly FieldChange[]
  /** For a rollback, the key of the definition that returns. */
  readonly restores?: number
}

/** A scheduler's new desired state for an app, a pod or a BCS process. */
export interface WorkloadNote {
  readonly note: 'workload'
  readonly id: string
  readonly kind: 'app' | 'pod' | 'process'
  readonly wanted: number
  readonly deploying: boolean
  /** `deleted`: the workload is being removed; `gone`: its removal is complete. */
  readonly presence: 'present' | 'deleted' | 'gone'
  readonly definition?: DefinitionNote
}

export type CheckResult = 'pending' | 'passed' | 'failed'

/** Who performs a check: the executor on the agent, or the scheduler over the network. */
export type Checker = 'executor' | 'scheduler'

/** The status with which a task ended on its agent. The master may learn its state without these details. */
export interface EndNote extends Omit<EndStatus, 'state'> {
  readonly note: 'end'
  readonly task: string
}

/** Whether a process would pass a health check and a readiness check. */
export interface ProcessHealth {
  readonly healthy: boolean
  readonly ready: boolean
}

/** The health of a process, whether or not anybody checks it. A process without such a note is healthy and ready. */
export interface HealthNote extends ProcessHealth {
  readonly note: 'health'
  /** The id of its state machine. */
  readonly process: string
  /** Whether it has turned unhealthy, as opposed to not being healthy yet. */
  readonly isSick: boolean
}

export type Note =
  | WorkloadNote
  /** Tasks of a batch framework became due; `unlaunched` counts all waiting tasks of the job, also older ones. */
  | { readonly note: 'job'; readonly id: string; readonly unlaunched: number }
  /** The scheduler starts without the state of an earlier one. */
  | { readonly note: 'fresh' }
  /** The scheduler launches a task of the definition `key`, which must pass the checks of `checkers`. */
  | {
      readonly note: 'launch'
      readonly task: string
      readonly key: number
      readonly checkers: readonly Checker[]
      /** What those checks ask of its process. */
      readonly needs?: readonly (keyof ProcessHealth)[]
    }
  /** The executor's results are noted when the master learns them. */
  | { readonly note: 'check'; readonly task: string; readonly by: Checker; readonly result: CheckResult }
  /**
   * What a task's checks have really found, whoever hears of it, and also in the grace period. A probe that is lost
   * finds nothing. `pending` announces the checks of a task without a `launch` note.
   */
  | { readonly note: 'probe'; readonly task: string; readonly by: Checker; readonly result: CheckResult }
  /** The process of a pod's container exits with 0, so that the pod goes on without it. */
  | { readonly note: 'finished'; readonly task: string }
  /** A pod's executor gives up the launch of a task, because its agent has stopped. */
  | { readonly note: 'launchAborted'; readonly task: string }
  /** The scheduler decides to kill a task or, with `sibling`, the executor of its group does. */
  | {
      readonly note: 'kill'
      readonly task: string
      readonly reason: KillReason | 'sibling'
      readonly trigger?: UpgradeTrigger
      readonly age?: KilledAge
    }
  /** The scheduler no longer tries to kill a task, because it has become unreachable. */
  | { readonly note: 'killAbandoned'; readonly task: string }
  /** The master receives the kill of a task. */
  | { readonly note: 'killReceived'; readonly task: string }
  /** An agent has received the order to drain, and tells the task's executor to kill it. */
  | { readonly note: 'drain'; readonly task: string }
  /** The master drops an unreachable task without a status: its agent returned without it, or was pruned. */
  | { readonly note: 'dropped'; readonly task: string }
  | EndNote

/** A point of the series `causes`. `framework` is the id in the scenario. */
export type CausePoint = (Note & { readonly framework: string }) | HealthNote
