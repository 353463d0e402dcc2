/** Arithmetic of Mesos resources. Scalars are whole thousandths (`milli`), so sums are exact. Source: resources.cpp. */
import { compareText } from '#base/naturalOrder.ts'
import { containsRanges, sizeOfRanges, mergeRanges, type Range, subtractRanges } from './ranges.ts'

export interface Resource {
  readonly name: string
  /** Role that the resource is reserved for; `*` is unreserved. */
  readonly role: string
  readonly revocable: boolean
  /** Amount of a scalar in thousandths, above 0; 0 for ranges. */
  readonly milli: number
  /** Sorted, disjoint, not adjacent; null for a scalar. */
  readonly ranges: readonly Range[] | null
  /**
   * Labels of the reservation, as `labelsText` prints them; empty for a reservation over HTTP without labels, absent
   * for other resources without them. Source: mesos.proto, ReservationInfo.
   */
  readonly labels?: string
  /** Persistent volume on this disk, `ID:PATH`; absent for a plain disk. Source: mesos.proto, DiskInfo. */
  readonly volume?: string
  /** `MOUNT:ROOT` or `PATH:ROOT` for a disk other than the root disk. Source: mesos.proto, DiskInfo.Source. */
  readonly source?: string
}

export const isResource = (object: object): object is Resource => 'milli' in object && 'revocable' in object

/** Normalised list: sorted, with one non-empty entry per (name, role, revocable, labels, source, volume). */
export type Resources = readonly Resource[]

export const NO_RESOURCES: Resources = []

const NAME_ORDER = ['cpus', 'gpus', 'mem', 'disk', 'ports']

function nameRank(name: string): number {
  const rank = NAME_ORDER.indexOf(name)
  return rank < 0 ? NAME_ORDER.length : rank
}

function compareKeys(a: Resource, b: Resource): number {
  return (
    nameRank(a.name) - nameRank(b.name) ||
    compareText(a.name, b.name) ||
    compareText(a.role, b.role) ||
    Number(a.revocable) - Number(b.revocable) ||
    compareText(a.labels ?? '', b.labels ?? '') ||
    compareText(a.source ?? '', b.source ?? '') ||
    compareText(a.volume ?? '', b.volume ?? '')
  )
}

/** Whether two entries can be added, that is whether they differ only in the amount. Source: resources.cpp, addable. */
export function sameKey(a: Resource, b: Resource): boolean {
  return (
    a.name === b.name &&
    a.role === b.role &&
    a.revocable === b.revocable &&
    (a.ranges === null) === (b.ranges === null) &&
    a.labels === b.labels &&
    a.source === b.source &&
    a.volume === b.volume
  )
}

function isEmpty(resource: Resource): boolean {
  return resource.ranges === null ? resource.milli <= 0 : resource.ranges.length === 0
}

/** Merges entries with equal keys, removes empty ones, and sorts. */
export function normalise(entries: readonly Resource[]): Resources {
  const merged: Resource[] = []
  for (const entry of entries) {
    const at = merged.findIndex((other) => sameKey(other, entry))
    const other = merged[at]
    if (other === undefined) merged.push(entry.ranges ? { ...entry, ranges: mergeRanges(entry.ranges) } : entry)
    else if (other.ranges && entry.ranges)
      merged[at] = { ...other, ranges: mergeRanges([...other.ranges, ...entry.ranges]) }
    else merged[at] = { ...other, milli: other.milli + entry.milli }
  }
  return merged.filter((entry) => !isEmpty(entry)).sort(compareKeys)
}

export function addResources(a: Resources, b: Resources): Resources {
  if (a.length === 0) return b
  if (b.length === 0) return a
  return normalise([...a, ...b])
}

/** Subtracts resources. An entry is removed if nothing or less than nothing remains (resources.cpp, subtract). */
export function subtractResources(from: Resources, taken: Resources): Resources {
  if (taken.length === 0) return from
  if (taken === from) return NO_RESOURCES
  const rest = from.map((entry) => {
    const part = taken.find((other) => sameKey(other, entry))
    if (!part) return entry
    if (entry.ranges && part.ranges) return { ...entry, ranges: subtractRanges(entry.ranges, part.ranges) }
    return { ...entry, milli: Math.max(0, entry.milli - part.milli) }
  })
  return rest.filter((entry) => !isEmpty(entry))
}

/** Whether every entry of `part` fits into the entry of `whole` with the same key. */
export function containsResources(whole: Resources, part: Resources): boolean {
  if (whole === part) return true
  return part.every((entry) => {
    const candidate = whole.find((other) => sameKey(other, entry))
    if (!candidate) return false
    return entry.ranges ? containsRanges(candidate.ranges ?? [], entry.ranges) : candidate.milli >= entry.milli
  })
}

export function equalResources(a: Resources, b: Resources): boolean {
  return a === b || (a.length === b.length && containsResources(a, b) && containsResources(b, a))
}

/** Sum of one scalar over all roles, in thousandths. */
export function scalarMilli(resources: Resources, name: string): number {
  return resources.reduce((sum, entry) => (entry.name === name && entry.ranges === null ? sum + entry.milli : sum), 0)
}

export function portRanges(resources: Resources): readonly Range[] {
  const lists = resources.flatMap(({ name, ranges }) => (name === 'ports' && ranges ? [ranges] : []))
  return lists.length > 1 ? mergeRanges(lists.flat()) : (lists[0] ?? [])
}

/** The same amounts in another role and without labels, as RESERVE and UNRESERVE create them. */
export function withRole(resources: Resources, role: string): Resources {
  return normalise(resources.map((entry) => bareAmountInRole(entry, role)))
}

function bareAmountInRole({ name, revocable, milli, ranges, source }: Resource, role: string): Resource {
  const entry = { name, role, revocable, milli, ranges }
  return source === undefined ? entry : { ...entry, source }
}

/** The same amounts reserved for a role, with labels. */
export function withLabels(resources: Resources, role: string, labels: string): Resources {
  return normalise(resources.map((entry) => ({ ...bareAmountInRole(entry, role), labels })))
}

/** Replaces volumes by the plain disk below them, as CREATE consumes it and DESTROY returns it. */
export function withoutVolumes(resources: Resources): Resources {
  return normalise(resources.map(({ volume: _volume, ...entry }) => entry))
}

/** Amounts by name over all roles: thousandths; for ranges the number of their values × 1000. */
export function quantities(resources: Resources): ReadonlyMap<string, number> {
  const sums = new Map<string, number>()
  for (const entry of resources) {
    const amount = entry.ranges ? sizeOfRanges(entry.ranges) * 1000 : entry.milli
    sums.set(entry.name, (sums.get(entry.name) ?? 0) + amount)
  }
  return sums
}

export function scalar(name: string, milli: number, role = '*'): Resource {
  return { name, role, revocable: false, milli, ranges: null }
}

export function ports(ranges: readonly Range[], role = '*'): Resource {
  return { name: 'ports', role, revocable: false, milli: 0, ranges: mergeRanges(ranges) }
}

/** Converts a number to thousandths, rounded as Mesos does (values.cpp). */
export function toMilli(value: number): number {
  return Math.round(value * 1000)
}
