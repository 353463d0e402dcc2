/**
 * Stores findings while logs are read, and removes those that a later line resolves.
 *
 * - A finding is a cause, such as `agent-lost`, with the log line that shows it. Each task keeps its best finding.
 * - A finding is unattributed if it belongs to no known task. Its subject is the id that its line names.
 * - A guess is a finding that its line only suggests. Some are reported only after `minLines` such lines.
 * - A recovery is a later line that resolves a finding: "Re-registered agent S1" resolves "Agent S1 disconnected".
 */
import { getOrAdd } from '#base/collections.ts'
import { causesEndedBy, type Recovery } from './patterns/recoveries.ts'
import { CAUSES, LOG_CAUSES, type LogCause, STEP, byPriority } from './causes.ts'
import { type Finding, isTerminal, type LoggedTask, type LogLine, uuidOfMarathonId } from './report.ts'

/** Number of unattributed findings that are kept for each cause: one for each app or subject. */
const MAX_UNATTRIBUTED = 50
/** An unattributed finding explains a failure that follows within so many lines. */
const NEAR_LINES = 40
/** Marathon names the app within so many lines after its reason for declining. */
const SAME_OFFER_LINES = 5

const TASK_FAILURES = LOG_CAUSES.filter((cause) => CAUSES[cause].failsTask)

/** Causes that follow from a task's state, whatever the status message says. */
const BY_STATE: Readonly<Record<string, LogCause>> = {
  TASK_ERROR: 'invalid-task',
  TASK_UNREACHABLE: 'agent-lost',
  TASK_GONE_BY_OPERATOR: 'agent-lost',
}

export interface Unattributed {
  readonly finding: Finding
  /** The task, agent or framework that its line names. */
  readonly subject: string | null
  /** Number of further matching lines after which the guess is reported. */
  linesNeeded: number
  /** Whether one of the finding's lines matched a pattern with `isFinal`, so that no later line ends it. */
  isFinal: boolean
}

/** A line that shows findings to be over. */
interface RecoveryLine {
  readonly file: number
  /** The line or id in which a finding's subject must occur; null if the line ends the findings of all subjects. */
  readonly text: string | null
}

function followsWithin(maxLines: number, earlier: LogLine, later: LogLine): boolean {
  return earlier.file === later.file && later.line - earlier.line <= maxLines
}

