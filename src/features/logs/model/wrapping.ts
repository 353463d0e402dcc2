/**
 * Undoes the line breaks that a terminal or a mail program has put into a pasted log: "Launching ta" and "sk t" become
 * "Launching task t". An entry is one message of the logging program, which may now span several lines.
 *
 * `entries.ts` asks here whether each line continues the entry before it. It calls `joinAtFixedWidth` if the previous
 * line filled the terminal's width, and `joinByWords` otherwise. The latter relies on the patterns: our regular
 * expressions for the known messages of normal operation (steps) and of failures (causes).
 */
import { matchLine } from './matchLine.ts'
import { STEP_PATTERNS } from './patterns/steps.ts'
import { CAUSE_PATTERNS } from './patterns/causes.ts'
import { SHELL_KILL } from './patterns/running.ts'
import { literalPrefixes } from './patterns/literalPrefixes.ts'

/** How a file's lines are broken, as `detectWrapping.ts` guesses it. */
export type Wrapping =
  | { readonly kind: 'none' }
  /** A terminal broke lines at `width` characters, of which the first `indent` are blank. */
  | { readonly kind: 'fixedWidth'; readonly width: number; readonly indent: number }
  /** A mail program broke lines between words. */
  | { readonly kind: 'words' }
  /** There is no regular wrapping, but pasting may have left a few stray breaks. */
  | { readonly kind: 'stray' }

/** A pattern that spans a line break is searched in this many characters before the break. */
const PATTERN_LOOKBACK_CHARS = 400

