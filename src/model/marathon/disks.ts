/** Matches persistent volumes of type `path` and `mount` with disks. Source: ResourceMatcher.scala, matchDiskResource. */
import { type Resource, type Resources, subtractResources } from '../resources.ts'
import { meetsConstraint, prepareConstraints } from './constraints.ts'
import type { PersistentVolume } from './shape.ts'

/** As in an app's document, where the optional keys may be absent. */
export type DiskNeed = Pick<PersistentVolume, 'type' | 'size'> & Partial<PersistentVolume>

/** `source` is e.g. `MOUNT:/mnt/a`. Labels mark a reserved disk. Disk profiles are not simulated, so they never fit. */
function isSuitableDisk(
  { type, constraints = [], profileName = null }: DiskNeed,
  { name, source = '', labels }: Resource,
): boolean {
  const prefix = `${type.toUpperCase()}:`
  if (name !== 'disk' || !source.startsWith(prefix) || labels !== undefined || profileName !== null) return false
  // Volume constraints (VolumeConstraints.scala) are checked as if the disk were an agent with a `path` attribute.
  const attributes = { path: { kind: 'text', value: source.slice(prefix.length) } } as const
  const site = { hostname: '', region: null, zone: null, attributes }
  return prepareConstraints(constraints).every((constraint) => meetsConstraint(constraint, site, [], /* instances */ 1))
}

/** A mount disk is taken whole. Of several path disks, the one with the most free space is used. */
function diskFor(need: DiskNeed, offered: Resources): Resource | null {
  const milli = need.size * 1000 // Resources count in thousandths of an MB.
  const disks = offered.filter((disk) => isSuitableDisk(need, disk) && disk.milli >= milli)
  if (need.type === 'mount') return disks.find((disk) => disk.milli <= (need.maxSize ?? Infinity) * 1000) ?? null
  const [largest] = disks.toSorted((a, b) => b.milli - a.milli)
  return largest ? { ...largest, milli } : null
}

export type DiskMatch =
  | { readonly fits: true; readonly taken: readonly Resource[] }
  /** Sizes in MB: of the first volume without a disk, and of the largest disk of its type. */
  | { readonly fits: false; readonly needed: number; readonly offered: number; readonly type: string }

/** `taken` has one disk for each need, in their order. The largest volume chooses first. */
export function matchDisks(needs: readonly DiskNeed[], offered: Resources): DiskMatch {
  const taken: Resource[] = []
  let rest = offered
  for (const [k, need] of [...needs.entries()].toSorted(([, a], [, b]) => b.size - a.size)) {
    const disk = diskFor(need, rest)
    if (disk === null) {
      const largestMilli = rest.reduce((max, one) => (isSuitableDisk(need, one) ? Math.max(max, one.milli) : max), 0)
      return { fits: false, needed: need.size, offered: largestMilli / 1000, type: need.type }
    }
    taken[k] = disk
    rest = subtractResources(rest, [disk])
  }
  return { fits: true, taken }
}
