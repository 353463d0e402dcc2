/** Divides damage into a result's own and the rest. `history/damage.ts` has the candidate causes of each part. */
import { actsOn } from '#model/actions/traits.ts'
import { causeKey, soleCause } from '#facts/history/causes.ts'
import { isRollback } from '#facts/history/changes.ts'
import type { Damage } from '#facts/history/damage.ts'
import { historyOf } from '#facts/history/history.ts'
import { stepAt } from '#facts/history/steps.ts'
import type { UserAction } from '#facts/history/types.ts'
import { versionCreatedBy } from '../chapters/facts.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { isPartOf } from './change.ts'
import type { Period } from './period.ts'
import type { Blame } from './types.ts'

export interface Share extends Blame {
  readonly damage: readonly Damage[]
}

type Trouble = Pick<Damage, 'candidates' | 'fromMs'>

/** Whether an action is the change, or a fault that the change undoes. */
export const isOwn = ({ change, faults }: Period, cause: UserAction): boolean =>
  isPartOf(change, cause) || faults.includes(cause)

export const isOwnTrouble = (period: Period, { candidates, fromMs }: Trouble): boolean =>
  candidates.length > 0
    ? candidates.every((cause) => isOwn(period, cause))
    : fromMs >= (period.fault ?? period.change).atMs

/** For a figure that covers all of some damage, and is the result's own if any part of that is. */
export function blameOf(period: Period, damage: readonly Trouble[]): Blame {
  if (damage.length === 0 || damage.some((one) => isOwnTrouble(period, one))) return {}
  return { isInherited: true, cause: soleCause(damage.map(({ candidates }) => candidates)) }
}

const keyOf = ({ candidates }: Damage): string => candidates.map(causeKey).join()

/** Tests for the given damage, and for any other with the same candidates, such as the earlier rounds of a crash loop. */
export function withSameCause(some: readonly Damage[]): (damage: Damage) => boolean {
  const keys = new Set(some.map(keyOf))
  return (damage) => (damage.candidates.length > 0 ? keys.has(keyOf(damage)) : some.includes(damage))
}

/**
 * The result's own share, and that of the other causes whose damage had not ended before the change. Either may be
 * empty. `overcome` is damage that the change has made up for, and so counts as its own.
 */
export function sharesOf(
  period: Period,
  damage: readonly Damage[],
  overcome: readonly Damage[] = [],
): readonly [own: Share, inherited: Share] {
  const isOvercome = withSameCause(overcome)
  const own = new Set(damage.filter((one) => isOwnTrouble(period, one) || isOvercome(one)))
  const others = damage.filter((one) => !own.has(one))
  const inherited = others.filter(withSameCause(others.filter(({ open, toMs }) => open || toMs > period.change.atMs)))
  return [{ damage: [...own] }, { ...blameOf(period, inherited), damage: inherited }]
}

/**
 * A change may end a shortfall that another action began. Unless that is named, the change or its fault seems to be the
 * cause. Only a direct answer to the previous action needs no name: a rollback, or an action on the cluster.
 */
export function overcomeCause(run: TraceMoment, period: Period, losses: readonly Trouble[]): UserAction | undefined {
  const { change } = period
  const cause = soleCause(losses.filter(({ fromMs }) => fromMs < change.atMs).map(({ candidates }) => candidates))
  if (!cause || isOwn(period, cause)) return undefined
  const isPrevious = stepAt(historyOf(run).actions, change.ordinal - 1)?.atMs === cause.atMs
  const isRequest = actsOn(cause.action, 'workload', 'request')
  const isAnswer = change.actions.every(
    (one) => !one.workload || (isRequest && isRollback(versionCreatedBy(one, run.ordinal))),
  )
  return isPrevious && isAnswer && !period.fault ? undefined : cause
}
