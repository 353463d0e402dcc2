/**
 * Counts the instances of each app for the trace. An event recounts only the instances that it has changed, so that its
 * cost does not grow with the app. Whoever changes an instance's condition, goal, health, reservation or place in the
 * launch queue calls `markInstanceChanged`.
 */
import { getOrAdd } from '#base/collections.ts'
import type { SimTime } from '#base/units.ts'
import type { AppTask } from '#model/trace/series.ts'
import type { InstanceLog } from '../instanceLog.ts'
import { isStaged } from './appStatus.ts'
import { isHealthy } from './conditions.ts'
import { eachInstanceOf, type MarathonApi, type MarathonData } from './data.ts'
import { isBecomingReady } from './readiness.ts'
import type { InstanceRecord, RunSpec } from './store.ts'
import { awaitsContainerCheck } from './podState.ts'

/** `upToDate`: healthy and wanted, with the app's current configuration. */
const KINDS = ['staged', 'running', 'healthy', 'unhealthy', 'upToDate'] as const
type Kind = (typeof KINDS)[number]

/** How an instance was last counted. */
interface Counted {
  /** Its place in the order of creation. */
  readonly order: number
  readonly kinds: readonly Kind[]
  /** Set while it is in the launch queue. */
  readonly queued: { readonly since: SimTime; readonly spec: RunSpec } | null
}

export interface InstanceCounts {
  readonly configVersion: SimTime | undefined
  readonly totals: Record<Kind, number>
  /** The queued instances: how many there are of each time of queueing, and of each version. */
  readonly queuedSince: Map<SimTime, number>
  readonly queuedSpecs: Map<RunSpec, number>
  /** Running instances that have yet to pass their readiness check. Its start and end change no instance. */
  readonly unready: Set<InstanceRecord>
  readonly counted: Map<InstanceRecord, Counted>
  readonly changed: Set<InstanceRecord>
  nextOrder: number
  /** The list in the last point of a small app, until an instance changes. */
  listed: readonly AppTask[] | null
  /** The log of a large app, with the instances that may have changed since it was written. */
  log: (InstanceLog & { readonly staleIds: Set<string> }) | null
}

export function markInstanceChanged(data: MarathonData, instance: InstanceRecord): void {
  data.instanceCounts.get(instance.spec.app.id)?.changed.add(instance)
}

function emptyCounts(data: MarathonData, app: string): InstanceCounts {
  return {
    configVersion: data.store.apps.get(app)?.configVersion,
    totals: { staged: 0, running: 0, healthy: 0, unhealthy: 0, upToDate: 0 },
    queuedSince: new Map(),
    queuedSpecs: new Map(),
    unready: new Set(),
    counted: new Map(),
    changed: new Set(eachInstanceOf(data, app)),
    nextOrder: 0,
    listed: null,
    log: null,
  }
}

function kindsOf(instance: InstanceRecord, configVersion: SimTime | undefined): readonly Kind[] {
  const { condition, healthy, goal, spec } = instance
  const running = condition === 'Running'
  const is: Record<Kind, boolean> = {
    staged: isStaged(instance),
    running,
    healthy: running && healthy === true,
    unhealthy: running && healthy === false,
    upToDate:
      goal === 'Running' &&
      spec.configVersion === configVersion &&
      isHealthy(instance) &&
      !awaitsContainerCheck(instance),
  }
  return KINDS.filter((kind) => is[kind])
}

function addTo<Key>(counts: Map<Key, number>, key: Key, change: number): void {
  const count = (counts.get(key) ?? 0) + change
  if (count === 0) counts.delete(key)
  else counts.set(key, count)
}

function apply(counts: InstanceCounts, { kinds, queued }: Counted, change: 1 | -1): void {
  for (const kind of kinds) counts.totals[kind] += change
  if (!queued) return
  addTo(counts.queuedSince, queued.since, change)
  addTo(counts.queuedSpecs, queued.spec, change)
}

function recount(data: MarathonData, counts: InstanceCounts, instance: InstanceRecord): void {
  const { id, condition, since, spec, task } = instance
  const before = counts.counted.get(instance)
  if (before) apply(counts, before, -1)
  counts.unready.delete(instance)
  if (data.instancesByApp.get(spec.app.id)?.get(id) !== instance) return void counts.counted.delete(instance)
  // An instance is queued while it waits for an offer, and until Mesos confirms its launch (`Provisioned`).
  const isQueued = condition === 'Provisioned' || data.launchers.get(spec.app.id)?.scheduled.has(id) === true
  const order = before?.order ?? (counts.nextOrder += 1)
  const now = { order, kinds: kindsOf(instance, counts.configVersion), queued: isQueued ? { since, spec } : null }
  counts.counted.set(instance, now)
  apply(counts, now, 1)
  const hasCheck = condition === 'Running' && spec.app.readinessChecks.length > 0
  if (hasCheck && !data.readyTasks.has(task?.id ?? '')) counts.unready.add(instance)
}

/** Brings an app's counts up to date. Returns the instances that may have changed, in the order of their creation. */
export function updateCounts(data: MarathonData, app: string): readonly InstanceRecord[] {
  const isOutdated = data.instanceCounts.get(app)?.configVersion !== data.store.apps.get(app)?.configVersion
  if (isOutdated) data.instanceCounts.delete(app)
  const counts = getOrAdd(data.instanceCounts, app, () => emptyCounts(data, app))
  const changed = [...new Set([...counts.changed, ...counts.unready])]
  counts.changed.clear()
  if (changed.length > 0) counts.listed = null
  for (const instance of changed) {
    recount(data, counts, instance)
    counts.log?.staleIds.add(instance.id)
  }
  if (counts.counted.size === 0) data.instanceCounts.delete(app)
  const orderOf = (instance: InstanceRecord): number => counts.counted.get(instance)?.order ?? 0
  return changed.filter((instance) => counts.counted.has(instance)).sort((a, b) => orderOf(a) - orderOf(b))
}

/** The counts as of the last `updateCounts`. An instance is `serving` if it is up to date and ready. */
export function countsOf(api: MarathonApi, app: string) {
  const counts = api.data.instanceCounts.get(app) ?? emptyCounts(api.data, app)
  let serving = counts.totals.upToDate
  for (const instance of counts.unready)
    if (counts.counted.get(instance)?.kinds.includes('upToDate') && isBecomingReady(api, instance)) serving -= 1
  return { ...counts.totals, serving, queuedSince: counts.queuedSince, queuedSpecs: counts.queuedSpecs }
}
