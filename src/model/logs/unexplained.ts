/** Collects the error lines of a log that match no known cause, and groups those with the same wording (a "kind"). */
import { LINE_BYTES } from './matchLine.ts'
import { type LogLine, type LogReport, MAX_ENTRY_LENGTH, type UnexplainedError } from './report.ts'

const MAX_KINDS = 200
/** Characters of a message that tell its kind. */
const KIND_LENGTH = 48
const [SPACE, QUOTE, SLASH, NINE, OPEN, CLOSE] = [32, 39, 47, 57, 91, 93]

/** The logger's own mark, as glog's letter or as a word. The first one counts: an informational line may quote an error. */
const SEVERITY =
  /\b([IWEF])\d{4}(?:\d{4})? \d\d:[\d:.]+(?: +\d+)?(?: \S+:\d+\])? *|(?:\b|_)(TRACE|DEBUG|INFO|WARN|WARNING|ERROR|SEVERE|FATAL)\b[\]: ]*/
const FATAL = /^(?:EXIT with status|ABORT: |Check failed|\*\*\* Aborted|terminate called|panic: )/
/** Matches prose around a pasted log, such as "I get an ERROR". */
const PROSE = /^(?:[A-Za-z',.]+ ){2,}(?:ERROR|FATAL|SEVERE|WARN)/

/**
 * A hash of the first words of the message in the line that was matched last, without texts in quotes or brackets and
 * words with a digit or a slash: "Cannot open 'a b' on agent S1" counts as "Cannot open on agent".
 */
function hashOfWording(from: number, to: number): number {
  const bytes = LINE_BYTES
  let hash = 0
  let length = 0
  for (let k = from; k < to && length < KIND_LENGTH; k += 1) {
    const start = k
    const closer = bytes[k] === QUOTE ? QUOTE : bytes[k] === OPEN ? CLOSE : 0
    if (closer !== 0) for (k += 1; k < to && bytes[k] !== closer;) k += 1
    let isVariable = closer !== 0
    let hashWithWord = hash
    for (; k < to && bytes[k] !== SPACE; k += 1) {
      const code = bytes[k] as number
      if (code <= NINE && code >= SLASH) isVariable = true // In ASCII, the digits follow the slash.
      hashWithWord = (Math.imul(hashWithWord, 31) + code) | 0
    }
    if (isVariable) continue
    hash = hashWithWord
    length += k - start + 1
  }
  // Keep 30 bits: V8 looks up small integers faster in a Map.
  return hash >>> 2
}

export class UnexplainedErrors {
  private readonly kinds = new Map<number, UnexplainedError>()
  private lines = 0
  /** The latest warning. Only the last warning is quoted, so its line is not copied until `report`. */
  private warning: { line: () => LogLine; offset: number; count: number } | null = null

  /** `index`: where the mark of an error was found in the text, which `matchLine` has just read. */
  add(text: string, index: number, line: () => LogLine): void {
    const mark = SEVERITY.exec(text)
    const isMarked = mark !== null && mark.index <= index
    const word = isMarked ? mark[2] : undefined
    const severity = isMarked ? (mark[1] ?? word?.charAt(0)) : 'E'
    if (severity === 'I' || severity === 'D' || severity === 'T') return
    if (word !== undefined && PROSE.test(text)) return
    const offset = isMarked ? mark.index + mark[0].length : 0
    if (severity === 'W') {
      this.warning = { line, offset, count: (this.warning?.count ?? 0) + 1 }
      return
    }
    const kind = hashOfWording(offset, Math.min(text.length, MAX_ENTRY_LENGTH))
    const known = this.kinds.get(kind)
    this.lines += 1
    if (known) return void (known.count += 1)
    const isFatal = severity === 'F' || FATAL.test(text.slice(offset))
    // A fatal line is often the last of a long log, so it gets extra room.
    if (this.kinds.size < MAX_KINDS * (isFatal ? 2 : 1))
      this.kinds.set(kind, { line: line(), offset, isFatal, count: 1 })
  }

  report(): Pick<LogReport, 'unexplained' | 'unexplainedLines' | 'warning'> {
    const warning = this.warning && { ...this.warning, line: this.warning.line(), isFatal: false }
    return { unexplained: [...this.kinds.values()], unexplainedLines: this.lines, warning }
  }
}
