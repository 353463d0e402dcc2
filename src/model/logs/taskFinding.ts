/**
 * Chooses the one finding that a task keeps when several log lines explain its failure. A finding is a cause, such as
 * `out-of-memory`, with the line that shows it.
 */
import { CAUSES, type LogCause, STEP, byPriority } from './causes.ts'
import { type Finding, isTerminal, type LoggedTask } from './report.ts'

export function keepBetterFinding(task: LoggedTask, finding: Finding): void {
  if (isBetterExplanation(finding, task)) task.finding = finding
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
export function isStatusMoreTelling({ finding, isKilled }: LoggedTask, hasMessage: boolean): boolean {
  // A resent update is no reason for a failure, and a failed health check is none unless it led to a kill.
  if (!finding || finding.cause === 'update-unacknowledged') return true
  return hasMessage && (finding.cause === 'reason-not-logged' || (finding.cause === 'health-check-failed' && !isKilled))
}

/** The cause for a failed status whose message matches no pattern. */
export function causeOfFailedState(state: string, hasMessage: boolean): LogCause {
  if (state === 'TASK_ERROR') return 'invalid-task'
  if (state === 'TASK_UNREACHABLE' || state === 'TASK_GONE_BY_OPERATOR') return 'agent-lost'
  if (!hasMessage) return 'reason-not-logged'
  return /LOST|DROPPED|GONE/.test(state) ? 'task-lost' : 'task-failed'
}
