/**
 * The parts for a message with offers. The allocator sorts the schedulers anew for each host, so while they compete,
 * a message has a part for each decision:
 *
 *     to batch: agent-1, agent-3        offers agent-1: lower share, 0 vs. 5 of 16 CPUs
 *     to Marathon: agent-2              offers agent-2: lower share, 5 vs. 8 of 16 CPUs
 *                                       offers agent-3: lower share, 8 vs. 9 of 16 CPUs
 */
import { decisionOfOffers } from '../contents/shares.ts'
import { declineReasonFinder, waitingJobs } from '#narration/refusals/declineReason.ts'
import { indexedAllocationAt } from '#facts/drf/allocationIndex.ts'
import { rivalsOf } from '#facts/drf/order.ts'
import { orderForGrant } from '#facts/drf/skips.ts'
import { historyOf } from '#facts/history/history.ts'
import { workloadsUntil } from '#facts/history/steps.ts'
import { type AnsweredOffer, offersOfMessage } from '#facts/records/offers.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'
import { momentOfRecord } from '#facts/trace/moment.ts'
import { appsAt } from '#facts/trace/seriesIndex.ts'
import { targetFrameworkOf, TRAITS } from '#model/actions/traits.ts'
import { queuedIn } from './schedulers.ts'
import type { RowPart, Turn } from './types.ts'

/** A scheduler stores a request within this time. */
const REQUEST_MS = 500

export function contextAt(run: RunIndex, ordinal: number) {
  return { ...momentOfRecord(run, ordinal), run, history: historyOf(run), owner: null, hidesCauses: false }
}

const hasQueuedInstance = (run: RunIndex, framework: string, ordinal: number): boolean =>
  appsAt(run.trace, ordinal).some((app) => app.framework === framework && app.point.queued > 0)

/** What an outside scheduler wants is unknown, so it counts as idle only until its first launch. */
function hasNothingToLaunch(run: RunIndex, sent: number, framework: string, offers: readonly AnsweredOffer[]): boolean {
  const kind = run.scenario.frameworks.find(({ id }) => id === framework)?.kind
  if (kind === 'bcs') return !hasQueuedInstance(run, framework, sent)
  if (kind === 'marathon') return queuedIn(momentOfRecord(run, sent), framework).length === 0
  if (kind === 'external') return !workloadsUntil(historyOf(run), sent).some((one) => one.framework === framework)
  const reasonOf = declineReasonFinder(momentOfRecord(run, sent), framework)
  return offers.slice(0, 1).every((offer) => reasonOf(offer)?.kind === 'idle')
}

/** Whether another scheduler has work to launch, even if it has not asked the allocator for offers yet. */
function isAnotherWaiting(run: RunIndex, framework: string, sent: number): boolean {
  const recent = historyOf(run).actions.filter(
    ({ ordinal, atMs }) => ordinal <= sent && run.timeOf(sent) - atMs <= REQUEST_MS,
  )
  return run.scenario.frameworks.some((spec) => {
    if (spec.id === framework) return false
    if (spec.kind === 'batch') return waitingJobs(momentOfRecord(run, sent), spec).length > 0
    const isAsked = recent.some(
      ({ action }) => TRAITS[action.do].kind === 'launch' && targetFrameworkOf(action) === spec.id,
    )
    return isAsked || hasQueuedInstance(run, spec.id, sent)
  })
}

/** The decisions behind a message with offers, in their order. Empty if no other scheduler wants offers. */
export function turnsOfOffers(run: RunIndex, sent: number, framework: string): readonly Turn[] {
  const context = contextAt(run, sent)
  const allocation = decisionOfOffers(context, sent)?.allocation ?? -1
  const { grantOrder = [], record } = indexedAllocationAt(run.trace, allocation) ?? {}
  const name = context.history.frameworkName(framework)
  const turns = grantOrder.flatMap((grant, position) => {
    const order = record?.grants[grant]?.framework === name ? orderForGrant(context, allocation, grant) : null
    return order ? [{ allocation, grant, position, order }] : []
  })
  if (!turns[0]) return []
  const { skipped, runnerUp } = rivalsOf(turns[0].order)
  return runnerUp || skipped.length > 0 || isAnotherWaiting(run, framework, sent) ? turns : []
}

/** Whether two decisions follow each other and have the same reason, which then is no comparison of shares. */
function continuesTurn(before: Turn | undefined, turn: Turn): boolean {
  const reasonOf = ({ order }: Turn): string => {
    const { skipped, runnerUp } = rivalsOf(order)
    const skips = skipped.map(({ framework, skipReason }) => `${framework} ${skipReason}`)
    return runnerUp ? order.grant.agent : [order.grant.stage, order.grant.role, ...skips].join()
  }
  return before?.position === turn.position - 1 && reasonOf(before) === reasonOf(turn)
}

export function offerParts(run: RunIndex, part: RowPart, framework: string): readonly RowPart[] {
  const all = offersOfMessage(run.trace, part.record).map(({ id, agent, created }) => ({
    id,
    agent,
    resources: created.resources,
  }))
  const partWith = (offers: readonly AnsweredOffer[]): RowPart => ({
    ...part,
    key: `${part.record}`,
    lanes: offers.map(({ agent }) => agent),
    offers,
  })
  if (hasNothingToLaunch(run, part.record, framework, all))
    return [{ ...partWith(all), key: `idle ${framework}`, isMinor: true }]
  const unassigned = new Set(all)
  const parts: RowPart[] = []
  let first: Turn | undefined
  let before: Turn | undefined
  for (const turn of turnsOfOffers(run, part.record, framework)) {
    const offers = [...unassigned].filter(({ agent }) => agent === turn.order.grant.agent)
    if (offers.length === 0) continue
    for (const offer of offers) unassigned.delete(offer)
    first = continuesTurn(before, turn) ? first : turn
    before = turn
    parts.push({ ...partWith(offers), key: `${part.record} ${first?.position}`, turn })
  }
  return unassigned.size > 0 ? [partWith(all)] : parts
}
