/**
 * Undoes the line breaks that a terminal or a mail program has put into a pasted log: "Launching ta" and "sk t" become
 * "Launching task t". An entry is one message of the logging program, which may now span several lines.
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

const MIN_WRAP_WIDTH = 40
const MAX_TERMINAL_WIDTH = 320
/** A pattern that spans a line break is searched in this many characters before the break. */
const SEARCHED_LENGTH = 400

/** A line with a time near its start; with Compose's "name | "; or an event, JSON, a code fence, "..." or a blank line. */
const ENTRY_START = /^.{0,60}?\d\d:\d\d:\d\d|^[\w.-]+ +\| |^[\s>]*(?:event:|data:|\{"|```|~~~|\.\.\.|$)/
const MAIL_QUOTE = /^(?:> ?)+/
const TIME = /\d\d:\d\d:\d\d/
const UUID = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/
const CODE_FENCE = /^(?:```|~~~)/
const INDENTED = /^(?:\t| {2})/
/** Date and time at the very start: "I0101 10:00:", "[2020-01-01 10:00:" or "Jan  1 10:00:". */
const LEADING_TIMESTAMP = /^\s*(?:[IWEF]\d{4} |\[\d{4}-|\w{3} [ \d]\d )\S*\s?\d\d:\d\d:/

const STATES = 'STAGING STARTING RUNNING KILLING KILLED FINISHED FAILED LOST ERROR DROPPED GONE UNREACHABLE'
/** The words of the patterns, without escapes such as `\d`. They help to rejoin a word that a line break has split. */
const WORDS: ReadonlySet<string> = new Set([
  ...STATES.split(' ').map((state) => `TASK_${state}`),
  ...[...STEP_PATTERNS, ...CAUSE_PATTERNS].flatMap(
    ({ pattern: { source } }) =>
      `${literalPrefixes(source).join(' ')} ${source}`.match(/(?<![\\\w])[A-Za-z_]{2,}/g) ?? [],
  ),
])

const isPatternWord = (word: string): boolean => WORDS.has(word)

/** Old executors print no time, so a line that starts with a known executor message also begins an entry. */
function beginsEntry(line: string): boolean {
  if (ENTRY_START.test(line)) return true
  const step = matchLine(line)?.step
  return step?.rule.program === 'executor' && step.index === line.search(/[^\s>]/)
}

/** The least indentation among the lines of full width and those that continue them. */
function commonIndent(lines: readonly string[], width: number): number {
  return lines
    .filter((line, k) => line.trim() !== '' && (line.length === width || lines[k - 1]?.length === width))
    .reduce((least, line) => Math.min(least, line.search(/\S/)), width)
}

/** A terminal breaks lines at one width, a mail program between words. Prose around a pasted log may be wider. */
export function detectWrapping(sample: string): Wrapping {
  const lines = sample.split(/\r\n?|\n/).filter((line) => !CODE_FENCE.test(line))
  const brokenLines = lines.filter(
    (line, k) => k + 1 < lines.length && line.length >= MIN_WRAP_WIDTH && !beginsEntry(lines[k + 1] as string),
  )
  if (brokenLines.length === 0) return { kind: 'none' }
  const logLines = lines.filter((line) => TIME.test(line) || matchLine(line))
  const width = logLines.reduce((most, { length }) => Math.max(most, length), 0)
  const fullWidthCount = brokenLines.filter((line) => line.length === width && !line.endsWith('  ')).length
  // Fixed width: most broken lines are exactly as long as the longest log line, which fits a terminal.
  // A single such line counts only at a usual terminal width, a multiple of 4.
  const isTerminalWidth = width <= MAX_TERMINAL_WIDTH && (fullWidthCount > 1 || width % 4 === 0)
  if (isTerminalWidth && fullWidthCount * 2 > brokenLines.length)
    return { kind: 'fixedWidth', width, indent: commonIndent(lines, width) }
  // Word wrap: about 80 % of the lines have at most 100 characters.
  const lengths = lines
    .map((line) => line.trim().length)
    .filter((length) => length > 0)
    .sort((a, b) => a - b)
  return { kind: (lengths[Math.floor(lengths.length * 0.8)] ?? 0) <= 100 ? 'words' : 'stray' }
}

/** Whether a line break is in the middle of a known word or of a UUID. */
function splitsWord(before: string, after: string): boolean {
  const end = before.slice(-35) // One less than a UUID's length, so that a match must span the break.
  if (UUID.test(end + after.slice(0, 35))) return true
  const [head = '', tail = ''] = [/[A-Za-z_]*$/.exec(end)?.[0], /^[A-Za-z_]*/.exec(after)?.[0]]
  return head !== '' && tail !== '' && isPatternWord(head + tail) && !(isPatternWord(head) && isPatternWord(tail))
}

/** Makes a test of whether two lines, joined by a separator, match a better (lower-ranked) pattern than either alone. */
function patternTest(before: string, after: string): (separator: string) => boolean {
  const parts = [before, after].map(matchLine)
  return (separator) => {
    const both = matchLine(before + separator + after)
    return (['step', 'cause'] as const).some((kind) =>
      parts.every((part) => (both?.[kind]?.rank ?? Infinity) < (part?.[kind]?.rank ?? Infinity)),
    )
  }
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

/** Appends a line whose words continue the entry; else returns null. `triesPatterns` allows the slowest test. */
export function joinByWords(entry: string, line: string, wrapping: Wrapping, triesPatterns: boolean): string | null {
  if (ENTRY_START.test(line)) return null
  const words = line.replace(MAIL_QUOTE, '').trim()
  if (splitsWord(entry, words)) return entry + words
  // Mail programs also break after a hyphen, where no space belongs.
  const withSpace = /[-\s]/.test(entry.slice(-1)) ? entry + words : `${entry} ${words}`
  // The lines of a stack trace or of a printed message are indented, and too many to try.
  if (triesPatterns && !INDENTED.test(line)) {
    const completesPattern = patternTest(entry.slice(-SEARCHED_LENGTH).trimEnd(), words)
    if (completesPattern(' ')) return withSpace
    if (completesPattern('')) return entry.trimEnd() + words
  }
  return wrapping.kind === 'words' && TIME.test(entry) ? withSpace : null
}
