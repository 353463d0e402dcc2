/** Tells whether a deployment is upgrading an app. */
import { historyOf } from '#facts/history/history.ts'
import { stepAt, stepsUntil } from '#facts/history/steps.ts'
import type { Workload } from '#facts/history/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { AppSnapshot } from '#facts/trace/seriesIndex.ts'

/** Whether the deployment of a later version is still under way, even if its last old instance has stopped. */
export function isUpgrading({ versions, counts }: Workload, ordinal: number): boolean {
  const newest = stepAt(versions, ordinal)
  if (!newest || newest.number === 1 || newest.cause === 'created' || !stepAt(counts, ordinal)?.deploying) return false
  return !counts.some((step) => newest.ordinal < step.ordinal && step.ordinal <= ordinal && !step.deploying)
}

/** Longer than Marathon takes to ask for offers and get them. */
const STUCK_AFTER_MS = 10_000

/** An upgrade counts until it ends, unless it had nothing to replace, or has replaced everything and finds no agent. */
export function isReplacingInstances(moment: TraceMoment, { framework, point }: AppSnapshot): boolean {
  const { ordinal, at } = moment
  const { id, since, deployments } = point
  const workload = historyOf(moment).workload(id, framework)
  if (!workload || deployments.length === 0) return false
  if ((stepAt(workload.counts, ordinal)?.old ?? 0) > 0) return true
  if (!isUpgrading(workload, ordinal) || (since !== null && at - since > STUCK_AFTER_MS)) return false
  const upgradeOrdinal = stepAt(workload.versions, ordinal)?.ordinal ?? 0
  return stepsUntil(workload.counts, ordinal).some((step) => step.ordinal >= upgradeOrdinal && step.old > 0)
}
