/** Classifies the end of a task by its status: the step of the launch that failed, or the cause of a later end. */
import type { LaunchStep } from './launchFailures.ts'

/**
 * `health`: killed for failed health checks; `overdue`: killed by Marathon because the launch took too long;
 * `finished`: exited with code 0 soon after its start; `lost`: ended with its agent.
 */
export type FailureKind = LaunchStep | 'health' | 'overdue' | 'finished' | 'lost' | 'other'

export interface EndStatus {
  readonly state: string
  readonly reason?: string | null | undefined
  readonly message?: string | null | undefined
  readonly healthy?: boolean | undefined
}

/** In order of precedence. Messages decide where there is no reason, as in Marathon's `lastTaskFailure`. */
const PATTERNS: readonly (readonly [FailureKind, RegExp])[] = [
  ['memory', /LIMITATION_MEMORY|Memory limit exceeded|Container exited with status 137|\bOOM\b/i],
  ['register', /EXECUTOR_REGISTRATION_TIMEOUT|Executor did not register/i],
  // The same timeout, when it interrupts a pull, a fetch or the container's start.
  ['register', /Failed to launch container: (?:(?:future )?discarded|Container is (?:being|already) destroyed)/i],
  ['register', /Failed to fetch all URIs.*terminated with signal Killed/i],
  ['fetch', /Failed to fetch|during fetching|while fetching/i],
  ['pull', /Failed to launch container.*(?:\bpull|manifest|\bimage\b|provisioning)|when trying to get the manifest/is],
  ['start', /CONTAINER_LAUNCH_FAILED|Failed to launch container/i],
  ['health', /health check failed/i],
  ['exit', /exited with status|terminated with signal/i],
]

/** Bounds the time that the patterns take on a very long message. */
const MAX_MATCHED_CHARS = 2000

export function failureKind({ state, reason, message, healthy }: EndStatus): FailureKind {
  if (state === 'TASK_FINISHED') return 'finished'
  if (state === 'TASK_KILLED' && healthy === false) return 'health'
  // Before the patterns, because after a drain this status still has the message of the task's kill.
  if (state === 'TASK_GONE_BY_OPERATOR') return 'lost'
  // The message only names the signal with which the executor has ended the task.
  if (reason === 'REASON_MAX_COMPLETION_TIME_REACHED') return 'other'
  const text = `${reason ?? ''} ${message ?? ''}`.slice(0, MAX_MATCHED_CHARS)
  const found = PATTERNS.find(([, pattern]) => pattern.test(text))
  if (found) return found[0]
  return /^TASK_(?:LOST|GONE|DROPPED|UNKNOWN|UNREACHABLE)/.test(state) ? 'lost' : 'other'
}

/** Whether a step of the launch failed, so that the task's command never ran. */
export function isLaunchFailure(kind: FailureKind): kind is 'pull' | 'fetch' | 'start' | 'register' {
  return kind === 'pull' || kind === 'fetch' || kind === 'start' || kind === 'register'
}

/**
 * Whether a pod's launch has met the executor of the launch before, which has the same id. The master rejects it if it
 * still lists that executor, and the agent fails or drops it if that executor exits before the pod has started.
 */
export const isSpoiledRelaunch = ({ reason }: Pick<EndStatus, 'reason'>, isUnstartedPod: boolean): boolean =>
  reason === 'REASON_TASK_GROUP_INVALID' || (isUnstartedPod && reason === 'REASON_EXECUTOR_TERMINATED')
