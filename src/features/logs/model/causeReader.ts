/**
 * Turns the entries (messages) of one log file that state a cause of failure into findings. For example, "Memory limit
 * exceeded" becomes a `Finding` with the cause `out-of-memory`, the line, and the `offset` of those words in the line.
 * `isGuess` marks a cause that the line only suggests, and `context` is further text of the log that supports it.
 * A finding is stored with the tasks that the entry is about, or as `unattributed` if it is about no known task.
 *
 * `collector.ts` matches each entry against the patterns of causes, and passes the matches to `read`. It passes the
 * entries of normal operation to `StepReader`, which we ask what has happened earlier in the file.
 *
 * Substrings that are kept go through `copySubstring`, so that the rest of the file's text can be freed.
 */
import { canResultFromKill, CAUSES, STEP } from './causes.ts'
import type { LineMatch } from './matchLine.ts'
import { CONSTRAINT_LINE } from './quotedConstraints.ts'
import { quotesOffer, findOfferShortage } from './quotedOffer.ts'
import {
  copySubstring,
  FAILED_STATES,
  type Finding,
  type LoggedTask,
  MAX_ENTRY_LENGTH,
  type LogEntry,
  appOfMarathonId,
} from './report.ts'
import type { SharedState, StepReader } from './stepReader.ts'
import { causeOfFailedState, statusImprovesFinding, keepBetterFinding } from './taskFinding.ts'
import { idNamedBy } from './taskTable.ts'
import type { CausePattern } from './patterns/pattern.ts'

/** The master prints at most this many lines about a subscription and its first offers. */
const SUBSCRIPTION_LINES = 12
/**
 * Matches the rest of a status line if it gives no reason for the failure: nothing but the two optional stock phrases
 * comes before the `)` or `'` that closes the message, or before the line's end.
 */
