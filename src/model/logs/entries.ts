/**
 * Splits a log into entries as it arrives, for `LogCollector`. An entry is one message of the program, which a terminal
 * or a mail program may have wrapped over several lines. We guess the kind of wrapping from the start of the file and
 * undo it: "Launching ta" and "sk t" become "Launching task t". Colour codes are removed, and long lines are cut.
 */
import { isPatternWord, matchLine } from './matchLine.ts'
import { MAX_ENTRY_LENGTH } from './report.ts'

/** Characters that are kept of the end of a long line, where the cause of a failed command is. */
const TAIL_LENGTH = 1000
/** Characters from which the kind of wrapping is guessed. */
const SAMPLE_LENGTH = 32_768
/** Stray line breaks come from pasting, and pasted logs are short: after this many lines, none are looked for. */
const MAX_PASTED_LINES = 2000
const [MIN_WRAP_WIDTH, MAX_TERMINAL_WIDTH] = [40, 320]
const SPACE = 32

// oxlint-disable-next-line no-control-regex -- colour codes begin with ESC
const COLOUR = /(?:\u001B|#033|\^\[)\[[\d;]*[mK]/g
const COLOUR_STARTS = ['\u001B', '#033', '^[']
/** The time with which glog, Marathon, syslog and journald begin an entry; Compose's prefix; an event; a fence; a gap. */
const ENTRY_START = /^.{0,60}?\d\d:\d\d:\d\d|^[\w.-]+ +\| |^[\s>]*(?:event:|data:|\{"|```|~~~|\.\.\.|$)/
const QUOTED = /^(?:> ?)+/
const TIME = /\d\d:\d\d:\d\d/
const UUID = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/

/** How long lines were wrapped: at a fixed width, between `words`, at arbitrary places (`stray`), or not (null). */
type Wrapping = { readonly width: number; readonly indent: number } | 'words' | 'stray' | null

function truncateMiddle(line: string): string {
  return line.length > MAX_ENTRY_LENGTH
    ? `${line.slice(0, MAX_ENTRY_LENGTH - TAIL_LENGTH - 3)} … ${line.slice(-TAIL_LENGTH)}`
    : line
}

/** Undoes what web pages and mail programs do to spaces and quotes. */
function normalizeTypography(text: string): string {
  return text.replaceAll('\u00A0', ' ').replace(/[‘’]/g, "'")
}

/** Old executors print their messages without a time. */
function beginsEntry(line: string): boolean {
  if (ENTRY_START.test(line)) return true
  const step = matchLine(line)?.step
  return step?.rule.program === 'executor' && step.index === line.search(/[^\s>]/)
}

/** A terminal breaks lines at one width, a mail program between words. Prose around a pasted log may be wider. */
function detectWrapping(sample: string): Wrapping {
  const lines = sample
    .replace(COLOUR, '')
    .split(/\r\n?|\n/)
    .filter((line) => !/^(?:```|~~~)/.test(line))
  const continued = lines.filter(
    (line, k) => k + 1 < lines.length && line.length >= MIN_WRAP_WIDTH && !beginsEntry(lines[k + 1] as string),
  )
  if (continued.length === 0) return null
  const logged = lines.filter((line) => TIME.test(line) || matchLine(line))
  const width = logged.reduce((most, { length }) => Math.max(most, length), 0)
  const fullWidthCount = continued.filter((line) => line.length === width && !line.endsWith('  ')).length
  // Fixed width: most continued lines are exactly as long as the longest log line, which fits a terminal.
  // A single such line counts only at a usual terminal width, a multiple of 4.
  const isTerminalWidth = width <= MAX_TERMINAL_WIDTH && (fullWidthCount > 1 || width % 4 === 0)
  if (isTerminalWidth && fullWidthCount * 2 > continued.length) {
    const parts = lines.filter(
      (line, k) => line.trim() !== '' && (line.length === width || lines[k - 1]?.length === width),
    )
    return { width, indent: parts.reduce((least, line) => Math.min(least, line.search(/\S/)), width) }
  }
  // Word wrap: about 80 % of the lines have at most 100 characters.
  const lengths = lines.flatMap((line) => line.trim().length || []).sort((a, b) => a - b)
  return (lengths[Math.floor(lengths.length * 0.8)] ?? 0) <= 100 ? 'words' : 'stray'
}

/** Whether a line break is in the middle of a known word or of a UUID. */
function splitsWord(before: string, after: string): boolean {
  const end = before.slice(-35) // One less than a UUID's length, so that a match must span the break.
  if (UUID.test(end + after.slice(0, 35))) return true
  const [head = '', tail = ''] = [/[A-Za-z_]*$/.exec(end)?.[0], /^[A-Za-z_]*/.exec(after)?.[0]]
  return head !== '' && tail !== '' && isPatternWord(head + tail) && !(isPatternWord(head) && isPatternWord(tail))
}

/**
 * The separator (a space or nothing) with which two joined lines match a pattern that neither matches alone; else
 * null.
 */
function findJoiningSeparator(before: string, after: string): string | null {
  const parts = [before, after].map(matchLine)
  const completes = (separator: string): boolean => {
    const both = matchLine(before + separator + after)
    return (['step', 'cause'] as const).some((kind) =>
      parts.every((part) => (both?.[kind]?.rank ?? Infinity) < (part?.[kind]?.rank ?? Infinity)),
    )
  }
  return [' ', ''].find(completes) ?? null
}

/** `line`: the entry's first line, from 1; `count`: its number of lines that are not blank. */
type OnEntry = (text: string, line: number, count: number) => void

export class EntryReader {
  /** Number of lines so far. */
  lines = 0
  /** Number of blank lines so far. */
  blankLines = 0
  private wrapping: Wrapping | undefined // Undefined until the sample has been read.
  private hasWebTypography = false
  private unprocessed = ''
  /** The entry that the next line may continue. `lastLength` is the length of its last line. */
  private pending: { text: string; readonly line: number; count: number; lastLength: number } | null = null
  private readonly onEntry: OnEntry

  constructor(onEntry: OnEntry) {
    this.onEntry = onEntry
  }

  write(chunk: string, isLast = false): void {
    let text = this.unprocessed + chunk
    this.unprocessed = text
    if (this.wrapping === undefined && text.length < SAMPLE_LENGTH && !isLast) return
    if (this.wrapping === undefined) {
      const sample = text.slice(0, SAMPLE_LENGTH)
      this.hasWebTypography = normalizeTypography(sample) !== sample
      this.wrapping = detectWrapping(normalizeTypography(sample))
    }
    if (this.hasWebTypography) text = normalizeTypography(text)
    // A carriage return at the end may be half of a line break.
    const heldReturn = !isLast && text.endsWith('\r') ? '\r' : ''
    const whole = heldReturn === '' ? text : text.slice(0, -1)
    const hasColours = COLOUR_STARTS.some((start) => whole.includes(start))
    const lines = whole.split(whole.includes('\r') ? /\r\n?|\n/ : '\n')
    const last = lines.pop() as string
    this.unprocessed = truncateMiddle(last) + heldReturn
    for (const line of lines) this.add(line, hasColours)
    if (!isLast) return
    if (last !== '') this.add(last, hasColours)
    this.flush()
  }

  private add(raw: string, hasColours: boolean): void {
    this.lines += 1
    if (this.wrapping === 'stray' && this.lines > MAX_PASTED_LINES) {
      this.flush()
      this.wrapping = null
    }
    const cut = truncateMiddle(raw)
    const line = hasColours ? cut.replace(COLOUR, '') : cut
    const count = line.charCodeAt(0) > SPACE || line.trim() !== '' ? 1 : 0
    this.blankLines += 1 - count
    if (!this.wrapping) return this.onEntry(line, this.lines, count)
    const { pending } = this
    const joined = pending && pending.text.length < MAX_ENTRY_LENGTH ? this.continuation(pending, line) : null
    if (pending && joined !== null) {
      pending.text = joined
      pending.count += count
      pending.lastLength = line.length
      return
    }
    this.flush()
    this.pending = { text: line, line: this.lines, count, lastLength: line.length }
  }

  /** The text of the current entry with `line` appended; null if `line` begins a new entry. */
  private continuation({ text, lastLength }: { text: string; lastLength: number }, line: string): string | null {
    const { wrapping } = this
    if (typeof wrapping === 'object' && wrapping?.width === lastLength) {
      const isOwnEntry =
        /^\s*(?:[IWEF]\d{4} |\[\d{4}-|\w{3} [ \d]\d )\S*\s?\d\d:\d\d:/.test(line) && text.length > wrapping.width
      return isOwnEntry || /^(?:```|~~~)/.test(line) ? null : text + line.slice(wrapping.indent)
    }
    if (ENTRY_START.test(line)) return null
    const words = line.replace(QUOTED, '').trim()
    if (splitsWord(text, words)) return text + words
    // The lines of a stack trace or of a printed message are indented, and too many to try joining them.
    const separator =
      /^(?:\t| {2})/.test(line) || this.lines > MAX_PASTED_LINES
        ? null
        : findJoiningSeparator(text.slice(-400).trimEnd(), words)
    if (separator === '') return text.trimEnd() + words
    if (separator === null && (wrapping !== 'words' || !TIME.test(text))) return null
    return /[-\s]$/.test(text) ? text + words : `${text} ${words}`
  }

  private flush(): void {
    if (this.pending) this.onEntry(this.pending.text, this.pending.line, this.pending.count)
    this.pending = null
  }
}
