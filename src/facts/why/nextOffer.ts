/** When a framework that has declined its offers gets the next one. The forecast uses no record after the cursor. */
import type { Why } from '#model/explanation.ts'
import { greatest, least } from 'd3'
import { activeFilters, type DeclineFilter } from '../history/filters.ts'
import { historyOf } from '../history/history.ts'
import { stepAt, workloadsUntil } from '../history/steps.ts'
import { unhandledReviveMs } from '../history/suppression.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { agentOffersUntil, offeredAgents } from '../trace/offers.ts'
import { frameworksWithTurnover } from './leftovers.ts'
import { isSuppressed, nextAllocationMs, reviveFacts } from './refusals.ts'
import { keepsFailing } from './relaunching.ts'

export interface NextOffer {
  readonly atMs: number
  readonly reason: 'revived' | 'expired'
  /** The duration of the framework's filters, and thus the time between later offers. */
  readonly filterMs: number
}

/** The causes of a wait in which the framework does get offers, but cannot use them. */
export const isMisfit = (why: Why): boolean =>
  /^(?:Insufficient|Unfulfilled)/.test(why) || why === 'ClusterFull' || why === 'AgentsUnavailable'

/** The filter of the framework's last decline of an agent, unless another framework has taken the agent since. */
function standingFilter(moment: TraceMoment, framework: string, agent: string): DeclineFilter | undefined {
  for (const offer of agentOffersUntil(moment.trace, agent, moment.ordinal)) {
    if (offer.outcomeAt(moment.ordinal)?.end !== 'declined') break
    const { framework: receiver, role } = offer.created
    if (receiver === framework) return greatest(activeFilters(moment, framework, role, agent), (one) => one.untilMs)
  }
  return undefined
}

/** Null if no filter is in the way, or if tasks keep ending: each of them can bring an offer at any time. */
export function nextOfferAt(moment: TraceMoment, framework: string): NextOffer | null {
  const history = historyOf(moment)
  const hasCrashLoop = workloadsUntil(history, moment.ordinal).some((workload) => keepsFailing(moment, workload))
  if (hasCrashLoop || frameworksWithTurnover(moment.scenario).length > 0) return null
  const filters = offeredAgents(moment.trace)
    .filter((agent) => !stepAt(history.component(agent)?.steps ?? [], moment.ordinal)?.states.length)
    .flatMap((agent) => standingFilter(moment, framework, agent) ?? [])
  const first = least(filters, ({ untilMs }) => untilMs)
  if (!first || isSuppressed(moment, framework, [first.declined.role])) return null
  if (unhandledReviveMs(moment, framework, first.declined.role) !== undefined) return null
  const filterMs = first.untilMs - first.fromMs
  const { revivesAtMs } = reviveFacts(moment, framework, first.declined.role, first.untilMs)
  if (revivesAtMs !== undefined) return { atMs: revivesAtMs, reason: 'revived', filterMs }
  return { atMs: nextAllocationMs(moment, first.untilMs), reason: 'expired', filterMs }
}
