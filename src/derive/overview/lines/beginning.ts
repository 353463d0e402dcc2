/** What began the chapter of a workload, in words: the label of its line, and the first sentence of its title. */
import { instancesOf } from '../phrases.ts'
import { failureRounds } from '../waits.ts'
import { actionText } from './actionText.ts'
import { lossOf } from './failures.ts'
import { launchedTasks } from './launchTime.ts'
import type { WorkloadContext } from './workloadStatus.ts'

/** Label of a sequel: a chapter that continues an earlier one, and has no action to be named after. */
function sequelLabel(own: WorkloadContext, name: string): string {
  const { phrases, chapter, topic, state } = own
  if (state === 'ended') return phrases.t('label.ends', { name })
  if (own.found?.facts.how === 'stuck') return phrases.t('label.hangs', { name })
  if (state === 'waiting') return phrases.t('label.stillWaits', { name })
  const accepted = chapter.events.flatMap(({ kind, task, at }) =>
    kind === 'accept' && task && at <= own.cursor ? [task] : [],
  )
  const count = instancesOf(
    state === 'running' ? launchedTasks(own).filter((task) => accepted.includes(task)) : accepted,
  ).length
  if (state === 'failing' || count === 0)
    return phrases.t(state === 'running' ? 'label.recovers' : 'label.continues', { name })
  return phrases.t(topic.id ? 'label.newInstances' : 'label.newTasks', { name, count })
}

export function labelOf(own: WorkloadContext, name: string): string {
  const { phrases, chapter, topic } = own
  if (chapter.action) return actionText(own, chapter, true)
  if (chapter.origin === 'sequel') return sequelLabel(own, name)
  if (chapter.origin === 'loss') return lossOf(own)?.label ?? phrases.t('label.trouble', { name })
  const scheduler = phrases.framework(topic.framework)
  if (topic.id === '') return phrases.t('label.job', { name })
  return phrases.t(chapter.kind === 'launch' ? 'label.launch' : 'label.change', { scheduler, name })
}

/** The action or the loss that a title begins with; null for a launch, whose title tells only the outcome. */
export function openingOf(own: WorkloadContext): string | null {
  const { chapter, state } = own
  if (chapter.action && chapter.kind !== 'launch') return actionText(own, chapter)
  const isCrashLoop = state === 'failing' && failureRounds(chapter, own.cursor, 2).length > 1
  return chapter.origin === 'loss' && !isCrashLoop ? (lossOf(own)?.text ?? null) : null
}