/** The paths in a line, without the parts that Marathon's API adds: `/v2/apps/shop/restart` gives `/shop`. */
function appIdsIn(text: string): readonly string[] {
  return (text.match(/\/[\w./-]*\w/g) ?? []).map((path) => path.replace(/^.*?\/v2\/\w+\/*(?=\/)|\/restart$/g, ''))
}

/** Whether a text names a subject: agent `S1` is not `S10`, and Marathon's instance has the UUID of its task. */
function mentions(text: string, subject: string): boolean {
  if (subject.startsWith('/')) return appIdsIn(text).includes(subject)
  const id = uuidOfMarathonId(subject) ?? subject
  for (let at = text.indexOf(id); at >= 0; at = text.indexOf(id, at + 1))
    if (!/\w/.test(text.charAt(at + id.length))) return true
  return false
}

/** Whether the agent failed to start the container or the executor. */
const isStartFailure = ({ cause }: Finding): boolean => CAUSES[cause].step === STEP.taskToExecutor

/** Whether a later finding should replace the one that the task has. */
function isBetterExplanation(later: Finding, { finding: known, updates }: LoggedTask): boolean {
  // An executor ends after its task did; that is not why the task ended, unless the terminal update itself says so.
  const hasEnded = updates.some(({ state, firstLine }) => isTerminal(state) && firstLine !== later.line)
  if (later.cause === 'executor-exited' && hasEnded) return false
  if (!known) return true
  // A launch that fails or is aborted ends its executor too, whichever log comes first.
  const isOneAnExecutorExit = (later.cause === 'executor-exited') !== (known.cause === 'executor-exited')
  if (isOneAnExecutorExit && [later, known].every(isStartFailure)) return known.cause === 'executor-exited'
  // After a timeout the launch is aborted, so that its current step fails too.
  const isAborted = !known.isGuess && (known.cause === 'executor-timeout' || known.cause === 'staging-timeout')
  if (isAborted && known.line.file === later.line.file && isStartFailure(later)) return false
  // A task that ends without a kill did not end for its health check.
  if (known.cause === 'health-check-failed' && later.cause === 'command-failed') return true
  return byPriority(later, known) < 0
}

/** Whether a failed status says more than the finding that its task has. */
function isStatusMoreTelling({ finding, isKilled }: LoggedTask, hasMessage: boolean): boolean {
  // A resent update is no reason for a failure, and a failed health check is none unless it led to a kill.
  if (!finding || finding.cause === 'update-unacknowledged') return true
  return hasMessage && (finding.cause === 'reason-not-logged' || (finding.cause === 'health-check-failed' && !isKilled))
}

export class Findings {
  /** The first resolved finding of each cause, except for guesses. */
  readonly resolved = new Map<LogCause, Finding>()
  /** By cause, then by app and subject. */
  private readonly unattributed = new Map<LogCause, Map<string, Unattributed>>()
  /** For each cause that can fail a task, its latest unattributed finding. */
  private readonly latest = new Map<LogCause, Unattributed>()
  /** The last reason for declining that named no app. */
  private declineWithoutApp: Finding | null = null

  addToTask(task: LoggedTask, finding: Finding): void {
    if (isBetterExplanation(finding, task)) task.finding = finding
  }

  addUnattributed(given: Finding, subject: string | null, minLines = 1): void {
    const finding = CAUSES[given.cause].isDecline ? this.mergeDeclineLines(given) : given
    const { cause, app, isGuess, line } = finding
    // A command that exits by itself also explains the failed health checks in the same log.
    if (cause === 'command-failed') this.remove('health-check-failed', (one) => one.finding.line.file === line.file)
    const all = getOrAdd(this.unattributed, cause, () => new Map())
    const key = `${app} ${isGuess} ${subject}`
    const unattributed = { finding, subject, linesNeeded: minLines - 1, isFinal: finding.isFinal === true }
    const known = all.get(key)
    if (known) {
      // This line counts as one more, and its pattern may need fewer lines than the earlier ones.
      known.linesNeeded = Math.min(known.linesNeeded, minLines) - 1
      known.isFinal ||= unattributed.isFinal
    } else if (all.size < MAX_UNATTRIBUTED) all.set(key, unattributed)
    if (CAUSES[cause].failsTask) this.latest.set(cause, unattributed)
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
    this.remove(reason.cause, (one) => one.finding === reason)
    return { ...reason, app: finding.app }
  }

  /** Records a failed status with no known cause. `offset`: where its message, or else its state, is in the line. */
  addFailure(task: LoggedTask, state: string, seen: { line: LogLine; offset: number; hasMessage: boolean }): void {
    const { line, offset, hasMessage } = seen
    if (!isStatusMoreTelling(task, hasMessage)) return
    const genericCause = /LOST|DROPPED|GONE/.test(state) ? 'task-lost' : 'task-failed'
    const cause = BY_STATE[state] ?? (hasMessage ? genericCause : 'reason-not-logged')
    const nearby = cause === 'reason-not-logged' ? this.bestFindingBefore(line, task) : null
    task.finding = nearby ?? { cause, line, offset, app: task.app, isGuess: false }
  }

  /** The best-ranked finding shortly before a line. It is only a guess for the task unless it names that task. */
  private bestFindingBefore(line: LogLine, task: LoggedTask): Finding | null {
    const [best] = [...this.latest.values()]
      .filter(({ finding }) => followsWithin(NEAR_LINES, finding.line, line))
      .filter(({ finding }) => finding.app === null || finding.app === task.app)
      .sort((a, b) => byPriority(a.finding, b.finding))
    return best ? { ...best.finding, isGuess: best.finding.isGuess || best.subject !== task.id } : null
  }

  /** Counts one confirming line towards the `minLines` of the pending guesses with these causes. */
  confirm(causes: readonly LogCause[]): void {
    for (const cause of causes)
      for (const unattributed of this.unattributed.get(cause)?.values() ?? []) unattributed.linesNeeded -= 1
  }

  /** Removes the unattributed findings of a cause that pass the test, and returns them. */
  private remove(cause: LogCause, test: (unattributed: Unattributed) => boolean): readonly Finding[] {
    const all = this.unattributed.get(cause)
    if (!all) return []
    const removed: Finding[] = []
    for (const [key, unattributed] of all) {
      if (!test(unattributed)) continue
      all.delete(key)
      removed.push(unattributed.finding)
    }
    if (all.size === 0) this.unattributed.delete(cause)
    return removed
  }

  /**
   * Removes the findings that a recovery resolves. The line must be in the same log: another may be older, or of
   * another host. The exception is the end of a task, which comes after all of its findings.
   */
  applyRecovery(recovery: Recovery, { file, text }: RecoveryLine, tasks: readonly LoggedTask[]): void {
    for (const cause of causesEndedBy(recovery)) {
      for (const task of tasks) {
        if (task.finding?.cause !== cause || task.finding.isFinal) continue
        if (task.finding.line.file !== file && recovery !== 'taskEnded') continue
        // A check that passes does not save a task whose kill has begun.
        if (recovery === 'taskHealthy' && task.isKilled) continue
        this.recordResolved(task.finding)
        task.finding = null
      }
      if (!this.unattributed.has(cause)) continue
      const isResolved = ({ finding, subject, isFinal }: Unattributed): boolean =>
        !isFinal && finding.line.file === file && (subject === null || text === null || mentions(text, subject))
      for (const finding of this.remove(cause, isResolved)) this.recordResolved(finding)
    }
  }

  /** Marathon does not kill an unhealthy task while it is unreachable, so a later check can still end its finding. */
  noteKillSkipped(text: string, tasks: readonly LoggedTask[]): void {
    for (const one of this.unattributed.get('health-check-failed')?.values() ?? [])
      if (one.subject !== null && mentions(text, one.subject)) one.isFinal = false
    for (const task of tasks) {
      task.isKilled = false
      if (task.finding?.cause === 'health-check-failed') task.finding = { ...task.finding, isFinal: false }
    }
  }

  private recordResolved(finding: Finding): void {
    if (!finding.isGuess && !this.resolved.has(finding.cause)) this.resolved.set(finding.cause, finding)
  }

  /** A new task takes over the findings of earlier lines that named only its executor. */
  attachEarlierFindings(task: LoggedTask): void {
    for (const cause of TASK_FAILURES)
      for (const finding of this.remove(cause, ({ subject }) => subject === task.id)) this.addToTask(task, finding)
  }

  /** Removes an app's findings in all logs, such as its declined offers once it has a task. An unknown app matches any. */
  resolveForApp(recovery: Recovery, app: string | null): void {
    for (const cause of causesEndedBy(recovery))
      this.remove(cause, ({ finding }) => app === null || finding.app === null || finding.app === app)
  }

  /** Applies the recoveries that a status update shows. */
  noteTaskState(task: LoggedTask, state: string, { file, isHealthy }: { file: number; isHealthy: boolean }): void {
    const line = { file, text: task.id }
    if (isTerminal(state)) this.applyRecovery('taskEnded', line, [task])
    if (state !== 'TASK_RUNNING') return
    this.resolveForApp('taskRunning', task.app)
    if (task.finding && !task.updates.some((update) => isTerminal(update.state)))
      this.applyRecovery('taskBack', line, [task])
    if (isHealthy) this.applyRecovery('taskHealthy', line, [task])
  }

  /** The unattributed findings that have had enough lines to be reported. */
  confirmed(): readonly Unattributed[] {
    return [...this.unattributed.values()].flatMap((all) => [...all.values()]).filter((one) => one.linesNeeded <= 0)
  }
}
