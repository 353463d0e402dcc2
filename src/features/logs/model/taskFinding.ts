/**
 * Chooses the one finding that a task keeps when several log lines explain its failure. A finding is a cause, such as
 * `out-of-memory`, with the line that shows it.
 */
import { CAUSES, type LogCause, STEP, byPriority } from './causes.ts'
import { explainsDockerExit } from './patterns/advice.ts'
import { type Finding, isTerminal, type LoggedTask } from './report.ts'

export function keepBetterFinding(task: LoggedTask, finding: Finding): void {
  if (isBetterExplanation(finding, task)) task.finding = finding
}

/** Whether the agent failed to start the container or the executor. */
export const isStartFailure = ({ cause }: Finding): boolean => CAUSES[cause].step === STEP.taskToExecutor

/** Whether a later finding should replace the one that the task has. */
function isBetterExplanation(later: Finding, { finding: known, updates }: LoggedTask): boolean {
  // If another line has already reported the task's end, the executor's exit is only a consequence.
  const hasEnded = updates.some(({ state, firstLine }) => isTerminal(state) && firstLine !== later.line)
  if (later.cause === 'executor-exited' && hasEnded) return false
  if (!known || explainsDockerExit(later, known)) return true
  // Any other start failure explains the executor's exit, whichever of the two was logged first.
  if (later.cause !== known.cause && isStartFailure(later) && isStartFailure(known)) {
    if (later.cause === 'executor-exited') return false
    if (known.cause === 'executor-exited') return true
  }
  // A timeout aborts the launch, so a pull or fetch that then fails in the same log is only a consequence.
  const isAborted = !known.isGuess && (known.cause === 'executor-timeout' || known.cause === 'staging-timeout')
  if (isAborted && known.line.file === later.line.file && isStartFailure(later)) return false
  // The command exited by itself, so the task was not killed for its failed health check.
  if (known.cause === 'health-check-failed' && later.cause === 'command-failed') return true
  return byPriority(later, known) < 0
}

/** Whether a failed status says more than the finding that its task has. */
export function statusImprovesFinding({ finding, isKilled }: LoggedTask, hasMessage: boolean): boolean {
  if (!finding || finding.cause === 'update-unacknowledged') return true // A resent update explains no failure.
  const isHarmlessCheck = finding.cause === 'health-check-failed' && !isKilled
  return hasMessage && (finding.cause === 'reason-not-logged' || isHarmlessCheck)
}

/** The cause for a failed status whose message matches no pattern. */
export function causeOfFailedState(state: string, hasMessage: boolean): LogCause {
  if (state === 'TASK_ERROR') return 'invalid-task'
  if (state === 'TASK_UNREACHABLE' || state === 'TASK_GONE_BY_OPERATOR') return 'agent-lost'
  if (!hasMessage) return 'reason-not-logged'
  return /LOST|DROPPED|GONE/.test(state) ? 'task-lost' : 'task-failed'
}
