/** What a fix costs: an outage, a safeguard, or instances that stop serving for a while. */
import { decideForce } from '#narration/cluster/force.ts'
import { censusAt } from '#facts/history/census.ts'
import { historyOf } from '#facts/history/history.ts'
import { stepAt } from '#facts/history/steps.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { appsAt } from '#facts/trace/seriesIndex.ts'
import { diagnose, pendingWorkloadOf } from '#facts/why/explain.ts'
import type { Why } from '#model/explanation.ts'
import type { Fix, FixKind, FixLabel, Price, RemovedSetting, Safeguard } from '#model/fixes.ts'
import { isForced } from '#model/marathon/appRequest.ts'
import { DOCKER_ONLY_SETTINGS } from '#model/marathon/dockerOnly.ts'
import type { Action } from '#model/scenario/document.ts'
import { hasLeftovers } from '#model/service.ts'
import { NO_MATCH_REASONS } from '#model/trace/series.ts'
import { actionAddedBy } from './changes/update.ts'
import { type Comparison, type Displaced, wantedBy, workloadsOf } from './displaced.ts'
import type { Ending } from './ending.ts'
import { lostService } from './fixHarm.ts'
import type { Candidate, Plan } from './plan.ts'

const SAFEGUARD_BY_KIND: Readonly<Partial<Record<FixKind, Safeguard>>> = {
  dropHealthChecks: 'healthCheck',
  dropHealthChecksAndAdd: 'healthCheck',
  dropReadiness: 'readinessCheck',
  dropReadinessAndAdd: 'readinessCheck',
  noBackoff: 'backoff',
  ignoreMaintenance: 'maintenance',
  shorterShutdown: 'shutdown',
  replaceAtOnce: 'unreachableStrategy',
  lowerGuarantee: 'guarantee',
}

function safeguardOf({ does, facts }: FixLabel): Safeguard | undefined {
  if (facts['loses'] === 'volumes') return 'volumes'
  if (does === 'dropConstraint' && /^\S+ (?:UNIQUE|GROUP_?BY|MAX_?PER)\b/i.test(String(facts['constraint'])))
    return 'spread'
  return SAFEGUARD_BY_KIND[does]
}

function removedSettingOf(label: FixLabel): RemovedSetting | readonly RemovedSetting[] | undefined {
  const { does, facts } = label
  if (does === 'correctValue') return DOCKER_ONLY_SETTINGS.filter((key) => String(facts['loses']).includes(key))
  if (safeguardOf(label)) return undefined
  if (does === 'anyPort') return 'fixedPort'
  return does === 'dropConstraint' || does === 'anyRole' || does === 'dropOfferConstraints' ? 'placement' : undefined
}

/** Cancelling a deployment restores all of its apps to what they were before. */
function otherAppsOfRollback({ problem: { moment, workload } }: Plan, parts: readonly FixLabel[]) {
  const named = parts.find(({ does }) => does === 'cancelUpgrade')?.facts['app']
  if (typeof named !== 'string') return {}
  const apps = appsAt(moment.trace, moment.ordinal).flatMap(({ framework, point }) =>
    framework === workload.framework ? point : [],
  )
  const deployment = apps.find(({ id }) => id === named)?.deployments[0] ?? ''
  const others = apps.flatMap(({ id, deployments }) => (id !== named && deployments.includes(deployment) ? id : []))
  const versionOf = (id: string) =>
    stepAt(historyOf(moment).workload(id, workload.framework)?.versions ?? [], moment.ordinal)
  const deletes = others.filter(
    (id) => versionOf(id)?.cause === 'created' && versionOf(id)?.atMs === versionOf(named)?.atMs,
  )
  const reverts = others.filter((id) => !deletes.includes(id))
  return { ...(reverts.length > 0 && { reverts }), ...(deletes.length > 0 && { deletes }) }
}

/** A fix is forced, so that it also works during a deployment. A trial does not show what that deployment had left to do. */
export function abandonedWork(moment: TraceMoment, operations: Fix['change']): Pick<Price, 'abandons'> {
  const forced = operations.flatMap((operation) => (actionAddedBy(operation) as Action | null) ?? []).filter(isForced)
  const abandons = decideForce(moment, forced).find((decision) => decision.abandons)?.abandons
  return abandons ? { abandons } : {}
}

