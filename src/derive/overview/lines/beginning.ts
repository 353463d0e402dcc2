/**
 * Describes what began an Overview chapter (one cause and its outcome) about an app or job (`topic`). The chapter's
 * `origin` is an action, the loss of instances, a scheduler's own demand for tasks, or `sequel` if it continues the
 * previous chapter after a wait. `state` is how the workload is doing now.
 */
import { acceptedTasks, isAppOrProcess } from '../context.ts'
import { instanceCount } from '../phrases.ts'
import { hasFailedRepeatedly } from '../waits.ts'
import { actionText } from './actionText.ts'
import { launchedTasks } from './launchTime.ts'
import { describeLoss } from './losses.ts'
import { isDeploymentHanging } from './waiting.ts'
import type { WorkloadContext } from './workloadStatus.ts'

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
  if (chapter.action) return actionText(context, chapter, { isBrief: true })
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
  if (chapter.action && chapter.kind !== 'launch') return actionText(context, chapter)
  // The title of a crash loop reports the failures instead of the loss.
  const isCrashLoop = state === 'failing' && hasFailedRepeatedly(chapter, context.cursor)
  return chapter.origin === 'loss' && !isCrashLoop ? (describeLoss(context)?.text ?? null) : null
}
