/**
 * Describes what began an Overview chapter (one cause and its outcome) about an app or job (`topic`). The chapter's
 * `origin` is an action, the loss of instances, a scheduler's own demand for tasks, or `sequel` if it continues the
 * previous chapter after a wait. `state` is how the workload is doing now. A step is one state in a task's history, an
 * ordinal is the index of a trace record, and `cursor` is the ordinal of the playback position.
 */
import type { EndCause } from '../../history/types.ts'
import { acceptedTasks, eventsUntil, isAppOrProcess, tasksOf } from '../context.ts'
import { endCauseOfStep, taskStepAt } from '../facts.ts'
import { instanceCount } from '../phrases.ts'
import { notServingReason } from '../rows/endings.ts'
import type { TaskIncident } from '../scan/types.ts'
import { hasFailedRepeatedly } from '../waits.ts'
import { actionText } from './actionText.ts'
import { launchedTasks } from './launchTime.ts'
import { isDeploymentHanging } from './waiting.ts'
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

/** Label of a sequel: a chapter that continues an earlier one, and has no action to be named after. */
function sequelLabel(context: WorkloadContext, name: string): string {
  const { phrases, chapter, topic, state } = context
  if (state === 'ended') return phrases.t('label.ends', { name })
  if (isDeploymentHanging(context)) return phrases.t('label.hangs', { name })
  if (state === 'waiting') return phrases.t('label.stillWaits', { name })
  // Count the tasks that this chapter's ACCEPT calls launched; once the workload runs, only those that still run.
  const accepted = acceptedTasks(chapter, context.cursor)
  const count = instanceCount(
    state === 'running' ? launchedTasks(context).filter((task) => accepted.includes(task)) : accepted,
  )
  if (state === 'failing' || count === 0)
    return phrases.t(state === 'running' ? 'label.recovers' : 'label.continues', { name })
  return phrases.t(isAppOrProcess(topic) ? 'label.newInstances' : 'label.newTasks', { name, count })
}

/** The first part of the chapter's summary line, such as "Scale /web from 2 to 4". `name` names the workload. */
export function chapterLabel(context: WorkloadContext, name: string): string {
  const { phrases, chapter, topic } = context
  if (chapter.action) return actionText(context, { isBrief: true })
  if (chapter.origin === 'sequel') return sequelLabel(context, name)
  if (chapter.origin === 'loss') return describeLoss(context)?.label ?? phrases.t('label.trouble', { name })
  const scheduler = phrases.framework(topic.framework)
  if (!isAppOrProcess(topic)) return phrases.t('label.job', { name })
  return phrases.t(chapter.kind === 'launch' ? 'label.launch' : 'label.change', { scheduler, name })
}

/** The first sentence of the chapter's long title: the action or the loss. Null if the title has only the outcome. */
export function openingSentence(context: WorkloadContext): string | null {
  const { chapter, state } = context
  // A first launch needs no opening: "/web is running" implies that it was submitted.
  if (chapter.action && chapter.kind !== 'launch') return actionText(context)
  // The title of a crash loop reports the failures instead of the loss.
  const isCrashLoop = state === 'failing' && hasFailedRepeatedly(chapter, context.cursor)
  return chapter.origin === 'loss' && !isCrashLoop ? (describeLoss(context)?.text ?? null) : null
}
