/** Which tasks have stopped serving in the master's view, when, and why. `endWording.ts` puts the reason into words. */
import { masterStateAt } from '#facts/history/instances.ts'
import { endCauseOfStep, ordinalsUntil, stepAt, stepsUntil } from '#facts/history/steps.ts'
import type { EndCause, Task, TaskStep } from '#facts/history/types.ts'
import type { Scan } from './scan/scan.ts'

export type AgentOutage = 'maintenance' | 'shutdown' | 'unreachable'

/** Why one task does not serve. */
export interface EndReason {
  readonly task: Task
  readonly atMs: number
  /** As in `Instances`. */
  readonly state: string
  /** `unhealthy`: it fails its check, and nobody has decided to kill it. */
  readonly cause: EndCause | 'unreachable' | 'unhealthy'
  /** From the status update that ended the task; null and empty if it has not ended, or if the update has none. */
  readonly reason: string | null
  readonly message: string
  /** Set only if the task was lost, and its agent was away. */
  readonly agent: AgentOutage | null
}

export interface LostTasks {
  readonly kind: 'lost'
  /** Never empty. */
  readonly tasks: readonly Task[]
  /** When the first and the last of them stopped serving. */
  readonly fromMs: number
  readonly toMs: number
  /** For the task that a line quotes. */
  readonly why: EndReason
}

/** `incidents` are in the order of time, and must not be empty. */
export function lostTasks(
  scan: Scan,
  incidents: readonly { task: Task; ordinal: number }[],
  why: EndReason,
): LostTasks {
  const [fromMs = 0, toMs = 0] = [incidents[0], incidents.at(-1)].map((one) => one && scan.timeOf(one.ordinal))
  return { kind: 'lost', tasks: incidents.map(({ task }) => task), fromMs, toMs, why }
}

export function lostTask(scan: Scan, task: Task, step: TaskStep): LostTasks {
  return lostTasks(scan, [{ task, ordinal: stepOfLoss(task, step).ordinal }], endReasonOf(scan, task, step))
}

/** A lost task gets a further step when its process exits, but what happens to its agent then did not cause the loss. */
function stepOfLoss({ steps }: Task, step: TaskStep): TaskStep {
  if (step.state !== 'ended' || step.end.cause !== 'lost') return step
  return steps.find((one) => one.state === 'ended' && one.end === step.end) ?? step
}

/** `latest` is a step in which the task does not serve. */
export function endReasonOf(scan: Scan, task: Task, latest: TaskStep): EndReason {
  const step = stepOfLoss(task, latest)
  const { reason = null, message = '' } = step.state === 'ended' ? step.end : {}
  const cause = step.state === 'unreachable' ? step.state : (endCauseOfStep(step) ?? 'unhealthy')
  const agent = cause === 'lost' ? agentOutageAt(scan, task.agent, step.ordinal) : null
  return { task, atMs: step.atMs, state: masterStateAt(scan.trace, task, step.ordinal), cause, reason, message, agent }
}

export function agentOutageAt(scan: Scan, agent: string, ordinal: number): AgentOutage | null {
  const step = stepAt(scan.history.component(agent)?.steps ?? [], ordinal)
  if (step?.states.includes('maintenance')) return 'maintenance'
  // An agent that shuts down unregisters first, so its tasks may end before its history shows it as down.
  if (step?.down === 'shutdown' || isUnregistered(scan, agent, ordinal)) return 'shutdown'
  return step?.states.includes('unreachable') ? 'unreachable' : null
}

/** Whether an agent has unregistered and not come back. An agent's `states` list its troubles; empty means well. */
function isUnregistered(scan: Scan, agent: string, ordinal: number): boolean {
  const unregisterOrdinal = ordinalsUntil(scan.unregisterOrdinals.get(agent) ?? [], ordinal).at(-1)
  if (unregisterOrdinal === undefined) return false
  const steps = stepsUntil(scan.history.component(agent)?.steps ?? [], ordinal)
  return !steps.some((step) => step.ordinal > unregisterOrdinal && step.states.length === 0)
}
