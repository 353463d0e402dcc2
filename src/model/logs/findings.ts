/**
 * Stores the problems ("troubles") that `LogCollector` finds, drops those that are over, and picks the main cause.
 *
 * - A finding is a cause, such as `agent-lost`, with the log line that shows it. Each task keeps its best finding.
 * - A finding is unattributed if it belongs to no known task. Its subject is the id that its line names.
 * - A guess is a finding that its line only suggests. Some are reported only after `minLines` such lines.
 * - A recovery is a later line that ends a trouble: "Re-registered agent S1" ends "Agent S1 disconnected".
 */
import { causesEndedBy, type Recovery } from './patterns/recoveries.ts'
import {
  CAUSES,
  FAILED_STATES,
  type Finding,
  findingRank,
  isTerminal,
  LOG_CAUSES,
  type LogCause,
  type LoggedTask,
  type LogLine,
  type LogReport,
  MARATHON_ID,
  STEP,
  type StepLines,
} from './report.ts'

const MAX_EVIDENCE = 5
/** Troubles without a task that are kept for each cause: one for each app or subject. */
const MAX_UNATTRIBUTED = 50
/** A trouble without a task explains a failure that follows within so many lines. */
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

/** A cause is not reported if the logs also state one of its root causes, which are listed here. */
const CONSEQUENCE_OF: Partial<Record<LogCause, readonly LogCause[]>> = {
  'scheduler-gone': ['scheduler-not-registered'],
  'scheduler-disconnected': ['scheduler-not-registered', 'scheduler-gone', 'scheduler-refused', 'scheduler-exited'],
  'scheduler-exited': ['scheduler-refused'],
  'scheduler-not-registered': ['scheduler-refused', 'no-leader'],
  'agent-not-registered': ['agent-refused', 'agent-start-failed', 'no-leader'],
  'no-quorum': ['master-exited', 'no-leader'],
}

/** A trouble that belongs to no known task. */
interface Unattributed {
  readonly finding: Finding
  /** The task, agent or framework that its line names. */
  readonly subject: string | null
  /** Number of further matching lines after which the guess is reported. */
  linesNeeded: number
  /** Whether one of the trouble's lines matched a pattern with `isFinal`, so that no later line ends it. */
  isFinal: boolean
}

/** A line that shows troubles to be over. */
interface RecoveryLine {
  readonly file: number
  /** The line or id in which a trouble's subject must occur; null if the line ends the troubles of all subjects. */
  readonly text: string | null
}

const byRank = (a: Finding, b: Finding): number => findingRank(a) - findingRank(b)

const endedWithoutFailure = ({ updates }: LoggedTask): boolean =>
  updates.some(({ state }) => isTerminal(state) && !FAILED_STATES.has(state))

