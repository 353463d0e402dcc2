/**
 * Builds a `LogReport` from real Mesos and Marathon logs. Memory grows with tasks, not with lines.
 *
 * Each log entry is matched against three tables of patterns, and can match in all three:
 * - `step`: normal operation, such as "Launching task t". It goes to `StepReader`.
 * - `cause`: a known cause of failure, such as "Memory limit exceeded". It goes to `CauseReader`.
 * - `error`: any error or warning. If neither of the others explains it, it goes to `UnexplainedErrors`.
 */
import { EntryReader } from './entries.ts'
import { Findings } from './findings.ts'
import { type LineMatch, matchLine, type LineMatches } from './matchLine.ts'
import { looksLikeLog } from './looksLikeLog.ts'
import { copySubstring, FAILED_STATES, type LogFile, type LogLine, type LogReport, type LogEntry } from './report.ts'
import { UnexplainedErrors } from './unexplained.ts'
import type { StepPattern } from './patterns/pattern.ts'
import { type SharedState, StepReader } from './stepReader.ts'
import { CauseReader } from './causeReader.ts'
import { TaskTable } from './taskTable.ts'
import { diagnose } from './diagnosis.ts'

/** A stored line is cut to this length, unless it matches a cause or an error pattern. */
const MAX_STORED_LENGTH = 1200

export class LogCollector {
  private readonly files: LogFile[] = []
  private readonly shared: SharedState = { tasks: new TaskTable(), findings: new Findings(), steps: {} }
  private readonly errors = new UnexplainedErrors()

  /** Begins a file. End it before adding the next one. */
  addFile(name: string): LogFileReader {
    const reader = new LogFileReader(name, this.files.length, this.shared, this.errors)
    this.files.push(reader.file)
    return reader
  }

  report(): LogReport {
    const { tasks: table, findings, steps } = this.shared
    const tasks = [...table.byId.values()]
    const diagnosis = diagnose(findings, tasks, steps)
    return { files: this.files, tasks, steps, hasMoreTasks: table.hasOverflowed, ...diagnosis, ...this.errors.report() }
  }
}

/** Reads the text of one file, piece by piece. */
class LogFileReader {
  readonly file: LogFile
  private readonly fileIndex: number
  private readonly errors: UnexplainedErrors
  private readonly stepReader: StepReader
  private readonly causeReader: CauseReader
  /** The last entry with a message. It is overwritten, because an object for each line would slow down reading. */
  private readonly previous = { text: '', lineNumber: 0 }
  private readonly entryReader = new EntryReader((text, lineNumber, lineCount) => {
    if (this.readEntry(text, lineNumber)) this.file.understood += lineCount
    if (lineCount === 0 || text.startsWith('Usage: ')) return
    this.previous.text = text
    this.previous.lineNumber = lineNumber
  })

  constructor(name: string, fileIndex: number, shared: SharedState, errors: UnexplainedErrors) {
    this.file = { name, lines: 0, understood: 0, programs: [], isLog: false }
    this.fileIndex = fileIndex
    this.errors = errors
    this.stepReader = new StepReader(shared)
    this.causeReader = new CauseReader(shared, this.stepReader)
  }

  write(chunk: string): void {
    if (this.entryReader.linesRead === 0) this.file.isLog ||= looksLikeLog(chunk)
    this.entryReader.write(chunk)
  }

  end(lastChunk = ''): void {
    this.write(lastChunk)
    this.entryReader.end()
    this.causeReader.endDecline()
    this.stepReader.end()
    this.file.lines = this.entryReader.linesRead - this.entryReader.blankLinesRead
    this.file.isLog ||= this.file.understood > 0
  }

