/** The dominant shares that Flow shows in its boxes, labels and popovers. They are the allocator's own. */
import type { Words } from '#content/locales/words.ts'
import { agentViews, sumUsage } from '../cluster/agents.ts'
import { offeredAmount } from '../drf/offered.ts'
import { drfOrderAfter, wantsOffers } from '../drf/order.ts'
import { historyOf } from '../history/history.ts'
import { statesAt } from '../history/steps.ts'
import { allocatorRecordAt } from '../trace/allocatorRecord.ts'
import type { TraceMoment } from '../trace/moment.ts'

export interface SchedulerShare {
  /** The scenario's id. */
  readonly framework: string
  /** From 0 to 1. The allocator counts what is offered as well as what is used. */
  readonly share: number
  /** What its open offers add to `share`. */
  readonly offered: number
  /** Its role's weight; 1 if other frameworks add to the share that the weight divides. */
  readonly weight: number
}

/** Flow writes every share in whole percent. */
export const shareText = (words: Pick<Words, 'number'>, share: number): string => `${words.number(100 * share, 0)}%`

/** Empty unless at least two schedulers want offers. One with several roles has its share in the first that does. */
export function contestedSharesAt(now: TraceMoment): readonly SchedulerShare[] {
  const { trace, scenario, ordinal } = now
  const history = historyOf(now)
  if (scenario.frameworks.length < 2 || statesAt(history, 'master', ordinal).includes('down')) return []
  const entries = drfOrderAfter(trace, allocatorRecordAt(trace, ordinal))?.entries ?? []
  const wanting = entries.filter(wantsOffers)
  const contenders = wanting.filter((entry) => entry === wanting.find((one) => one.framework === entry.framework))
  if (contenders.length < 2) return []
  const usage = sumUsage(agentViews(now))
  return contenders.map((entry) => {
    const used = entry.amounts.map((one) => (one.held - offeredAmount(usage, entry.framework, one)) / one.total)
    const sharesRole = entries.some((other) => other !== entry && other.role === entry.role)
    return {
      framework: history.frameworkIdOfName(entry.framework),
      share: entry.share,
      offered: entry.share - Math.max(0, ...used),
      weight: sharesRole ? 1 : entry.weight,
    }
  })
}