/** The paths in a line, without the parts that Marathon's API adds to the id of an app, pod or group. */
function appIdsIn(text: string): readonly string[] {
  return (text.match(/\/[\w./-]*\w/g) ?? []).map((path) => path.replace(/^.*?\/v2\/\w+\/*(?=\/)|\/restart$/g, ''))
}

/** Whether a text names a subject: agent `S1` is not `S10`, and Marathon's instance has the UUID of its task. */
function mentions(text: string, subject: string): boolean {
  if (subject.startsWith('/')) return appIdsIn(text).includes(subject)
  const id = MARATHON_ID.exec(subject)?.[2] ?? subject
  for (let at = text.indexOf(id); at >= 0; at = text.indexOf(id, at + 1))
    if (!/\w/.test(text.charAt(at + id.length))) return true
  return false
}

/** Whether the agent failed to start the container or the executor. */
const isStartFailure = ({ cause }: Finding): boolean => CAUSES[cause].step === STEP.taskToExecutor

/** Whether a task's trouble is better explained by a later line than by the known one. */
function isBetterExplanation(later: Finding, { finding: known, updates }: LoggedTask): boolean {
  // An executor ends after its task did; that is not why the task ended.
  const hasEnded = updates.some(({ state, first }) => isTerminal(state) && first !== later.line)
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
  return byRank(later, known) < 0
}

export class Findings {
  /** By cause, then by app and subject. */
  private readonly unattributed = new Map<LogCause, Map<string, Unattributed>>()
  /** The last line of each trouble without a task that can explain a failure. */
  private readonly latest = new Map<LogCause, Unattributed>()
  private readonly ended = new Map<LogCause, Finding>()
  /** The last reason for declining that named no app. */
  private declineWithoutApp: Finding | null = null

  addToTask(task: LoggedTask, finding: Finding): void {
    if (isBetterExplanation(finding, task)) task.finding = finding
  }

  addUnattributed(given: Finding, subject: string | null, minLines = 1): void {
    const finding = CAUSES[given.cause].isDecline ? this.withApp(given) : given
    const { cause, app, isGuess, line } = finding
    // A command that exits by itself also explains the failed health checks in the same log.
    if (cause === 'command-failed') this.drop('health-check-failed', (one) => one.finding.line.file === line.file)
    const all = this.unattributed.get(cause) ?? new Map<string, Unattributed>()
    this.unattributed.set(cause, all)
    const key = `${app} ${isGuess} ${subject}`
    const unattributed = { finding, subject, linesNeeded: minLines - 1, isFinal: finding.isFinal === true }
    const known = all.get(key)
    if (known)
      Object.assign(known, {
        linesNeeded: Math.min(known.linesNeeded - 1, unattributed.linesNeeded),
        isFinal: known.isFinal || unattributed.isFinal,
      })
    else if (all.size < MAX_UNATTRIBUTED) all.set(key, unattributed)
    if (CAUSES[cause].failsTask) this.latest.set(cause, unattributed)
  }

  /** Marathon gives its reason for declining an offer in one line, and names the app in the next. */
  private withApp(finding: Finding): Finding {
    const { declineWithoutApp } = this
    this.declineWithoutApp = finding.app === null ? finding : null
    const { file, line } = finding.line
    if (!finding.isGuess || declineWithoutApp?.line.file !== file) return finding
    if (line - declineWithoutApp.line.line > SAME_OFFER_LINES) return finding
    this.drop(declineWithoutApp.cause, (one) => one.finding === declineWithoutApp)
    return { ...declineWithoutApp, app: finding.app }
  }

  /** Records a failed status with no known cause. `offset`: where its message, or else its state, is in the line. */
  addFailure(task: LoggedTask, state: string, seen: { line: LogLine; offset: number; hasMessage: boolean }): void {
    const { line, offset, hasMessage } = seen
    const known = task.finding?.cause === 'update-unacknowledged' ? null : task.finding
    const isWeakExplanation =
      known?.cause === 'reason-not-logged' || (known?.cause === 'health-check-failed' && !task.isKilled)
    if (known && !(hasMessage && isWeakExplanation)) return
    const genericCause = /LOST|DROPPED|GONE/.test(state) ? 'task-lost' : 'task-failed'
    const cause = BY_STATE[state] ?? (hasMessage ? genericCause : 'reason-not-logged')
    // If the status gives no reason, blame the best-ranked trouble shortly before it in the same file.
    const [near] = [...this.latest.values()]
      .filter(({ finding }) => finding.line.file === line.file && line.line - finding.line.line <= NEAR_LINES)
      .filter(({ finding }) => finding.app === null || finding.app === task.app)
      .sort((a, b) => byRank(a.finding, b.finding))
    task.finding =
      cause === 'reason-not-logged' && near
        ? { ...near.finding, isGuess: near.finding.isGuess || near.subject !== task.id }
        : { cause, line, offset, app: task.app, isGuess: false }
  }

  /** Counts one confirming line towards the `minLines` of the pending guesses with these causes. */
  confirm(causes: readonly LogCause[]): void {
    for (const cause of causes)
      for (const unattributed of this.unattributed.get(cause)?.values() ?? []) unattributed.linesNeeded -= 1
  }

  private drop(cause: LogCause, isOver: (unattributed: Unattributed) => boolean): void {
    const all = this.unattributed.get(cause)
    if (!all) return
    for (const [key, unattributed] of all) if (isOver(unattributed)) all.delete(key)
    if (all.size === 0) this.unattributed.delete(cause)
  }

  /**
   * Removes the troubles that a recovery resolves. The line must be in the same log: another may be older, or of
   * another host. The exception is the end of a task, which comes after all of its troubles.
   */
  applyRecovery(recovery: Recovery, { file, text }: RecoveryLine, tasks: readonly LoggedTask[]): void {
    for (const cause of causesEndedBy(recovery)) {
      for (const task of tasks) {
        if (task.finding?.cause !== cause || task.finding.isFinal) continue
        if (task.finding.line.file !== file && recovery !== 'taskEnded') continue
        // A check that passes does not save a task whose kill has begun.
        if (recovery === 'taskHealthy' && task.isKilled) continue
        this.recordRecovered(task.finding)
        task.finding = null
      }
      if (!this.unattributed.has(cause)) continue
      this.drop(cause, ({ finding, subject, isFinal }) => {
        const isOver =
          !isFinal && finding.line.file === file && (subject === null || text === null || mentions(text, subject))
        if (isOver) this.recordRecovered(finding)
        return isOver
      })
    }
  }

  /** Marathon does not kill an unhealthy task while it is unreachable, so a later check can still end its trouble. */
  noteKillSkipped(text: string, tasks: readonly LoggedTask[]): void {
    for (const one of this.unattributed.get('health-check-failed')?.values() ?? [])
      if (one.subject !== null && mentions(text, one.subject)) one.isFinal = false
    for (const task of tasks) {
      task.isKilled = false
      if (task.finding?.cause === 'health-check-failed') task.finding = { ...task.finding, isFinal: false }
    }
  }

  private recordRecovered(finding: Finding): void {
    if (!finding.isGuess && !this.ended.has(finding.cause)) this.ended.set(finding.cause, finding)
  }

  /** A new task takes over the troubles of earlier lines that named only its executor. */
  attachEarlierFindings(task: LoggedTask): void {
    for (const cause of TASK_FAILURES)
      this.drop(cause, ({ finding, subject }) => {
        if (subject === task.id) this.addToTask(task, finding)
        return subject === task.id
      })
  }

  /** Drops the findings about declined or stale offers once the app has a new task. */
  noteAppLaunched(app: string | null): void {
    for (const cause of causesEndedBy('taskLaunched'))
      this.drop(cause, ({ finding }) => app === null || (finding.app ?? app) === app)
  }

  /** Drops the findings that a running task ends, such as its app's backoff or the loss of its agent. */
  noteTaskRunning(task: LoggedTask, file: number): void {
    for (const cause of causesEndedBy('taskRunning'))
      this.drop(cause, ({ finding }) => task.app === null || (finding.app ?? task.app) === task.app)
    if (task.finding && !task.updates.some(({ state }) => isTerminal(state)))
      this.applyRecovery('taskBack', { file, text: task.id }, [task])
  }

  /** Drops unconfirmed, outdated and secondary findings, and reports the best-ranked cause with its log lines. */
  conclude(
    tasks: readonly LoggedTask[],
    steps: StepLines,
  ): Pick<LogReport, 'findings' | 'cause' | 'evidence' | 'ended'> {
    for (const task of tasks)
      if (
        task.finding &&
        endedWithoutFailure(task) &&
        (canResultFromKill(task.finding) || isRepeatedKill(task.finding))
      )
        task.finding = null
    const taskFindings = tasks.flatMap(({ finding }) => finding ?? [])
    const confirmed = [...this.unattributed.values()]
      .flatMap((all) => [...all.values()])
      .filter(({ linesNeeded }) => linesNeeded <= 0)
    // Tasks in the logs disprove some troubles: they show a registration, or a normal end before a shutdown.
    const stillApplies = ({ finding: { cause }, subject }: Unattributed): boolean => {
      if (cause.endsWith('-not-registered')) return subject !== null || tasks.length === 0
      if (cause === 'no-agents') return steps[STEP.subscribe] !== undefined && tasks.length === 0
      // A line that has only a failed state adds nothing if another line gives the reason.
      if (cause === 'task-failed')
        return taskFindings.length === 0 && !confirmed.some(({ finding }) => explainsFailure(finding))
      if (cause === 'scheduler-gone' || cause === 'scheduler-disconnected' || cause === 'executor-exited')
        return tasks.length === 0 || !tasks.every(endedWithoutFailure)
      return true
    }
    const applicable = confirmed.filter(stillApplies).map(({ finding }) => finding)
    const unattributed = applicable
      .filter((one) => !applicable.some(({ cause }) => CONSEQUENCE_OF[one.cause]?.includes(cause)))
      .sort(byRank)
    const all = [...taskFindings, ...unattributed].sort(byRank)
    const cause = all[0]?.cause ?? null
    const lines = new Map(
      all.filter((one) => one.cause === cause).map((one) => [`${one.line.file} ${one.line.line}`, one]),
    )
    const causes = new Set(all.map((one) => one.cause))
    const ended = [...this.ended.values()].filter((one) => !causes.has(one.cause))
    return {
      findings: withoutRedundant(unattributed, taskFindings),
      cause,
      evidence: [...lines.values()].slice(0, MAX_EVIDENCE),
      ended,
    }
  }
}

const isRepeatedKill = ({ cause, isGuess }: Finding): boolean => cause === 'kill-unanswered' && isGuess

/** Whether a finding says why a task failed, or why the master rejected it. */
const explainsFailure = ({ cause }: Finding): boolean =>
  CAUSES[cause].failsTask || CAUSES[cause].step === STEP.taskToAgent

/** Whether a trouble is only the end of a process or of a launch, which a kill causes too. */
export function canResultFromKill({ cause, isGuess }: Pick<Finding, 'cause' | 'isGuess'>): boolean {
  if (cause === 'out-of-memory' || cause === 'executor-timeout') return isGuess
  return cause === 'command-failed' || cause === 'executor-exited'
}

/** Filters the troubles without a task: one that repeats an earlier trouble, or that of a task, is dropped. */
function withoutRedundant(unattributed: readonly Finding[], taskFindings: readonly Finding[]): readonly Finding[] {
  const shown = [...new Map(taskFindings.map((one) => [`${one.cause} ${one.app}`, one])).values()]
  const start = shown.length
  for (const one of unattributed) {
    const covers = (other: Finding): boolean => {
      if (one.app !== null && other.app !== null && one.app !== other.app) return false
      if (one.isGuess && CAUSES[one.cause].isDecline && CAUSES[other.cause].isDecline) return true
      return other.cause === one.cause || (one.cause === 'backoff' && !CAUSES[other.cause].isDecline)
    }
    if (!shown.some(covers)) shown.push(one)
  }
  return shown.slice(start)
}
