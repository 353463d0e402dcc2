/**
 * Matches a log line against three tables of regular expressions: `step` (a launch's progress), `cause` (a known
 * problem) and `error` (any error or warning).
 *
 * Running hundreds of expressions on each line would be slow. Every pattern begins with literal text, such as "Memory
 * limit", so we search for these prefixes first, and run an expression only where its prefix occurs.
 */
import { ERROR_PATTERNS } from './patterns/errors.ts'
import type { LinePattern } from './patterns/pattern.ts'
import { STEP_PATTERNS } from './patterns/steps.ts'
import { CAUSE_PATTERNS } from './patterns/causes.ts'
import { PhraseIndex } from './phraseIndex.ts'
import { literalPrefixes } from './patterns/literalPrefixes.ts'

const TABLES = { step: STEP_PATTERNS, cause: CAUSE_PATTERNS, error: ERROR_PATTERNS }
type TableName = keyof typeof TABLES

export interface LineMatch<Pattern = LinePattern> {
  readonly pattern: Pattern
  /** `rank`: the pattern's position in its table; lower wins. `index`: the offset of the match in the line. */
  readonly rank: number
  readonly index: number
  readonly groups: Readonly<Partial<Record<string, string>>>
}

export type LineMatches = { readonly [T in TableName]: LineMatch<(typeof TABLES)[T][number]> | null }

/** This many characters tell nearly all patterns apart. */
const PREFIX_LENGTH = 20
const NO_GROUPS = {}

const prefixes = new PhraseIndex<{ table: TableName; rank: number; pattern: LinePattern }>()
for (const table of ['step', 'cause', 'error'] as const)
  for (const [rank, pattern] of TABLES[table].entries()) {
    const candidate = { table, rank, pattern }
    for (const prefix of literalPrefixes(pattern.regex.source)) prefixes.add(prefix.slice(0, PREFIX_LENGTH), candidate)
  }

/** The first pattern of each table that matches anywhere; null if none does. */
export function matchLine(text: string): LineMatches | null {
  const best: Record<TableName, LineMatch | null> = { step: null, cause: null, error: null }
  prefixes.search(text, ({ table, rank, pattern }, index) => {
    const rival = best[table]
    if (rival && rival.rank <= rank) return
    pattern.regex.lastIndex = index // The patterns are sticky, so they match only there.
    // `test` is faster than `exec`, so it is used for patterns that capture nothing.
    const groups = pattern.hasGroups ? pattern.regex.exec(text)?.groups : pattern.regex.test(text) && NO_GROUPS
    if (groups) best[table] = { pattern, rank, index, groups }
  })
  return best.step || best.cause || best.error ? (best as LineMatches) : null
}
