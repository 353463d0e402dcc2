import { versionOf } from '../cluster/tasks.ts'
import { historyOf } from '../history/history.ts'
import { stepAt } from '../history/steps.ts'
import type { Task, Workload } from '../history/types.ts'
import type { TraceMoment } from '../trace/moment.ts'

/** Whether the deployment of a later version is still under way, even if its last old instance has stopped. */
function isUpgrading({ versions, counts }: Workload, ordinal: number): boolean {
  const newest = stepAt(versions, ordinal)
  if (!newest || newest.number === 1 || !stepAt(counts, ordinal)?.deploying) return false
  return !counts.some((step) => newest.ordinal < step.ordinal && step.ordinal <= ordinal && !step.deploying)
}

/** The apps whose upgrade has begun since a record, and is still under way. */
export function upgradesSince(now: TraceMoment, sinceOrdinal: number): readonly Workload[] {
  const hasBegun = ({ versions }: Workload): boolean => (stepAt(versions, now.ordinal)?.ordinal ?? -1) >= sinceOrdinal
  return historyOf(now).workloads.filter((app) => hasBegun(app) && isUpgrading(app, now.ordinal))
}

/** `v1`, `v2`, … while a task's app is being upgraded; otherwise empty. */
export const versionLabel = (task: Task, ordinal: number): string =>
  versionOf(task, ordinal) || isUpgrading(task.workload, ordinal) ? `v${task.version}` : ''
