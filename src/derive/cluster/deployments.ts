/**
 * Decides whether a request is sent with `force` by default. A deployment locks its apps, so Marathon refuses other
 * requests. It cancels the deployments that a forced request overrides, and never resumes them.
 */
import type { AppPoint } from '#model/trace/series.ts'
import { historyOf } from '../history/history.ts'
import { stepAt, stepsUntil } from '../history/steps.ts'
import type { Workload } from '../history/types.ts'
import type { TraceMoment } from '../trace/moment.ts'
import type { AppSnapshot } from '../trace/seriesIndex.ts'
import { existingApps } from './apps.ts'

/** Whether the deployment of a later version is still under way, even if its last old instance has stopped. */
export function isUpgrading({ versions, counts }: Workload, ordinal: number): boolean {
  const newest = stepAt(versions, ordinal)
  if (!newest || newest.number === 1 || newest.cause === 'created' || !stepAt(counts, ordinal)?.deploying) return false
  return !counts.some((step) => newest.ordinal < step.ordinal && step.ordinal <= ordinal && !step.deploying)
}

/** Longer than Marathon takes to ask for offers and get them. */
const STUCK_AFTER_MS = 10_000

/** An upgrade counts until it ends, unless it had nothing to replace, or has replaced everything and finds no agent. */
function isReplacingInstances({ ordinal, at }: TraceMoment, workload: Workload, { since }: AppPoint): boolean {
  if ((stepAt(workload.counts, ordinal)?.old ?? 0) > 0) return true
  if (!isUpgrading(workload, ordinal) || (since !== null && at - since > STUCK_AFTER_MS)) return false
  const upgradeOrdinal = stepAt(workload.versions, ordinal)?.ordinal ?? 0
  return stepsUntil(workload.counts, ordinal).some((step) => step.ordinal >= upgradeOrdinal && step.old > 0)
}

interface Request {
  /** The request changes more than `instances`. Its own deployment then replaces all old instances. */
  readonly isNewVersion?: boolean
}

/** Whether force would abandon the app's upgrade, or another app that its deployment has yet to finish. */
export function isUnsafeToOverride(moment: TraceMoment, app: AppSnapshot, { isNewVersion }: Request = {}): boolean {
  const { framework, point } = app
  const workload = historyOf(moment).workload(point.id, framework)
  if (!workload || point.deployments.length === 0) return false
  const countsOf = (id: string) => stepAt(historyOf(moment).workload(id, framework)?.counts ?? [], moment.ordinal)
  const isLeftUnfinished = ({ framework: owner, point: { id, deployments } }: AppSnapshot): boolean => {
    if (owner !== framework || id === point.id || !deployments.some((one) => point.deployments.includes(one)))
      return false
    const counts = countsOf(id)
    return !counts || counts.old > 0 || counts.running !== counts.wanted
  }
  if (existingApps(moment.trace, moment.ordinal).some(isLeftUnfinished)) return true
  return !isNewVersion && isReplacingInstances(moment, workload, point)
}

/** Destroying an app is forced by default, as it leaves none of the app's own instances to upgrade. */
export const isSafeToDestroy = (moment: TraceMoment, app: AppSnapshot): boolean =>
  !isUnsafeToOverride(moment, app, { isNewVersion: true })

export function isForcedByDefault(moment: TraceMoment, app: AppSnapshot, request?: Request): boolean {
  return app.point.deployments.length > 0 && !isUnsafeToOverride(moment, app, request)
}
