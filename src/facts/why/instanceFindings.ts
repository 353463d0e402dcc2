/** The instance counts in an answer: those of the census, beside those by which the scheduler decides. */
import type { Findings, Subject } from '#model/explanation.ts'
import { type CensusRow, censusAt, headcountOf } from '../history/census.ts'
import { historyOf } from '../history/history.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { outsideSchedulerAt } from './outsideScheduler.ts'
import type { PendingWorkload } from './pendingWorkload.ts'

export type InstanceFindings = Pick<Findings, 'instances' | 'census'> & Partial<Pick<Findings, 'facts'>>

/** The census of an app, or of all workloads of a framework. An app that no scheduler has may have left tasks behind. */
export function censusOf(moment: TraceMoment, subject: Subject, framework?: string): readonly CensusRow[] {
  const history = historyOf(moment)
  const workloads =
    'app' in subject
      ? [history.workload(subject.app, framework)]
      : history.workloads.filter((workload) => workload.framework === history.frameworkName(subject.framework))
  return workloads.flatMap((workload) => (workload ? censusAt(moment, workload) : []))
}

/** `pending` is null if the subject does not exist. */
export function instanceFindings(
  moment: TraceMoment,
  subject: Subject,
  pending: PendingWorkload | null,
): InstanceFindings {
  const rows = censusOf(moment, subject, pending?.framework)
  const { serving, groups } = headcountOf(rows, pending?.wanted ?? 0, moment.at)
  const outside = pending && outsideSchedulerAt(moment, pending.framework)
  const census = { groups, isBatch: pending?.kind === 'batch' || outside !== null, ...(outside && { outside }) }
  if (!pending) return { instances: { wanted: 0, serving, running: 0 }, census }
  // In an answer, only instances that have passed their checks count as running.
  const { wanted, serving: running, runningNewest } = pending
  const old = rows.filter(({ hasProcess, isOld }) => hasProcess && isOld).length
  const cutOff = rows.filter(({ hasProcess, isOld, reach }) => hasProcess && !isOld && reach).length
  const others = {
    ...(runningNewest > running && { unready: runningNewest - running }),
    ...(old > 0 && { old }),
    ...(cutOff > 0 && { cutOff }),
  }
  return { instances: { wanted, serving, running, ...others }, census }
}
