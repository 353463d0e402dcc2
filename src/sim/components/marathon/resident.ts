/**
 * Resident apps have persistent volumes. First an instance's resources are reserved and its volumes created, then it is
 * launched there, repeatedly, until reservation and volumes are released. Source: InstanceOpFactoryImpl.scala,
 * PersistentVolumeMatcher.scala, TaskLabels.scala, OfferMatcherReconciler.scala;
 * docs/reference/marathon.md#matching-offers, #revive-and-suppress.
 */
import { pushTo } from '#base/collections.ts'
import { matchDisks } from '#model/marathon/disks.ts'
import { safePath, timeBased } from '#model/marathon/ids.ts'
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
import { prepareRequirements, type Fit, type OfferRound, tryFit } from './fit.ts'
import type { MatchResult } from './match.ts'
import { updateOfferDemandFor } from './revive.ts'

export function isResident(app: App): boolean {
  return hasVolumes(app, 'persistent')
}

/** The labels of an instance's reservation, as operations carry them. Resources carry them as text (`labelsText`). */
function labelsOf(data: MarathonData, instance: string): Readonly<Record<string, string>> {
  return { [FRAMEWORK_LABEL]: data.store.frameworkId ?? '', [INSTANCE_LABEL]: instance }
}

/** The instance that a resource is reserved for by this Marathon, or null. */
export function reservedFor(data: MarathonData, { labels }: Resource): string | null {
  if (labels === undefined || findLabel(labels, FRAMEWORK_LABEL) !== data.store.frameworkId) return null
  return findLabel(labels, INSTANCE_LABEL)
}

/** What one app does with the rest of an offer (`OfferRound`): launch an instance, reserve for one, or nothing. */
export type OfferDecision =
  | { readonly kind: 'launch'; readonly instance: InstanceRecord; readonly fit: Fit }
  | { readonly kind: 'reserve'; readonly instance: InstanceRecord; readonly taken: Resources }
  | { readonly kind: 'none'; readonly result: Exclude<MatchResult, Fit> }

/**
 * Decides the turn of a resident app. If the volumes of a waiting instance are offered, only its launch is tried, as in
 * Marathon. Otherwise a reservation is tried for an instance without one.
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

/** `ID:PATH`, as in resources. */
function volumeText({ id, containerPath }: LocalVolume): string {
  return `${id}:${containerPath}`
}

function tryLaunch(api: MarathonApi, round: OfferRound, instance: InstanceRecord, labels: string): OfferDecision {
  const reserved = round.rest.filter((entry) => entry.labels === labels)
  const offered = reserved.filter(({ volume }) => volume === undefined)
  // Overrides the app's demand: the volumes exist already, and the resources are now reserved for the app's role.
  const { app } = instance.spec
  const scalars = { ...prepareRequirements(app, api.data).demand.scalars, disk: toMilli(app.disk) }
  const result = tryFit(api, round, instance, { offered, scalars, disks: [], acceptedRoles: [app.role] })
  if (!result.fits) return { kind: 'none', result }
  const volumes = reserved.filter(({ volume }) => volume !== undefined)
  // The launch must name the reservation's labels, and take the volumes too.
  const taken = normalise([...result.taken.map((entry) => ({ ...entry, labels })), ...volumes])
  return { kind: 'launch', instance, fit: { ...result, taken } }
}

/**
 * Matches a new reservation. Only unreserved resources fit: an app with volumes accepts only the role `*` here,
 * whatever its definition says. Source: ResourceSelector.reservable.
 */
function tryReserve(api: MarathonApi, round: OfferRound, instance: InstanceRecord): OfferDecision {
  const result = tryFit(api, round, instance, { offered: round.rest })
  if (!result.fits) return { kind: 'none', result }
  return { kind: 'reserve', instance, taken: result.taken }
}

