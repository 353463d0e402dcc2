/**
 * The result of reading real Mesos and Marathon logs, as plain data. A finding is a cause of failure, such as
 * `out-of-memory`, with the log line that shows it. A step numbers a message of a launch (`STEP` in causes.ts):
 * 1 to 8 lead from SUBSCRIBE to the executor, and 9 to 12 carry a status update back to the client.
 */
import type { LogCause } from './causes.ts'

/** What has written a line. `events` is Marathon's event stream. */
export type Program = 'master' | 'agent' | 'executor' | 'scheduler' | 'events' | 'kernel'

/** A log message as the report stores it. `file` is an index of `LogReport.files`; `line` counts from 1. */
export interface LogLine {
  readonly file: number
  readonly line: number
  readonly text: string
}

/** A log message while it is being read. Most are never stored, so its text is copied only by `toLine`. */
export interface LogEntry {
  readonly file: number
  readonly text: string
  readonly toLine: () => LogLine
}

export interface Finding {
  readonly cause: LogCause
  readonly line: LogLine
  /** Where in the line's text the words that state the cause begin. */
  readonly offset: number
  readonly app: string | null
  /** Whether the line only suggests the cause. */
  readonly isGuess: boolean
  /** Whether the finding stays even if a later line shows recovery. */
  readonly isFinal?: boolean
  /** Related log text: the line "Disconnected" before Marathon exits, or the details of a declined offer. */
  readonly context?: string
}

/** Error lines with the same wording that no pattern explains. */
export interface UnexplainedError {
  /** The first of these lines. */
  readonly line: LogLine
  /** Where in the line's text its message begins. */
  readonly offset: number
  readonly isFatal: boolean
  count: number
}

/** The line that shows each step, by the step's number. */
export type StepLines = Partial<Record<number, LogLine>>

export interface LoggedUpdate {
  readonly state: string
  readonly firstLine: LogLine
  /** Steps 9 to 12. */
  readonly steps: StepLines
  /** The step at which the update begins: 9 if the executor created it, 10 if the agent did, 11 if the master did. */
  firstStep: 9 | 10 | 11
}

export interface LoggedTask {
  readonly id: string
  /** The app's id, if the task's id has the form that Marathon generates. */
  readonly app: string | null
  readonly firstLine: LogLine
  /** Steps 1 to 8. */
  readonly steps: StepLines
  /** One for each state, in the order of their first lines. */
  readonly updates: LoggedUpdate[]
  /** The state in the task's last status line. If files disagree, the one with the highest `stateRank`. */
  lastState: string | null
  finding: Finding | null
  /** Whether a line shows that someone asked for its kill. */
  isKilled: boolean
}

export interface LogFile {
  readonly name: string
  /** Number of lines that are not blank. */
  lines: number
  /** Number of lines that matched a pattern. */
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
  /** Findings that belong to no known task. */
  readonly findings: readonly Finding[]
  /** The latest line for each of the steps 1 to 6, which name no task. */
  readonly steps: StepLines
  /** The main cause; `evidence` has the findings that show it. */
  readonly cause: LogCause | null
  readonly evidence: readonly Finding[]
  /** Findings that a later line shows to be resolved: the first of each cause. */
  readonly ended: readonly Finding[]
  /** In the order of their first lines. */
  readonly unexplained: readonly UnexplainedError[]
  /** Number of all unexplained error lines. `unexplained` lists only the first few hundred wordings. */
  readonly unexplainedLines: number
  /** The last warning that no pattern explains. Its `count` is the number of all such warnings. */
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

/** Whether a line states why something failed, not only that it did. */
export function isProven({ cause, isGuess }: Finding): boolean {
  return !isGuess && cause !== 'task-failed' && cause !== 'reason-not-logged'
}

/** Copies a substring. V8 keeps the whole chunk of a file in memory for as long as a slice of it is referenced. */
export const copySubstring = (text: string): string => ` ${text}`.slice(1)

/** The id of a task or an instance of Marathon: the app with `_` for `/`, then a UUID, which a log may cut short. */
const MARATHON_ID = /^(.+?)\.(?:instance-|marathon-)?([\da-f]{8}-[\da-f]{4}-[\da-f-]{0,22})/

export function appOfMarathonId(id: string): string | null {
  const name = MARATHON_ID.exec(id)?.[1]
  return name === undefined ? null : `/${name.replaceAll('_', '/')}`
}

/** A Marathon instance and its tasks have the same UUID. */
export const uuidOfMarathonId = (id: string): string | undefined => MARATHON_ID.exec(id)?.[2]
