/**
 * Matches offers with resident apps, which are apps with persistent volumes. An instance goes through three stages:
 * 1. Marathon answers an offer with RESERVE and CREATE. The reservation's labels name the framework and the instance.
 * 2. Mesos offers the labelled resources back, and Marathon launches the instance on them. Each relaunch repeats this.
 * 3. Once the instance is given up, Marathon answers their next offer with DESTROY and UNRESERVE.
 *
 * An `OfferRound` is the handling of one offer: `rest` is what is still unused, and `operations` is the answer so far.
 * Source: InstanceOpFactoryImpl.scala, PersistentVolumeMatcher.scala, TaskLabels.scala, OfferMatcherReconciler.scala;
 * docs/reference/marathon.md#matching-offers, #revive-and-suppress.
 */
import { pushTo } from '#base/collections.ts'
import { matchDisks } from '#model/marathon/disks.ts'
import { safePath, asTimeBasedUuid } from '#model/marathon/ids.ts'
import { hasVolumes } from '#model/marathon/migrate.ts'
import type { App } from '#model/marathon/shape.ts'
import type { Operation } from '#model/messages/objects.ts'
import { FRAMEWORK_LABEL, INSTANCE_LABEL } from '#model/reservations.ts'
import {
  formatResources,
  findLabel,
  labelsText,
  normalise,
  type Resource,
  type Resources,
  scalar,
  subtractResources,
  toMilli,
  withoutVolumes,
  withRole,
} from '#model/resources.ts'
import { toResources } from '../resourceText.ts'
import { requestedResources } from './ports.ts'
import { type MarathonApi, type MarathonData, markAppChanged } from './data.ts'
import type { InstanceRecord, LocalVolume } from './store.ts'
import { isScheduled } from './conditions.ts'
import { publishInstanceChanged } from './events.ts'
import { markInstanceChanged } from './instanceCounts.ts'
import { prepareRequirements, type Fit, type OfferRound, tryFit } from './fit.ts'
import type { MatchResult } from './match.ts'
import { addRoleAndUpdateDemand } from './revive.ts'

export function isResident(app: App): boolean {
  return hasVolumes(app, 'persistent')
}

/** The labels of an instance's reservation, as operations carry them. Resources carry them as text (`labelsText`). */
function labelsOf(data: MarathonData, instanceId: string): Readonly<Record<string, string>> {
  return { [FRAMEWORK_LABEL]: data.store.frameworkId ?? '', [INSTANCE_LABEL]: instanceId }
}

/** Id of the instance for which this Marathon has reserved a resource, or null. */
export function reservedFor(data: MarathonData, { labels }: Resource): string | null {
  if (labels === undefined || findLabel(labels, FRAMEWORK_LABEL) !== data.store.frameworkId) return null
  return findLabel(labels, INSTANCE_LABEL)
}

type Mismatch = Exclude<MatchResult, Fit>

/** What one app does with the rest of an offer: launch an instance, reserve for one, or nothing. */
export type OfferDecision =
  | { readonly kind: 'launch'; readonly instance: InstanceRecord; readonly fit: Fit }
  | { readonly kind: 'reserve'; readonly instance: InstanceRecord; readonly taken: Resources }
  | { readonly kind: 'none'; readonly result: Mismatch }

/**
 * If the offer has all volumes of a waiting instance, tries to launch that instance and nothing else, as Marathon does.
 * Otherwise tries to reserve resources for the first instance that has no reservation.
 */
export function decideResidentOffer(
  api: MarathonApi,
  round: OfferRound,
  waiting: readonly InstanceRecord[],
): OfferDecision {
  const offeredVolumes = new Set(round.rest.map(({ volume }) => volume))
  for (const instance of waiting) {
    const { reservation } = instance
    if (reservation?.volumes.every((volume) => offeredVolumes.has(volumeText(volume))))
      return tryLaunch(api, round, instance, reservation.labels)
  }
  const unreserved = waiting.find(({ reservation }) => reservation === null)
  if (unreserved) return tryReserve(api, round, unreserved)
  return { kind: 'none', result: { fits: false, reasons: [{ reason: 'NoCorrespondingReservationFound' }] } }
}

/** A volume in the form of `Resource.volume`. */
function volumeText({ id, containerPath }: LocalVolume): string {
  return `${id}:${containerPath}`
}

/** Matches an instance with its own reservation: the offered resources that have these `labels`. */
function tryLaunch(api: MarathonApi, round: OfferRound, instance: InstanceRecord, labels: string): OfferDecision {
  const { app } = instance.spec
  const reserved = round.rest.filter((resource) => resource.labels === labels)
  const volumes = reserved.filter(({ volume }) => volume !== undefined)
  // The app's `demand` describes a new reservation: unreserved resources, with disk space for the volumes. By now the
  // resources have the app's role and the volumes exist, so the only disk space still needed is the task's own.
  const { demand } = prepareRequirements(app, api.data)
  const result = tryFit(api, round, instance, {
    offered: reserved.filter(({ volume }) => volume === undefined),
    acceptedRoles: [app.role],
    scalars: { ...demand.scalars, disk: toMilli(app.disk) },
    disks: [], // No further path or mount disks.
  })
  if (!result.fits) return { kind: 'none', result }
  // The launch must name the reservation's labels, and take the volumes too.
  const taken = normalise([...result.taken.map((resource) => ({ ...resource, labels })), ...volumes])
  return { kind: 'launch', instance, fit: { ...result, taken } }
}

