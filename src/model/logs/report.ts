/** What logs tell about launches, as plain data. */

/** Troubles with the step at which they stop a launch (0: after it), the one that explains most first. */
export const CAUSE_STEPS = {
  'agent-start-failed': 2,
  'no-leader': 1,
  'scheduler-refused': 1,
  'image-pull-failed': 8,
  'fetch-failed': 8,
  'container-start-failed': 8,
  'executor-timeout': 8,
  'out-of-memory': 0,
  'health-check-failed': 0,
  'command-failed': 0,
  'staging-timeout': 9,
  'invalid-task': 7,
  'stale-offer': 7,
  'agent-lost': 0,
  'executor-exited': 8,
  'kill-unanswered': 0,
  'scheduler-gone': 0,
  'task-failed': 0,
  'reason-not-logged': 0,
  'constraint-unmet': 6,
  'port-unavailable': 6,
  'insufficient-resources': 6,
  'update-unacknowledged': 11,
  backoff: 6,
  'scheduler-not-registered': 1,
  'no-agents': 2,
} as const
export type LogCause = keyof typeof CAUSE_STEPS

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
  /** The words of the line that state the trouble. */
  readonly quote: string
  readonly app: string | null
  /** Whether the line only suggests the cause. */
  readonly isGuess: boolean
}

/** The first line for each step, by its number. */
export type StepLines = Partial<Record<number, LogLine>>

export interface LoggedUpdate {
  readonly state: string
  readonly first: LogLine
  /** Steps 9 to 12. */
  readonly steps: StepLines
  /** Step at which the update began, if the agent (10) or the master (11) made it. */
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
}

export interface LogFile {
  readonly name: string
  lines: number
  understood: number
  readonly programs: Program[]
  /** Whether it has lines of Mesos or Marathon at all. */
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
  readonly cause: LogCause | null
  readonly evidence: readonly Finding[]
}

export const MAX_TASKS = 50_000

export const FAILED_STATES: ReadonlySet<string> = new Set(
  ['FAILED', 'LOST', 'ERROR', 'DROPPED', 'GONE', 'UNREACHABLE'].map((name) => `TASK_${name}`),
)

/** Position of a state in a task's life. */
export function stateRank(state: string | null): number {
  if (state === null) return -1
  const rank = ['TASK_STAGING', 'TASK_STARTING', 'TASK_RUNNING', 'TASK_KILLING', 'TASK_UNREACHABLE'].indexOf(state)
  return rank < 0 ? 5 : rank
}

const CAUSES = Object.keys(CAUSE_STEPS)

/** Lower numbers explain more. */
export function findingRank({ cause, isGuess }: Pick<Finding, 'cause' | 'isGuess'>): number {
  return CAUSES.indexOf(cause) + (isGuess ? 0.5 : 0)
}
