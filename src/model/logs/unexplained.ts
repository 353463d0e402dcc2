/** Collects the error lines of a log that match no known cause, and groups those with the same wording. */
import type { LogLine, LogReport, UnexplainedError, LogEntry } from './report.ts'

const MAX_WORDINGS = 200
/** Characters of a message that are compared. */
const WORDING_LENGTH = 48
const codeOf = (character: string): number => character.charCodeAt(0)
const [SPACE, QUOTE, BRACKET, SLASH, NINE] = [codeOf(' '), codeOf("'"), codeOf('['), codeOf('/'), codeOf('9')]

/** "E0101 10:00:00.000000  4711 master.cpp:100] ". Captures the letter of the level. */
const GLOG_HEADER = /\b([IWEF])\d{4}(?:\d{4})? \d\d:[\d:.]+(?: +\d+)?(?: \S+:\d+\])? */
const LEVEL_WORD = /(?:\b|_)(TRACE|DEBUG|INFO|WARN|WARNING|ERROR|SEVERE|FATAL)\b[\]: ]*/
const LOG_LEVEL = new RegExp(`${GLOG_HEADER.source}|${LEVEL_WORD.source}`)
const FATAL = /^(?:EXIT with status|ABORT: |Check failed|\*\*\* Aborted|terminate called|panic: )/
/** Matches prose around a pasted log, such as "I get an ERROR". */
const PROSE = /^(?:[A-Za-z',.]+ ){2,}(?:ERROR|FATAL|SEVERE|WARN)/

export class UnexplainedErrors {
  private readonly byWording = new Map<number, UnexplainedError>()
  private lineCount = 0
  /** The latest warning. Only the last warning is quoted, so its line is not copied until `report`. */
  private warning: { toLine: () => LogLine; offset: number; count: number } | null = null

  /** Adds an entry in which an error pattern has matched at `errorOffset`. */
  add(entry: LogEntry, errorOffset: number): void {
    const { text } = entry
    const { levelInitial, offset } = readHeader(text, errorOffset)
    if ('TDI'.includes(levelInitial)) return // TRACE, DEBUG or INFO
    if (levelInitial === 'W') {
      this.warning = { toLine: entry.toLine, offset, count: (this.warning?.count ?? 0) + 1 }
      return
    }
    const wording = hashOfWording(text, offset)
    const known = this.byWording.get(wording)
    this.lineCount += 1
    if (known) return void (known.count += 1)
    const isFatal = levelInitial === 'F' || FATAL.test(text.slice(offset))
    // A fatal line is often the last of a long log, so it gets extra room.
    if (this.byWording.size < MAX_WORDINGS * (isFatal ? 2 : 1))
      this.byWording.set(wording, { line: entry.toLine(), offset, isFatal, count: 1 })
  }

  report(): Pick<LogReport, 'unexplained' | 'unexplainedLines' | 'warning'> {
    const last = this.warning
    const warning = last && { line: last.toLine(), offset: last.offset, count: last.count, isFatal: false }
    return { unexplained: [...this.byWording.values()], unexplainedLines: this.lineCount, warning }
  }
}

/**
 * The initial of a line's level, and the offset of its message. A level counts only if it precedes the error: an INFO line
 * may quote an error. A line without a level counts as ERROR, and prose as INFO.
 */
function readHeader(text: string, errorOffset: number): { levelInitial: string; offset: number } {
  const match = LOG_LEVEL.exec(text)
  if (!match || match.index > errorOffset) return { levelInitial: 'E', offset: 0 }
  const [header, glogLetter, levelWord = ''] = match
  return {
    levelInitial: glogLetter ?? (PROSE.test(text) ? 'I' : levelWord.charAt(0)),
    offset: match.index + header.length,
  }
}

/**
 * A hash of the first words from an offset on, without texts in quotes or brackets and words with a digit or a slash:
 * "Cannot open 'a b' on agent S1" counts as "Cannot open on agent". It runs for every error line, so it makes no strings.
 */
function hashOfWording(text: string, offset: number): number {
  let hash = 0
  let hashedLength = 0
  let wordStart = offset
  while (wordStart < text.length && hashedLength < WORDING_LENGTH) {
    // A variable word, such as an id or a path, differs between lines of the same wording, so its hash is dropped.
    let wordEnd = skipQuoted(text, wordStart)
    let isVariable = wordEnd > wordStart // It begins with a quoted part.
    let hashWithWord = hash
    for (; wordEnd < text.length; wordEnd += 1) {
      const code = text.charCodeAt(wordEnd)
      if (code === SPACE) break
      if (code >= SLASH && code <= NINE) isVariable = true // In ASCII, the digits follow the slash.
      hashWithWord = (Math.imul(hashWithWord, 31) + code) | 0
    }
    if (!isVariable) {
      hash = hashWithWord
      hashedLength += wordEnd + 1 - wordStart
    }
    wordStart = wordEnd + 1
  }
  // Keep 30 bits: V8 looks up small integers faster in a Map.
  return hash >>> 2
}

/** If a quote or a bracket opens at `start`, the offset at which it closes; else `start`. */
function skipQuoted(text: string, start: number): number {
  const code = text.charCodeAt(start)
  if (code !== QUOTE && code !== BRACKET) return start
  const end = text.indexOf(code === QUOTE ? "'" : ']', start + 1)
  return end < 0 ? text.length : end
}
