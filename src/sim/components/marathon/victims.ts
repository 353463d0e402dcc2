/**
 * Chooses the instances to kill when an app is scaled down. Source: ScalingProposition.scala; Constraints.scala,
 * selectInstancesToKill; docs/reference/marathon.md#killing.
 */
import { fieldAttribute } from '#model/marathon/constraints.ts'
import type { KilledAge } from '#model/trace/causes.ts'
import { siteOf } from './fit.ts'
import type { InstanceRecord, RunSpec } from './store.ts'

/** Returns `count` victims in kill order. Instances that wait for an offer come last. */
export function chooseVictims(
  spec: RunSpec,
  instances: readonly InstanceRecord[],
  count: number,
): readonly InstanceRecord[] {
  const balanced = victimsForBalance(spec, instances, count)
  const rest = instances.filter((instance) => !balanced.has(instance)).toSorted(byKillOrder(spec))
  return [...balanced, ...rest].slice(0, count)
}

/** Which age `killSelection` preferred. Null if a constraint or a condition decided, or if there was no choice. */
export function decidingAge(
  spec: RunSpec,
  instances: readonly InstanceRecord[],
  victims: readonly InstanceRecord[],
): KilledAge | null {
  const lastVictim = victims.at(-1)
  if (!lastVictim || spec.app.constraints.some(([, operator]) => operator === 'GROUP_BY')) return null
  if (instances.some((one) => one.condition !== lastVictim.condition || ageCountsFrom(one) === null)) return null
  const firstSurvivor = instances.toSorted(byKillOrder(spec))[victims.length]
  if (!firstSurvivor || ageCountsFrom(firstSurvivor) === ageCountsFrom(lastVictim)) return null
  return spec.app.killSelection === 'YOUNGEST_FIRST' ? 'newest' : 'oldest'
}

const CONDITIONS_IN_KILL_ORDER = ['Unreachable', 'Staging', 'Starting', 'Running']

function rank({ condition }: InstanceRecord): number {
  const at = CONDITIONS_IN_KILL_ORDER.indexOf(condition)
  return at < 0 ? CONDITIONS_IN_KILL_ORDER.length : at
}

/**
 * Time from which the age of an instance counts; null if it never ran. Source: ScalingProposition.scala,
 * sortByConditionAndDate.
 */
function ageCountsFrom({ task, condition, since }: InstanceRecord): number | null {
  if (condition === 'Staging') return task?.stagedAt ?? null
  return condition === 'Starting' ? since : (task?.startedAt ?? null)
}

/** Compares by condition. Within one, instances that never ran come first, then the others by `killSelection`. */
function byKillOrder({ app }: RunSpec) {
  const ageSign = app.killSelection === 'YOUNGEST_FIRST' ? -1 : 1
  return (a: InstanceRecord, b: InstanceRecord): number => {
    if (rank(a) !== rank(b)) return rank(a) - rank(b)
    const [left, right] = [ageCountsFrom(a), ageCountsFrom(b)]
    if (left === null || right === null) return Number(left !== null) - Number(right !== null)
    return ageSign * (left - right)
  }
}

/** The value of the constraint's field, such as a rack; null for instances without one. */
type GroupValue = string | null

/** Distribution of instances over the groups of one GROUP_BY constraint while victims are removed. */
class Spread {
  readonly #groupOf = new Map<InstanceRecord, GroupValue>()
  readonly #sizes = new Map<GroupValue, number>()
  readonly #initialDifference: number

  constructor(field: string, instances: readonly InstanceRecord[]) {
    for (const instance of instances) {
      const attribute = instance.task && fieldAttribute(field, siteOf(instance.task.placement))
      const group = attribute ? String(attribute.value) : null
      this.#groupOf.set(instance, group)
      this.#sizes.set(group, (this.#sizes.get(group) ?? 0) + 1)
    }
    this.#initialDifference = this.difference()
  }

  /** Difference between the largest and the smallest group, optionally as if the instance `without` were killed. */
  difference(without?: InstanceRecord): number {
    const shrunkGroup = without && this.#groupOf.get(without) // Undefined matches no group, not even null.
    const sizes = [...this.#sizes].map(([group, size]) => (group === shrunkGroup ? size - 1 : size))
    return Math.max(...sizes) - Math.min(...sizes)
  }

  isEvenOrBetterWithout(instance: InstanceRecord): boolean {
    const after = this.difference(instance)
    return after <= 1 || after < this.#initialDifference
  }

  isInLargest(instance: InstanceRecord): boolean {
    return this.#sizes.get(this.#groupOf.get(instance) ?? null) === Math.max(...this.#sizes.values())
  }

  remove(instance: InstanceRecord): void {
    const group = this.#groupOf.get(instance) ?? null
    this.#sizes.set(group, (this.#sizes.get(group) ?? 0) - 1)
  }
}

/** Victims whose removal keeps the groups of GROUP_BY balanced, regardless of their age. May be fewer than `count`. */
function victimsForBalance({ app }: RunSpec, instances: readonly InstanceRecord[], count: number): Set<InstanceRecord> {
  const fields = app.constraints.flatMap(([field = '', operator]) => (operator === 'GROUP_BY' ? [field] : []))
  const victims = new Set<InstanceRecord>()
  if (fields.length === 0 || count === instances.length) return victims
  const spreads = fields.map((field) => new Spread(field, instances))
  while (victims.size < count) {
    const left = instances.filter((instance) => !victims.has(instance))
    const uneven = spreads.filter((spread) => spread.difference() > 0).sort((a, b) => b.difference() - a.difference())
    const keepsBalance = (instance: InstanceRecord): boolean =>
      spreads.every((spread) => spread.isEvenOrBetterWithout(instance))
    // Prefers the largest group of the most uneven constraint.
    const candidates = uneven.map((spread) =>
      left.find((instance) => spread.isInLargest(instance) && keepsBalance(instance)),
    )
    const victim = candidates.find((instance) => instance !== undefined) ?? left.find(keepsBalance)
    if (!victim) break
    victims.add(victim)
    for (const spread of spreads) spread.remove(victim)
  }
  return victims
}
