/**
 * Describes the loss that begins an Overview chapter about an app or job (`topic`): serving instances stop serving, by
 * their own failure or because their agent is lost. A step is one state in a task's history. An ordinal is the index of
 * a trace record, and `cursor` is the ordinal of the playback position.
 */
import type { EndCause } from '../../history/types.ts'
import { eventsUntil, isAppOrProcess, tasksOf } from '../context.ts'
import { endCauseOfStep, taskStepAt } from '../facts.ts'
import { instanceCount } from '../phrases.ts'
import { notServingReason } from '../rows/endings.ts'
import type { TaskIncident } from '../scan/types.ts'
import type { WorkloadContext } from './workloadStatus.ts'

/** Ends that a task has not brought about itself. */
const EXTERNAL_CAUSES: ReadonlySet<EndCause | null> = new Set(['drain', 'maintenance', 'lost', 'teardown', 'sibling'])

/** The step that explains a loss. An unhealthy or stopping task has usually ended since, which tells more. */
export function lossStep({ cursor }: WorkloadContext, { task, ordinal }: TaskIncident) {
  const [stepAtLoss, stepNow] = [taskStepAt(task, ordinal), taskStepAt(task, cursor)]
  if (stepAtLoss?.state === 'unreachable') return stepAtLoss
  return endCauseOfStep(stepNow) === null ? stepAtLoss : stepNow
}

interface Loss {
  /** `/web loses 2 instances on agent-1` */
  readonly label: string
  /** Why, for the caption; empty while the instances only fail their health check. */
  readonly sentence: string
  /** The label with the cause, for the title. */
  readonly text: string
}

/** Null if the chapter has lost nothing. */
export function describeLoss(context: WorkloadContext): Loss | null {
  const { phrases, chapter, topic, cursor } = context
  // Only tasks that were launched before the chapter count. The end of a replacement is reported as a failure.
  const losses = eventsUntil(chapter.losses, cursor).filter(({ task }) => task.accepted < chapter.firstOrdinal)
  // Prefer the task that caused the loss to a `sibling`, which only ended with the rest of its group.
  const first = losses.find((loss) => endCauseOfStep(lossStep(context, loss)) !== 'sibling') ?? losses[0]
  if (!first) return null
  const step = lossStep(context, first)
  const cause = notServingReason(context, first.task, step)
  const tasks = tasksOf(
    losses.filter((loss) => notServingReason(context, loss.task, lossStep(context, loss)) === cause),
  )
  const params = { name: phrases.topicName(topic), agents: phrases.agentsOf(tasks) }
  if (step?.state === 'unhealthy' && step.stopping === null) {
    const label = phrases.t('line.unhealthy', params)
    return { label, sentence: '', text: label }
  }
  const what = phrases.t(isAppOrProcess(topic) ? 'instances' : 'tasks', { count: instanceCount(tasks) })
  const label = phrases.t('line.loss', { ...params, what })
  const isFromOutside = step?.state === 'unreachable' || EXTERNAL_CAUSES.has(endCauseOfStep(step))
  // "It lost 2 instances on agent-1 when the agent was drained", or "An earlier instance ended: exited with code 1".
  const sentence = isFromOutside
    ? phrases.t('tell.loss', { what, cause, agents: params.agents })
    : phrases.t('tell.failedBefore', { cause })
  return { label, sentence, text: phrases.withDetail(label, cause) }
}