const TIME_NEAR_START = /^.{0,60}?\d\d:\d\d:\d\d/
/** Docker Compose begins each line with the service's name: "master_1 | ". */
const COMPOSE_PREFIX = /^[\w.-]+ +\| /
/** A server-sent event, JSON, a code fence, "..." or a blank line, possibly quoted in a mail. */
const NON_LOG_LINE = /^[\s>]*(?:event:|data:|\{"|```|~~~|\.\.\.|$)/
/** A line that never continues the one before it. */
export const ENTRY_START = new RegExp(`${TIME_NEAR_START.source}|${COMPOSE_PREFIX.source}|${NON_LOG_LINE.source}`)
const MAIL_QUOTE = /^(?:> ?)+/
export const TIME = /\d\d:\d\d:\d\d/
const UUID = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/
/** How far we look to each side of a break. It is one less than a UUID's length, so any UUID found spans the break. */
const MAX_FRAGMENT_LENGTH = 35
export const CODE_FENCE = /^(?:```|~~~)/
const INDENTED = /^(?:\t| {2})/
/** Date and time at the very start: "I0101 10:00:", "[2020-01-01 10:00:" or "Jan  1 10:00:". */
const LEADING_TIMESTAMP = /^\s*(?:[IWEF]\d{4} |\[\d{4}-|\w{3} [ \d]\d )\S*\s?\d\d:\d\d:/

const TASK_STATES = 'STAGING STARTING RUNNING KILLING KILLED FINISHED FAILED LOST ERROR DROPPED GONE UNREACHABLE'
/** The vocabulary of the logs, by which we recognise a word that a line break has split. */
const KNOWN_WORDS: ReadonlySet<string> = new Set([
  ...TASK_STATES.split(' ').map((state) => `TASK_${state}`),
  ...[...STEP_PATTERNS, ...CAUSE_PATTERNS].flatMap(({ regex }) => wordsInRegex(regex)),
])

/** The words of two or more letters in a regular expression. Escapes such as `\d` do not begin a word. */
function wordsInRegex({ source }: RegExp): readonly string[] {
  const expanded = literalPrefixes(source) // `Kill(?:ed|ing)` gives "Killed" and "Killing".
  return [...expanded, source].join(' ').match(/(?<![\\\w])[A-Za-z_]{2,}/g) ?? []
}

/** A shell prints its "Killed" without a time. After "terminated with signal", the word is the signal's name. */
export function isShellKill(previous: string, line: string): boolean {
  return SHELL_KILL.test(line) && !previous.trimEnd().endsWith('signal')
}

/** Appends the line that follows a line of the terminal's full width. Null if it begins a new entry. */
export function joinAtFixedWidth(
  entry: string,
  line: string,
  { width, indent }: { width: number; indent: number },
): string | null {
  if (CODE_FENCE.test(line)) return null
  // A timestamp normally begins a new entry. But an entry from syslog has two, and the first break may fall just before
  // the program's own: "Jan  1 10:00:00 host mesos-master[7]: " is continued by "I0101 10:00:00 …".
  const isFirstBreak = entry.length <= width
  if (LEADING_TIMESTAMP.test(line) && !isFirstBreak) return null
  return entry + line.slice(indent)
}

/**
 * Appends a line to the entry, or returns null if it begins a new entry. Matching patterns is slow, so the caller sets
 * `shouldTryPatterns` only early in a file.
 */
export function joinByWords(
  entry: string,
  line: string,
  wrapping: Wrapping,
  shouldTryPatterns: boolean,
): string | null {
  if (ENTRY_START.test(line) || isShellKill(entry, line)) return null
  const continuation = line.replace(MAIL_QUOTE, '').trim()
  if (splitsUuid(entry, continuation) || splitsKnownWord(entry, continuation)) return entry + continuation
  // Indented lines belong to stack traces and printed messages. They are too many to match against the patterns.
  if (shouldTryPatterns && !INDENTED.test(line)) {
    const place = findBreakInPattern(entry.slice(-PATTERN_LOOKBACK_CHARS).trimEnd(), continuation)
    if (place === 'betweenWords') return appendWords(entry, continuation)
    if (place === 'insideWord') return entry.trimEnd() + continuation
  }
  // In a mail, any other line continues a log message. The time tells a log message from the mail's own prose.
  return wrapping.kind === 'words' && TIME.test(entry) ? appendWords(entry, continuation) : null
}

/** Joins with a space, unless the entry ends in one or in a hyphen, after which mail programs also break lines. */
function appendWords(entry: string, words: string): string {
  return /[-\s]/.test(entry.slice(-1)) ? entry + words : `${entry} ${words}`
}

function splitsUuid(before: string, after: string): boolean {
  return UUID.test(before.slice(-MAX_FRAGMENT_LENGTH) + after.slice(0, MAX_FRAGMENT_LENGTH))
}

/** True for "ta" and "sk". Two parts that are both words, such as "in" and "valid", do not count as a split word. */
function splitsKnownWord(before: string, after: string): boolean {
  const head = /[A-Za-z_]+$/.exec(before.slice(-MAX_FRAGMENT_LENGTH))?.[0]
  const tail = /^[A-Za-z_]+/.exec(after)?.[0]
  if (!head || !tail) return false
  const areBothWords = KNOWN_WORDS.has(head) && KNOWN_WORDS.has(tail)
  return KNOWN_WORDS.has(head + tail) && !areBothWords
}

/**
 * Tells where a line break has split a known message, or null if it has split none. "Executor did not" and "register
 * within" match nothing alone, but match a pattern when joined by a space, so that break is between words. If a line
 * matches a pattern alone, the joined text must match one of higher priority.
 */
function findBreakInPattern(before: string, after: string): 'betweenWords' | 'insideWord' | null {
  const ranksAlone = [patternRanks(before), patternRanks(after)]
  const matchesBetter = (joined: string): boolean => {
    const { step, cause } = patternRanks(joined)
    return ranksAlone.every((alone) => step < alone.step) || ranksAlone.every((alone) => cause < alone.cause)
  }
  if (matchesBetter(`${before} ${after}`)) return 'betweenWords'
  return matchesBetter(before + after) ? 'insideWord' : null
}

/** The index of the first matching step pattern and cause pattern. A lower rank means a higher priority. */
function patternRanks(text: string) {
  const match = matchLine(text)
  return { step: match?.step?.rank ?? Infinity, cause: match?.cause?.rank ?? Infinity }
}
