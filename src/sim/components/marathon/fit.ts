/**
 * Matches an instance against the remaining resources of an offer. Source: RunSpecOfferMatcher.scala;
 * docs/reference/marathon.md#constraints, #resource-matching.
 */
import { getOrAdd } from '#base/collections.ts'
import { EPOCH_MS, NANOS_PER_MS } from '#base/units.ts'
import { parseAttribute, type Site } from '#model/marathon/constraints.ts'
import type { PodCode } from './podCode.ts'
import { type Demand, demandOfApp } from '#model/demand.ts'
import { appJson } from '#model/marathon/write.ts'
import { hostnamesAt } from '#model/marathon/hostnames.ts'
import type { App } from '#model/marathon/shape.ts'
import { hostPorts } from '#model/marathon/task.ts'
import type { Offer, Operation } from '#model/messages/objects.ts'
import type { Resources } from '#model/resources.ts'
import type { WaitingApp } from '#model/trace/series.ts'
import { type MarathonApi, type MarathonData, instancesOf } from './data.ts'
import type { InstanceRecord, Placement, RunSpec } from './store.ts'
import { isLost, isScheduled } from './conditions.ts'
import { matchOffer, type MatchRequest, type MatchResult } from './match.ts'

/** One offer while the apps take turns to use it. `rest`: its unused resources; `operations`: the ACCEPT so far. */
export interface OfferRound {
  readonly offer: Offer
  readonly placement: Placement
  rest: Resources
  readonly operations: Operation[]
  /** Number of launches and reservations so far; each adds one or two operations. */
  decisions: number
  /** Ids of instances that got a reservation from this offer. They are not asked again before it is stored. */
  readonly justReserved: Set<string>
  /** Why each app that was asked could not use the offer, by app id. */
  readonly mismatches: Map<string, Omit<WaitingApp, 'id'>>
  /** The versions of apps that were launched on any offer of the same message. */
  readonly launchedSpecs: Set<RunSpec>
  /** Returns the functions for pods, which are loaded on demand. */
  readonly podCode: () => PodCode
}

export type Fit = Extract<MatchResult, { readonly fits: true }>

/**
 * Matches an instance with the `offered` part of an offer. The instance's demand (the resources and placement that it
 * needs) comes from its app. `overrides` replace parts of that demand, for instances with persistent volumes.
 */
export function tryFit(
  api: MarathonApi,
  round: OfferRound,
  instance: InstanceRecord,
  { offered, ...overrides }: Partial<Demand> & { readonly offered: Resources },
): MatchResult {
  const { data } = api
  const { app } = instance.spec
  const placed = instancesForConstraints(data, instance.spec)
  const { demand, ports } = prepareRequirements(app, data)
  const request = {
    demand: { ...demand, ...overrides, instances: targetCount(data, instance.spec, placed) },
    ports,
    asImplemented: data.spec.asImplemented,
    site: siteOf(round.placement),
    placed: placed.flatMap(({ task }) => (task ? [siteOf(task.placement)] : [])),
    ...(app.constraints.length > 0 ? { hosts: hostnamesAt(api.scenario, api.now) } : {}), // Names by agent id.
    mastersRegion: api.scenario.master.domain?.region ?? null,
    inMaintenance: isInMaintenance(round.offer, api.now, data.spec.flags),
    rng: api.rng,
  }
  return matchOffer(request, offered)
}

/** Prepared requirements by app. Cached, because an app's document never changes. */
const prepared = new WeakMap<App, Pick<MatchRequest, 'demand' | 'ports'>>()

export function prepareRequirements(app: App, { spec: marathon }: MarathonData) {
  return getOrAdd(prepared, app, () => ({
    demand: demandOfApp(appJson(app), marathon.flags),
    ports: hostPorts(app),
  }))
}

export function placementOf(api: MarathonApi, { hostname: agent, slaveId, domain, attributes }: Offer): Placement {
  const hostname = hostnamesAt(api.scenario, api.now).get(agent) ?? agent
  return { agent, hostname, slaveId, region: domain?.region ?? null, zone: domain?.zone ?? null, attributes }
}

/** Converts the stored description of an agent to the form that constraints test, with parsed attributes. */
export function siteOf({ agent, region, zone, attributes }: Placement): Site {
  const parsed = Object.entries(attributes).map(([name, text]) => [name, parseAttribute(text)] as const)
  return { hostname: agent, region, zone, attributes: Object.fromEntries(parsed) }
}

/**
 * Returns the instances that count for an app's constraints. One that has a reservation and waits for its launch does
 * not count, so Marathon can reserve twice on one agent despite UNIQUE. Source: TaskLauncherActor.scala, MatchOffer;
 * docs/reference/marathon.md#constraints.
 */
export function instancesForConstraints(
  data: MarathonData,
  { app, configVersion }: RunSpec,
): readonly InstanceRecord[] {
  if (app.constraints.length === 0) return []
  return instancesOf(data, app.id).filter((instance) => {
    // The launcher does not treat UnreachableInactive as lost. Source: Condition.scala, isLost.
    const keepsPlace = !isLost(instance) || instance.condition === 'UnreachableInactive'
    const isPlaced = instance.task && !isScheduled(instance) && keepsPlace
    // Versions are times. `configVersion` is that of the app's last change other than scaling.
    const hasCurrentConfig = instance.spec.version >= configVersion
    return isPlaced && hasCurrentConfig
  })
}

/**
 * Target number of the app's instances, for GROUP_BY. With `asImplemented` (the bugs of Marathon's last release), it is
 * read from the first placed instance. Source: Constraints.scala, checkGroupBy.
 */
function targetCount(data: MarathonData, { app }: RunSpec, placed: readonly InstanceRecord[]): number {
  if (data.spec.asImplemented) return placed[0]?.spec.app.instances ?? 1
  return data.store.apps.get(app.id)?.app.instances ?? app.instances
}

/** Whether the agent's host is in maintenance, or will be within `drainingSeconds`. Source: Availability.scala. */
function isInMaintenance({ unavailability }: Offer, now: number, flags: MarathonData['spec']['flags']): boolean {
  if (!flags.maintenanceMode || unavailability === undefined) return false
  const startMs = unavailability.start / NANOS_PER_MS - EPOCH_MS
  const endMs = startMs + (unavailability.duration ?? Number.POSITIVE_INFINITY) / NANOS_PER_MS
  return now > startMs - flags.drainingSeconds * 1000 && now <= endMs
}