const NO_ROOM: ReadonlySet<Why | null> = new Set([...NO_MATCH_REASONS, 'QuotaLimit', 'Headroom', 'OtherRole'])

/** Queued batch tasks are no price. A large cluster's trial is short, so there only those count that fit nowhere. */
function missingForGood(
  { goal, budget }: Plan,
  { changed }: Comparison,
  { endMs, hasStalled, missing }: Ending,
): number {
  if (goal.workload.kind === 'batch') return 0
  if (!budget.fromMoment) return hasStalled ? missing : 0
  const moment = changed.replay.momentAt(endMs)
  const workload = pendingWorkloadOf(moment, goal.subject)
  if (!workload || workload.awaitingOfferCount === 0 || workload.runningOld > 0) return 0
  return NO_ROOM.has(diagnose(moment, goal.subject).why) ? workload.awaitingOfferCount : 0
}

/** BCS does not stop a process that it no longer lists, such as one that was starting when it was deleted. */
function orphanCount({ owner }: Plan, { changed }: Comparison): number {
  const { moment } = changed
  const apps = owner.app === null ? [] : workloadsOf(moment, owner)
  const serving = apps
    .flatMap((app) => censusAt(moment, app))
    .filter(({ state, reach }) => state === 'serving' && !reach)
  const unlisted = serving.filter(({ belief, mustStop }) => belief === 'unlisted' && !mustStop)
  return Math.min(unlisted.length, serving.length - wantedBy(moment, owner))
}

export function priceOf(
  plan: Plan,
  { change: { label }, operations }: Candidate,
  comparison: Comparison,
  displaced: readonly Displaced[],
  ending: Ending,
): Price {
  const parts = [label, ...(label.also ?? [])]
  const { replay } = comparison.changed
  const apps = workloadsOf(replay, plan.owner)
  const safeguards = new Set(parts.flatMap((part) => safeguardOf(part) ?? []))
  const lost = lostService(plan, comparison, displaced, ending.killedAtMs !== null)
  if (lost.harms?.some(({ losesVolume }) => losesVolume)) safeguards.add('volumes')
  const removes = [...new Set(parts.flatMap((part) => removedSettingOf(part) ?? []))]
  const missing = missingForGood(plan, comparison, ending)
  const rows = missing > 0 ? apps.flatMap((app) => censusAt(replay.momentAt(ending.endMs), app)) : []
  const serving = rows.filter(({ state }) => state === 'serving')
  const cutOff = Math.min(serving.filter(({ reach, isOld }) => reach && !isOld).length, missing)
  const old = Math.min(serving.filter(({ isOld }) => isOld).length, missing - cutOff)
  const orphans = orphanCount(plan, comparison)
  return {
    ...lost,
    safeguards: [...safeguards],
    ...(removes.length > 0 && { removes }),
    ...otherAppsOfRollback(plan, parts),
    ...abandonedWork(plan.problem.moment, operations),
    missing,
    ...(cutOff > 0 && { cutOff }),
    ...(old > 0 && { old }),
    ...(orphans > 0 && { orphans }),
  }
}

/** The harms of a fix, the gravest kind first. Nobody misses the tasks of an abandoned framework. */
function harmsOf({ does, displaces, displacesTasksOf, price, finalService }: Fix): readonly number[] {
  const displacesBatchTasks = displacesTasksOf.length > 0 && does !== 'removeAbandoned'
  const losesData = price.safeguards.includes('volumes')
  return [
    losesData,
    displaces.length > 0,
    price.outageMs > 0,
    price.stops !== undefined && price.stops.count > price.stops.serving / 2,
    displacesBatchTasks || price.degrades !== undefined,
    price.safeguards.length,
    price.missing - (price.cutOff ?? 0),
    price.missing,
    hasLeftovers(finalService) && finalService?.stoppedAtMs === undefined,
  ].map(Number)
}

export const isHarmless = (fix: Fix): boolean => harmsOf(fix).every((harm) => harm === 0)

/** Sorts the milder fix first. */
export function compareHarm(a: Fix, b: Fix): number {
  const harmsOfB = harmsOf(b)
  const differences = harmsOf(a).map((harm, index) => harm - (harmsOfB[index] ?? 0))
  return differences.find((difference) => difference !== 0) ?? 0
}
