/**
 * Part of the diagnosis of real Mesos and Marathon logs: removes a problem when a later line shows that it is over.
 *
 * The line "Agent S1 disconnected" gives a *finding* with the cause `agent-lost` and the *subject* `S1`. The later line
 * "Re-registered agent S1" is a *recovery*, which resolves that finding. A finding that `isFinal` outlasts recoveries,
 * as when a failed health check has already led to a kill.
 *
 * A finding about a known task is stored in `task.finding`. All others are stored in `unattributed`.
 */
import { causesEndedBy, type Recovery } from './patterns/recoveries.ts'
import { CAUSES, LOG_CAUSES, type LogCause } from './causes.ts'
import { type Finding, isTerminal, type LoggedTask, uuidOfMarathonId } from './report.ts'
import { keepBetterFinding } from './taskFinding.ts'
import { type Unattributed, UnattributedFindings } from './unattributed.ts'

const TASK_FAILURES = LOG_CAUSES.filter((cause) => CAUSES[cause].failsTask)

/** A line that shows findings to be over. */
interface RecoveryLine {
  /** Index of the log file. */
  readonly file: number
  /** The text that must mention a finding's subject to resolve it. Null if the recovery holds for all subjects. */
  readonly text: string | null
}

/** Everything up to `/v2/apps`, `/v2/pods` or the like, without the slash that begins the app's id. */
const API_PREFIX = /^.*?\/v2\/\w+\/*(?=\/)/

/** The paths in a line, without the parts that Marathon's API adds: `/v2/apps/shop/restart` gives `/shop`. */
function appIdsIn(text: string): readonly string[] {
  const paths = text.match(/\/[\w./-]*\w/g) ?? []
  return paths.map((path) => path.replace(API_PREFIX, '').replace(/\/restart$/, ''))
}

/**
 * Whether a text contains the whole id `subject`: "S10" does not mention `S1`. Marathon's ids are compared by their
 * UUID alone, so that a line about an instance also mentions its task.
 */
function mentions(text: string, subject: string): boolean {
  const isAppId = subject.startsWith('/')
  if (isAppId) return appIdsIn(text).includes(subject)
  const id = uuidOfMarathonId(subject) ?? subject
  for (let at = text.indexOf(id); at >= 0; at = text.indexOf(id, at + 1)) {
    const isPartOfLongerId = /\w/.test(text.charAt(at + id.length))
    if (!isPartOfLongerId) return true
  }
  return false
}

function canResolveForTask(recovery: Recovery, file: number, { finding, isKilled }: LoggedTask): boolean {
  if (finding?.isFinal) return false
  if (recovery === 'taskEnded') return true // The end of a task comes after all of its findings, in any log.
  if (recovery === 'taskHealthy' && isKilled) return false // A passed check does not stop a kill that has begun.
  return finding?.line.file === file
}

export class Findings {
  /** Problems that are over, for the report: the first of each cause. Findings that were mere guesses are left out. */
  readonly resolved = new Map<LogCause, Finding>()
  readonly unattributed = new UnattributedFindings()

  /**
   * Removes the findings that a recovery resolves, from `unattributed` and from the `tasks` that its line is about.
   * As a rule it resolves only findings of its own file, because another log may be newer, or of another host.
   */
  applyRecovery(recovery: Recovery, { file, text }: RecoveryLine, tasks: readonly LoggedTask[]): void {
    const isResolved = ({ finding, subject, isFinal }: Unattributed): boolean =>
      !isFinal && finding.line.file === file && (subject === null || text === null || mentions(text, subject))
    for (const cause of causesEndedBy(recovery)) {
      for (const task of tasks) {
        if (task.finding?.cause !== cause || !canResolveForTask(recovery, file, task)) continue
        this.recordResolved(task.finding)
        task.finding = null
      }
      for (const finding of this.unattributed.remove(cause, isResolved)) this.recordResolved(finding)
    }
  }

  /**
   * Handles the line in which Marathon skips the kill of an unhealthy task because the task is unreachable. The failed
   * health check is then no longer final, since the task lives on and may pass a later check.
   */
  noteKillSkipped(text: string, tasks: readonly LoggedTask[]): void {
    for (const entry of this.unattributed.ofCause('health-check-failed'))
      if (entry.subject !== null && mentions(text, entry.subject)) entry.isFinal = false
    for (const task of tasks) {
      task.isKilled = false
      if (task.finding?.cause === 'health-check-failed') task.finding = { ...task.finding, isFinal: false }
    }
  }

  private recordResolved(finding: Finding): void {
    if (!finding.isGuess && !this.resolved.has(finding.cause)) this.resolved.set(finding.cause, finding)
  }

  /** Gives a new task the earlier findings about its id. Its command executor has that id too, and may appear first. */
  attachEarlierFindings(task: LoggedTask): void {
    for (const cause of TASK_FAILURES)
      for (const finding of this.unattributed.remove(cause, ({ subject }) => subject === task.id))
        keepBetterFinding(task, finding)
  }

  /**
   * Drops an app's findings in all logs, such as its declined offers once it has a task. They are not kept in
   * `resolved`. If `app` or the finding's app is unknown (null), we assume that they are the same.
   */
  resolveForApp(recovery: Recovery, app: string | null): void {
    for (const cause of causesEndedBy(recovery))
      this.unattributed.remove(cause, ({ finding }) => app === null || finding.app === null || finding.app === app)
  }

  /** Applies the recoveries that a status update shows. */
  noteTaskState(task: LoggedTask, state: string, { file, isHealthy }: { file: number; isHealthy: boolean }): void {
    const line = { file, text: task.id }
    if (isTerminal(state)) this.applyRecovery('taskEnded', line, [task])
    if (state !== 'TASK_RUNNING') return
    this.resolveForApp('taskRunning', task.app)
    // A task with a finding that runs and has never ended has come back, for example from an agent that was lost.
    if (task.finding && !task.updates.some((update) => isTerminal(update.state)))
      this.applyRecovery('taskBack', line, [task])
    if (isHealthy) this.applyRecovery('taskHealthy', line, [task])
  }
}
