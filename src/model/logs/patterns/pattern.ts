/**
 * Types and constructors for the tables of log patterns in this folder. A pattern is searched anywhere in a line, so
 * prefixes such as syslog's do not matter. `matchLine` needs it to begin with at least four literal characters, or with
 * alternatives that each do. A trouble is a problem that a line reveals; its `cause` is the diagnosis shown to the user.
 */
import type { LogCause, Program } from '../report.ts'
import type { Recovery } from './recoveries.ts'

export interface LinePattern {
  readonly pattern: RegExp
  /** Without named groups, a match is only tested, which is faster. */
  readonly hasGroups: boolean
  readonly program: Program | null
  /** The launch step, 1 to 12, that the line belongs to (docs/reference/launch-steps.md). */
  readonly step?: number
  /** The recovery that this line shows, such as `agentRegistered`. It ends earlier troubles. */
  readonly shows?: Recovery
  /** Whether the line tells the reason of a trouble that follows it. */
  readonly isContext?: true
  /** Guessed causes that this line makes more likely; without such a guess it means nothing. */
  readonly confirms?: readonly LogCause[]
  /** Whether someone asked for a kill, so that the process's end is no failure. */
  readonly isKill?: true
  /** Whether Marathon skips the kill of an unhealthy task, which can then become healthy again. */
  readonly skipsKill?: true
  readonly cause?: LogCause
  /** A fixed subject, for a pattern without `<SUBJECT>`. */
  readonly subject?: string
  /** Whether the line only suggests its cause. */
  readonly isGuess?: true
  /** Whether no later line ends this trouble, although others of its cause can be over. */
  readonly isFinal?: true
  /** Number of matching or confirming lines from which the guess is reported: healthy clusters print fewer. */
  readonly minLines?: number
}

export interface TroublePattern extends LinePattern {
  readonly cause: LogCause
  /** The source file that prints the line; with a version, if the last release no longer has the text. */
  readonly source: string
  readonly example: string
}

/**
 * Placeholders that a pattern may contain. The subject is the agent or framework that a trouble is about; only a line
 * that names it ends the trouble.
 */
const PLACEHOLDERS: Readonly<Record<string, string>> = {
  '<TASK>': `'?(?<task>[^\\s',]+?)'?(?=[\\s,]|$)`,
  '<TASK_OR_GROUP>': `task(?: group containing tasks \\[ (?<tasks>[^\\]]{1,2000}) \\]| '?(?<task>[^\\s']+)'?)`,
  '<TASK_OR_INSTANCE>': `(?:[Tt]ask |[Ii]nstance )?[['"]?(?<task>[^\\s\\]'",]+)`,
  '<EXECUTOR>': `'{0,2}(?<executor>[^\\s']+)'?`,
  '<UPDATE>': `(?<state>TASK_[A-Z_]+) (?:\\([^)]{0,80}\\) )?for task '?(?<task>[^\\s']+)['\\s]`,
  '<APP>': `\\[?(?<app>/?[^\\s\\]]+)`,
  '<SUBJECT>': `(?<subject>[^\\s']+)`,
  '<SUBJECT_PID>': `(?<subject>\\S+@\\S*\\w)`,
  '<AGENT_WORD>': `(?:agent|slave)`,
  '<NONZERO>': `[1-9]\\d*`,
}

type PatternOptions = Omit<LinePattern, 'pattern' | 'hasGroups' | 'program' | 'cause'>

export function line(program: Program | null, source: string, options: PatternOptions = {}): LinePattern {
  const filled = source.replace(/<[A-Z_]+>/g, (name) => PLACEHOLDERS[name] as string)
  return { pattern: new RegExp(filled, 'y'), hasGroups: /\(\?<\w/.test(filled), program, ...options }
}

type PatternRow = readonly [pattern: string, source: string, example: string]

/** Patterns whose lines prove their cause. */
export function provenCause(
  cause: LogCause,
  program: Program | null,
  rows: readonly PatternRow[],
): readonly TroublePattern[] {
  return rows.map(([pattern, source, example]) => ({ ...line(program, pattern), cause, source, example }))
}

export function guessedCause(
  cause: LogCause,
  program: Program | null,
  rows: readonly PatternRow[],
): readonly TroublePattern[] {
  return guessedCauseAfter(1, cause, program, rows)
}

/** Troubles after which the task is killed or the agent is removed. */
export function irreversibleCause(...table: Parameters<typeof provenCause>): readonly TroublePattern[] {
  return provenCause(...table).map((row) => ({ ...row, isFinal: true }))
}

/** Patterns that only suggest their cause, which is reported after `minLines` matching or confirming lines. */
export function guessedCauseAfter(
  minLines: number,
  ...table: Parameters<typeof provenCause>
): readonly TroublePattern[] {
  return provenCause(...table).map((row) => ({ ...row, isGuess: true, minLines }))
}
