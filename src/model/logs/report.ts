/**
 * The result of reading logs, as plain data. A "trouble" is a problem that a log line reports, stored as a `Finding`.
 * Step numbers are those of the twelve steps of a launch (docs/reference/launch-steps.md).
 */

/** The twelve messages of a launch. The first offer is declined, because no app is waiting yet. */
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

/** All causes in order of priority: of those that logs state, the first one is the main cause. */
const TABLE = {
  'master-exited': { step: 1, nextLog: 'masters' },
  'agent-start-failed': { step: 2, nextLog: 'agent' },
  'address-unusable': { step: 1, nextLog: 'flags' },
  'no-leader': { step: 1, nextLog: 'zookeeper' },
  'scheduler-refused': { step: 1, nextLog: 'master' },
  'scheduler-exited': { step: 1, nextLog: 'marathon' },
  'agent-refused': { step: 2, nextLog: 'master' },
  'disk-full': { step: 0, nextLog: 'agent', isOfCluster: true, failsTask: true },
  'image-pull-failed': { step: 8, nextLog: 'docker', failsTask: true, isInSandbox: true },
  'fetch-failed': { step: 8, nextLog: 'sandbox', failsTask: true, isInSandbox: true },
  'container-start-failed': { step: 8, nextLog: 'agent', failsTask: true, isInSandbox: true },
  'executor-timeout': { step: 8, nextLog: 'sandbox', failsTask: true },
  'out-of-memory': { step: 0, nextLog: 'kernel', failsTask: true, isInSandbox: true },
  'disk-limit': { step: 0, nextLog: 'sandbox', failsTask: true },
  'health-check-failed': { step: 0, nextLog: 'sandbox', isInSandbox: true },
  'command-failed': { step: 0, nextLog: 'sandbox', failsTask: true, isInSandbox: true },
  'port-limit': { step: 0, nextLog: 'sandbox', failsTask: true },
  'staging-timeout': { step: 9, nextLog: 'agent' },
  'invalid-task': { step: 7, nextLog: 'master' },
  'stale-offer': { step: 7, nextLog: 'master' },
  'agent-lost': { step: 0, nextLog: 'agent', isOfCluster: true, failsTask: true },
  'executor-exited': { step: 8, nextLog: 'sandbox', failsTask: true },
  'task-lost': { step: 0, nextLog: 'master' },
  'kill-unanswered': { step: 0, nextLog: 'docker' },
  'scheduler-gone': { step: 0, nextLog: 'marathon', isOfCluster: true },
  'master-unreachable': { step: 0, nextLog: 'master', isOfCluster: true },
  'task-failed': { step: 0, nextLog: 'sandbox' },
  'reason-not-logged': { step: 0, nextLog: 'marathon' },
  'constraint-unmet': { step: 6, nextLog: 'queue', isDecline: true },
  'port-unavailable': { step: 6, nextLog: 'queue', isDecline: true },
  'insufficient-resources': { step: 6, nextLog: 'queue', isDecline: true },
  'agent-in-maintenance': { step: 6, nextLog: 'queue', isDecline: true },
  'offer-timeout': { step: 6, nextLog: 'marathon', isDecline: true },
  'app-refused': { step: 4, nextLog: 'check' },
  'update-unacknowledged': { step: 11, nextLog: 'marathon' },
  backoff: { step: 6, nextLog: 'sandbox' },
  'docker-hangs': { step: 0, nextLog: 'docker', isOfCluster: true },
  'no-quorum': { step: 1, nextLog: 'masters' },
  'scheduler-not-registered': { step: 1, nextLog: 'master' },
  'agent-not-registered': { step: 2, nextLog: 'master' },
  'no-agents': { step: 2, nextLog: 'agent' },
  'scheduler-disconnected': { step: 0, nextLog: 'marathon', isOfCluster: true },
} as const
export type LogCause = keyof typeof TABLE

interface CauseFacts {
  /** The step at which the trouble stops a launch; 0 if it comes after the launch. */
  readonly step: number
  /** The log or page that the user should read next. */
  readonly nextLog: (typeof TABLE)[LogCause]['nextLog']
  /** Set if Marathon declines an offer for this reason. */
  readonly isDecline?: true
  /** Set if the trouble concerns the cluster, not one app. Those of steps 1 and 2 always do. */
  readonly isOfCluster?: true
  /** Set if it can explain why a task failed. */
  readonly failsTask?: true
  /** Set if its lines in a sandbox's log are about that sandbox's task. */
  readonly isInSandbox?: true
}

export const CAUSES: Readonly<Record<LogCause, CauseFacts>> = TABLE
export const LOG_CAUSES = Object.keys(TABLE) as readonly LogCause[]

export type Program = 'master' | 'agent' | 'executor' | 'scheduler' | 'events' | 'kernel'

/** An entry of a log. `file` is an index of `LogReport.files`; `line` counts from 1. */
export interface LogLine {
  readonly file: number
  readonly line: number
  readonly text: string
}

