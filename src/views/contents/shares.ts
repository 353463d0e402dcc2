/** The contents of an offer for which frameworks have competed: the shares that decided it. */
import { once } from '#base/once.ts'
import { sum } from 'd3'
import { parseAmounts, isStandardResource } from '#narration/cluster/amounts.ts'
import { skipReasonOf } from '#facts/drf/skips.ts'
import { indexedAllocationAt } from '#facts/drf/allocationIndex.ts'
import type { Decision } from '#facts/drf/decision.ts'
import {
  drfOrderForGrant,
  explainPrecedence,
  QUOTA_STAGE,
  type RankedFramework,
  type SorterNodeShare,
  wantsOffers,
} from '#facts/drf/order.ts'
import { quotaAt } from '#facts/drf/quota.ts'
import { stepAt } from '#facts/history/steps.ts'
import type { Task } from '#facts/history/types.ts'
import { groupBy } from '#base/collections.ts'
import { agentsAt, seriesIndex } from '#facts/trace/seriesIndex.ts'
import { receivingFramework } from './offers.ts'
import type { ContentsContext, Rival, SharesContents } from './types.ts'

const MAX_RIVALS = 3
/** Open offers are summed over all agents, which takes too long for more of them. */
const MAX_SUMMED_AGENTS = 200
/** From the allocator to the master, to the driver, to the scheduler: each hop has two records. */
const MAX_CAUSES = 6
/** What the allocator may record about a framework whose role is at its quota limit. */
const LIMITED_REASONS: ReadonlySet<string | null> = new Set([
  'Filtered',
  'UnusedRest',
  'QuotaLimit',
  'NothingAllocatable',
])

/** The decision behind the first offer of a message; undefined if no frameworks have competed. */
export function decisionOfOffers(context: ContentsContext, sent: number): Decision | undefined {
  const { run, trace, history } = context
  let callback = sent
  for (let n = 0; n < MAX_CAUSES && !(run.isSent(callback) && run.from(callback).role === 'allocator'); n += 1)
    callback = Math.max(0, run.causeOf(callback))
  if (trace.nameAt(callback) !== 'offerCallback') return undefined
  const allocation = stepAt(history.allocations, callback)?.ordinal ?? -1
  const indexed = indexedAllocationAt(trace, allocation)
  if (!indexed) return undefined
  const name = history.frameworkName(receivingFramework(context, sent))
  const grant = indexed.grantOrder.find((index) => indexed.record.grants[index]?.framework === name)
  return grant === undefined ? undefined : { allocation, grant }
}

/** The master counts open offers by framework, so their role is known only if the framework has but one. */
function offeredShareOf(
  { trace }: ContentsContext,
  allocation: number,
  { amounts, dominant }: SorterNodeShare,
  frameworks: readonly string[] | null,
): number | null {
  const amount = amounts.find(({ resource }) => resource === dominant)
  if (!amount) return 0
  const { resource, granted, held, total } = amount
  const isLarge = seriesIndex(trace).withTopic('agent').length > MAX_SUMMED_AGENTS
  if (!frameworks || isLarge || !isStandardResource(resource)) return granted === held ? held / total : null
  const open = sum(agentsAt(trace, allocation), ({ point }) =>
    sum(frameworks, (name) => parseAmounts(point.offered[name] ?? '')[resource]),
  )
  return Math.min(held, granted + open) / total
}

function taskCountOf({ history }: ContentsContext, allocation: number, names: readonly string[]): number {
  const ids = names.map((name) => history.frameworkIdOfName(name))
  const holdsResources = ({ steps }: Task): boolean => {
    const state = stepAt(steps, allocation)?.state
    return state !== undefined && state !== 'ended' && state !== 'unreachable'
  }
  const workloads = history.workloads.filter(({ framework }) => ids.includes(framework))
  return sum(workloads, ({ tasks }) => tasks.filter(holdsResources).length)
}

/**
 * A role at its CPU limit is still offered memory, and declines it. So the allocator records only a filter, and the limit
 * has to be read from the quota of the framework's own role. Source: hierarchical.cpp, __generateOffers.
 */
function reachedLimit({ trace }: ContentsContext, allocation: number, entry: RankedFramework): Rival['limit'] {
  const { name, amounts } = entry.sorterPath.find((node) => node.name === entry.role) as SorterNodeShare
  const limits = quotaAt(trace, allocation, name)?.limits ?? {}
  const limitOf = (resource: string): number => (limits[resource] ?? Infinity) / 1000
  const reached = amounts.find(({ resource, held }) => held > 0 && held >= limitOf(resource))
  if (!reached) return null
  const amount = limitOf(reached.resource)
  return { resource: reached.resource, amount, isExceeded: reached.held > amount }
}

export function sharesContents(context: ContentsContext, { allocation, grant }: Decision): SharesContents | null {
  const { trace, history } = context
  const order = drfOrderForGrant(trace, allocation, grant)
  const winner = order?.entries[order.winner]
  if (!order || !winner) return null
  const isRival = (entry: RankedFramework): boolean => entry.framework !== winner.framework && wantsOffers(entry)
  const runnerUp = order.entries.slice(order.winner + 1).find(isRival)
  const nearest = order.entries.slice(0, order.winner).findLast(isRival) ?? runnerUp
  if (!nearest) return null

  // Only siblings in the sorters' tree are compared: roles, or the frameworks of one role.
  const level = winner.sorterPath.indexOf(explainPrecedence(winner, nearest).first)
  const nodeOf = ({ sorterPath }: RankedFramework) => sorterPath[level] as SorterNodeShare
  const siblings = order.entries.filter(({ sorterPath }) => sorterPath[level - 1] === winner.sorterPath[level - 1])
  const membersByNode = groupBy(siblings, nodeOf)
  const nodes = [...membersByNode].filter(([, members]) => members.some((one) => one === winner || isRival(one)))
  const place = nodes.findIndex(([node]) => node === nodeOf(winner))
  const first = Math.max(0, Math.min(place - 1, nodes.length - MAX_RIVALS))
  const roleCounts = groupBy(order.entries, ({ framework }) => framework)

  const rivals = nodes.slice(first, first + MAX_RIVALS).map(([node, members]): Rival => {
    const entry = members.includes(winner) ? winner : (members.find(isRival) ?? members[0])
    const names = members.map(({ framework }) => framework)
    const haveOneRole = names.every((name) => roleCounts.get(name)?.length === 1)
    const skipReason = entry === winner ? null : skipReasonOf(trace, allocation, order.grant.agent, entry)
    return {
      framework: history.frameworkIdOfName(entry.framework),
      role: members.length > 1 ? node.name : null,
      share: node.share,
      weight: node.weight,
      dominant: node.dominant,
      offeredShare: offeredShareOf(context, allocation, node, haveOneRole ? names : null),
      taskCount: once(() => (haveOneRole ? taskCountOf(context, allocation, names) : null)),
      limit: LIMITED_REASONS.has(skipReason) ? reachedLimit(context, allocation, entry) : null,
      isWinner: entry === winner,
      skipReason,
    }
  })
  const [own, next] = [nodeOf(winner), nodes[place + 1]?.[0]]
  const isTie = next !== undefined && next.share / next.weight === own.share / own.weight
  const by = order.grant.stage === QUOTA_STAGE ? 'quota' : isTie ? 'tie' : 'share'
  return { kind: 'shares', agent: order.grant.agent, by, rivals, others: nodes.length - rivals.length }
}
