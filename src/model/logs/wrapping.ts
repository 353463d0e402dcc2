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
  /** A few lines may be broken anywhere. */
  | { readonly kind: 'stray' }

/** A pattern that spans a line break is searched in this many characters before the break. */
const SEARCHED_LENGTH = 400

/** A line with a time near its start; with Compose's "name | "; or an event, JSON, a code fence, "..." or a blank line. */
export const ENTRY_START = /^.{0,60}?\d\d:\d\d:\d\d|^[\w.-]+ +\| |^[\s>]*(?:event:|data:|\{"|```|~~~|\.\.\.|$)/
const MAIL_QUOTE = /^(?:> ?)+/
export const TIME = /\d\d:\d\d:\d\d/
const UUID = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/
export const CODE_FENCE = /^(?:```|~~~)/
const INDENTED = /^(?:\t| {2})/
/** Date and time at the very start: "I0101 10:00:", "[2020-01-01 10:00:" or "Jan  1 10:00:". */
const LEADING_TIMESTAMP = /^\s*(?:[IWEF]\d{4} |\[\d{4}-|\w{3} [ \d]\d )\S*\s?\d\d:\d\d:/

const STATES = 'STAGING STARTING RUNNING KILLING KILLED FINISHED FAILED LOST ERROR DROPPED GONE UNREACHABLE'
/** The words of the patterns, without escapes such as `\d`. They help to rejoin a word that a line break has split. */
const WORDS: ReadonlySet<string> = new Set([
  ...STATES.split(' ').map((state) => `TASK_${state}`),
  ...[...STEP_PATTERNS, ...CAUSE_PATTERNS].flatMap(
    ({ regex: { source } }) =>
      `${literalPrefixes(source).join(' ')} ${source}`.match(/(?<![\\\w])[A-Za-z_]{2,}/g) ?? [],
  ),
])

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

/** Appends a line that continues the entry; else returns null. `repairsStrays` enables the slow `findSeparator`. */
export function joinByWords(entry: string, line: string, wrapping: Wrapping, repairsStrays: boolean): string | null {
  if (ENTRY_START.test(line)) return null
  const words = line.replace(MAIL_QUOTE, '').trim()
  if (splitsWord(entry, words)) return entry + words
  // Mail programs also break after a hyphen, where no space belongs.
  const withSpace = /[-\s]/.test(entry.slice(-1)) ? entry + words : `${entry} ${words}`
  // The lines of a stack trace or of a printed message are indented, and too many to try.
  if (repairsStrays && !INDENTED.test(line)) {
    const separator = findSeparator(entry.slice(-SEARCHED_LENGTH).trimEnd(), words)
    if (separator !== undefined) return separator === ' ' ? withSpace : entry.trimEnd() + words
  }
  return wrapping.kind === 'words' && TIME.test(entry) ? withSpace : null
}

/** Whether a line break is in the middle of a known word or of a UUID. */
function splitsWord(before: string, after: string): boolean {
  const end = before.slice(-35) // One less than a UUID's length, so that a match must span the break.
  if (UUID.test(end + after.slice(0, 35))) return true
  const [head = '', tail = ''] = [/[A-Za-z_]*$/.exec(end)?.[0], /^[A-Za-z_]*/.exec(after)?.[0]]
  return head !== '' && tail !== '' && WORDS.has(head + tail) && !(WORDS.has(head) && WORDS.has(tail))
}

/** The separator with which two lines match a better (lower-ranked) pattern than either does alone, if there is one. */
function findSeparator(before: string, after: string): string | undefined {
  const matchesAlone = [matchLine(before), matchLine(after)]
  return [' ', ''].find((separator) => {
    const joined = matchLine(before + separator + after)
    return (['step', 'cause'] as const).some((table) => {
      const rank = joined?.[table]?.rank ?? Infinity
      return matchesAlone.every((alone) => rank < (alone?.[table]?.rank ?? Infinity))
    })
  })
}
