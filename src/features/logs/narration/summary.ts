/**
 * Summarizes the analysis of a real cluster's logs: how much was read, and which errors no known pattern explains.
 * `say` returns the translated text for a key. A cause is proven if a line of the report's `evidence` states it.
 */
import type { ReadLogsResult } from '#features/logs/model/readLogs.ts'
import { isProven, type LogReport, MAX_TASKS, type UnexplainedError } from '#features/logs/model/report.ts'
import { describeLogFinding, formatLogLocation, type SayLogs } from './cases.ts'
import { quoteLogLine } from '#features/logs/facts/quotes.ts'

/** Maximum number of names in a list of files or app definitions. */
const MAX_NAMED = 5
/** Maximum number of kinds of unexplained errors that are quoted. */
const MAX_QUOTED = 10

function quoteWithPlace(say: SayLogs, report: LogReport, error: UnexplainedError): string {
  return say('quote', { place: formatLogLocation(say, report, error.line), quote: quoteLogLine(error) })
}

/** Side notes: problems from which the cluster recovered and, if no cause is proven, the last unexplained warning. */
export function logSideNotes(say: SayLogs, report: LogReport): readonly string[] {
  const { ended: pastProblems, warning, evidence } = report
  const recoveries = pastProblems.map((finding) =>
    say('ended', { trouble: describeLogFinding(say, finding), place: formatLogLocation(say, report, finding.line) }),
  )
  if (!warning || evidence.some(isProven)) return recoveries
  return [...recoveries, say('warnings', { count: warning.count, quote: quoteWithPlace(say, report, warning) })]
}

/** Says where the input contains JSON or YAML definitions, as a forum post with log lines may. */
export function describePostedDocuments(say: SayLogs, { posted }: ReadLogsResult): readonly string[] {
  return posted
    .slice(0, MAX_NAMED)
    .map(({ file, id, line }) => say('posted', { place: say('place', { file, line: String(line) }), id }))
}

/** How many lines were understood, and which parts of the input were left out. */
export function readingSummary(say: SayLogs, result: ReadLogsResult): readonly string[] {
  const { report, skipped } = result
  const { files, hasMoreTasks } = report
  const sum = (key: 'lines' | 'understood'): number => files.reduce((all, file) => all + file[key], 0)
  const nonLogs = files.filter(({ isLog }) => !isLog).map(({ name }) => name)
  const nonLogList =
    nonLogs.slice(0, MAX_NAMED).join(', ') + (nonLogs.length > MAX_NAMED ? ` (+${nonLogs.length - MAX_NAMED})` : '')
  return [
    say('understood', { understood: sum('understood'), lines: sum('lines') }),
    ...describePostedDocuments(say, result),
    ...(nonLogs.length > 0 ? [say('notLog', { name: nonLogList })] : []),
    ...(skipped > 0 ? [say('skipped', { count: skipped })] : []),
    ...(hasMoreTasks ? [say('moreTasks', { count: MAX_TASKS })] : []),
  ]
}

export interface UnexplainedSummary {
  readonly headline: string
  /** One for each kind of error (lines with the same wording); fatal ones first. */
  readonly quotes: readonly string[]
  /** Whether these errors are shown before everything else, because no cause is proven. */
  readonly isFirst: boolean
}

export function unexplainedSummary(say: SayLogs, report: LogReport): UnexplainedSummary | null {
  const { unexplained: errorKinds, unexplainedLines: lineCount, evidence } = report
  if (errorKinds.length === 0) return null
  const shown = errorKinds.toSorted((a, b) => Number(b.isFatal) - Number(a.isFatal)).slice(0, MAX_QUOTED)
  const quotes = shown.map((error) => {
    const quote = quoteWithPlace(say, report, error)
    return error.count > 1 ? say('unexplained.times', { quote, count: error.count }) : quote
  })
  const unquotedLineCount = lineCount - shown.reduce((sum, { count }) => sum + count, 0)
  return {
    headline: say('unexplained', { count: lineCount }),
    quotes: unquotedLineCount > 0 ? [...quotes, say('unexplained.more', { count: unquotedLineCount })] : quotes,
    isFirst: !evidence.some(isProven),
  }
}
