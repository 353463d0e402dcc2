/** Chooses the one offer that a result shows in full when the rounds of a contest do not fit. */
import { once } from '#base/once.ts'
import { least } from 'd3'
import { contentsOf } from '../contents/contents.ts'
import type { Rival, SharesContents } from '../contents/types.ts'
import type { DiagramRow } from '../diagram/types.ts'
import { sortersAt } from '#facts/drf/current.ts'
import { drfOrderAfter } from '#facts/drf/order.ts'
import { quotaAt, quotasAt } from '#facts/drf/quota.ts'
import type { Scan } from '#narration/chapters/scan/scan.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { Phase } from '#narration/contest/contest.ts'

export interface FeaturedOffer {
  readonly phase: Phase
  readonly rowId: string
  readonly contents: SharesContents
}

type Test = (contents: SharesContents) => boolean

/** Without open offers, the shares are those of the running tasks, which the cluster view shows. */
const hasNoOpenOffers: Test = ({ rivals }) => rivals.every(({ offeredShare }) => !offeredShare)
const goesToLowestShare: Test = ({ by, rivals }) => by === 'share' && rivals[0]?.isWinner === true
const allHaveTasks: Test = ({ rivals }) => rivals.every(({ share }) => share > 0)

/** The tests for an offer that a new weight or a quota has decided, the most telling first. */
function effectsOfSettings({ trace }: Scan, { roleChange, firstOrdinal }: Phase, ordinal: number): readonly Test[] {
  const before = drfOrderAfter(trace, firstOrdinal - 1)?.entries ?? []
  const oldShare = ({ framework, share }: Rival): number =>
    share / (before.find((entry) => entry.framework === framework)?.weight ?? 1)
  const hasLimit = drfOrderAfter(trace, ordinal)?.entries.some(
    ({ sorterPath: [top] }) => Object.keys(quotaAt(trace, ordinal, top?.name ?? '')?.limits ?? {}).length > 0,
  )
  const isAtLimit: Test = ({ rivals }) => rivals.some(({ limit }) => limit?.isExceeded === false)
  const isLimited: Test = ({ rivals }) => rivals.some(({ limit }) => limit !== null)
  const needsNewWeight: Test = (offer) => goesToLowestShare(offer) && !least(offer.rivals, oldShare)?.isWinner
  const isGuaranteed: Test = ({ by }) => by === 'quota'
  return [
    ...(roleChange?.action?.do === 'setWeight' ? [needsNewWeight] : []),
    ...(hasLimit ? [isAtLimit, isLimited] : []),
    ...(roleChange?.action?.do === 'setQuota' ? [isGuaranteed] : []),
  ]
}

/** The weights and quotas that the allocator has at a record, as a key. */
function settingsAt({ trace }: Scan, ordinal: number): string {
  const weights = sortersAt(trace, ordinal)?.roles.map(({ name, weight }) => `${name} ${weight}`)
  return JSON.stringify([
    weights?.sort(),
    quotasAt(trace, ordinal).map(({ guarantees, limits }) => [guarantees, limits]),
  ])
}

/** `rows` are the phase's. Each of its offers has led to a launch. Null if frameworks have competed for none of them. */
export function featuredOffer(
  scan: Scan,
  now: TraceMoment,
  phase: Phase,
  rows: readonly DiagramRow[],
): FeaturedOffer | null {
  const lastOrdinal = Math.min(now.ordinal, phase.end - 1)
  const settings = settingsAt(scan, lastOrdinal)
  const offers = rows
    .filter(({ events, decision, isTrouble }) => events?.kind === 'offer' && decision && !isTrouble)
    .filter(({ completeOrdinal }) => completeOrdinal >= phase.visibleFromOrdinal && completeOrdinal <= now.ordinal)
    // An offer that arrives after a new weight or quota may have been decided before it.
    .filter(({ decision }) => !phase.roleChange || settingsAt(scan, decision?.allocation ?? 0) === settings)
    .map((row) => ({ row, contents: once(() => contentsOf(now, row)) }))
  const first = (from: number, ...tests: readonly Test[]): FeaturedOffer | null => {
    for (const { row, contents: read } of offers) {
      const contents = row.completeOrdinal > from ? read() : null
      if (contents?.kind === 'shares' && tests.every((test) => test(contents)))
        return { phase, rowId: row.id, contents }
    }
    return null
  }
  // At the start, the cluster has filled once the first task finishes.
  const firstEnd = rows.find(({ taskState }) => taskState === 'TASK_FINISHED')?.completeOrdinal ?? Infinity
  const effects = effectsOfSettings(scan, phase, lastOrdinal)
  for (const tests of [...effects.map((effect) => [effect, hasNoOpenOffers]), ...effects.map((effect) => [effect])]) {
    const found = first(-1, ...tests)
    if (found) return found
  }
  return (
    first(phase.previous ? -1 : firstEnd, goesToLowestShare, hasNoOpenOffers) ??
    first(-1, goesToLowestShare, hasNoOpenOffers, allHaveTasks) ??
    first(-1)
  )
}
