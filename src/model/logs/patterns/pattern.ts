/**
 * Types and constructors for the tables of log patterns in this folder. A pattern is searched anywhere in a line, so
 * prefixes such as syslog's do not matter. `matchLine` needs it to begin with at least four literal characters, or with
 * alternatives that each do. A finding is a cause of failure together with the line that shows it.
 */
import type { LogCause } from '../causes.ts'
import type { Program } from '../report.ts'
import type { Recovery } from './recoveries.ts'

export interface LinePattern {
  readonly regex: RegExp
  /** Without named groups, a match is only tested, which is faster. */
  readonly hasGroups: boolean
  readonly program: Program | null
}

/** What a line of normal operation says. A `recovery`, such as `agentRegistered`, resolves earlier findings. */
type Meaning =
  /** A launch or the cluster makes progress. `step`: the line's place in a launch (`STEP`). */
  | { readonly kind: 'progress'; readonly step?: number; readonly recovery?: Recovery }
  /** A known task has passed a health check, has ended, or had its update acknowledged. */
  | { readonly kind: 'taskRecovery'; readonly recovery: Recovery }
  /** Someone asked for a task's kill, so that the end of its process is no failure. */
  | { readonly kind: 'kill'; readonly recovery?: Recovery }
  /** Marathon skips the kill of an unhealthy task, which can then become healthy again. */
  | { readonly kind: 'killSkipped' }
  /** The scheduler has lost its master, which explains a later exit. */
  | { readonly kind: 'schedulerDisconnected' }
  /** The line makes earlier guesses of these causes more likely; without such a guess it means nothing. */
  | { readonly kind: 'confirmation'; readonly causes: readonly LogCause[] }

export type StepPattern = LinePattern & Meaning

export interface CausePattern extends LinePattern {
  readonly cause: LogCause
  /** What the finding is about, for a pattern that captures no `<SUBJECT>`. */
  readonly subject?: string
  /** Whether the line only suggests its cause. */
  readonly isGuess?: true
  /** Whether the finding stays even if a later line shows recovery. */
  readonly isFinal?: true
  /** Number of matching or confirming lines from which the guess is reported: healthy clusters print fewer. */
  readonly minLines?: number
  /** The source file that prints the line; with a version, if the last release no longer has the text. */
  readonly source: string
  readonly example: string
}

/**
 * Placeholders that a pattern may contain. The subject is the agent or framework that a finding is about; only a line
 * that names it resolves the finding.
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

export function linePattern(program: Program | null, pattern: string): LinePattern {
  const filled = pattern.replace(/<[A-Z_]+>/g, (name) => PLACEHOLDERS[name] as string)
  return { regex: new RegExp(filled, 'y'), hasGroups: /\(\?<\w/.test(filled), program }
}

export function stepPattern(program: Program | null, pattern: string, meaning: Meaning): StepPattern {
  return { ...linePattern(program, pattern), ...meaning }
}

type PatternRow = readonly [pattern: string, source: string, example: string]

/** Patterns whose lines prove their cause. */
export function provenCause(cause: LogCause, program: Program | null, rows: readonly PatternRow[]): CausePattern[] {
  return rows.map(([pattern, source, example]) => ({ ...linePattern(program, pattern), cause, source, example }))
}

export const guessedCause = (...table: Parameters<typeof provenCause>) => guessedCauseAfter(1, ...table)

/** Like `provenCause`, for lines after which the task is killed or the agent is removed. */
export function irreversibleCause(...table: Parameters<typeof provenCause>): readonly CausePattern[] {
  return provenCause(...table).map((row) => ({ ...row, isFinal: true }))
}

/** Patterns that only suggest their cause, which is reported after `minLines` matching or confirming lines. */
export function guessedCauseAfter(minLines: number, ...table: Parameters<typeof provenCause>): readonly CausePattern[] {
  return provenCause(...table).map((row) => ({ ...row, isGuess: true, minLines }))
}
