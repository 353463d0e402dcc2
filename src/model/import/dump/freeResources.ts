/**
 * Reduces an agent's free resources as an import assigns tasks to it. `/state` lists a task's amounts without their
 * roles, so we take resources reserved for the task's role first, as a scheduler would, then unreserved ones.
 */
import { normalise, type Resource, type Resources, subtractRanges, subtractResources } from '../../resources.ts'

/** Tolerance in thousandths: amounts are sums of floating-point numbers. */
export const ROUNDING_ERROR_MILLI = 10

/** Roles whose reservations a role may use: the role itself and its ancestors. */
function roleAndAncestors(role: string): readonly string[] {
  const parts = role.split('/')
  return parts.map((_, n) => parts.slice(0, parts.length - n).join('/'))
}

/** Subtracts `wanted` from `agent.free` and returns what was taken. If too little is left: null, and no change. */
export function allocateOnAgent(agent: { free: Resources }, wanted: Resources, role: string): Resources | null {
  const taken: Resource[] = []
  let left = agent.free
  // Entries that name a role go first, so that the others do not use up its reservation.
  for (const entry of wanted.toSorted((a, b) => Number(a.role === '*') - Number(b.role === '*'))) {
    const parts = findFree(left, entry, role)
    if (!parts) return null
    taken.push(...parts)
    left = subtractResources(left, parts)
  }
  agent.free = left
  return normalise(taken)
}

/** The free resources that cover `wanted`, one part per role, or null if they do not suffice. */
function findFree(available: Resources, wanted: Resource, role: string): readonly Resource[] | null {
  // If the dump names the role of the resource, only that one is used. Here `*` means that it may not have named one.
  const roles = wanted.role === '*' ? [...roleAndAncestors(role), '*'] : [wanted.role]
  let { milli } = wanted
  let ranges = wanted.ranges
  const parts: Resource[] = []
  for (const sourceRole of new Set(roles)) {
    // Of several disks this finds the root disk: a dump does not say which disk a task uses.
    const free = available.find(
      (left) => left.name === wanted.name && left.role === sourceRole && left.revocable === wanted.revocable,
    )
    if (!free) continue
    if (ranges && free.ranges) {
      const notFree = subtractRanges(ranges, free.ranges)
      const shared = subtractRanges(ranges, notFree)
      if (shared.length > 0) parts.push({ ...wanted, role: sourceRole, ranges: shared })
      ranges = subtractRanges(ranges, shared) // What the next role must supply.
    } else if (!ranges && milli > 0) {
      const amount = Math.min(milli, free.milli)
      if (amount > 0) parts.push({ ...wanted, role: sourceRole, milli: amount })
      milli -= amount
    }
  }
  return milli > ROUNDING_ERROR_MILLI || (ranges && ranges.length > 0) ? null : parts
}
