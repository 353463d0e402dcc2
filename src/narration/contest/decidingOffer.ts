/** Finds the offer that decided a split of tasks that stay: the last one for which the loser's task was small enough. */
import { SCALARS } from '#model/shortages.ts'
import { sort } from 'd3'
import { parseAmounts } from '../cluster/amounts.ts'
import { explainPrecedence, type GrantOrder, QUOTA_STAGE } from '#facts/drf/order.ts'
import type { Standing } from './standings.ts'
import { queuedAt } from './taskCounts.ts'
import { orderBehind, type SplitContext } from './unevenSplit.ts'

const MAX_EXAMINED_TASKS = 16

/** Null unless a tie or the weights put the winner before the loser. */
function reasonText({ scan, phrases }: SplitContext, order: GrantOrder, winner: Standing, loser: Standing) {
  const loserName = scan.history.frameworkName(loser.team.workload.framework)
  const first = order.entries[order.winner]
  const second = order.entries.slice(order.winner + 1).find(({ framework }) => framework === loserName)
  if (!first || !second || second.skipReason !== null) return null
  const { by, first: own, second: other } = explainPrecedence(first, second)
  if (by === 'share' && own.share <= other.share) return null
  return phrases.t(`decided.${by}`, {
    winner: phrases.nameOf(winner.team.workload),
    loser: phrases.nameOf(loser.team.workload),
    own: phrases.percent(own.share / own.weight),
    other: phrases.percent(other.share / other.weight),
  })
}

/** Says who won the last offer that a team which still waits could have used, if a tie or a weight decided that. */
export function decidingOfferText(context: SplitContext, standings: readonly Standing[]): string | null {
  const { scan, phase, ordinal } = context
  if (phase.plan().steadyFromMs !== null) return null
  const launches = standings.flatMap((winner) => winner.team.workload.tasks.map((task) => ({ winner, task })))
  const newestFirst = sort(
    launches.filter(({ task }) => task.acceptOrdinal >= phase.firstOrdinal && task.acceptOrdinal <= ordinal),
    ({ task }) => -task.acceptOrdinal,
  )
  let losers = standings.filter(({ team }) => queuedAt(team, ordinal) > 0)
  for (const { winner, task } of newestFirst.slice(0, MAX_EXAMINED_TASKS)) {
    // A team that launched a task later has lost nothing for good.
    losers = losers.filter((one) => one !== winner)
    const order = losers.length > 0 && orderBehind(scan, task)
    if (!order || order.grant.stage === QUOTA_STAGE) return null
    const offered = parseAmounts(order.grant.resources)
    const loser = losers.find(({ size }) => SCALARS.every((name) => size[name] <= offered[name]))
    if (loser) return reasonText(context, order, winner, loser)
  }
  return null
}
