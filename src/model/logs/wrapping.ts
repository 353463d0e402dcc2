/**
 * Undoes the line breaks that a terminal or a mail program has put into a pasted log: "Launching ta" and "sk t" become
 * "Launching task t". An entry is one message of the logging program, which may now span several lines.
 * Two lines belong together if joining them completes a word or a pattern (a regular expression for a known message).
 */
import { matchLine } from './matchLine.ts'
import { STEP_PATTERNS } from './patterns/steps.ts'
import { CAUSE_PATTERNS } from './patterns/causes.ts'
import { literalPrefixes } from './patterns/literalPrefixes.ts'

export type Wrapping =
  | { readonly kind: 'none' }
  /** A terminal broke lines at `width` characters, of which the first `indent` are blank. */
  | { readonly kind: 'fixedWidth'; readonly width: number; readonly indent: number }
  /** A mail program broke lines between words. */
  | { readonly kind: 'words' }
  /** There is no regular wrapping, but pasting may have left a few stray breaks. */
  | { readonly kind: 'stray' }

/** A pattern that spans a line break is searched in this many characters before the break. */
const SEARCHED_LENGTH = 400

const TIME_NEAR_START = /^.{0,60}?\d\d:\d\d:\d\d/
/** Docker Compose begins each line with the service's name: "master_1 | ". */
const COMPOSE_PREFIX = /^[\w.-]+ +\| /
/** A server-sent event, JSON, a code fence, "..." or a blank line, possibly quoted in a mail. */
const NON_LOG_LINE = /^[\s>]*(?:event:|data:|\{"|```|~~~|\.\.\.|$)/
export const ENTRY_START = new RegExp(`${TIME_NEAR_START.source}|${COMPOSE_PREFIX.source}|${NON_LOG_LINE.source}`)
const MAIL_QUOTE = /^(?:> ?)+/
export const TIME = /\d\d:\d\d:\d\d/
const UUID = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/
const UUID_LENGTH = 36
export const CODE_FENCE = /^(?:```|~~~)/
const INDENTED = /^(?:\t| {2})/
/** Date and time at the very start: "I0101 10:00:", "[2020-01-01 10:00:" or "Jan  1 10:00:". */
const LEADING_TIMESTAMP = /^\s*(?:[IWEF]\d{4} |\[\d{4}-|\w{3} [ \d]\d )\S*\s?\d\d:\d\d:/

const STATES = 'STAGING STARTING RUNNING KILLING KILLED FINISHED FAILED LOST ERROR DROPPED GONE UNREACHABLE'
/** The vocabulary of the logs, by which we recognise a word that a line break has split. */
const KNOWN_WORDS: ReadonlySet<string> = new Set([
  ...STATES.split(' ').map((state) => `TASK_${state}`),
  ...[...STEP_PATTERNS, ...CAUSE_PATTERNS].flatMap(({ regex }) => wordsInRegex(regex)),
])

/** The words of two or more letters in a regular expression. Escapes such as `\d` do not begin a word. */
function wordsInRegex({ source }: RegExp): readonly string[] {
  const expanded = literalPrefixes(source) // `Kill(?:ed|ing)` gives "Killed" and "Killing".
  return [...expanded, source].join(' ').match(/(?<![\\\w])[A-Za-z_]{2,}/g) ?? []
}

/** Appends the line that follows a line of the terminal's full width. Null if it begins a new entry. */
export function joinAtFixedWidth(
  entry: string,
  line: string,
  { width, indent }: { width: number; indent: number },
): string | null {
  // A timestamp in an entry's second line may be the program's own, after a long prefix of syslog.
  const isSecondLine = entry.length <= width
  const isNewEntry = CODE_FENCE.test(line) || (LEADING_TIMESTAMP.test(line) && !isSecondLine)
  return isNewEntry ? null : entry + line.slice(indent)
}

/**
 * Appends a line to the entry, or returns null if it does not continue the entry. It does so in three cases:
 * 1. The break splits a known word.
 * 2. Joining completes a pattern. This test is slow, so the caller sets `triesPatterns` only early in a file.
 * 3. A mail program has wrapped the log, and the entry has a time, so it is a log message and not the mail's prose.
 */
export function joinByWords(entry: string, line: string, wrapping: Wrapping, triesPatterns: boolean): string | null {
  if (ENTRY_START.test(line)) return null
  const words = line.replace(MAIL_QUOTE, '').trim()
  if (splitsWord(entry, words)) return entry + words
  // Mail programs also break after a hyphen, where no space belongs.
  const withSpace = /[-\s]/.test(entry.slice(-1)) ? entry + words : `${entry} ${words}`
  // Indented lines belong to stack traces and printed messages. They are so many that the test would take too long.
  if (triesPatterns && !INDENTED.test(line)) {
    const separator = findSeparator(entry.slice(-SEARCHED_LENGTH).trimEnd(), words)
    if (separator !== undefined) return separator === ' ' ? withSpace : entry.trimEnd() + words
  }
  return wrapping.kind === 'words' && TIME.test(entry) ? withSpace : null
}

/** Whether a line break is in the middle of a known word or of a UUID. */
function splitsWord(before: string, after: string): boolean {
  // Each side is too short for a whole UUID, so a match must span the break.
  const end = before.slice(-(UUID_LENGTH - 1))
  if (UUID.test(end + after.slice(0, UUID_LENGTH - 1))) return true
  const head = /[A-Za-z_]*$/.exec(end)?.[0] ?? ''
  const tail = /^[A-Za-z_]*/.exec(after)?.[0] ?? ''
  return head !== '' && tail !== '' && KNOWN_WORDS.has(head + tail) && !(KNOWN_WORDS.has(head) && KNOWN_WORDS.has(tail))
}

/** The separator (a space or nothing) with which two lines match a better pattern than either does alone, if any. */
function findSeparator(before: string, after: string): string | undefined {
  const first = patternRanks(before)
  const second = patternRanks(after)
  return [' ', ''].find((separator) => {
    const joined = patternRanks(before + separator + after)
    return joined.step < Math.min(first.step, second.step) || joined.cause < Math.min(first.cause, second.cause)
  })
}

/** How well a text matches the patterns of normal operation (`step`) and of failures (`cause`). Lower is better. */
function patternRanks(text: string) {
  const match = matchLine(text)
  return { step: match?.step?.rank ?? Infinity, cause: match?.cause?.rank ?? Infinity }
}
