/**
 * Splits a log into entries as it arrives, for `LogCollector`. An entry is one message of the program, which a terminal
 * or a mail program may have wrapped over several lines. We guess the kind of wrapping from the start of the file and
 * undo it: "Launching ta" and "sk t" become "Launching task t". Colour codes are removed, and long lines are cut.
 * Kinds of wrapping: `fixedWidth` (by a terminal), `words` (by a mail program), `stray` (a few odd breaks), `none`.
 */
import { detectWrapping } from './detectWrapping.ts'
import { MAX_ENTRY_LENGTH } from './report.ts'
import { type Wrapping, joinAtFixedWidth, joinByWords } from './wrapping.ts'

/** Characters that are kept of the end of a long line, where the cause of a failed command is. */
const TAIL_LENGTH = 1000
/** Characters from which the kind of wrapping is guessed. */
const SAMPLE_LENGTH = 32_768
/** The slow search for stray breaks ends after this many lines: they come from pasting, and pasted logs are short. */
const MAX_PASTED_LINES = 2000
const SPACE_CHAR_CODE = 32

// oxlint-disable-next-line no-control-regex -- colour codes begin with ESC
const COLOUR = /(?:\u001B|#033|\^\[)\[[\d;]*[mK]/g
const COLOUR_STARTS = ['\u001B', '#033', '^[']

function truncateMiddle(line: string): string {
  if (line.length <= MAX_ENTRY_LENGTH) return line
  const tail = ` … ${line.slice(-TAIL_LENGTH)}`
  return line.slice(0, MAX_ENTRY_LENGTH - tail.length) + tail
}

/** Undoes what web pages and mail programs do to spaces and quotes. */
function normalizeTypography(text: string): string {
  return text.replaceAll('\u00A0', ' ').replace(/[‘’]/g, "'")
}

/** `lineNumber`: of the entry's first line, from 1. `lineCount`: the number of its lines that are not blank. */
type OnEntry = (text: string, lineNumber: number, lineCount: number) => void

/** An entry that the next line may continue. */
interface PendingEntry {
  readonly lineNumber: number
  text: string
  lineCount: number
  lastLineLength: number
}

export class EntryReader {
  linesRead = 0
  blankLinesRead = 0
  private isWrappingKnown = false
  private wrapping: Wrapping = { kind: 'none' }
  private unprocessed = ''
  private pending: PendingEntry | null = null
  private readonly onEntry: OnEntry

  constructor(onEntry: OnEntry) {
    this.onEntry = onEntry
  }

  write(chunk: string): void {
    this.unprocessed += chunk
    if (this.isWrappingKnown || this.unprocessed.length >= SAMPLE_LENGTH) this.readCompleteLines()
  }

  end(): void {
    this.readCompleteLines()
    // The last line may lack its line break.
    if (this.unprocessed !== '') this.write('\n')
    this.flush()
  }

  private detectWrappingFromSample(): void {
    const sample = this.unprocessed.slice(0, SAMPLE_LENGTH)
    this.wrapping = detectWrapping(normalizeTypography(sample).replace(COLOUR, ''))
    this.isWrappingKnown = true
  }

  private readCompleteLines(): void {
    if (!this.isWrappingKnown) this.detectWrappingFromSample()
    const text = normalizeTypography(this.unprocessed)
    // A carriage return at the end may be the first half of a CRLF, so it waits for the next chunk.
    const heldReturn = text.endsWith('\r') ? '\r' : ''
    const lines = text.slice(0, text.length - heldReturn.length).split(text.includes('\r') ? /\r\n?|\n/ : '\n')
    this.unprocessed = truncateMiddle(lines.pop() ?? '') + heldReturn
    // Most logs have no colours, and this test is cheaper than running the regex on each line.
    const hasColours = COLOUR_STARTS.some((start) => text.includes(start))
    for (const line of lines.map(truncateMiddle)) this.readLine(hasColours ? line.replace(COLOUR, '') : line)
  }

  private readLine(line: string): void {
    this.linesRead += 1
    if (this.wrapping.kind === 'stray' && this.linesRead > MAX_PASTED_LINES) {
      this.flush()
      this.wrapping = { kind: 'none' }
    }
    const hasText = line.charCodeAt(0) > SPACE_CHAR_CODE || line.trim() !== '' // The first test only saves time.
    if (!hasText) this.blankLinesRead += 1
    const lineCount = hasText ? 1 : 0
    if (this.wrapping.kind === 'none') return this.onEntry(line, this.linesRead, lineCount)
    const { pending } = this
    const joined = pending && this.join(pending, line)
    if (pending && joined !== null) {
      pending.text = joined
      pending.lineCount += lineCount
      pending.lastLineLength = line.length
      return
    }
    this.flush()
    this.pending = { text: line, lineNumber: this.linesRead, lineCount, lastLineLength: line.length }
  }

  /** The text of the entry with `line` appended; null if `line` begins a new entry. */
  private join({ text, lastLineLength }: PendingEntry, line: string): string | null {
    const { wrapping } = this
    if (text.length >= MAX_ENTRY_LENGTH) return null
    if (wrapping.kind === 'fixedWidth' && lastLineLength === wrapping.width)
      return joinAtFixedWidth(text, line, wrapping)
    // Stray breaks occur with every kind of wrapping, so a shorter line of a `fixedWidth` log may be continued too.
    const repairsStrays = this.linesRead <= MAX_PASTED_LINES
    return joinByWords(text, line, wrapping, repairsStrays)
  }

  private flush(): void {
    if (this.pending) this.onEntry(this.pending.text, this.pending.lineNumber, this.pending.lineCount)
    this.pending = null
  }
}
