/** Derives a task's step in the history: its state, why it ended, and whether the master's view is wrong. */
import { failureKind } from '#model/failureKind.ts'
import { isTerminal } from '#model/taskState.ts'
import type { CheckResult, EndNote } from '#model/trace/causes.ts'
import type { ComponentState, EndCause, TaskEnd, Discrepancy, TaskState, WorkloadKind } from './types.ts'

/** Everything that the trace has revealed about a task so far. `tasks.ts` collects it. */
export interface TaskKnowledge {
  /** Whether its process ended more than `IN_FLIGHT_MS` ago, so that the master should have heard of it. */
  isEndOverdue: boolean
  /** The master's last state and reason. */
  status: string
  reason: string | null
  /** Results of the checks by the executor and by the scheduler; `passed` if there is none. */
  executor: CheckResult
  scheduler: CheckResult
  /** The first reason for its kill. */
  kill: EndCause | null
  /** Whether the master has received a KILL for the task, or drains the task's agent. */
  isKillReceived: boolean
  /** Whether that kill came before its process had ended. */
  isKilledAlive: boolean
  /** Details of its end on the agent. */
  endNote: EndNote | null
  process: 'notStarted' | 'alive' | 'dead'
  /** Whether the executor ignored the kill of a drain, because it was still launching the pod's containers. */
  hasSurvivedDrain: boolean
  /** Whether its process ended while its agent was down, or with the reboot of its host. */
  diedUnattended: boolean
}

export function deriveTaskState({ status, executor, scheduler, isKillReceived }: TaskKnowledge): TaskState | 'ended' {
  if (isTerminal(status) || status === 'TASK_UNKNOWN') return 'ended'
  if (status === 'TASK_UNREACHABLE') return 'unreachable'
  if (status === 'TASK_KILLING' || isKillReceived) return 'stopping'
  if (status !== 'TASK_RUNNING') return 'launching'
  if (executor === 'failed' || scheduler === 'failed') return 'unhealthy'
  return executor === 'pending' || scheduler === 'pending' ? 'checking' : 'running'
}

/** The master's states of a task whose process may live on, and which may therefore return. */
export function mayReturn(status: string): boolean {
  return /^TASK_(?:UNREACHABLE|LOST|UNKNOWN|GONE_BY_OPERATOR)$/.test(status)
}

/** `isAgentAway`: the agent is down or cut off. `isUnheard`: the master is down, or has missed the end of the process. */
export function findDiscrepancy(
  { status, process }: TaskKnowledge,
  isAgentAway: boolean,
  isUnheard: boolean,
): Discrepancy | null {
  if (status !== 'TASK_RUNNING' && mayReturn(status)) {
    if (process === 'alive') return 'stillRunning'
    return process === 'dead' && status === 'TASK_UNREACHABLE' ? 'dead' : null
  }
  if (isTerminal(status)) return null
  if (process === 'dead' && (isAgentAway || isUnheard)) return 'dead'
  return isAgentAway && process === 'alive' ? 'cutOff' : null
}

function causeOf(task: TaskKnowledge, agent: readonly ComponentState[]): EndCause {
  const { status, reason, kill, isKillReceived, endNote } = task
  // BCS reports a process that it has stopped as finished or failed.
  const looksLikeOwnExit = status === 'TASK_FINISHED' || (status === 'TASK_FAILED' && !/LIMITATION/.test(reason ?? ''))
  if (looksLikeOwnExit && task.isKilledAlive) return kill ?? 'killed'
  if (status === 'TASK_FINISHED') return 'finished'
  if (status === 'TASK_ERROR') return 'invalid'
  if (reason === 'REASON_FRAMEWORK_REMOVED') return 'teardown'
  const endReason = endNote?.reason ?? reason
  const kind = failureKind({ ...endNote, state: status, reason: endReason })
  if (task.diedUnattended && endReason === 'REASON_EXECUTOR_TERMINATED') return 'lost'
  if (status === 'TASK_FAILED') return kind === 'memory' ? 'memory' : 'failed'
  // An executor stops its checks when a kill arrives, so a kill for health came first.
  if (status === 'TASK_KILLED' && endNote?.healthy === false) return 'health'
  const isDrained = endReason === 'REASON_SLAVE_DRAINING'
  // In a drain, a pod's first container may end before the kill of the next one has arrived.
  if (status === 'TASK_KILLED' && kill !== null && !(isDrained && kill === 'sibling')) return kill
  if (isDrained) return 'drain'
  if (status === 'TASK_KILLED' && isKillReceived) return 'killed'
  return agent.includes('maintenance') ? 'maintenance' : 'lost'
}

const IS_PLANNED: Readonly<Record<EndCause, boolean>> = {
  upgrade: true,
  scale: true,
  surplus: true,
  destroy: true,
  user: true,
  givenUp: true,
  drain: true,
  maintenance: true,
  teardown: true,
  killed: true,
  finished: true,
  health: false,
  overdue: false,
  failed: false,
  memory: false,
  lost: false,
  sibling: false,
  invalid: false,
}

/** `agent`: the states of its agent. */
export function deriveTaskEnd(task: TaskKnowledge, kind: WorkloadKind, agent: readonly ComponentState[]): TaskEnd {
  const { status, reason, endNote } = task
  const cause = causeOf(task, agent)
  // An app is meant to run for ever.
  const planned = IS_PLANNED[cause] && !(cause === 'finished' && kind === 'app')
  return { cause, planned, status, reason: endNote?.reason ?? reason, message: endNote?.message ?? '' }
}
