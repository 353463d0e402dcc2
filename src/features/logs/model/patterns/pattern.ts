/**
 * Types and constructors for the patterns that recognise lines in real Mesos and Marathon logs. A `StepPattern` matches
 * a line of normal operation. A `CausePattern` matches a failure, and yields a finding: the cause and its line.
 *
 * A pattern, or each of its alternatives, must begin with at least four literal characters. `matchLine` searches the
 * whole line for those, and tries the regex only where they occur. That is why the regexes are sticky (flag `y`).
 */
import type { LogCause } from '../causes.ts'
import type { Program } from '../report.ts'
import type { Recovery } from './recoveries.ts'

export interface LinePattern {
  readonly regex: RegExp
  /** Without named groups, a match is only tested, which is faster. */
  readonly hasGroups: boolean
  /** The program that prints the line; null if the line does not tell. */
  readonly program: Program | null
}

/** What a line of normal operation says. A `recovery`, such as `agentRegistered`, resolves earlier findings. */
type Meaning =
  /** A launch or the cluster makes progress. `step`: how far the launch has come (`STEP` in `../causes.ts`). */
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
  /** Whether the line ends a report whose earlier lines say more. It then counts only if those are missing. */
  readonly endsReport?: true
  /** Whether the line only follows an error, whose reason is on the line before. */
  readonly followsReason?: true
  /** A guess is reported only once so many lines match or confirm it, because healthy clusters print a few too. */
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
  // web.1 or 'web.1'
  '<TASK>': `'?(?<task>[^\\s',]+?)'?(?=[\\s,]|$)`,
  // task 'web.1', or: task group containing tasks [ web.1, web.2 ]
  '<TASK_OR_GROUP>': `task(?: group containing tasks \\[ (?<tasks>[^\\]]{1,2000}) \\]| '?(?<task>[^\\s']+)'?)`,
  // Task web.1, or: instance [web.1]
  '<TASK_OR_INSTANCE>': `(?:[Tt]ask |[Ii]nstance )?[['"]?(?<task>[^\\s\\]'",]+)`,
  '<EXECUTOR>': `'{0,2}(?<executor>[^\\s']+)'?`,
  // TASK_FAILED (UUID: 1f3a) for task web.1
  '<UPDATE>': `(?<state>TASK_[A-Z_]+) (?:\\([^)]{0,80}\\) )?for task '?(?<task>[^\\s']+)['\\s]`,
  '<APP>': `\\[?(?<app>/?[^\\s\\]]+)`,
  '<SUBJECT>': `(?<subject>[^\\s']+)`,
  '<SUBJECT_PID>': `(?<subject>\\S+@\\S*\\w)`, // slave(1)@10.0.0.1:5051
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

type PatternRows = readonly (readonly [pattern: string, source: string, example: string])[]

/** Patterns whose lines prove their cause. */
export function provenCause(cause: LogCause, program: Program | null, rows: PatternRows): CausePattern[] {
  return rows.map(([pattern, source, example]) => ({ ...linePattern(program, pattern), cause, source, example }))
}

/** Like `provenCause`, but no later line resolves the finding, because the task is killed or the agent is removed. */
export function irreversibleCause(cause: LogCause, program: Program | null, rows: PatternRows): CausePattern[] {
  return provenCause(cause, program, rows).map((pattern) => ({ ...pattern, isFinal: true }))
}

/** Patterns whose lines only suggest their cause. */
export function guessedCause(cause: LogCause, program: Program | null, rows: PatternRows): CausePattern[] {
  return guessedCauseAfter(/* minLines */ 1, cause, program, rows)
}

export function guessedCauseAfter(minLines: number, cause: LogCause, program: Program | null, rows: PatternRows) {
  return provenCause(cause, program, rows).map((pattern): CausePattern => ({ ...pattern, isGuess: true, minLines }))
}
