import { isUpgrading } from '../cluster/deployments.ts'
import { versionOf } from '../cluster/tasks.ts'
import { historyOf } from '../history/history.ts'
import { stepAt } from '../history/steps.ts'
import type { Task, Workload } from '../history/types.ts'
import type { TraceMoment } from '../trace/moment.ts'

/** The apps whose upgrade has begun since a record, and is still under way. */
export function upgradesSince(now: TraceMoment, sinceOrdinal: number): readonly Workload[] {
  const hasBegun = ({ versions }: Workload): boolean => (stepAt(versions, now.ordinal)?.ordinal ?? -1) >= sinceOrdinal
  return historyOf(now).workloads.filter((app) => hasBegun(app) && isUpgrading(app, now.ordinal))
}

/** `v1`, `v2`, … while a task's app is being upgraded; otherwise empty. */
export const versionLabel = (task: Task, ordinal: number): string =>
  versionOf(task, ordinal) || isUpgrading(task.workload, ordinal) ? `v${task.version}` : ''
