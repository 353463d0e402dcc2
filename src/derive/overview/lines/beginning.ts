/**
 * Describes what began an Overview chapter (one cause and its outcome) about a workload (`topic`): an action, the loss
 * of instances, or the end of an earlier wait. Apps and BCS processes have a `topic.id` and run "instances"; a job has
 * an empty id and runs "tasks". `at` and `cursor` (the playback position) are indexes of trace records.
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
  // `found` is the diagnosed cause of a wait. `stuck` means that a deployment waits for an unanswered kill.
  if (context.found?.facts.how === 'stuck') return phrases.t('label.hangs', { name })
  if (state === 'waiting') return phrases.t('label.stillWaits', { name })
  // Count the tasks that this chapter's ACCEPT calls launched; once the workload runs, only those that still run.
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

/** The first part of the chapter's summary line, such as "Scale /web from 2 to 4". `name` names the workload. */
export function chapterLabel(context: WorkloadContext, name: string): string {
  const { phrases, chapter, topic } = context
  // `true` asks for the brief text, which shortens a long list of changed fields.
  if (chapter.action) return actionText(context, chapter, true)
  if (chapter.origin === 'sequel') return sequelLabel(context, name)
  if (chapter.origin === 'loss') return describeLoss(context)?.label ?? phrases.t('label.trouble', { name })
  const scheduler = phrases.framework(topic.framework)
  // The scheduler wants tasks without a request, for a job (empty id) or for an app.
  if (topic.id === '') return phrases.t('label.job', { name })
  return phrases.t(chapter.kind === 'launch' ? 'label.launch' : 'label.change', { scheduler, name })
}

/** The first sentence of the chapter's long title: the action or the loss. Null if the title has only the outcome. */
export function openingSentence(context: WorkloadContext): string | null {
  const { chapter, state } = context
  if (chapter.action && chapter.kind !== 'launch') return actionText(context, chapter)
  // Two failed attempts show a crash loop, so we fetch at most 2. Its title reports the failures instead of the loss.
  const isCrashLoop = state === 'failing' && firstFailurePerAttempt(chapter, context.cursor, 2).length > 1
  return chapter.origin === 'loss' && !isCrashLoop ? (describeLoss(context)?.text ?? null) : null
}