/** The app's volumes on the disks of an offer that fits. A volume on a mount disk grows to the size of the disk. */
function makeVolumes(api: MarathonApi, app: App, offered: Resources): readonly LocalVolume[] {
  const unreserved = offered.filter(({ role }) => role === '*')
  const match = matchDisks(prepareRequirements(app, api.data).demand.disks, unreserved)
  // One path or mount disk for each volume that is not on the root disk, in the order of the volumes.
  const disks = match.fits ? [...match.taken] : []
  const volumes = (app.container?.volumes ?? []).filter((volume) => volume.kind === 'persistent')
  return volumes.map(({ containerPath, persistent }) => {
    const id = `${safePath(app.id)}#${containerPath}#${timeBased(api.uuid())}`
    const disk = persistent.type === 'root' ? undefined : disks.shift()
    if (disk?.source === undefined) return { id, containerPath, sizeMilli: persistent.size * 1000 }
    return { id, containerPath, sizeMilli: disk.milli, source: disk.source }
  })
}

/** Adds RESERVE of all resources and CREATE of the volumes to the answer. The launch follows with a later offer. */
export function reserve(api: MarathonApi, round: OfferRound, instance: InstanceRecord, taken: Resources): void {
  const { data } = api
  const { app } = instance.spec
  const volumes = makeVolumes(api, app, round.rest)
  const labels = labelsOf(data, instance.id)
  const { agent, slaveId } = round.placement
  const timeoutAt = api.now + data.spec.flags.taskReservationTimeoutMs
  instance.reservation = { agent, slaveId, labels: labelsText(labels), volumes, timeoutAt }
  data.unusedReservations.add(instance.id) // Watched until the launch or the timeout.
  round.justReserved.add(instance.id) // Not matched with this offer again.
  updateOfferDemandFor(api, instance)
  publishInstanceChanged(api, instance)
  markAppChanged(data, app.id)
  round.operations.push(
    { type: 'RESERVE', resources: requestedResources(app, taken), role: app.role, labels },
    { type: 'CREATE', volumes: formatResources(volumes.map((volume) => volumeResource(app.role, labels, volume))) },
  )
  round.rest = subtractResources(round.rest, taken)
}

function volumeResource(role: string, labels: Readonly<Record<string, string>>, volume: LocalVolume): Resource {
  const source = volume.source === undefined ? {} : { source: volume.source }
  return {
    ...scalar('disk', volume.sizeMilli, role),
    ...source,
    labels: labelsText(labels),
    volume: volumeText(volume),
  }
}

/** Whether the reservation led to no launch in time. Source: OverdueInstancesActor.scala, overdueReservations. */
export function isReservationOverdue(instance: InstanceRecord, now: number): boolean {
  const due = instance.reservation?.timeoutAt ?? null
  return due !== null && due <= now && isScheduled(instance)
}

/** The offer's reservations for expunged or ended instances, by instance. */
export function reservationsToRelease(
  data: MarathonData,
  offered: Resources,
): ReadonlyMap<string, readonly Resource[]> {
  const byInstance = new Map<string, Resource[]>()
  for (const entry of offered) {
    const instance = reservedFor(data, entry)
    if (instance === null) continue
    const isKept = data.store.instances.get(instance)?.reservation && !data.reservationsToFree.has(instance)
    if (!isKept) pushTo(byInstance, instance, entry)
  }
  return byInstance
}

/** Operations that release the volumes of an instance, then its reservation. */
export function releaseOperations(
  data: MarathonData,
  instance: string,
  reservedResources: readonly Resource[],
): readonly Operation[] {
  const volumes = reservedResources.filter(({ volume }) => volume !== undefined)
  const role = reservedResources[0]?.role ?? '*' // All resources of a reservation have the same role.
  const resources = formatResources(withRole(withoutVolumes(reservedResources), '*')) // `role` is a separate field.
  return [
    ...(volumes.length > 0 ? [{ type: 'DESTROY' as const, volumes: formatResources(volumes) }] : []),
    { type: 'UNRESERVE', resources, role, labels: labelsOf(data, instance) },
  ]
}

/** Ids of apps with a reservation in the offer, whose launchers are asked first. */
export function appsWithReservations(data: MarathonData, offered: string): ReadonlySet<string> {
  const instanceIds = toResources(offered).flatMap((entry) => reservedFor(data, entry) ?? [])
  return new Set(instanceIds.flatMap((id) => data.store.instances.get(id)?.spec.app.id ?? []))
}