const STATUS_WITHOUT_MESSAGE = /^(?:Reconciliation: Latest task state)?(?:, healthy: \w*)?(?:[)']|\s*$)/
/** A line of a printed protocol buffer, such as `resources {` or `name: "cpus"`, after any prefix. */
const OFFER_LINE = /(?:[{}]|(?:^|\s)[a-z_]+: (?:".*"|[\w.]+))\s*$/

/** A log entry that matches the pattern of a cause. */
interface CauseEntry {
  readonly match: LineMatch<CausePattern>
  readonly entry: LogEntry
  /** What `StepReader` found in the same entry, as in a status update: its tasks, and their state. Often nothing. */
  readonly tasks: readonly LoggedTask[]
  readonly state: string | undefined
}

/** Whether the finding's line says that Marathon is about to kill the task. */
function announcesKill({ cause, isFinal, line, offset }: Finding): boolean {
  const isLastAllowedHealthFailure = cause === 'health-check-failed' && isFinal === true
  const isLaunchOverdue = line.text.startsWith('Should kill', offset)
  return isLastAllowedHealthFailure || isLaunchOverdue
}

export class CauseReader {
  /** A decline whose details are still being read. */
  private pendingDecline: { readonly decline: CauseEntry; details: string } | null = null
  /** How often each pattern has matched for each task. */
  private readonly matchCounts = new Map<string, number>()
  /** By framework id: the line that gave a disconnected framework its failover timeout. */
  private readonly failoverLines = new Map<string, string>()
  /** The known tasks and the findings, which `StepReader` uses too. */
  private readonly shared: SharedState
  private readonly stepReader: StepReader

  constructor(shared: SharedState, stepReader: StepReader) {
    this.shared = shared
    this.stepReader = stepReader
  }

  /**
   * Adds the entry's finding. Some declines have to wait, because Marathon prints their details on the following
   * lines: the unmet constraints, or up to 0.9 the offer. `continueDecline` collects these lines, and `endDecline` then
   * adds the finding.
   */
  read(causeEntry: CauseEntry): void {
    const { match, entry } = causeEntry
    const { cause, endsReport } = match.pattern
    if (endsReport && this.shared.findings.unattributed.hasFailureBefore(cause, entry.toLine())) return
    const { failover, subject } = match.groups
    if (failover && subject) this.failoverLines.set(copySubstring(subject), entry.toLine().text)
    const detailsFollow =
      cause === 'constraint-unmet' || (cause === 'insufficient-resources' && quotesOffer(entry.text))
    if (detailsFollow) this.pendingDecline = { decline: causeEntry, details: entry.text }
    else this.addFinding(causeEntry)
  }

  /** Called for each line that matches no pattern. Returns whether it was collected as a detail of a decline. */
  continueDecline(text: string): boolean {
    const pending = this.pendingDecline
    if (!pending || pending.details.length >= MAX_ENTRY_LENGTH) return false
    const listsConstraints = pending.decline.match.pattern.cause === 'constraint-unmet'
    const isDetail = (listsConstraints ? CONSTRAINT_LINE : OFFER_LINE).test(text)
    if (isDetail) pending.details += `\n${text}`
    else if (listsConstraints && text.trim() !== '') this.endDecline()
    return isDetail
  }

  /** Called before each line that matches a pattern, and at the end of the file. */
  endDecline(): void {
    if (!this.pendingDecline) return
    const { decline, details } = this.pendingDecline
    this.pendingDecline = null
    // A decline without a reason only suggests a lack of resources. An offer with less than the app needs proves it.
    const isProven = decline.match.pattern.cause === 'constraint-unmet' || findOfferShortage(details) !== null
    if (isProven) this.addFinding(decline, { isGuess: false, context: copySubstring(details) })
    else this.addFinding(decline)
  }

  /** Called instead of `read` for a status update with a failed state, if its message matches no known cause. */
  readFailedStatus(task: LoggedTask, state: string, message: string, entry: LogEntry): void {
    const hasMessage = !STATUS_WITHOUT_MESSAGE.test(message)
    if (!statusImprovesFinding(task, hasMessage)) return
    const line = entry.toLine()
    const offset = hasMessage ? entry.text.lastIndexOf(message) : entry.text.indexOf(state)
    const cause = causeOfFailedState(state, hasMessage)
    // If the status gives no reason, a failure that was logged just before it, for no known task, may explain it.
    const { unattributed } = this.shared.findings
    const earlierFailure = cause === 'reason-not-logged' ? unattributed.bestFindingBefore(line, task) : null
    task.finding = earlierFailure ?? { cause, line, offset, app: task.app, isGuess: false }
  }

  private addFinding(causeEntry: CauseEntry, proof?: Pick<Finding, 'isGuess' | 'context'>): void {
    const { id, tasks } = this.findTasks(causeEntry)
    const app = tasks[0]?.app ?? appOfMarathonId(id ?? '')
    const finding = { ...this.createFinding(causeEntry, app), ...proof }
    if (canResultFromKill(finding) && this.isDeliberateEnd(causeEntry, tasks)) return
    // For speed, `StepReader` ignores acknowledgements until this flag tells it that an agent is waiting for one.
    if (finding.cause === 'update-unacknowledged') this.shared.hasResentUpdate = true
    if (tasks.length === 0) this.addUnattributed(finding, causeEntry, id)
    for (const task of tasks) this.addToTask(finding, causeEntry, task)
  }

  private createFinding({ match, entry }: CauseEntry, defaultApp: Finding['app']): Finding {
    const { pattern, groups } = match
    // The timeout explains a framework's removal, and a lost master explains why Marathon exits.
    const removed = groups['removed'] ?? ''
    const context = this.failoverLines.get(removed) ?? this.stepReader.disconnectedLine
    this.failoverLines.delete(removed)
    return {
      cause: pattern.cause,
      isGuess: pattern.isGuess === true,
      isFinal: pattern.isFinal === true, // A final finding stays even if a later line shows a recovery.
      app: groups['app'] ? copySubstring(groups['app']) : defaultApp,
      offset: match.index,
      line: entry.toLine(),
      ...(context && { context }),
    }
  }

  private addToTask(finding: Finding, { match }: CauseEntry, task: LoggedTask): void {
    // Healthy clusters also print some of the lines now and then. Their patterns must match `minLines` times.
    const { minLines = 1 } = match.pattern
    if (minLines === 1 || this.incrementMatchCount(match, task) >= minLines) keepBetterFinding(task, finding)
    task.isKilled ||= announcesKill(finding)
  }

  private incrementMatchCount({ rank: patternIndex }: LineMatch<CausePattern>, task: LoggedTask): number {
    const key = `${patternIndex} ${task.id}`
    const count = (this.matchCounts.get(key) ?? 0) + 1
    this.matchCounts.set(key, count)
    return count
  }

  /** Stores a finding under its subject, such as an agent, so that a later recovery of that subject can resolve it. */
  private addUnattributed(finding: Finding, { match }: CauseEntry, idInText: string | undefined): void {
    const { subject: fixedSubject, minLines } = match.pattern
    const subject = fixedSubject ?? match.groups['subject'] ?? idInText
    const reclassified = this.reclassifyEarlyDisconnect(finding)
    this.shared.findings.unattributed.add(reclassified, subject ? copySubstring(subject) : null, minLines)
  }

  /** The known tasks that an entry is about, and the id in its text by which they were looked up. */
  private findTasks({ match, entry, tasks }: CauseEntry): { id?: string; tasks: readonly LoggedTask[] } {
    const { cause } = match.pattern
    if (tasks.length > 0) return { tasks }
    // `task-failed` matches lines of unknown schedulers, in which we cannot tell what is an id.
    if (cause === 'task-failed') return { tasks: [] }
    const id = idNamedBy(entry.text, match.groups)
    if (id !== undefined) return { id, tasks: this.shared.tasks.resolve(id) }
    // A line that an executor logs without an id is about the task that it has started.
    return { tasks: CAUSES[cause].isInSandbox ? this.stepReader.sandboxTasks : [] }
  }

  /** A process that ends because someone asked for its kill has not failed. */
  private isDeliberateEnd({ entry, state }: CauseEntry, tasks: readonly LoggedTask[]): boolean {
    if (tasks.some((task) => task.isKilled) || entry.text.includes('TASK_KILLED')) return true
    if (state !== undefined) return !FAILED_STATES.has(state)
    // The entry is no status update. In an executor's log, it is harmless if a kill request came before it.
    return this.stepReader.isExecutorKilling && !entry.text.includes('TASK_FAILED')
  }

  /** A scheduler that is disconnected right after it subscribed, without any call, did not get the master's answer. */
  private reclassifyEarlyDisconnect(finding: Finding): Finding {
    // The latest log line of each of these calls. Its field `line` is the line number.
    const { [STEP.subscribe]: subscribe, [STEP.decline]: decline, [STEP.accept]: accept } = this.stepReader.recentSteps
    if (finding.cause !== 'scheduler-disconnected' || !subscribe) return finding
    const { line: disconnect } = finding
    const isRightAfter = disconnect.line - subscribe.line <= SUBSCRIPTION_LINES
    const hasCalledMaster = [decline, accept].some((call) => call && call.line > subscribe.line)
    return isRightAfter && !hasCalledMaster ? { ...finding, cause: 'scheduler-not-registered', isGuess: true } : finding
  }
}
