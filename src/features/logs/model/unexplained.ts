/** Collects the error lines of a log that match no known cause, and groups those with the same wording. */
import type { LogLine, LogReport, UnexplainedError, LogEntry } from './report.ts'

const MAX_WORDINGS = 200
/** Characters of a message that are compared. */
const WORDING_LENGTH = 48
const codeOf = (character: string): number => character.charCodeAt(0)
const [QUOTE, BRACKET, SLASH, ZERO, NINE] = [codeOf("'"), codeOf('['), codeOf('/'), codeOf('0'), codeOf('9')]

/** "E0101 10:00:00.000000  4711 master.cpp:100] ". Captures the letter of the level. */
const GLOG_HEADER = /\b([IWEF])\d{4}(?:\d{4})? \d\d:[\d:.]+(?: +\d+)?(?: \S+:\d+\])? */
const LEVEL_WORD = /(?:\b|_)(TRACE|DEBUG|INFO|WARN|WARNING|ERROR|SEVERE|FATAL)\b[\]: ]*/
const LOG_LEVEL = new RegExp(`${GLOG_HEADER.source}|${LEVEL_WORD.source}`)
const FATAL_MESSAGE = /^(?:EXIT with status|ABORT: |Check failed|\*\*\* Aborted|terminate called|panic: )/
/** Matches prose around a pasted log, such as "I get an ERROR". */
const PROSE = /^(?:[A-Za-z',.]+ ){2,}(?:ERROR|FATAL|SEVERE|WARN)/

type Level = 'info' | 'warning' | 'error' | 'fatal'
/** By glog's letter, or the first letter of a `LEVEL_WORD`. All other levels count as `info`. */
const LEVEL_BY_INITIAL: Readonly<Record<string, Level>> = { W: 'warning', E: 'error', S: 'error', F: 'fatal' }

export class UnexplainedErrors {
  /** The first line of each wording, by `hashOfWording`. An `offset` is where the message starts, after the header. */
  private readonly byWording = new Map<number, UnexplainedError>()
  private errorLineCount = 0
  /** The report counts all warnings but quotes only the last, so we copy its text (`toLine`) only at the end. */
  private lastWarning: { toLine: () => LogLine; offset: number; count: number } | null = null

  /** Adds an entry in which an error pattern has matched at `errorOffset`. */
  add(entry: LogEntry, errorOffset: number): void {
    const { text } = entry
    const { level, offset } = readHeader(text, errorOffset)
    if (level === 'info') return
    if (level === 'warning') {
      this.lastWarning = { toLine: entry.toLine, offset, count: (this.lastWarning?.count ?? 0) + 1 }
      return
    }
    const wordingHash = hashOfWording(text, offset)
    const known = this.byWording.get(wordingHash)
    this.errorLineCount += 1
    if (known) {
      known.count += 1
      return
    }
    const isFatal = level === 'fatal' || FATAL_MESSAGE.test(text.slice(offset))
    // A fatal line is often the last of a long log, so it is stored even when the usual limit is reached.
    if (this.byWording.size < MAX_WORDINGS * (isFatal ? 2 : 1))
      this.byWording.set(wordingHash, { line: entry.toLine(), offset, isFatal, count: 1 })
  }

  report(): Pick<LogReport, 'unexplained' | 'unexplainedLines' | 'warning'> {
    const last = this.lastWarning
    const warning = last && { line: last.toLine(), offset: last.offset, count: last.count, isFatal: false }
    return { unexplained: [...this.byWording.values()], unexplainedLines: this.errorLineCount, warning }
  }
}

/** A line's level and its message's offset. A level after `errorOffset` is no header; the default is 'error'. */
function readHeader(text: string, errorOffset: number): { level: Level; offset: number } {
  const match = LOG_LEVEL.exec(text)
  if (!match || match.index > errorOffset) return { level: 'error', offset: 0 }
  const [header, glogLetter, levelWord = ''] = match
  const offset = match.index + header.length
  if (glogLetter === undefined && PROSE.test(text)) return { level: 'info', offset } // Ignored like info lines.
  return { level: LEVEL_BY_INITIAL[glogLetter ?? levelWord.charAt(0)] ?? 'info', offset }
}

/**
 * Hashes the first words of a message, without those that vary between lines: "Cannot open 'a b' on agent S1" counts as
 * "Cannot open on agent". It runs for every error line, so it works on offsets and makes no strings.
 */
function hashOfWording(text: string, offset: number): number {
  let hash = 0
  let hashedLength = 0
  let start = offset
  while (start < text.length && hashedLength < WORDING_LENGTH) {
    const nextSpace = text.indexOf(' ', skipQuoted(text, start)) // A quoted text is one word, even if it has spaces.
    const end = nextSpace < 0 ? text.length : nextSpace
    if (!isVariableWord(text, start, end)) {
      for (let i = start; i < end; i += 1) hash = (Math.imul(hash, 31) + text.charCodeAt(i)) | 0
      hashedLength += end + 1 - start
    }
    start = end + 1
  }
  // Keep 30 bits: V8 looks up small integers faster in a Map.
  return hash >>> 2
}

/** Whether a word looks like a name, an id or a path: it is in quotes or brackets, or has a digit or a slash. */
function isVariableWord(text: string, start: number, end: number): boolean {
  const first = text.charCodeAt(start)
  if (first === QUOTE || first === BRACKET) return true
  for (let i = start; i < end; i += 1) {
    const code = text.charCodeAt(i)
    if (code === SLASH || (code >= ZERO && code <= NINE)) return true
  }
  return false
}

/** If a quote or a bracket opens at `start`, the offset at which it closes; else `start`. */
function skipQuoted(text: string, start: number): number {
  const code = text.charCodeAt(start)
  if (code !== QUOTE && code !== BRACKET) return start
  const end = text.indexOf(code === QUOTE ? "'" : ']', start + 1)
  return end < 0 ? text.length : end
}
