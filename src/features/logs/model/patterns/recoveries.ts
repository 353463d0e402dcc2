/** For each cause of failure, the later log events that show recovery. A recovered failure is not reported. */
import { pushTo } from '#base/collections.ts'
import { LOG_CAUSES, type LogCause } from '../causes.ts'

/** A sign that something works again. `steps.ts` has the log lines; a `task…` one can also come from a task status. */
export type Recovery = (typeof ENDED_BY)[LogCause][number]

/** The task has failed or its framework is removed, and no later line undoes that. */
const NEVER = [] as const

/** Any one of the listed events ends the failure, unless the log pattern that detected the failure has `isFinal`. */
export const ENDED_BY = {
  'master-exited': ['registryRead', 'leaderFound'],
  'agent-start-failed': ['agentRecovered', 'agentRegistered'],
  'address-unusable': ['masterElected', 'schedulerSubscribed', 'agentRegistered'],
  'no-leader': ['zookeeperConnected', 'masterElected', 'offersSent', 'schedulerSubscribed', 'agentRegistered'],
  'scheduler-refused': ['schedulerSubscribed', 'frameworkAdded'],
  'scheduler-exited': ['schedulerSubscribed'],
  'agent-refused': ['agentRegistered', 'agentAdmitted'],
  // No line says that a disk has space again.
  'disk-full': NEVER,
  'image-pull-failed': NEVER,
  'fetch-failed': NEVER,
  'container-start-failed': NEVER,
  'executor-timeout': NEVER,
  'out-of-memory': NEVER,
  'disk-limit': NEVER,
  // No line says that a task has closed a port.
  'port-limit': NEVER,
  'health-check-failed': ['taskHealthy'],
  'command-failed': NEVER,
  'staging-timeout': NEVER,
  'invalid-task': NEVER,
  'stale-offer': ['taskLaunched'],
  'agent-lost': ['agentAdmitted', 'taskBack'],
  'executor-exited': NEVER,
  'task-lost': NEVER,
  'kill-unanswered': ['taskEnded'],
  'scheduler-gone': NEVER,
  'master-unreachable': ['schedulerSubscribed', 'agentRegistered'],
  'task-failed': NEVER,
  'reason-not-logged': NEVER,
  'constraint-unmet': ['taskLaunched'],
  'port-unavailable': ['taskLaunched'],
  'insufficient-resources': ['taskLaunched'],
  'agent-in-maintenance': ['taskLaunched'],
  'offer-timeout': ['taskLaunched'],
  'app-refused': ['requestAccepted'],
  'update-unacknowledged': ['acknowledged'],
  backoff: ['taskRunning', 'delayReset'],
  'docker-hangs': ['taskRunning', 'taskEnded'],
  'no-quorum': ['quorumReached', 'registryRead', 'offersSent'],
  'scheduler-not-registered': ['schedulerSubscribed', 'schedulerCalled'],
  'agent-not-registered': ['agentRegistered', 'agentCalled'],
  'no-agents': ['agentAdmitted', 'offersSent'],
  'scheduler-disconnected': ['frameworkReconnected', 'schedulerCalled', 'offersSent'],
} as const satisfies Record<LogCause, readonly string[]>

const CAUSES_BY_RECOVERY = new Map<Recovery, LogCause[]>()
for (const cause of LOG_CAUSES) for (const recovery of ENDED_BY[cause]) pushTo(CAUSES_BY_RECOVERY, recovery, cause)

export const causesEndedBy = (recovery: Recovery): readonly LogCause[] => CAUSES_BY_RECOVERY.get(recovery) ?? []
