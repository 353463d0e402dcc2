/** Decides the cause of a task's end, from what the trace has revealed (`known`). A `reason` is Mesos' `REASON_…`. */
import { failureKind } from '#model/failureKind.ts'
import type { TaskKnowledge } from './taskKnowledge.ts'
import type { ComponentState, EndCause, TaskEnd, TaskStep, WorkloadKind } from './types.ts'

/** Whether somebody wanted an end with this cause. */
const IS_PLANNED: Readonly<Record<EndCause, boolean>> = {
  upgrade: true,
  scale: true,
  surplus: true, // An unreachable instance returned after it was replaced.
  destroy: true,
  user: true,
  givenUp: true, // The task returned after its scheduler had given it up.
  drain: true,
  maintenance: true,
  teardown: true,
  killed: true,
  finished: true,
  health: false,
  overdue: false, // The launch took too long.
  failed: false,
  memory: false,
  lost: false,
  sibling: false, // Another container of the pod has ended.
  invalid: false,
}

/** Whether a task is being stopped, or has ended, because somebody wanted that. */
export function isPlannedStop(step: TaskStep): boolean {
  return step.state === 'ended' ? step.end.planned : step.stopping !== null && IS_PLANNED[step.stopping]
}

/** The states of the task's agent when the task ends. Several can hold at once. */
type AgentStates = readonly ComponentState[]

export function deriveTaskEnd(known: TaskKnowledge, workloadKind: WorkloadKind, agentStates: AgentStates): TaskEnd {
  const cause = causeOf(known, agentStates)
  // An app is meant to run for ever, so a clean exit is unplanned too.
  const planned = IS_PLANNED[cause] && !(cause === 'finished' && workloadKind === 'app')
  const reason = endReasonOf(known)
  const end = { cause, planned, status: known.status, reason, message: known.endNote?.message ?? '' }
  return known.isLaunchAborted && reason === 'REASON_EXECUTOR_TERMINATED' ? { ...end, isLaunchAborted: true } : end
}

function causeOf(known: TaskKnowledge, agentStates: AgentStates): EndCause {
  const { status } = known
  if (isKillReportedAsExit(known)) return known.killCause ?? 'killed'
  if (status === 'TASK_FINISHED') return 'finished'
  if (status === 'TASK_ERROR') return 'invalid'
  // A teardown and a death with the agent are reported as TASK_KILLED or TASK_FAILED, so we test for them first.
  if (known.reason === 'REASON_FRAMEWORK_REMOVED') return 'teardown'
  if (hasDiedWithAgent(known)) return 'lost'
  if (status === 'TASK_FAILED') return causeOfFailed(known)
  if (status === 'TASK_KILLED') return causeOfKilled(known, agentStates)
  return causeFromAgentState(known, agentStates)
}

/** We prefer the agent's own record of the end (`endNote`) to the master's status. */
function endReasonOf({ endNote, reason }: TaskKnowledge): string | null {
  return endNote?.reason ?? reason
}

/** Whether a killed task is reported as finished or failed, as Tencent's BCS does for a process that it has stopped. */
function isKillReportedAsExit({ status, reason, wasKillBeforeExit }: TaskKnowledge): boolean {
  const hasExceededLimit = reason?.includes('LIMITATION') // Then a resource limit ended the task, not the kill.
  return wasKillBeforeExit && (status === 'TASK_FINISHED' || (status === 'TASK_FAILED' && !hasExceededLimit))
}

/** Whether a restarted agent found that the task's executor had died while the agent was down. */
function hasDiedWithAgent(known: TaskKnowledge): boolean {
  const { process } = known
  return process.state === 'dead' && process.wasAgentDown && endReasonOf(known) === 'REASON_EXECUTOR_TERMINATED'
}

function causeOfFailed(known: TaskKnowledge): EndCause {
  const failure = failureKind({ ...known.endNote, state: known.status, reason: endReasonOf(known) })
  return failure === 'memory' ? 'memory' : 'failed'
}

/** The cause of an end that neither the task nor its scheduler brought about. */
function causeFromAgentState(known: TaskKnowledge, agentStates: AgentStates): EndCause {
  if (endReasonOf(known) === 'REASON_SLAVE_DRAINING') return 'drain'
  return agentStates.includes('maintenance') ? 'maintenance' : 'lost'
}

function causeOfKilled(known: TaskKnowledge, agentStates: AgentStates): EndCause {
  const { killCause, endNote, isKillReceived } = known
  // An executor stops its checks when a kill arrives, so a failed check came first and is the real cause.
  if (endNote?.healthy === false) return 'health'
  const agentCause = causeFromAgentState(known, agentStates)
  // In a drain, a pod's first container may end, and take its siblings along, before their own kills arrive.
  if (agentCause === 'drain' && (killCause === null || killCause === 'sibling')) return 'drain'
  return killCause ?? (isKillReceived ? 'killed' : agentCause)
}
