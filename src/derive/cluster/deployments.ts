/** What a forced request would cost. Marathon cancels the deployments that it overrides, and never resumes them. */
import { historyOf } from '../history/history.ts'
import { stepAt } from '../history/steps.ts'
import type { TraceMoment } from '../trace/moment.ts'
import type { AppSnapshot } from '../trace/seriesIndex.ts'
import { existingApps } from './apps.ts'

/** Whether an app's deployment still has old instances to replace, or changes other apps too. */
export function isUnsafeToOverride(moment: TraceMoment, { framework, point }: AppSnapshot): boolean {
  if (point.deployments.length === 0) return false
  const counts = stepAt(historyOf(moment).workload(point.id, framework)?.counts ?? [], moment.ordinal)
  const sharesDeployment = (other: AppSnapshot): boolean =>
    other.framework === framework &&
    other.point.id !== point.id &&
    other.point.deployments.some((id) => point.deployments.includes(id))
  return (counts?.old ?? 0) > 0 || existingApps(moment.trace, moment.ordinal).some(sharesDeployment)
}
