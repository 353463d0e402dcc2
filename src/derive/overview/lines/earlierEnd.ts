/**
 * Tells how an earlier instance ended, in the summary of an Overview chapter (an episode of a run) whose app now runs.
 * A chapter's `failures` are tasks of the newest version that ended by themselves. Its `losses` are running tasks that
 * the app lost, for example with their agent. Only those up to the trace record with the index `cursor` count.
 */
import { versionAt } from '../facts.ts'
import { eventsUntil } from '../context.ts'
import { notServingReason, quoteTaskEnd } from '../rows/endings.ts'
import { stepExplainingLoss } from './beginning.ts'
import { failureText } from './failures.ts'
import type { WorkloadContext } from './workloadStatus.ts'

/** "An earlier instance ended: exited with code 1.", or false if there is nothing to tell. */
export function earlierEndText(context: WorkloadContext): string | false {
  const { phrases, chapter, cursor } = context
  // If a loss began the chapter, the chapter's label tells of it already.
  if (chapter.origin === 'loss') return false
  const failure = eventsUntil(chapter.failures, cursor).at(-1)
  if (failure) return phrases.t('tell.failedBefore', { cause: failureText(context, failure) })

  // If the user's action began the chapter, and an instance then ended unexpectedly, we quote Mesos' status.
  const loss = eventsUntil(chapter.losses, cursor).at(-1)
  if (!chapter.action || !loss) return false
  const historyEntry = stepExplainingLoss(context, loss)
  if (historyEntry?.state !== 'ended') return false
  const { end } = historyEntry
  const isExpected = end.planned || end.status === 'TASK_KILLED'
  if (isExpected) return false
  const { task } = loss
  if (task.version >= (versionAt(context.workload, cursor)?.number ?? 0)) return quoteTaskEnd(context, end)
  return phrases.t('tell.oldFailed', { number: task.version, cause: notServingReason(context, task, historyEntry) })
}