  /** Reads an entry (a log message of one or more lines). Returns whether its lines count as `understood`. */
  private readEntry(text: string, lineNumber: number): boolean {
    const matches = matchLine(text)
    // Marathon prints a decline over several lines, so an unmatched line may continue one, and a matched line ends it.
    if (!matches) return this.causeReader.continueDecline(text)
    this.causeReader.endDecline()

    if (matches.cause?.pattern.followsReason) return this.readDockerRefusal(matches.cause, text, lineNumber)

    const entry = createEntry(this.fileIndex, lineNumber, text, matches)
    const { step: stepMatch, error: errorMatch } = matches
    const causeMatch = relevantCauseMatch(matches)
    const isHarmlessError = errorMatch?.groups['harmless'] !== undefined // Healthy clusters log such errors too.
    const isErrorExpected = isHarmlessError || causeMatch || (stepMatch && mayBeLoggedAsError(stepMatch))
    if (errorMatch && !isErrorExpected) this.errors.add(entry, errorMatch.index)

    const isStepOrCause = Boolean(stepMatch || causeMatch)
    if (isStepOrCause) this.readStepOrCause(entry, stepMatch, causeMatch)
    return isStepOrCause || isHarmlessError
  }

  /** Reads Docker's hint "See 'docker run --help'". The finding quotes the reason, "docker: …", which precedes it. */
  private readDockerRefusal(hint: NonNullable<LineMatches['cause']>, text: string, lineNumber: number): boolean {
    const isJoined = text.includes('docker: ') || this.previous.text === ''
    const reason = isJoined ? { text, lineNumber } : this.previous
    const earlier = isJoined ? null : matchLine(reason.text)
    if (earlier?.cause) return true // It has its own finding, such as a failed pull.
    if (!isJoined && !earlier?.step) this.file.understood += 1
    const match = { ...hint, index: Math.max(0, reason.text.indexOf('docker: ')) }
    const entry = createEntry(this.fileIndex, reason.lineNumber, reason.text, { step: null, cause: match, error: null })
    this.causeReader.read({ match, entry, tasks: [], state: undefined })
    return true
  }

  private readStepOrCause(entry: LogEntry, stepMatch: LineMatches['step'], causeMatch: LineMatches['cause']): void {
    const program = stepMatch?.pattern.program ?? causeMatch?.pattern.program
    if (program && !this.file.programs.includes(program)) this.file.programs.push(program)

    const groups = stepMatch ? capturedGroups(stepMatch, entry.text) : {}
    const tasks = stepMatch ? this.stepReader.read(stepMatch.pattern, groups, entry) : []
    const { state, message = '' } = groups
    if (causeMatch) this.causeReader.read({ match: causeMatch, entry, tasks, state })
    else if (state !== undefined && FAILED_STATES.has(state))
      for (const task of tasks) this.causeReader.readFailedStatus(task, state, message, entry)
  }
}

/**
 * `text` is a slice of a large chunk of the file, and storing it would keep that chunk in memory. A reader that wants
 * to store the entry therefore calls `toLine`, which makes a copy on first use.
 */
function createEntry(file: number, line: number, text: string, { cause, error }: LineMatches): LogEntry {
  const maxLength = cause || error ? text.length : MAX_STORED_LENGTH
  let copy: LogLine | undefined
  return { file, text, toLine: () => (copy ??= { file, line, text: copySubstring(text.slice(0, maxLength)) }) }
}

/** What a step pattern has captured. A Marathon event is JSON with keys in any order, so these are read one by one. */
function capturedGroups({ pattern, groups }: LineMatch<StepPattern>, text: string): LineMatch['groups'] {
  if (pattern.program !== 'events' || groups['state'] === undefined) return groups
  const jsonString = (key: string) => new RegExp(`"${key}": ?"((?:[^"\\\\]|\\\\.)*)`).exec(text)?.[1]
  return { state: groups['state'], task: jsonString('taskId'), message: jsonString('message') }
}

/** `task-failed` matches any mention of a failed state, so it does not count if a step pattern has parsed the line. */
function relevantCauseMatch({ step, cause }: LineMatches): LineMatches['cause'] {
  return step && cause?.pattern.cause === 'task-failed' ? null : cause
}

/** Whether it is no surprise that a line of normal operation is logged as an error or a warning. */
function mayBeLoggedAsError({ pattern, groups }: LineMatch<StepPattern>): boolean {
  const isStatusUpdate = groups['state'] !== undefined
  const confirmsEarlierProblem = pattern.kind === 'confirmation'
  return isStatusUpdate || confirmsEarlierProblem || pattern.kind === 'schedulerDisconnected'
}
