/**
 * Says why a split is not the one that DRF gives on paper, where each task goes to the lowest weighted share. A split is
 * uneven if the leading team would still be ahead of a waiting one without its last task. With 12 CPUs and 1 for a task:
 *
 *     weights 1 and 1, 6 tasks to 5     5/12 is not above 5/12         even
 *     weights 3 and 1, 6 tasks to 6     5/12 is above 6/12 ÷ 3         uneven
 *
 * Unless something caps the waiting team, the reason is read from the offers that launched the leader's newest tasks.
 */
import { SCALARS } from '#model/shortages.ts'
import { greatest, least, min, sum } from 'd3'
import { agentViews, reachableAgents } from '../cluster/agents.ts'
import { parseAmounts, sumAmounts } from '../cluster/amounts.ts'
import { drfOrderAfter, drfOrderForGrant, QUOTA_STAGE } from '#facts/drf/order.ts'
import { quotaAt } from '#facts/drf/quota.ts'
import { skipReasonOf } from '#facts/drf/skips.ts'
import { stepAt } from '#facts/history/steps.ts'
import type { Task } from '#facts/history/types.ts'
import type { Phrases } from '../text/phrases.ts'
import { decisionOfRound } from '../chapters/rows/shares.ts'
import type { Scan } from '../chapters/scan/scan.ts'
import type { Phase } from './contest.ts'
import { queuedAt } from './taskCounts.ts'
import { type Standing, weightedShare } from './standings.ts'

const ROUNDING_ERROR = 1e-9
const MAX_EXAMINED_TASKS = 8

export interface SplitContext {
  readonly scan: Scan
  readonly phrases: Phrases
  readonly phase: Phase
  readonly ordinal: number
}

/** Says so if the quota limit of its role leaves no room for one more task of a team. */
export function limitText(
  { scan, phrases, ordinal }: SplitContext,
  { team, role, tasks, size }: Standing,
): string | null {
  const limits = quotaAt(scan.trace, ordinal, role.split('/')[0] ?? role)?.limits ?? {}
  const limitOf = (name: string): number => (limits[name] ?? Infinity) / 1000
  const resource = SCALARS.find((name) => size[name] > 0 && (tasks + 1) * size[name] > limitOf(name) + ROUNDING_ERROR)
  if (!resource) return null
  return phrases.t('split.limit', {
    name: phrases.nameOf(team.workload),
    limit: phrases.amount(resource, limitOf(resource)),
  })
}

/** Says so if the agents would hold no more tasks of a team even without the other teams. */
function capacityText({ scan, phrases, phase, ordinal }: SplitContext, { team, tasks, size }: Standing): string | null {
  const isTeam = (framework: string): boolean => phase.teams.some(({ workload }) => workload.framework === framework)
  const needed = SCALARS.filter((name) => size[name] > 0)
  const count = sum(reachableAgents(agentViews(scan.traceMomentAt(ordinal))), ({ total, usedBy }) => {
    const others = sumAmounts(usedBy.flatMap(([framework, amounts]) => (isTeam(framework) ? [] : amounts)))
    return min(needed, (name) => Math.floor((total[name] - others[name]) / size[name] + ROUNDING_ERROR))
  })
  if (count !== tasks) return null
  const each = phrases.words.list(needed.map((name) => phrases.amount(name, size[name])))
  return phrases.t(count === 0 ? 'uneven.noRoom' : 'uneven.capacity', { name: phrases.nameOf(team.workload), each })
}

/** The allocator's order for the offer that launched a task; null if no frameworks competed for it. */
export function orderBehind(scan: Scan, { framework, acceptOrdinal, agent }: Task) {
  const round = scan.roundsByFramework.get(framework)?.findLast(({ accepts }) => accepts.includes(acceptOrdinal))
  const decision = round && decisionOfRound({ scan }, round, [agent])
  const order = decision && drfOrderForGrant(scan.trace, decision.allocation, decision.grant)
  return order ? { ...order, allocation: decision.allocation } : null
}

/** A framework without a scheduler loses to nobody: it cannot take an offer. */
function isConnected({ scan, ordinal }: SplitContext, { team }: Standing): boolean {
  const { states = [] } = stepAt(scan.history.component(team.workload.framework)?.steps ?? [], ordinal) ?? {}
  const name = scan.history.frameworkName(team.workload.framework)
  const entry = drfOrderAfter(scan.trace, ordinal)?.entries.find(({ framework }) => framework === name)
  return !states.includes('down') && entry !== undefined && entry.skipReason !== 'Inactive'
}

/** How the leader came by a task although another team waited; null if the trace shows nothing unusual. */
function advantageText(
  { scan, phrases, phase }: SplitContext,
  task: Task,
  leader: Standing,
  { team, size }: Standing,
): string | null {
  const { t } = phrases
  const names = { leader: phrases.nameOf(leader.team.workload), name: phrases.nameOf(team.workload) }
  const { acceptOrdinal, agent } = task
  if (acceptOrdinal < Math.max(team.firstOrdinal, phase.roleChange?.firstOrdinal ?? 0))
    return t('uneven.earlier', names)
  const order = orderBehind(scan, task)
  if (!order) return null
  if (order.grant.stage === QUOTA_STAGE) return t('uneven.guarantee', names)
  const offered = parseAmounts(order.grant.resources)
  const lacking = SCALARS.find((name) => offered[name] < size[name])
  if (lacking) return t('uneven.tooSmall', { ...names, needed: phrases.amount(lacking, size[lacking]) })
  const spec = scan.frameworks.get(team.workload.framework)
  const rival = order.entries.find(({ framework }) => framework === spec?.id)
  const skipReason = rival && skipReasonOf(scan.trace, order.allocation, agent, rival)
  if (skipReason === 'UnusedRest' && spec?.kind === 'batch')
    return t('uneven.filter', { ...names, time: phrases.duration(spec.refuseMs) })
  return scan.history.launchedBy(acceptOrdinal).length > 1 ? t('uneven.wholeOffer', names) : null
}

/** Null if the split is even. `reason` is null if the trace does not show one. */
export function unevenSplit(
  context: SplitContext,
  standings: readonly Standing[],
): { readonly reason: string | null } | null {
  const { ordinal } = context
  const withoutLastTask = (one: Standing): number => weightedShare(one) * (1 - 1 / Math.max(1, one.tasks))
  const leader = greatest(standings, withoutLastTask)
  const behind = least(
    standings.filter(({ team }) => queuedAt(team, ordinal) > 0),
    weightedShare,
  )
  if (!leader || !behind || withoutLastTask(leader) <= weightedShare(behind) + ROUNDING_ERROR) return null
  if (!isConnected(context, behind)) return { reason: null }
  const cap = limitText(context, behind) ?? capacityText(context, behind)
  if (cap) return { reason: cap }

  const launched = leader.team.workload.tasks.filter(({ acceptOrdinal }) => acceptOrdinal <= ordinal)
  const newest = launched.slice(-Math.min(leader.tasks, MAX_EXAMINED_TASKS))
  const reasons = newest.flatMap((task) => advantageText(context, task, leader, behind) ?? [])
  return { reason: greatest(reasons, (one) => reasons.filter((other) => other === one).length) ?? null }
}
