/** The dominant shares that Flow shows in its boxes, labels and popovers. They are the allocator's own. */
import type { Words } from '#content/locales/words.ts'
import { agentViews, sumUsage } from '#narration/cluster/agents.ts'
import type { Decision } from '#facts/drf/decision.ts'
import { offeredAmount } from '#narration/cluster/offered.ts'
import {
  drfOrderAfter,
  drfOrderForGrant,
  explainPrecedence,
  type GrantOrder,
  type HeldResource,
  QUOTA_STAGE,
  rivalsOf,
  wantsOffers,
} from '#facts/drf/order.ts'
import { historyOf } from '#facts/history/history.ts'
import { statesAt, TRANSIT_MS } from '#facts/history/steps.ts'
import { amountText, MB_PER_GB, partOfTotalText, ROUNDED_FROM_MB } from '#narration/text/amounts.ts'
import { allocatorRecordAt } from '#facts/trace/allocatorRecord.ts'
import { momentOfRecord, type TraceMoment } from '#facts/trace/moment.ts'
import { flowSheetOf } from './sheet.ts'

export interface SchedulerShare {
  /** The scenario's id. */
  readonly framework: string
  /** From 0 to 1. The allocator counts what is offered as well as what is used. */
  readonly share: number
  /** The resource that `share` is a part of, with its offers. */
  readonly dominant: HeldResource
  /** The resource of which its tasks use the greatest part. An offer can make another one dominant, such as disk. */
  readonly used: HeldResource
  /** What its open offers add to `share`. */
  readonly offered: number
  /** Its role's weight; 1 if other frameworks add to the share that the weight divides. */
  readonly weight: number
  /** Set if it has won the shown decision; `lowest` if its share was the reason. */
  readonly turn: 'lowest' | 'won' | null
}

const ROUNDING_ERROR = 1e-9
const NO_RESOURCES: HeldResource = { resource: 'cpus', held: 0, granted: 0, total: 0 }

/** Flow writes a share in whole percent. */
export const shareText = (words: Pick<Words, 'number'>, share: number): string => `${words.number(100 * share, 0)}%`

/** Of several resources with the greatest share, CPUs are the easiest to check against the hosts' cells. */
function dominantAmount(amounts: readonly HeldResource[]): HeldResource {
  const share = Math.max(0, ...amounts.map(({ held, total }) => held / total))
  const dominant = amounts.filter(({ held, total }) => held / total > share - ROUNDING_ERROR)
  return dominant.find(({ resource }) => resource === 'cpus') ?? dominant[0] ?? NO_RESOURCES
}

/** `2 of 10 CPUs`, `3 of 8 GB` */
export function heldText(words: Words, { resource, held, total }: HeldResource): string {
  const units = words.sentencesOf('units')
  const roundedMb = (mb: number): number =>
    total < ROUNDED_FROM_MB || total % MB_PER_GB === 0 ? mb : (Math.round((10 * mb) / MB_PER_GB) / 10) * MB_PER_GB
  const size = partOfTotalText(words, resource, roundedMb(held), roundedMb(total))
  if (resource === 'mem') return size
  if (resource === 'disk') return words.say(units['unit.disk'], { size })
  return words.say(units['unit.part'], { part: held, total: amountText(words, resource, total) })
}

/** The shares that decided an offer, each divided by its weight. Null unless the winner beat a rival. */
export function comparedShares(order: GrantOrder) {
  const { runnerUp } = rivalsOf(order)
  const winner = order.entries[order.winner]
  if (!winner || !runnerUp || order.grant.stage === QUOTA_STAGE) return null
  const { by, first, second } = explainPrecedence(winner, runnerUp)
  return {
    own: first.share / first.weight,
    other: second.share / second.weight,
    isTie: by !== 'share',
    isWeighted: first.weight !== 1 || second.weight !== 1,
    /** Whether this allocation has already offered something to one of them. */
    hasOffers: [first, second].some(({ amounts }) => amounts.some(({ granted }) => granted > 0)),
  }
}

/** While a contested offer is the newest row, the boxes and the popover show the shares that its label compares. */
export function decisionShownAt(now: TraceMoment): Decision | null {
  const sheet = flowSheetOf(now)
  const row = sheet.rows[sheet.indexAt(now.ordinal)]
  return row?.kind === 'offer' && now.at - sheet.run.timeOf(row.stop) <= TRANSIT_MS ? (row.turn ?? null) : null
}

/**
 * Empty unless at least two schedulers want offers, or `includesIdle`. One with several roles has its share in the first
 * that does.
 */
export function contestedSharesAt(
  now: TraceMoment,
  decision: Decision | null = null,
  { includesIdle = false } = {},
): readonly SchedulerShare[] {
  const { trace, scenario, ordinal } = now
  const history = historyOf(now)
  if (scenario.frameworks.length < 2 || statesAt(history, 'master', ordinal).includes('down')) return []
  const decided = decision && drfOrderForGrant(trace, decision.allocation, decision.grant)
  const order = decision ? decided : drfOrderAfter(trace, allocatorRecordAt(trace, ordinal))
  const entries = order?.entries ?? []
  const wanting = includesIdle ? entries : entries.filter(wantsOffers)
  const contenders = wanting.filter((entry) => entry === wanting.find((one) => one.framework === entry.framework))
  const hasResources = contenders[0]?.amounts.some(({ total }) => total > 0)
  if (contenders.length < 2 || !hasResources) return []
  const usage = sumUsage(agentViews(decision ? momentOfRecord(now, decision.allocation) : now))
  const turn = decided && comparedShares(decided)?.isTie === false ? 'lowest' : 'won'
  return contenders.map((entry) => {
    const used = dominantAmount(
      entry.amounts.map((one) => ({ ...one, held: one.held - offeredAmount(usage, entry.framework, one) })),
    )
    const sharesRole = entries.some((other) => other !== entry && other.role === entry.role)
    return {
      framework: history.frameworkIdOfName(entry.framework),
      share: entry.share,
      dominant: dominantAmount(entry.amounts),
      used,
      offered: Math.max(0, entry.share - (used.held / used.total || 0)),
      weight: sharesRole ? 1 : entry.weight,
      turn: entry.framework === decided?.grant.framework ? turn : null,
    }
  })
}