export interface Finding {
  readonly cause: LogCause
  readonly line: LogLine
  /** Where in the line's text the words that state the trouble begin. */
  readonly offset: number
  readonly app: string | null
  /** Whether the line only suggests the cause. */
  readonly isGuess: boolean
  /** Whether the finding stays even if a later line shows recovery. */
  readonly isFinal?: boolean
  /** Other lines that tell its reason: Marathon's "Disconnected" before its exit, or the offer that it quotes. */
  readonly context?: string
}

/** Errors of one kind that no pattern explains. */
export interface UnexplainedError {
  /** The first line with this kind of error. */
  readonly line: LogLine
  /** Where in the line's text its message begins. */
  readonly offset: number
  readonly isFatal: boolean
  count: number
}

/** The first line for each step, by its number. */
export type StepLines = Partial<Record<number, LogLine>>

export interface LoggedUpdate {
  readonly state: string
  readonly first: LogLine
  /** Steps 9 to 12. */
  readonly steps: StepLines
  /** The update's first step, which tells who created it: the executor (9), the agent (10) or the master (11). */
  origin: 9 | 10 | 11
}

export interface LoggedTask {
  readonly id: string
  /** Marathon's app, if the id has its form. */
  readonly app: string | null
  readonly first: LogLine
  /** Steps 1 to 8. */
  readonly steps: StepLines
  /** By first appearance. */
  readonly updates: LoggedUpdate[]
  /** State in its last status line; across files, the furthest one. */
  last: string | null
  finding: Finding | null
  /** Whether a line shows that someone asked for its kill. */
  isKilled: boolean
}

export interface LogFile {
  readonly name: string
  /** Without blank lines. */
  lines: number
  understood: number
  readonly programs: Program[]
  /** Whether the file has any line of Mesos or Marathon. */
  isLog: boolean
}

export interface LogReport {
  readonly files: readonly LogFile[]
  readonly tasks: readonly LoggedTask[]
  /** Whether the logs name more than `MAX_TASKS` tasks; the others are left out. */
  readonly hasMoreTasks: boolean
  /** Troubles that belong to no known task. */
  readonly findings: readonly Finding[]
  /** The last lines of steps 1 to 8 that name no task. */
  readonly steps: StepLines
  /** The main cause; `evidence` has the findings that show it. */
  readonly cause: LogCause | null
  readonly evidence: readonly Finding[]
  /** Troubles of the cluster that a later line shows to be over: the first of each cause. */
  readonly ended: readonly Finding[]
  /** In the order of their first lines. */
  readonly unexplained: readonly UnexplainedError[]
  /** Number of all unexplained lines, also of kinds past the limit. */
  readonly unexplainedLines: number
  /** The last warning that no pattern explains, with the number of all. */
  readonly warning: UnexplainedError | null
}

export const MAX_TASKS = 50_000
/** Characters of an entry that are read; the middle of a longer one is skipped. */
export const MAX_ENTRY_LENGTH = 4000

export const FAILED_STATES: ReadonlySet<string> = new Set(
  ['FAILED', 'LOST', 'ERROR', 'DROPPED', 'GONE', 'GONE_BY_OPERATOR', 'UNREACHABLE'].map((name) => `TASK_${name}`),
)

const NON_TERMINAL_STATES = ['TASK_STAGING', 'TASK_STARTING', 'TASK_RUNNING', 'TASK_KILLING', 'TASK_UNREACHABLE']
const TERMINAL_RANK = NON_TERMINAL_STATES.length

/** Returns the position of a state in a task's life. All terminal states share the last position. */
export function stateRank(state: string | null): number {
  if (state === null) return -1
  const rank = NON_TERMINAL_STATES.indexOf(state)
  return rank < 0 ? TERMINAL_RANK : rank
}

export const isTerminal = (state: string): boolean => stateRank(state) === TERMINAL_RANK

const TASK_FAILED_RANK = LOG_CAUSES.indexOf('task-failed')

/** Sort key: the finding with the lowest rank is the main one. A guess follows every stated cause of a failure. */
export function findingRank({ cause, isGuess }: Pick<Finding, 'cause' | 'isGuess'>): number {
  const rank = LOG_CAUSES.indexOf(cause)
  if (!isGuess) return rank
  // The fraction keeps guesses in the table's order, just before `task-failed`. Later ones follow their own cause.
  return rank < TASK_FAILED_RANK ? TASK_FAILED_RANK - 1 + (rank + 1) / LOG_CAUSES.length : rank + 0.5
}

/** Whether a line states why something failed, not only that it did. */
export function isProven({ cause, isGuess }: Finding): boolean {
  return !isGuess && cause !== 'task-failed' && cause !== 'reason-not-logged'
}

/** Copies a substring. V8 keeps the whole chunk of a file in memory for as long as a slice of it is referenced. */
export const copyOutOfChunk = (text: string): string => ` ${text}`.slice(1)

/** The id of a task or an instance of Marathon: the app with `_` for `/`, then a UUID. */
export const MARATHON_ID = /^(.+?)\.(?:instance-|marathon-)?([\da-f]{8}-[\da-f]{4}-[\da-f-]{0,22})/
