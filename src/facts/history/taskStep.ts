/**
 * Derives the next step of a task. A step is one entry of a task's history. It has the state that the user sees, the
 * reason why the task stops or has ended, and the discrepancy, which says how the master's view differs from reality:
 *
 *     the master has the task as   the process is                       discrepancy
 *     staging, running, killing    alive, its agent down or cut off     cutOff
 *     staging, running, killing    dead, and the master has missed it   dead
 *     unreachable, lost            alive                                stillRunning
 *     unreachable                  dead                                 dead
 */
import { isEndStatus } from './records.ts'
import { deriveTaskEnd } from './taskEnd.ts'
import { mayReturn, type TaskKnowledge } from './taskKnowledge.ts'
import type { ComponentState, Discrepancy, RecordStamp, Task, TaskState, TaskStep } from './types.ts'

/** A task and its surroundings at the trace record that is being read. */
interface Situation extends RecordStamp {
  readonly task: Task
  /** What the trace has revealed so far; `status` is the master's view, and `process` is the reality. */
  readonly known: TaskKnowledge
  readonly agentStates: readonly ComponentState[]
  readonly isMasterDown: boolean
  readonly isPoweredOff: boolean
}

/** Returns the step to append to the task's history, or null if the last step still holds. */
export function nextTaskStep(situation: Situation): TaskStep | null {
  const { ordinal, atMs, task, known, agentStates } = situation
  const lastStep = task.steps.at(-1)
  const discrepancy = discrepancyOf(situation)
  if (isEndStatus(known.status)) {
    // The cause of an end is decided once; what happens to the agent afterwards must not change it.
    const isSameEnd = lastStep?.state === 'ended' && lastStep.end.status === known.status
    if (isSameEnd && lastStep.discrepancy === discrepancy) return null
    const end = isSameEnd ? lastStep.end : deriveTaskEnd(known, task.workload.kind, agentStates)
    return { ordinal, atMs, state: 'ended', discrepancy, end }
  }
  const isDrained = isStoppedByDrain(situation)
  const state = isDrained ? 'stopping' : liveStateOf(known)
  // The most specific reason wins: the recorded cause of a kill, then a drain, then a plain kill.
  let stopCause = known.killCause
  if (isDrained) stopCause ??= 'drain'
  if (known.isKillReceived) stopCause ??= 'killed'
  const isUnchanged =
    lastStep?.state === state && lastStep.discrepancy === discrepancy && lastStep.stopping === stopCause
  return isUnchanged ? null : { ordinal, atMs, state, discrepancy, stopping: stopCause }
}

function isAgentDownOrCutOff({ agentStates }: Situation): boolean {
  return agentStates.includes('down') || agentStates.includes('cutOff')
}

/** Whether the process has ended and its status update is held up, and not just on its way to the master. */
function hasMasterMissedExit(situation: Situation): boolean {
  const { process } = situation.known
  if (process.state !== 'dead') return false
  // The end of an outage does not inform the master; only the status update does.
  const wasMissedBefore = situation.task.steps.at(-1)?.discrepancy === 'dead'
  return (
    isAgentDownOrCutOff(situation) ||
    situation.isMasterDown ||
    process.wasAgentDown ||
    process.isUpdateOverdue ||
    wasMissedBefore
  )
}

function discrepancyOf(situation: Situation): Discrepancy | null {
  const { status, process } = situation.known
  // The ends of a host's processes are recorded one by one, but happen together.
  if (situation.isPoweredOff && process.state === 'alive')
    return status === 'TASK_UNREACHABLE' || !isEndStatus(status) ? 'dead' : null
  if (status === 'TASK_UNREACHABLE' && process.state === 'dead') return 'dead'
  if (status === 'TASK_UNREACHABLE' || isEndStatus(status))
    return process.state === 'alive' && mayReturn(situation.known) ? 'stillRunning' : null
  if (hasMasterMissedExit(situation)) return 'dead'
  return process.state === 'alive' && isAgentDownOrCutOff(situation) ? 'cutOff' : null
}

/** The state of a task that has not ended. `checks` has its health and readiness results, by who runs the checks. */
function liveStateOf({ status, checks, isKillReceived }: TaskKnowledge): TaskState {
  if (status === 'TASK_UNREACHABLE') return 'unreachable'
  if (status === 'TASK_KILLING' || isKillReceived) return 'stopping'
  if (status !== 'TASK_RUNNING') return 'launching'
  if (checks.executor === 'failed' || checks.scheduler === 'failed') return 'unhealthy'
  return checks.executor === 'pending' || checks.scheduler === 'pending' ? 'checking' : 'running'
}

function isStoppedByDrain({ task, known }: Situation): boolean {
  // The executor of a process of Tencent's BCS does not handle KILL. Source: docs/reference/bcs.md#executor.
  return known.isDrainBegun && known.status !== 'TASK_UNREACHABLE' && task.workload.kind !== 'process'
}
