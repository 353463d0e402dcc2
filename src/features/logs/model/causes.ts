/** The causes of failure that are recognised in logs, and their order of priority. `patterns/` has their log lines. */

/** The twelve messages of a launch (docs/reference/launch-steps.md). The first offer is declined: no app waits yet. */
export const STEP = {
  subscribe: 1,
  firstOffer: 2,
  decline: 3,
  submitApp: 4,
  offer: 5,
  accept: 6,
  taskToAgent: 7,
  taskToExecutor: 8,
  updateToAgent: 9,
  updateToMaster: 10,
  updateToScheduler: 11,
  updateToClient: 12,
} as const
export type Step = (typeof STEP)[keyof typeof STEP]

interface CauseFacts {
  /** The step at which the cause stops a launch; null if it comes after the launch. */
  readonly step: Step | null
  /**
   * What the user should read next, mostly a program's log. `masters`: the other masters' logs. `flags`: --ip and the
   * like. `queue`: Marathon's /v2/queue. `check`: Marathon's answer to the app's definition.
   */
  readonly nextLog: (typeof TABLE)[LogCause]['nextLog']
  /** Set if Marathon declines an offer for this reason. */
  readonly isDecline?: true
  /** Set if the cause concerns the cluster, not one app. */
  readonly isOfCluster?: true
  /** Set if it can explain why a task failed. */
  readonly failsTask?: true
  /** Set if its lines in a sandbox's log are about that sandbox's task. */
  readonly isInSandbox?: true
}

/** All causes in order of priority: if the logs show several, the first one is the main cause. */
const TABLE = {
  'master-exited': { step: STEP.subscribe, nextLog: 'masters', isOfCluster: true },
  'agent-start-failed': { step: STEP.firstOffer, nextLog: 'agent', isOfCluster: true },
  'address-unusable': { step: STEP.subscribe, nextLog: 'flags', isOfCluster: true },
  'no-leader': { step: STEP.subscribe, nextLog: 'zookeeper', isOfCluster: true },
  'scheduler-refused': { step: STEP.subscribe, nextLog: 'master', isOfCluster: true },
  'scheduler-exited': { step: STEP.subscribe, nextLog: 'marathon', isOfCluster: true },
  'agent-refused': { step: STEP.firstOffer, nextLog: 'master', isOfCluster: true },
  'disk-full': { step: null, nextLog: 'agent', isOfCluster: true, failsTask: true },
  'image-pull-failed': { step: STEP.taskToExecutor, nextLog: 'docker', failsTask: true, isInSandbox: true },
  'fetch-failed': { step: STEP.taskToExecutor, nextLog: 'sandbox', failsTask: true, isInSandbox: true },
  'container-start-failed': { step: STEP.taskToExecutor, nextLog: 'agent', failsTask: true, isInSandbox: true },
  'executor-timeout': { step: STEP.taskToExecutor, nextLog: 'sandbox', failsTask: true },
  'out-of-memory': { step: null, nextLog: 'kernel', failsTask: true, isInSandbox: true },
  'disk-limit': { step: null, nextLog: 'sandbox', failsTask: true },
  'health-check-failed': { step: null, nextLog: 'sandbox', isInSandbox: true },
  'command-failed': { step: null, nextLog: 'sandbox', failsTask: true, isInSandbox: true },
  'port-limit': { step: null, nextLog: 'sandbox', failsTask: true },
  'staging-timeout': { step: STEP.updateToAgent, nextLog: 'agent' },
  'invalid-task': { step: STEP.taskToAgent, nextLog: 'master' },
  'stale-offer': { step: STEP.taskToAgent, nextLog: 'master' },
  'agent-lost': { step: null, nextLog: 'agent', isOfCluster: true, failsTask: true },
  'executor-exited': { step: STEP.taskToExecutor, nextLog: 'sandbox', failsTask: true },
  'task-lost': { step: null, nextLog: 'master' },
  'kill-unanswered': { step: null, nextLog: 'docker' },
  'scheduler-gone': { step: null, nextLog: 'marathon', isOfCluster: true },
  'master-unreachable': { step: null, nextLog: 'master', isOfCluster: true },
  'task-failed': { step: null, nextLog: 'sandbox' },
  'reason-not-logged': { step: null, nextLog: 'marathon' },
  'constraint-unmet': { step: STEP.accept, nextLog: 'queue', isDecline: true },
  'port-unavailable': { step: STEP.accept, nextLog: 'queue', isDecline: true },
  'insufficient-resources': { step: STEP.accept, nextLog: 'queue', isDecline: true },
  'agent-in-maintenance': { step: STEP.accept, nextLog: 'queue', isDecline: true },
  'offer-timeout': { step: STEP.accept, nextLog: 'marathon', isDecline: true },
  'app-refused': { step: STEP.submitApp, nextLog: 'check' },
  'update-unacknowledged': { step: STEP.updateToScheduler, nextLog: 'marathon' },
  backoff: { step: STEP.accept, nextLog: 'sandbox' },
  'docker-hangs': { step: null, nextLog: 'docker', isOfCluster: true },
  'no-quorum': { step: STEP.subscribe, nextLog: 'masters', isOfCluster: true },
  'scheduler-not-registered': { step: STEP.subscribe, nextLog: 'master', isOfCluster: true },
  'agent-not-registered': { step: STEP.firstOffer, nextLog: 'master', isOfCluster: true },
  'no-agents': { step: STEP.firstOffer, nextLog: 'agent', isOfCluster: true },
  'scheduler-disconnected': { step: null, nextLog: 'marathon', isOfCluster: true },
} as const
export type LogCause = keyof typeof TABLE

export const CAUSES: Readonly<Record<LogCause, CauseFacts>> = TABLE
export const LOG_CAUSES = Object.keys(TABLE) as readonly LogCause[]

interface SuspectedCause {
  readonly cause: LogCause
  /** Whether a log line only suggests the cause. */
  readonly isGuess: boolean
}

const positionOf = (cause: LogCause): number => LOG_CAUSES.indexOf(cause)

/** The causes above the generic `task-failed` in the table each name a specific failure. */
const isProvenSpecificFailure = ({ cause, isGuess }: SuspectedCause): boolean =>
  !isGuess && positionOf(cause) < positionOf('task-failed')

/** Sorts the main cause first: proven, specific failures lead, then the table decides, and a guess loses a tie. */
export function byPriority(a: SuspectedCause, b: SuspectedCause): number {
  return (
    Number(isProvenSpecificFailure(b)) - Number(isProvenSpecificFailure(a)) ||
    positionOf(a.cause) - positionOf(b.cause) ||
    Number(a.isGuess) - Number(b.isGuess)
  )
}

/** Whether a deliberate kill leaves the same log lines as this cause, because they only show that something ended. */
export function canResultFromKill({ cause, isGuess }: SuspectedCause): boolean {
  if (cause === 'out-of-memory' || cause === 'executor-timeout') return isGuess
  return cause === 'command-failed' || cause === 'executor-exited'
}
