import { isUpgrading } from '#narration/cluster/deployments.ts'
import { versionOf } from '#narration/cluster/tasks.ts'
import { historyOf } from '#facts/history/history.ts'
import { stepAt } from '#facts/history/steps.ts'
import type { Task, Workload } from '#facts/history/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'

/** The apps whose upgrade has begun since a record, and is still under way. */
export function upgradesSince(now: TraceMoment, sinceOrdinal: number): readonly Workload[] {
  const hasBegun = ({ versions }: Workload): boolean => (stepAt(versions, now.ordinal)?.ordinal ?? -1) >= sinceOrdinal
  return historyOf(now).workloads.filter((app) => hasBegun(app) && isUpgrading(app, now.ordinal))
}

/** `v1`, `v2`, … while a task's app is being upgraded; otherwise empty. */
export const versionLabel = (task: Task, ordinal: number): string =>
  versionOf(task, ordinal) || isUpgrading(task.workload, ordinal) ? `v${task.version}` : ''
