/**
 * Stores the findings that belong to no known task while logs are read. A finding is a cause, such as `agent-lost`, with
 * the log line that shows it. It is a guess if its line only suggests the cause; some guesses need `minLines` such lines.
 */
import { getOrAdd } from '#base/collections.ts'
import { CAUSES, type LogCause, byPriority } from './causes.ts'
import type { Finding, LoggedTask, LogLine } from './report.ts'

/** Number of unattributed findings that are kept for each cause: one for each app or subject. */
const MAX_UNATTRIBUTED = 50
/** An unattributed finding explains a failure that follows within so many lines. */
const NEAR_LINES = 40
/** Marathon names the app within so many lines after its reason for declining. */
const SAME_OFFER_LINES = 5

export interface Unattributed {
  readonly finding: Finding
  /** The task, agent or framework that its line names. */
  readonly subject: string | null
  /** Number of further matching lines after which the guess is reported. */
  linesNeeded: number
  /** Whether the finding stays even if a later line shows recovery. */
  isFinal: boolean
}

function followsWithin(maxLines: number, earlier: LogLine, later: LogLine): boolean {
  return earlier.file === later.file && later.line - earlier.line <= maxLines
}

export class UnattributedFindings {
  /** By cause, then by app and subject. */
  private readonly byCause = new Map<LogCause, Map<string, Unattributed>>()
  /** For each cause that can fail a task, its latest unattributed finding. */
  private readonly latestTaskFailures = new Map<LogCause, Unattributed>()
  /** The last reason for declining that named no app. */
  private declineWithoutApp: Finding | null = null

  add(given: Finding, subject: string | null, minLines = 1): void {
    const finding = CAUSES[given.cause].isDecline ? this.mergeDeclineLines(given) : given
    const { cause, line } = finding
    // A command that exits by itself also explains the failed health checks in the same log.
    if (cause === 'command-failed') this.remove('health-check-failed', (other) => other.finding.line.file === line.file)
    const entry = { finding, subject, linesNeeded: minLines - 1, isFinal: finding.isFinal === true }
    this.storeOrCount(entry)
    if (CAUSES[cause].failsTask) this.latestTaskFailures.set(cause, entry)
  }

  /** Stores the first of equal findings. A repetition counts as one more line, and its pattern may need fewer. */
  private storeOrCount(entry: Unattributed): void {
    const { cause, app, isGuess } = entry.finding
    const entries = getOrAdd(this.byCause, cause, () => new Map())
    const key = `${app} ${isGuess} ${entry.subject}`
    const first = entries.get(key)
    if (first) {
      first.linesNeeded = Math.min(first.linesNeeded - 1, entry.linesNeeded)
      first.isFinal ||= entry.isFinal
    } else if (entries.size < MAX_UNATTRIBUTED) entries.set(key, entry)
  }

  /**
   * Marathon logs a declined offer in two lines: first the reason without the app, then the app without a reason (a
   * guess). At the second line, this removes the first line's finding and returns it with the app.
   */
  private mergeDeclineLines(finding: Finding): Finding {
    const reason = this.declineWithoutApp
    this.declineWithoutApp = finding.app === null ? finding : null
    const isSecondLine = reason && finding.isGuess && followsWithin(SAME_OFFER_LINES, reason.line, finding.line)
    if (!isSecondLine) return finding
    this.remove(reason.cause, (entry) => entry.finding === reason)
    return { ...reason, app: finding.app }
  }

  /** The best-ranked finding shortly before a line. It is only a guess for the task unless it names that task. */
  bestFindingBefore(line: LogLine, task: LoggedTask): Finding | null {
    const [best] = [...this.latestTaskFailures.values()]
      .filter(({ finding }) => followsWithin(NEAR_LINES, finding.line, line))
      .filter(({ finding }) => finding.app === null || finding.app === task.app)
      .sort((a, b) => byPriority(a.finding, b.finding))
    return best ? { ...best.finding, isGuess: best.finding.isGuess || best.subject !== task.id } : null
  }

  /** Counts one confirming line towards the `minLines` of the pending guesses with these causes. */
  confirm(causes: readonly LogCause[]): void {
    for (const cause of causes) for (const entry of this.ofCause(cause)) entry.linesNeeded -= 1
  }

  /** Removes the unattributed findings of a cause that pass the test, and returns them. */
  remove(cause: LogCause, test: (entry: Unattributed) => boolean): readonly Finding[] {
    const entries = this.byCause.get(cause)
    if (!entries) return []
    const removed: Finding[] = []
    for (const [key, entry] of entries) {
      if (!test(entry)) continue
      entries.delete(key)
      removed.push(entry.finding)
    }
    if (entries.size === 0) this.byCause.delete(cause)
    return removed
  }

  ofCause(cause: LogCause): Iterable<Unattributed> {
    return this.byCause.get(cause)?.values() ?? []
  }

  /** The unattributed findings that have had enough lines to be reported. */
  confirmed(): readonly Unattributed[] {
    const entries = [...this.byCause.keys()].flatMap((cause) => [...this.ofCause(cause)])
    return entries.filter(({ linesNeeded }) => linesNeeded <= 0)
  }
}
