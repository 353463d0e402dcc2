/**
 * Part of the diagnosis of real Mesos and Marathon logs. A finding is a cause of failure, such as `agent-lost`, with
 * the log line that shows it. This file stores the unattributed findings: those whose line is about an agent or a
 * framework, or about a task that the logs have not introduced by then.
 *
 * A finding is a guess if its line only suggests the cause. Some lines are harmless unless they recur, so their finding
 * is reported only once `minLines` lines support it.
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
  /** Counts down with each supporting line. The finding is reported once this is 0 or less. */
  linesNeeded: number
  /** Whether the finding stays even if a later line shows recovery. Starts as `finding.isFinal`, but can change. */
  isFinal: boolean
}

function followsWithin(maxLines: number, earlier: LogLine, later: LogLine): boolean {
  return earlier.file === later.file && later.line - earlier.line <= maxLines
}

export class UnattributedFindings {
  /** The findings to report: by cause, then by app and subject. A guess is kept apart from a certain finding. */
  private readonly byCause = new Map<LogCause, Map<string, Unattributed>>()
  /**
   * The latest finding of each cause that can fail a task, for `bestFindingBefore`. That needs the line nearest to a
   * failure, whereas `byCause` keeps the first one. `minLines` and `remove` only decide what is reported on its own,
   * so they do not apply here.
   */
  private readonly latestTaskFailures = new Map<LogCause, Pick<Unattributed, 'finding' | 'subject'>>()
  /** The finding of the last line about a declined offer, if that line named no app. */
  private declineWithoutApp: Finding | null = null

  add(given: Finding, subject: string | null, minLines = 1): void {
    const finding = CAUSES[given.cause].isDecline ? this.mergeDeclineLines(given) : given
    const { cause, line } = finding
    // If the command has exited, failed health checks in the same log are only a symptom, so we do not report them.
    if (cause === 'command-failed') this.remove('health-check-failed', (other) => other.finding.line.file === line.file)
    const entry = { finding, subject, linesNeeded: minLines - 1, isFinal: finding.isFinal === true }
    this.storeOrCount(entry)
    if (CAUSES[cause].failsTask) this.latestTaskFailures.set(cause, { finding, subject })
  }

  /** Stores a new finding. If an equal one is stored already, the new line counts in support of that one. */
  private storeOrCount(entry: Unattributed): void {
    const { cause, app, isGuess } = entry.finding
    const entries = getOrAdd(this.byCause, cause, () => new Map())
    const key = `${app} ${isGuess} ${entry.subject}`
    const first = entries.get(key)
    if (first) {
      // The new line may be stronger evidence, with a lower `minLines` than the first.
      first.linesNeeded = Math.min(first.linesNeeded - 1, entry.linesNeeded)
      first.isFinal ||= entry.isFinal
      // The delay changes with each failure, and only the latest one is in force.
      if (cause === 'backoff') entries.set(key, { ...first, finding: entry.finding })
    } else if (entries.size < MAX_UNATTRIBUTED) entries.set(key, entry)
  }

  /**
   * Marathon logs a declined offer in two lines. "App ports are not available in the offer" has the reason but no app;
   * "No matching offer for /shop" has the app, but its cause is a guess. Given the second line, this removes the first
   * line's finding and returns it with the app filled in. Any other finding is returned unchanged.
   */
  private mergeDeclineLines(finding: Finding): Finding {
    const firstLineFinding = this.declineWithoutApp
    this.declineWithoutApp = finding.app === null ? finding : null
    const isSecondLine =
      firstLineFinding && finding.isGuess && followsWithin(SAME_OFFER_LINES, firstLineFinding.line, finding.line)
    if (!isSecondLine) return finding
    this.remove(firstLineFinding.cause, (entry) => entry.finding === firstLineFinding)
    return { ...firstLineFinding, app: finding.app }
  }

  /** Whether a line shortly before `line` has shown this cause for certain. */
  hasFailureBefore(cause: LogCause, line: LogLine): boolean {
    const latest = this.latestTaskFailures.get(cause)?.finding
    return latest !== undefined && !latest.isGuess && followsWithin(NEAR_LINES, latest.line, line)
  }

  /** Explains a task's failure at `line` by a finding shortly before. That is a guess unless it names the task. */
  bestFindingBefore(line: LogLine, task: LoggedTask): Finding | null {
    const [best] = [...this.latestTaskFailures.values()]
      .filter(({ finding }) => followsWithin(NEAR_LINES, finding.line, line))
      .filter(({ finding }) => finding.app === null || finding.app === task.app)
      .sort((a, b) => byPriority(a.finding, b.finding))
    return best ? { ...best.finding, isGuess: best.finding.isGuess || best.subject !== task.id } : null
  }

  /** Counts a line that is not a finding itself in support of all stored findings with these causes. */
  countSupportingLine(causes: readonly LogCause[]): void {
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
  reportable(): readonly Unattributed[] {
    const entries = [...this.byCause.keys()].flatMap((cause) => [...this.ofCause(cause)])
    return entries.filter(({ linesNeeded }) => linesNeeded <= 0)
  }
}
