import type { Why } from '#model/explanation.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { censusAt } from '../history/census.ts'
import { awaitedDownload } from '../history/downloads.ts'
import { historyOf } from '../history/history.ts'
import { stepAt } from '../history/steps.ts'
import type { Workload } from '../history/types.ts'
import { reportOrdinalOf } from '../history/unreported.ts'

const CONTROL_PLANE_CAUSES: ReadonlySet<Why | null> = new Set(['MasterGone', 'MasterUnreachable', 'SchedulerGone'])

/**
 * Whether a cause of waiting delays only an app's status. Once the agents have every instance that the app wants, its
 * launch needs neither the master nor the scheduler.
 */
export function delaysOnlyStatus(moment: TraceMoment, workload: Workload | null | undefined, why: Why | null): boolean {
  const { trace, ordinal } = moment
  if (!workload || !CONTROL_PLANE_CAUSES.has(why) || workload.kind === 'job' || workload.kind === 'tasks') return false
  const onAgents = censusAt(moment, workload).filter(
    ({ isOld, hasProcess, tasks }) => !isOld && (hasProcess || awaitedDownload(historyOf(moment), tasks[0], ordinal)),
  )
  return (
    onAgents.length === stepAt(workload.counts, ordinal)?.wanted &&
    onAgents.some(({ tasks }) => tasks[0].acceptOrdinal >= 0 && reportOrdinalOf(trace, tasks) > ordinal)
  )
}
