/** Guesses from the start of a pasted log whether a terminal or a mail program has broken its long lines. */
import { matchLine } from './matchLine.ts'
import { CODE_FENCE, ENTRY_START, isShellKill, TIME, type Wrapping } from './wrapping.ts'

const MIN_WRAP_WIDTH = 40
const MAX_TERMINAL_WIDTH = 320
const MAX_MAIL_WIDTH = 100

/** A terminal breaks lines at a `fixedWidth`, a mail program between `words`. Other breaks count as `stray` ones. */
export function detectWrapping(sample: string): Wrapping {
  const lines = sample.split(/\r\n?|\n/).filter((line) => !CODE_FENCE.test(line))
  const brokenLines = lines.filter(
    (line, i) => i + 1 < lines.length && line.length >= MIN_WRAP_WIDTH && !beginsEntry(line, lines[i + 1] as string),
  )
  if (brokenLines.length === 0) return { kind: 'none' }
  const width = terminalWidth(lines, brokenLines)
  if (width !== null) return { kind: 'fixedWidth', width, indent: commonIndent(lines, width) }
  const lengths = lines.map((line) => line.trim().length).filter((length) => length > 0)
  const percentile80 = lengths.sort((a, b) => a - b)[Math.floor(lengths.length * 0.8)] ?? 0
  return { kind: percentile80 <= MAX_MAIL_WIDTH ? 'words' : 'stray' }
}

/** The length of the longest log line, if most broken lines fill it without padding. Nearby prose may be wider. */
function terminalWidth(lines: readonly string[], brokenLines: readonly string[]): number | null {
  const logLines = lines.filter((line) => TIME.test(line) || matchLine(line))
  const width = logLines.reduce((most, { length }) => Math.max(most, length), 0)
  const fullWidthCount = brokenLines.filter((line) => line.length === width && !line.endsWith('  ')).length
  if (width > MAX_TERMINAL_WIDTH || fullWidthCount * 2 <= brokenLines.length) return null
  // A single full line counts only at a usual terminal width, a multiple of 4.
  return fullWidthCount > 1 || width % 4 === 0 ? width : null
}

/** Old executors print no time, so a line that starts with a known executor message also begins an entry. */
function beginsEntry(previous: string, line: string): boolean {
  if (ENTRY_START.test(line) || isShellKill(previous, line)) return true
  const message = matchLine(line)?.step
  const textStart = line.search(/[^\s>]/) // After indentation and a mail's quote marks.
  return message?.pattern.program === 'executor' && message.index === textStart
}

/** The least indentation among the lines of full width and those that continue them. */
function commonIndent(lines: readonly string[], width: number): number {
  return lines
    .filter((line, i) => line.trim() !== '' && (line.length === width || lines[i - 1]?.length === width))
    .reduce((least, line) => Math.min(least, line.search(/\S/)), width)
}
