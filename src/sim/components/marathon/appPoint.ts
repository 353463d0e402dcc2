/**
 * Builds an `AppPoint`: a snapshot of an app, as Marathon's own page and launch queue would show it now. The snapshots
 * are recorded during a run, so that the UI can show the app at any time, and explain why it waits for instances.
 * An instance "serves" if it runs, is up to date and passes its checks.
 * Optional members are left out where they do not apply; `model/trace/series.ts` explains each.
 * Source: docs/reference/marathon.md#appinfo, #queue-and-statistics.
 */
import type { StoredPoint } from '#model/trace/appPoints.ts'
import type { AppPoint } from '#model/trace/series.ts'
import { delayedUntil } from './backoff.ts'
import { type MarathonApi, type MarathonData, deploymentsOf } from './data.ts'
import { failuresOf } from './failures.ts'
import { agentsFailingGroupBy, placementsAndOutdatedSpec, offerStatistics } from './offerDetails.ts'
import { awaitsStop, isGone } from './appStatus.ts'
import { countsOf } from './instanceCounts.ts'
import { listedTasks } from './instanceList.ts'

/** For a large app, `tasks` is the name of its log of instances, which the caller must bring up to date. */
export type LoggedAppPoint = Omit<AppPoint, 'tasks'> & Pick<StoredPoint, 'tasks'>

export function appPoint(api: MarathonApi, id: string): LoggedAppPoint {
  const { data } = api
  const summary = appSummary(api, id)
  const failures = failuresOf(data, id)
  const hasDetails = needsDetails(api, summary.serving, summary.wanted)
  const instanceCount = data.instancesByApp.get(id)?.size ?? 0
  const onlyWaitsForOldInstances = summary.serving >= summary.wanted && awaitsStop(data, id)
  return {
    ...summary,
    ...(onlyWaitsForOldInstances && { stopSinceMs: data.store.stopAwaitedSince.get(id) ?? api.now }),
    ...(onlyWaitsForOldInstances && !data.store.apps.has(id) && { deleting: true }),
    status: statusOf(summary),
    ...(isGone(data, id) && { gone: true }),
    ...(hasDetails && offerStatistics(data.launchers.get(id))),
    tasks: hasDetails ? listedTasks(api, id) : [],
    tasksOmitted: hasDetails ? 0 : instanceCount,
    ...(failures && { failures }),
    ...(hasDetails && constraintDetails(data, id)),
  }
}

/**
 * What the UI needs to work out which agents the app's constraints rule out: where its instances run, the older app
 * definition if the waiting instances still use one, and the agents that GROUP_BY has refused.
 */
function constraintDetails(data: MarathonData, id: string) {
  return { ...placementsAndOutdatedSpec(data, id), ...agentsFailingGroupBy(data, id) }
}

function appSummary(api: MarathonApi, id: string) {
  const { data } = api
  const counts = countsOf(api, id)
  const queued = launchQueueSummary(api, counts)
  const spec = data.store.apps.get(id)
  return {
    id,
    wanted: spec?.app.instances ?? 0,
    staged: counts.staged,
    running: counts.running,
    healthy: counts.healthy,
    unhealthy: counts.unhealthy,
    serving: counts.serving,
    queued: queued.count,
    unmatched: data.launchers.get(id)?.scheduled.size ?? 0, // Queued instances that still wait for an offer.
    since: queued.since,
    delayUntilMs: queued.delayUntilMs,
    tokens: data.launchTokens,
    deployments: deploymentsOf(data, id),
  }
}

/**
 * Listing tasks, offers and placements is slow, so trial runs skip it where they can. A trial run tests a possible fix
 * for a waiting app, such as one more agent, and its details matter only if the fix helps. `focus` is null in a normal
 * run. In a trial run, `focus.serving` is the number of instances that serve without the fix.
 */
function needsDetails({ focus }: MarathonApi, serving: number, wanted: number): boolean {
  return focus === null || serving > focus.serving || serving >= wanted
}

/** How many instances are queued and since when. If all are in backoff, `delayUntilMs` is when the first may launch. */
function launchQueueSummary({ data, now }: MarathonApi, { queuedSince, queuedSpecs }: ReturnType<typeof countsOf>) {
  if (queuedSpecs.size === 0) return { count: 0, since: null, delayUntilMs: null }
  const count = [...queuedSpecs.values()].reduce((sum, ofSpec) => sum + ofSpec)
  const since = [...queuedSince.keys()].reduce((a, b) => Math.min(a, b))
  const firstDelayEnd = Math.min(...[...queuedSpecs.keys()].map((spec) => delayedUntil(data, spec) ?? now))
  return { count, since, delayUntilMs: firstDelayEnd > now ? firstDelayEnd : null }
}

/** The status label of the app; empty if none applies. */
function statusOf(point: Pick<AppPoint, 'deployments' | 'queued' | 'wanted' | 'running' | 'delayUntilMs'>): string {
  if (point.queued > 0) return point.delayUntilMs === null ? 'Waiting' : 'Delayed'
  if (point.deployments.length > 0) return 'Deploying'
  if (point.wanted === 0 && point.running === 0) return 'Suspended'
  return point.running > 0 ? 'Running' : ''
}