/** Matches a new reservation, where `tryFit` takes only unreserved resources. Source: ResourceSelector.reservable. */
function tryReserve(api: MarathonApi, round: OfferRound, instance: InstanceRecord): OfferDecision {
  const result = tryFit(api, round, instance, { offered: round.rest })
  if (!result.fits) return { kind: 'none', result }
  return { kind: 'reserve', instance, taken: result.taken }
}

/** Matches the disks of a fitting offer again, to learn which one each volume gets. A mount disk is taken whole. */
function makeVolumes(api: MarathonApi, app: App, offered: Resources): readonly LocalVolume[] {
  const unreserved = offered.filter(({ role }) => role === '*')
  const match = matchDisks(prepareRequirements(app, api.data).demand.disks, unreserved)
  // One path or mount disk for each volume that is not on the root disk, in the order of the volumes.
  const disks = match.fits ? [...match.taken] : []
  const volumes = (app.container?.volumes ?? []).filter((volume) => volume.kind === 'persistent')
  return volumes.map(({ containerPath, persistent }) => {
    const id = `${safePath(app.id)}#${containerPath}#${asTimeBasedUuid(api.uuid())}`
    const disk = persistent.type === 'root' ? undefined : disks.shift()
    if (disk?.source === undefined) return { id, containerPath, sizeMilli: toMilli(persistent.size) }
    return { id, containerPath, sizeMilli: disk.milli, source: disk.source }
  })
}

/** Adds RESERVE of all resources and CREATE of the volumes to the answer. The launch follows with a later offer. */
export function reserve(api: MarathonApi, round: OfferRound, instance: InstanceRecord, taken: Resources): void {
  const { data } = api
  const { app } = instance.spec
  const volumes = makeVolumes(api, app, round.rest)
  const labels = labelsOf(data, instance.id)
  const { agent, hostname, slaveId } = round.placement
  const timeoutAt = api.now + data.spec.flags.taskReservationTimeoutMs
  instance.reservation = { agent, hostname, slaveId, labels: labelsText(labels), volumes, timeoutAt }
  markInstanceChanged(data, instance)
  data.unusedReservations.add(instance.id) // Watched until the launch or the timeout.
  round.justReserved.add(instance.id) // Not matched with this offer again.
  addRoleAndUpdateDemand(api, instance)
  publishInstanceChanged(api, instance)
  markAppChanged(data, app.id)
  round.operations.push(
    { type: 'RESERVE', resources: requestedResources(app, taken), role: app.role, labels },
    { type: 'CREATE', volumes: formatResources(volumes.map((volume) => volumeResource(app.role, labels, volume))) },
  )
  round.rest = subtractResources(round.rest, taken)
}

function volumeResource(role: string, labels: Readonly<Record<string, string>>, volume: LocalVolume): Resource {
  const disk = scalar('disk', volume.sizeMilli, role)
  const source = volume.source === undefined ? {} : { source: volume.source }
  return { ...disk, ...source, labels: labelsText(labels), volume: volumeText(volume) }
}

/** Whether the reservation led to no launch in time. Source: OverdueInstancesActor.scala, overdueReservations. */
export function isReservationOverdue(instance: InstanceRecord, now: number): boolean {
  const due = instance.reservation?.timeoutAt ?? null
  return due !== null && due <= now && isScheduled(instance)
}

/** The offer's reservations for expunged or ended instances, by instance id. */
export function reservationsToRelease(
  data: MarathonData,
  offered: Resources,
): ReadonlyMap<string, readonly Resource[]> {
  const byInstance = new Map<string, Resource[]>()
  for (const resource of offered) {
    const instanceId = reservedFor(data, resource)
    if (instanceId === null) continue
    const isKept = data.store.instances.get(instanceId)?.reservation && !data.reservationsToFree.has(instanceId)
    if (!isKept) pushTo(byInstance, instanceId, resource)
  }
  return byInstance
}

/** Operations that release the volumes of an instance, then its reservation. */
export function releaseOperations(
  data: MarathonData,
  instanceId: string,
  reservedResources: readonly Resource[],
): readonly Operation[] {
  const volumes = reservedResources.filter(({ volume }) => volume !== undefined)
  const role = reservedResources[0]?.role ?? '*' // All resources of a reservation have the same role.
  // UNRESERVE names the role in a field of its own, so its resources are written without one.
  const resources = formatResources(withRole(withoutVolumes(reservedResources), '*'))
  return [
    ...(volumes.length > 0 ? [{ type: 'DESTROY' as const, volumes: formatResources(volumes) }] : []),
    { type: 'UNRESERVE', resources, role, labels: labelsOf(data, instanceId) },
  ]
}

/** Ids of apps with a reservation in the offer. They are matched with it before the other apps. */
export function appsWithReservations(data: MarathonData, offeredText: string): ReadonlySet<string> {
  const instanceIds = toResources(offeredText).flatMap((entry) => reservedFor(data, entry) ?? [])
  return new Set(instanceIds.flatMap((id) => data.store.instances.get(id)?.spec.app.id ?? []))
}
