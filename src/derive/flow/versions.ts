import { unique } from '#base/collections.ts'
import { versionOf } from '../cluster/tasks.ts'
import { stepAt } from '../history/steps.ts'
import type { Task, Workload } from '../history/types.ts'
import type { ChapterLog } from '../overview/scan/types.ts'

/** Whether the deployment of a later version is still under way, even if its last old instance has stopped. */
function isUpgrading({ versions, counts }: Workload, ordinal: number): boolean {
  const newest = stepAt(versions, ordinal)
  if (!newest || newest.number === 1 || !stepAt(counts, ordinal)?.deploying) return false
  return !counts.some((step) => newest.ordinal < step.ordinal && step.ordinal <= ordinal && !step.deploying)
}

/** The apps of some actions that are being upgraded. */
export function upgradingApps(actions: readonly ChapterLog[], ordinal: number): readonly Workload[] {
  const apps = actions.map(({ workload }) => workload?.history ?? null).filter((app) => app !== null)
  return unique(apps).filter((app) => isUpgrading(app, ordinal))
}

/** `v1`, `v2`, … while a task's app is being upgraded; otherwise empty. */
export const versionLabel = (task: Task, ordinal: number): string =>
  versionOf(task, ordinal) || isUpgrading(task.workload, ordinal) ? `v${task.version}` : ''
