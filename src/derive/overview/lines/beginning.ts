/**
 * Names a chapter (an episode of a run) after what began it, its `origin`. The chapter is about a workload: a batch
 * job, or an app, which the BCS framework calls a process.
 *
 *     action   the user does something                      "Scale /web from 2 to 4"
 *     loss     running instances end or become unreachable  "/web loses 2 instances on agent-1"
 *     demand   the scheduler launches without a user's action
 *     sequel   the previous chapter is continued after a wait
 *
 * The origin never changes, whereas `context.state` says how the workload is doing at the described moment.
 * An ordinal is the index of a trace record, and `cursor` is the ordinal of that moment.
 */
import { instancesInMaster, masterStateOf } from '../../history/instances.ts'
import type { TaskStep } from '../../history/types.ts'
import { acceptedTasks, eventsUntil, tasksOf } from '../context.ts'
import { endCauseOfStep, instanceCount, taskStepAt } from '../facts.ts'
import { notServingReason } from '../rows/endings.ts'
import type { TaskIncident } from '../scan/types.ts'
import { actionText } from './actionText.ts'
import { newRunningTasks } from './launchTime.ts'
import type { TaskFact } from './line.ts'
import { isDeploymentHanging } from './waiting.ts'
import type { WorkloadContext } from './workloadStatus.ts'

interface LossTexts {
  /** `/web loses 2 instances on agent-1` */
  readonly label: string

  /** The label followed by the cause, for the chapter's long title. */
  readonly labelWithCause: string
  readonly facts: readonly TaskFact[]
}

/** The first part of the chapter's summary, such as "Scale /web from 2 to 4". `name` names the workload. */
export function chapterLabel(context: WorkloadContext, name: string): string {
  const { phrases, chapter, workload } = context
  if (chapter.action) return actionText(context, { isBrief: true })
  if (chapter.origin === 'sequel') return sequelLabel(context, name)
  if (chapter.origin === 'loss') return describeLoss(context)?.label ?? phrases.t('label.trouble', { name })
  // The origin is `demand`.
  const isJob = !workload.isAppOrBcsProcess
  if (isJob) return phrases.t('label.job', { name })
  const isFirstLaunch = chapter.kind === 'launch'
  const scheduler = phrases.framework(workload.framework)
  return phrases.t(isFirstLaunch ? 'label.launch' : 'label.change', { scheduler, name })
}

/** A sequel has no action to be named after, so its label says how the workload is doing now (`state`). */
function sequelLabel(context: WorkloadContext, name: string): string {
  const { phrases, chapter, workload, state } = context
  if (state === 'ended') return phrases.t('label.ends', { name })
  if (isDeploymentHanging(context)) return phrases.t('label.hangs', { name })
  if (state === 'waiting') return phrases.t('label.stillWaits', { name })
  if (state === 'failing') return phrases.t('label.continues', { name })
  const isRunning = state === 'running'
  const launched = acceptedTasks(chapter, context.cursor)
  // Once the workload runs, only the launches that have succeeded count.
  const count = instanceCount(isRunning ? newRunningTasks(context).filter((task) => launched.includes(task)) : launched)
  if (count === 0) return phrases.t(isRunning ? 'label.recovers' : 'label.continues', { name })
  return phrases.t(workload.isAppOrBcsProcess ? 'label.newInstances' : 'label.newTasks', { name, count })
}

/** The loss that the chapter is named after, which is its first, together with all `tasks` lost for the same cause. */
function findMainLoss(context: WorkloadContext) {
  const { chapter, cursor } = context
  // Only tasks that were launched before the chapter count. The end of a replacement is reported as a failure.
  const incidents = eventsUntil(chapter.losses, cursor).filter(({ task }) => task.acceptOrdinal < chapter.firstOrdinal)
  const losses = incidents.map((incident) => {
    const step = stepExplainingLoss(context, incident)
    return { task: incident.task, step, causeText: notServingReason(context, incident.task, step) }
  })
  // Prefer the task that caused the loss to a `sibling`, which only ended with the rest of its pod.
  const main = losses.find(({ step }) => endCauseOfStep(step) !== 'sibling') ?? losses[0]
  const all = losses.filter(({ causeText }) => causeText === main?.causeText)
  return main && { ...main, all, tasks: tasksOf(all) }
}

/** Null if the chapter has lost nothing. */
export function describeLoss(context: WorkloadContext): LossTexts | null {
  const { phrases, workload } = context
  const loss = findMainLoss(context)
  if (!loss) return null
  const { step, causeText, tasks } = loss
  const params = { name: phrases.nameOf(workload), agents: phrases.agentsOf(tasks) }
  const isUnhealthyButNotKilled = step?.state === 'unhealthy' && step.stopping === null
  if (isUnhealthyButNotKilled) {
    const label = phrases.t('line.unhealthy', params)
    return { label, labelWithCause: label, facts: [] }
  }
  const countText = phrases.t(workload.isAppOrBcsProcess ? 'instances' : 'tasks', { count: instanceCount(tasks) })
  const label = phrases.t('line.loss', { ...params, what: countText })
  // Their steps differ in time, so each task is a fact of its own.
  const facts = loss.all.flatMap(({ task, step: own }) =>
    own ? instancesInMaster([task], masterStateOf(own), own.atMs) : [],
  )
  return { label, labelWithCause: phrases.withDetail(label, causeText), facts }
}

/**
 * The step (a state in a task's history) that best explains its loss. A later step counts only if it
 * completes the same story: the kill that follows a failed check, or the end of a task that was being stopped.
 */
export function stepExplainingLoss({ cursor }: WorkloadContext, { task, ordinal }: TaskIncident) {
  const stepAtLoss = taskStepAt(task, ordinal)
  if (stepAtLoss?.state === 'unreachable') return stepAtLoss
  const cause = stepAtLoss?.state === 'unhealthy' ? 'health' : endCauseOfStep(stepAtLoss)
  const continues = (step: TaskStep): boolean =>
    step.ordinal >= ordinal && step.state !== 'unreachable' && (endCauseOfStep(step) === cause || cause === 'killed')
  return eventsUntil(task.steps, cursor).findLast(continues) ?? stepAtLoss
}

/** The first sentence of the chapter's long title: the action or the loss. Null if the title has only the outcome. */
export function openingSentence(context: WorkloadContext): string | null {
  const { chapter, state } = context
  // A first launch needs no opening: "/web is running" implies that it was submitted.
  if (chapter.action && chapter.kind !== 'launch') return actionText(context)
  // The title of a crash loop reports the failures instead of the loss.
  const isCrashLoop = state === 'failing' && chapter.hasFailedRepeatedly(context.cursor)
  return chapter.origin === 'loss' && !isCrashLoop ? (describeLoss(context)?.labelWithCause ?? null) : null
}
