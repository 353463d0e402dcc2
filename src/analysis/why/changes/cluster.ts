/**
 * Proposes changes of the cluster that might end a wait: another agent, other quotas, other flags of the master. A
 * change is a JSON Patch of the scenario, with a label for the user (a kind, and facts that fill it in) and a cost for
 * sorting (default 1). `../fixes.ts` simulates it to see whether it helps.
 */
import type { Demand } from '#model/demand.ts'
import { designAgent } from '#derive/why/newAgent.ts'
import { quotasAt } from '#derive/why/quota.ts'
import { sitesOfAgents } from '#derive/why/agentSnapshots.ts'
import { callbackMsOf } from '#derive/why/slow.ts'
import { FIX_WITH_ADDED_AGENT } from '#model/fixes.ts'
import { formatMilli } from '#model/resources.ts'
import {
  addActionOp,
  type WaitProblem,
  type Change,
  makeChange,
  namesIn,
  setInFrameworkOp,
  setValueOp,
  combineChanges,
  type ChangesByCause,
} from './case.ts'

/** Number of trace records from which on a run is too long to be repeated from its start. */
const LONG_RUN_RECORDS = 150_000
/** Costs of the changes that are more drastic than an ordinary one. */
const COSTS = { fasterScheduler: 1.2, anotherAgent: 1.5, stopHolders: 2 }
const MILLI_PER_UNIT = 1000

/**
 * Adds agents with room for all waiting instances. They normally exist from the start. They join at the moment that the
 * user asks about for batch tasks, which might otherwise be over by then, and in a run that is too long to repeat.
 */
export function anotherAgent(problem: WaitProblem): readonly Change[] {
  const { document, moment, pending } = problem
  const { demand, awaitingOffer, kind, wanted, serving } = pending
  if (!demand || awaitingOffer === 0) return []
  // Instances of an older version may wait for an offer too, so the count is capped at what the app lacks.
  const missingTasks = Math.min(awaitingOffer, Math.max(1, wanted - serving))
  // The demand of a task group covers all of its tasks.
  const tasksPerGroup = demand.together
  const missing = Math.ceil(missingTasks / tasksPerGroup)
  const { agent, does, facts } = designAgent(
    { demand, missing, placed: sitesOfAgents(moment, pending.placedOn), roles: pending.roles },
    moment.scenario,
    document,
  )
  const operation =
    kind === 'batch' || moment.trace.count > LONG_RUN_RECORDS
      ? addActionOp(problem, { do: 'addAgent', agent })
      : ({ op: 'add', path: '/agents/-', value: agent } as const)
  return [makeChange([operation], does, facts, { cost: COSTS.anotherAgent })]
}

/** A change that helps only together with another agent. */
export function withAgent(first: Change, agent: Change): Change {
  const both = combineChanges([first, agent])
  const { does } = first.label
  return { ...both, label: { ...both.label, does: FIX_WITH_ADDED_AGENT[does] ?? does } }
}

/** Path of a role's quota: in the newest `setQuota`, or in the role itself. */
function quotaPath({ document, moment }: WaitProblem, role: string): readonly (string | number)[] {
  const actionIndex = (document.actions ?? []).findLastIndex(
    (action) => action.do === 'setQuota' && action.role === role && action.atMs <= moment.at,
  )
  return actionIndex < 0 ? ['roles', role, 'quota'] : ['actions', actionIndex]
}

/** Thousandths, by the name of the resource. */
type Amounts = Readonly<Record<string, number>>

function quantitiesText(amounts: Amounts): string {
  return Object.entries(amounts)
    .map(([name, milli]) => `${name}:${formatMilli(milli)}`)
    .join(';')
}

/** Raises the limit to the demand of all waiting instances, also where another cause comes first. */
export function raiseLimit(problem: WaitProblem): readonly Change[] {
  const { moment, pending, document, explanation } = problem
  const role = (explanation.why === 'QuotaLimit' ? explanation.facts.role : pending.roles[0]) ?? ''
  const quota = quotasAt(moment).get(role)
  const { demand, awaitingOffer } = pending
  if (!quota || !demand) return []
  const raised = Object.fromEntries(
    Object.entries(quota.limits).flatMap(([name, limit]) => {
      const perInstance = demand.scalars[name as keyof Demand['scalars']] ?? 0
      const needed = (quota.allocated[name] ?? 0) + perInstance * awaitingOffer
      return perInstance > 0 && needed > limit ? [[name, needed]] : []
    }),
  ) as Amounts
  const names = Object.keys(raised)
  if (names.length === 0) return []
  const limits = quantitiesText({ ...quota.limits, ...raised })
  // The cost is the relative increase, summed over the resources: doubling one limit costs 1.
  const cost = names.reduce((sum, name) => {
    const limit = quota.limits[name] ?? 0
    return sum + ((raised[name] ?? 0) - limit) / Math.max(limit, MILLI_PER_UNIT)
  }, 0)
  const operations = [setValueOp(document, [...quotaPath(problem, role), 'limits'], limits)]
  const raise = makeChange(operations, 'raiseLimit', { role, resources: quantitiesText(raised) }, { cost })
  // The cluster may be too small for the higher limit.
  return [raise, ...anotherAgent(problem).map((agent) => withAgent(raise, agent))]
}

