/**
 * For speed, the allocator splits resources into the two parts of `Amounts`:
 * - `plain`: the unreserved, non-revocable scalars, as a vector of thousandths with one column per resource name;
 * - `rest`: a list of all others (reserved, revocable, ranges, mount and path disks).
 * With the columns cpus, gpus, mem and disk, `cpus:2;mem:64;ports:[1-9]` is [2000, 0, 64000, 0] and `ports:[1-9]`.
 * A `matrix` stores many such vectors in one flat array, with `state.width` numbers per row.
 */
import { getOrAdd } from '#base/collections.ts'
import {
  NO_RESOURCES,
  type Resource,
  type Resources,
  containsRanges,
  containsResources,
  normalise,
  sameKey,
  scalar,
} from '#model/resources.ts'
import { type Quantities, amountIn } from './quantities.ts'
import { type AllocatorState, ensureResourceColumn } from './state.ts'
import type { Amounts } from './tables.ts'

function isPlain(entry: Resource): boolean {
  return entry.ranges === null && entry.role === '*' && !entry.revocable && entry.source === undefined
}

/** Adds a column for each new scalar name, which may change `state.width`. */
export function ensureColumnsFor(state: AllocatorState, resources: Resources): void {
  for (const entry of resources) if (entry.ranges === null) ensureResourceColumn(state, entry.name)
}

/**
 * Splits resources into plain and rest. Resources are immutable, so the last result is cached by object identity:
 * consecutive calls for equal agents often pass the same object.
 */
export function toAmounts(state: AllocatorState, resources: Resources): Amounts {
  const { lastAmounts } = state
  if (lastAmounts !== null && lastAmounts.resources === resources) return lastAmounts.amounts
  ensureColumnsFor(state, resources)
  state.lastAmounts = { resources, amounts: splitUncached(state, resources) }
  return state.lastAmounts.amounts
}

function splitUncached(state: AllocatorState, resources: Resources): Amounts {
  const plain: number[] = []
  for (let col = 0; col < state.width; col += 1) plain.push(0)
  let plainEntries = 0
  for (const entry of resources) {
    if (!isPlain(entry)) continue
    const column = ensureResourceColumn(state, entry.name)
    plain[column] = (plain[column] as number) + entry.milli
    plainEntries += 1
  }
  if (plainEntries === 0) return { plain, rest: resources }
  return { plain, rest: plainEntries === resources.length ? NO_RESOURCES : restOf(resources) }
}

/** One rest per `Resources` object, so that `===` usually suffices to compare released with held resources. */
const restCache = new WeakMap<Resources, Resources>()

function restOf(resources: Resources): Resources {
  return getOrAdd(restCache, resources, () => resources.filter((entry) => !isPlain(entry)))
}

/** Inverse of `toAmounts`: joins a row of a matrix and a rest. */
export function joinResources(
  state: AllocatorState,
  matrix: ArrayLike<number>,
  row: number,
  rest: Resources,
): Resources {
  const entries: Resource[] = []
  for (let col = 0; col < state.names.length; col += 1) {
    const milli = matrix[row * state.width + col] as number
    if (milli > 0) entries.push(scalar(state.names[col] as string, milli))
  }
  return entries.length === 0 ? rest : normalise(rest.length === 0 ? entries : [...entries, ...rest])
}

/** All scalars by column, including the reserved and revocable ones. Shares are computed from them. */
export function allScalars(state: AllocatorState, { plain, rest }: Amounts): ArrayLike<number> {
  let sums: number[] | null = null // `plain` is copied only if there is something to add.
  for (const entry of rest) {
    if (entry.ranges !== null) continue
    sums ??= Array.from(plain)
    const column = ensureResourceColumn(state, entry.name)
    sums[column] = (sums[column] ?? 0) + entry.milli
  }
  return sums ?? plain
}

export function isEmptyRow({ width }: AllocatorState, matrix: ArrayLike<number>, row: number): boolean {
  for (let col = 0; col < width; col += 1) if ((matrix[row * width + col] as number) > 0) return false
  return true
}

export function isEmpty(state: AllocatorState, { plain, rest }: Amounts): boolean {
  return rest.length === 0 && isEmptyRow(state, plain, /* row */ 0)
}

/** A reservation can be used by its role and by the roles below it. Source: resources.cpp, isAllocatableTo. */
export function isAllocatableTo(reservation: string, role: string): boolean {
  return reservation === '*' || reservation === role || role.startsWith(`${reservation}/`)
}

/** The part of the rest that a role may use; the same object if that is all of it. */
export function allocatableRest(rest: Resources, role: string): Resources {
  for (const entry of rest) {
    if (!isAllocatableTo(entry.role, role)) return rest.filter((each) => isAllocatableTo(each.role, role))
  }
  return rest
}

export function withoutRevocable(rest: Resources): Resources {
  for (const entry of rest) if (entry.revocable) return rest.filter((each) => !each.revocable)
  return rest
}

function containsMinimum(state: AllocatorState, { plain, rest }: Amounts, minimum: Quantities): boolean {
  for (const [name, milli] of minimum) {
    const column = state.columns.get(name)
    const scalars = column === undefined ? 0 : (plain[column] as number)
    if (scalars < milli && scalars + amountIn(rest, name) < milli) return false
  }
  return true
}

/**
 * Whether the resources contain at least one of the minima completely; without minima, whether they are not empty.
 * Source: hierarchical.cpp, allocatable.
 */
export function isAllocatable(state: AllocatorState, amounts: Amounts, minima: readonly Quantities[]): boolean {
  if (isEmpty(state, amounts)) return false
  if (minima.length === 0) return true
  for (const minimum of minima) if (containsMinimum(state, amounts, minimum)) return true
  return false
}

/** As `containsResources`, but fast for the most common cases: no resources, or one set of ports. */
export function containsRest(whole: Resources, part: Resources): boolean {
  if (part === whole || part.length === 0) return true
  const wholeEntry = whole[0]
  const partEntry = part[0]
  if (part.length === 1 && whole.length === 1 && wholeEntry?.ranges && partEntry?.ranges) {
    return sameKey(wholeEntry, partEntry) && containsRanges(wholeEntry.ranges, partEntry.ranges)
  }
  return containsResources(whole, part)
}
