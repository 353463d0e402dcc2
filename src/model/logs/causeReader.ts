/**
 * Reads the lines of one log file that state a cause of failure, such as "Memory limit exceeded". Each becomes a
 * `Finding`, which is stored with the tasks that the line is about, or as `unattributed` if it names no known task.
 *
 * The caller matches each entry (log message) against our patterns. It passes entries of normal operation to
 * `StepReader`, which gives us the context, and entries with a cause to `read`. Old versions of Marathon print a
 * declined offer over many lines, so unmatched lines go to `continueOffer`, and the next match calls `endOffer`.
 *
 * Substrings that are kept go through `copyOutOfChunk`, so that the rest of the file's text can be freed.
 */
import { canResultFromKill, CAUSES, STEP } from './causes.ts'
import type { LineMatch } from './matchLine.ts'
import { quotesOffer, findOfferShortage } from './quotedOffer.ts'
import {
  copyOutOfChunk,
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
/** A status message that says nothing: at most these two stock phrases, then a closing `)` or `'` or the line's end. */
const NO_MESSAGE = /^(?:Reconciliation: Latest task state)?(?:, healthy: \w*)?(?:[)']|\s*$)/
/** A line of a printed protocol buffer, such as `resources {` or `name: "cpus"`, after any prefix. */
const OFFER_LINE = /(?:[{}]|(?:^|\s)[a-z_]+: (?:".*"|[\w.]+))\s*$/

/** A log entry that matches the pattern of a cause. */
interface CauseEntry {
  readonly match: LineMatch<CausePattern>
  readonly entry: LogEntry
  /** If the entry is also a normal line, such as a status update: its tasks, and the state that it reports. */
  readonly tasks: readonly LoggedTask[]
  readonly state: string | undefined
}

/** Marathon kills a task after its last allowed health check failure, or if its launch is overdue ("Should kill"). */
function announcesKill({ cause, isFinal, line, offset }: Finding): boolean {
  return (cause === 'health-check-failed' && isFinal === true) || line.text.startsWith('Should kill', offset)
}

export class CauseReader {
  /** A decline whose offer is still being read. */
  private pendingDecline: { readonly decline: CauseEntry; offerText: string } | null = null
  /** Some patterns count only after `minLines` matches. These are the counts, by pattern index and task id. */
  private readonly matchCounts = new Map<string, number>()
  private readonly shared: SharedState
  private readonly stepReader: StepReader

  constructor(shared: SharedState, stepReader: StepReader) {
    this.shared = shared
    this.stepReader = stepReader
  }

  read(causeEntry: CauseEntry): void {
    const { match, entry } = causeEntry
    const offerFollows = match.pattern.cause === 'insufficient-resources' && quotesOffer(entry.text)
    if (offerFollows) this.pendingDecline = { decline: causeEntry, offerText: entry.text }
    else this.addFinding(causeEntry)
  }

  /** Reads a status update with a failed state, whose message matches no known cause. */
  readFailedStatus(task: LoggedTask, state: string, message: string, { text, toLine }: LogEntry): void {
    const hasMessage = !NO_MESSAGE.test(message)
    if (!statusImprovesFinding(task, hasMessage)) return
    const line = toLine()
    const offset = hasMessage ? text.lastIndexOf(message) : text.indexOf(state)
    const cause = causeOfFailedState(state, hasMessage)
    // If the status gives no reason, a failure that was logged just before it, for no known task, may explain it.
    const { unattributed } = this.shared.findings
    const earlierFailure = cause === 'reason-not-logged' ? unattributed.bestFindingBefore(line, task) : null
    task.finding = earlierFailure ?? { cause, line, offset, app: task.app, isGuess: false }
  }

  /** Collects a line of a declined offer. Returns false if the line belongs to none. */
  continueOffer(text: string): boolean {
    const pending = this.pendingDecline
    if (!pending || pending.offerText.length >= MAX_ENTRY_LENGTH || !OFFER_LINE.test(text)) return false
    pending.offerText += `\n${text}`
    return true
  }

  /** Reports the pending decline. If the offer's amounts show a shortage, the cause is no longer a guess. */
  endOffer(): void {
    if (!this.pendingDecline) return
    const { decline, offerText } = this.pendingDecline
    this.pendingDecline = null
    this.addFinding(decline, findOfferShortage(offerText) ? { isGuess: false, context: copyOutOfChunk(offerText) } : {})
  }

  private findingOf({ match, entry }: CauseEntry, defaultApp: Finding['app']): Finding {
    const { pattern, groups } = match
    const { disconnectedLine } = this.stepReader
    return {
      cause: pattern.cause,
      isGuess: pattern.isGuess === true,
      isFinal: pattern.isFinal === true,
      app: groups['app'] ? copyOutOfChunk(groups['app']) : defaultApp,
      offset: match.index,
      line: entry.toLine(),
      ...(disconnectedLine && { context: disconnectedLine }), // A lost master explains Marathon's later exit.
    }
  }

  /** Gives a finding to the entry's tasks. Without any, stores it under its subject, such as an agent. */
  private addFinding(causeEntry: CauseEntry, overrides?: Partial<Finding>): void {
    const { pattern, groups } = causeEntry.match
    const { id, tasks } = this.findTasks(causeEntry)
    const app = tasks[0]?.app ?? appOfMarathonId(id ?? '')
    const finding = { ...this.findingOf(causeEntry, app), ...overrides }
    if (canResultFromKill(finding) && this.isDeliberateEnd(causeEntry, tasks)) return
    // For speed, `StepReader` skips acknowledgements until this flag tells it that one is missing.
    this.shared.hasResentUpdate ||= pattern.cause === 'update-unacknowledged'
    for (const task of tasks) {
      if (this.countTowardsMinLines(causeEntry.match, task)) keepBetterFinding(task, finding)
      task.isKilled ||= announcesKill(finding)
    }
    if (tasks.length > 0) return
    const subject = pattern.subject ?? groups['subject'] ?? id
    const reclassified = this.reclassifyEarlyDisconnect(finding)
    this.shared.findings.unattributed.add(reclassified, subject ? copyOutOfChunk(subject) : null, pattern.minLines)
  }

  /** The known tasks that an entry is about, and the id in its text by which they were looked up. */
  private findTasks({ match, entry, tasks }: CauseEntry): { id?: string; tasks: readonly LoggedTask[] } {
    const { cause } = match.pattern
    // `task-failed` matches lines of unknown schedulers, in which we cannot tell what is an id.
    if (tasks.length > 0 || cause === 'task-failed') return { tasks }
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

  /** Counts a match of the pattern for this task, and returns whether the pattern's `minLines` is reached. */
  private countTowardsMinLines({ pattern, rank: patternIndex }: LineMatch<CausePattern>, { id }: LoggedTask): boolean {
    const { minLines = 1 } = pattern
    if (minLines === 1) return true
    const key = `${patternIndex} ${id}`
    const count = (this.matchCounts.get(key) ?? 0) + 1
    this.matchCounts.set(key, count)
    return count >= minLines
  }

  /** A scheduler that is disconnected right after it subscribed, without any call, did not get the master's answer. */
  private reclassifyEarlyDisconnect(finding: Finding): Finding {
    const { [STEP.subscribe]: subscribe, [STEP.decline]: decline, [STEP.accept]: accept } = this.stepReader.recentSteps
    if (finding.cause !== 'scheduler-disconnected' || !subscribe) return finding
    const { line: disconnect } = finding
    const isRightAfter = disconnect.line - subscribe.line <= SUBSCRIPTION_LINES
    const hasCalledMaster = [decline, accept].some((call) => call && call.line > subscribe.line)
    return isRightAfter && !hasCalledMaster ? { ...finding, cause: 'scheduler-not-registered', isGuess: true } : finding
  }
}
