/** Marathon's instance states ("conditions"). Source: Condition.scala; docs/reference/marathon.md#instances. */
import { EPOCH_MS, NANOS_PER_MS, type SimTime } from '#base/units.ts'
import type { TaskStatus } from '#model/messages/objects.ts'
import type { InstanceRecord } from './store.ts'

const ACTIVE: ReadonlySet<string> = new Set(['Provisioned', 'Staging', 'Starting', 'Running', 'Killing', 'Unreachable'])
const TERMINAL: ReadonlySet<string> = new Set(['Finished', 'Killed', 'Failed', 'Error', 'Gone', 'Dropped', 'Unknown'])
const LOST: ReadonlySet<string> = new Set(['Unreachable', 'UnreachableInactive', 'Gone', 'Dropped', 'Unknown'])
/** Conditions in which Mesos has a task that can be killed. */
const LIVE: ReadonlySet<string> = new Set(['Provisioned', 'Staging', 'Starting', 'Running', 'Killing'])
/** States of a task that is alive and not being killed. */
const ALIVE_STATES: ReadonlySet<string> = new Set(['TASK_STAGING', 'TASK_STARTING', 'TASK_RUNNING'])

/** Converts `TASK_RUNNING` to `Running`. */
export function conditionNamed(state: string): string {
  const word = state.slice('TASK_'.length)
  return word.charAt(0) + word.slice(1).toLowerCase()
}

export function isActive({ condition }: InstanceRecord): boolean {
  return ACTIVE.has(condition)
}

export function isTerminalCondition(condition: string): boolean {
  return TERMINAL.has(condition)
}

export function isLost({ condition }: InstanceRecord): boolean {
  return LOST.has(condition)
}

export function isLive({ condition }: InstanceRecord): boolean {
  return LIVE.has(condition)
}

export function isLaunchingOrRunning(state: string): boolean {
  return ALIVE_STATES.has(state)
}

/**
 * Whether an instance waits for an offer. An ended instance is launched again as long as its goal is Running. Source:
 * docs/reference/marathon.md#launch-queue.
 */
export function isScheduled({ goal, condition }: InstanceRecord): boolean {
  return goal === 'Running' && (condition === 'Scheduled' || TERMINAL.has(condition))
}

/**
 * Time since which a task is unreachable: that of Mesos, which may be long before the status arrives. Source:
 * Task.scala, isUnreachableExpired.
 */
export function unreachableSince(status: TaskStatus | undefined, now: SimTime): SimTime {
  const { unreachableTime } = status ?? {}
  return unreachableTime === undefined ? now : Math.round(unreachableTime / NANOS_PER_MS) - EPOCH_MS
}

/** Whether a deployment no longer waits for the instance. Source: InstanceChangedPredicates.scala, considerTerminal. */
export function isEndedOrUnreachable({ condition }: InstanceRecord): boolean {
  return TERMINAL.has(condition) || condition === 'Unreachable' || condition === 'UnreachableInactive'
}

/**
 * Whether the instance counts as healthy at the start of an upgrade. Without health checks every instance does, also
 * one that waits for an offer. With `asImplemented` (follow Marathon's code, not its documentation), an app with any
 * kind of check needs a passed Mesos health check. Source: Instance.scala, consideredHealthy, computeHealth.
 */
export function countsAsHealthy({ condition, healthy, task, spec }: InstanceRecord, asImplemented: boolean): boolean {
  const { healthChecks, readinessChecks, check } = spec.app
  if (!asImplemented) return healthChecks.length === 0 || healthy === true
  const isChecked = healthChecks.length > 0 || readinessChecks.length > 0 || check !== null
  return !isChecked || (condition === 'Running' && task?.mesosHealthy === true)
}

/** Whether the instance runs and all its health checks succeed. Readiness does not matter here. */
export function isHealthy({ condition, healthy, spec }: InstanceRecord): boolean {
  if (condition !== 'Running') return false
  return spec.app.healthChecks.length === 0 || healthy === true
}