/** Lowers the guarantee of another role, but not below its use. */
function lowerGuarantee(problem: WaitProblem): readonly Change[] {
  const { moment, pending, document, explanation } = problem
  const { demand, awaitingOffer } = pending
  const quotas = quotasAt(moment)
  const rolesWithUnmetGuarantee = namesIn(explanation.facts.others)
  return rolesWithUnmetGuarantee.flatMap((role): readonly Change[] => {
    const quota = quotas.get(role)
    if (!quota || !demand) return []
    const lowered = Object.fromEntries(
      Object.entries(quota.guarantees).map(([name, guaranteed]) => {
        const perInstance = demand.scalars[name as keyof Demand['scalars']] ?? 0
        return [
          name,
          Math.min(guaranteed, Math.max(quota.allocated[name] ?? 0, guaranteed - perInstance * awaitingOffer)),
        ]
      }),
    ) as Amounts
    const changed = Object.entries(lowered).filter(([name, milli]) => milli !== quota.guarantees[name])
    if (changed.length === 0) return []
    // The cost is the share that is taken away, summed over the resources.
    const cost = changed.reduce((sum, [name, milli]) => sum + 1 - milli / (quota.guarantees[name] ?? 1), 0)
    const operations = [setValueOp(document, [...quotaPath(problem, role), 'guarantees'], quantitiesText(lowered))]
    const facts = { role, resources: quantitiesText(Object.fromEntries(changed)) }
    return [makeChange(operations, 'lowerGuarantee', facts, { cost })]
  })
}

/** Extends the offer timeout to ten times the scheduler's processing time, so that it has time to answer. */
function extendOfferTimeout({ document, moment, pending }: WaitProblem): readonly Change[] {
  const ms = 10 * callbackMsOf(moment, pending.framework)
  return [makeChange([setValueOp(document, ['master', 'offerTimeoutMs'], ms)], 'longerOffers', { ms })]
}

/** Speeds up the scheduler, because one that processes every message late never catches up. */
function fasterScheduler(problem: WaitProblem): readonly Change[] {
  const { framework } = problem.pending
  const operation = setInFrameworkOp(problem, ['callbackMs'], 0)
  return [makeChange([operation], 'fasterScheduler', { framework }, { cost: COSTS.fasterScheduler })]
}

const LONG_DECLINE_MS = 120_000

/** Extends the declines of idle frameworks that are served first, so that others get the offer. */
function longerDeclines({ document, explanation }: WaitProblem): readonly Change[] {
  const idle = namesIn(explanation.facts.framework)
  const operations = document.frameworks.flatMap((framework, index) =>
    framework.kind === 'batch' && idle.includes(framework.id)
      ? [setValueOp(document, ['frameworks', index, 'refuseMs'], LONG_DECLINE_MS)]
      : [],
  )
  if (operations.length === 0) return []
  return [makeChange(operations, 'longerDeclines', { framework: idle.join(', '), ms: LONG_DECLINE_MS })]
}

const OFFER_TIMEOUT_MS = 10_000

/** Tears down the frameworks that hold offers. If those are not the cause, room is missing too: adds an agent. */
export function stopHolders(problem: WaitProblem): readonly Change[] {
  const { explanation, pending } = problem
  const held = explanation.agents.flatMap(({ heldBy }) => namesIn(heldBy))
  const holders = [...new Set(held)].filter((id) => id !== pending.framework)
  if (holders.length === 0) return []
  const stops = holders.map((framework) => addActionOp(problem, { do: 'teardown', framework }))
  const stop = makeChange(stops, 'stopHolders', { framework: holders.join(', ') }, { cost: COSTS.stopHolders })
  if (explanation.why === 'HeldByOthers') return [{ ...stop, isLastResort: true }]
  return anotherAgent(problem).map((agent) => withAgent(stop, agent))
}

function setOfferTimeout({ document }: WaitProblem): readonly Change[] {
  const operations = [setValueOp(document, ['master', 'offerTimeoutMs'], OFFER_TIMEOUT_MS)]
  return [makeChange(operations, 'offerTimeout', { ms: OFFER_TIMEOUT_MS })]
}

export const CLUSTER_CHANGES: ChangesByCause = {
  HeldByOthers: [setOfferTimeout, stopHolders],
  'HeldByOthers.passed': [setOfferTimeout, longerDeclines, stopHolders],
  QuotaLimit: [raiseLimit],
  Headroom: [lowerGuarantee],
  'NoOffers.expires': [extendOfferTimeout, fasterScheduler],
  'NoOffers.slow': [fasterScheduler],
  // A lost offer is made again only after it is rescinded.
  'NoOffers.unanswered': [setOfferTimeout],
}
