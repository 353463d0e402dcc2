/**
 * Describes what began an Overview chapter about a workload: an action, the loss of instances, or the end of an earlier
 * wait. The text becomes the label of the chapter's line and the first sentence of its long title.
 */
import { oneTaskPerInstance } from '../phrases.ts'
import { firstFailurePerAttempt } from '../waits.ts'
import { actionText } from './actionText.ts'
import { describeLoss } from './failures.ts'
import { launchedTasks } from './launchTime.ts'
import type { WorkloadContext } from './workloadStatus.ts'

/** Label of a sequel: a chapter that continues an earlier one, and has no action to be named after. */
function sequelLabel(context: WorkloadContext, name: string): string {
  const { phrases, chapter, topic, state } = context
  if (state === 'ended') return phrases.t('label.ends', { name })
  if (context.found?.facts.how === 'stuck') return phrases.t('label.hangs', { name })
  if (state === 'waiting') return phrases.t('label.stillWaits', { name })
  const accepted = chapter.events.flatMap(({ kind, task, at }) =>
    kind === 'accept' && task && at <= context.cursor ? [task] : [],
  )
  const count = oneTaskPerInstance(
    state === 'running' ? launchedTasks(context).filter((task) => accepted.includes(task)) : accepted,
  ).length
  if (state === 'failing' || count === 0)
    return phrases.t(state === 'running' ? 'label.recovers' : 'label.continues', { name })
  return phrases.t(topic.id ? 'label.newInstances' : 'label.newTasks', { name, count })
}

export function chapterLabel(context: WorkloadContext, name: string): string {
  const { phrases, chapter, topic } = context
  if (chapter.action) return actionText(context, chapter, true)
  if (chapter.origin === 'sequel') return sequelLabel(context, name)
  if (chapter.origin === 'loss') return describeLoss(context)?.label ?? phrases.t('label.trouble', { name })
  const scheduler = phrases.framework(topic.framework)
  if (topic.id === '') return phrases.t('label.job', { name })
  return phrases.t(chapter.kind === 'launch' ? 'label.launch' : 'label.change', { scheduler, name })
}

/** The action or the loss that a title begins with; null for a launch, whose title tells only the outcome. */
export function openingSentence(context: WorkloadContext): string | null {
  const { chapter, state } = context
  if (chapter.action && chapter.kind !== 'launch') return actionText(context, chapter)
  const isCrashLoop = state === 'failing' && firstFailurePerAttempt(chapter, context.cursor, 2).length > 1
  return chapter.origin === 'loss' && !isCrashLoop ? (describeLoss(context)?.text ?? null) : null
}
