/**
 * A chapter is about its own instances: those that it launches, that its action is aimed at, or that its fault has hit.
 * It does not wait for an older instance that another fault has killed or cut off without the scheduler knowing.
 */
import { causeKey, reportedLossCandidates } from '#facts/history/causes.ts'
import type { Task } from '#facts/history/types.ts'
import { schedulerDisconnectionCause } from '#facts/why/connections.ts'
import { countsAt, taskStepAt } from '../facts.ts'
import { deploymentHangsSinceMs, schedulerCountsAt } from './schedulerView.ts'
import type { ProgressCheck, WorkloadChapter } from './types.ts'

/** Whether the scheduler has nothing left to do, and is wrong only about instances that are not the chapter's. */
export function waitsOnlyForOtherFault({ scan, moment }: ProgressCheck, chapter: WorkloadChapter): boolean {
  const [{ root, workload }, { ordinal }] = [chapter, moment]
  if (!countsAt(workload, ordinal)?.unconfirmed) return false
  const counts = schedulerCountsAt(scan, workload, ordinal)
  if (!counts || counts.serving < counts.wanted || deploymentHangsSinceMs(scan, workload, moment) !== null) return false
  if (schedulerDisconnectionCause(scan.traceMomentAt(moment), workload.framework) !== null) return false
  const loss = root.origin === 'loss' ? root.losses[0] : null
  if (loss === undefined) return false
  const ownCauses = loss ? reportedLossCandidates(scan, loss.task, loss.ordinal).map(causeKey) : []
  const isOwn = (task: Task): boolean =>
    task.acceptOrdinal >= chapter.firstOrdinal ||
    scan.taskLog(task).actionChapter === root ||
    reportedLossCandidates(scan, task, ordinal).some((cause) => ownCauses.includes(causeKey(cause)))
  return !workload.tasks.some((task) => {
    const step = taskStepAt(task, ordinal)
    return step?.state === 'running' && step.discrepancy !== null && isOwn(task)
  })
}
