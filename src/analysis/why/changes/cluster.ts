/**
 * Proposes changes of the cluster that might end a wait: another agent, other quotas, other flags of the master. A
 * change is a JSON Patch of the scenario with a label (`does`, `facts`) and a size for sorting; `../fixes.ts` simulates
 * it to see whether it helps.
 */
import type { Demand } from '#model/demand.ts'
import { designAgent } from '#derive/why/newAgent.ts'
import { quotasAt } from '#derive/why/quota.ts'
import { sitesOfAgents } from '#derive/why/agentSnapshots.ts'
import { callbackMsOf } from '#derive/why/slow.ts'
import { FIX_WITH_ADDED_AGENT } from '#model/questions.ts'
import { formatMilli } from '#model/resources.ts'
import { addActionOp, type WaitProblem, type Change, makeChange, setValueOp, combineChanges } from './case.ts'

/** Number of trace records from which on a run is too long to be repeated from its start. */
const LONG_RUN_RECORDS = 150_000
/** Sizes of the changes that are more drastic than an ordinary one, whose size is 1. */
const SIZES = { fasterScheduler: 1.2, anotherAgent: 1.5, stopHolders: 2 }
const MILLI_PER_UNIT = 1000

/**
 * Adds agents with room for all waiting instances. They normally exist from the start. They join at the moment that the
 * user asks about for batch tasks, which might otherwise be over by then, and in a run that is too long to repeat.
 */
export function anotherAgent(problem: WaitProblem): readonly Change[] {
  const { document, moment, pending } = problem
  const { demand, unmatched, kind, wanted, serving } = pending
  if (!demand || unmatched === 0) return []
  // `unmatched` (waiting for an offer) may include instances of an older version, so cap it at what the app lacks.
  const missing = Math.ceil(Math.min(unmatched, Math.max(1, wanted - serving)) / demand.together)
  const { agent, does, facts } = designAgent(
    { demand, missing, placed: sitesOfAgents(moment, pending.placedOn), roles: pending.roles },
    moment.scenario,
    document,
  )
  const operation =
    kind === 'batch' || moment.trace.count > LONG_RUN_RECORDS
      ? addActionOp(problem, { do: 'addAgent', agent })
      : ({ op: 'add', path: '/agents/-', value: agent } as const)
  return [makeChange([operation], does, facts, SIZES.anotherAgent)]
}

/** A change that helps only together with another agent. */
export function withAgent(first: Change, agent: Change): Change {
  return { ...combineChanges([first, agent]), does: FIX_WITH_ADDED_AGENT[first.does] ?? first.does }
}

/** Path of a role's quota: in the newest `setQuota`, or in the role itself. */
function quotaPath({ document, moment }: WaitProblem, role: string): readonly (string | number)[] {
  const actionIndex = (document.actions ?? []).findLastIndex(
    (action) => action.do === 'setQuota' && action.role === role && action.atMs <= moment.at,
  )
  return actionIndex < 0 ? ['roles', role, 'quota'] : ['actions', actionIndex]
}

type Amounts = Readonly<Record<string, number>>

function quantitiesText(amounts: Amounts): string {
  return Object.entries(amounts)
    .map(([name, milli]) => `${name}:${formatMilli(milli)}`)
    .join(';')
}

/** Raises the limit to the demand of all waiting instances, also where another cause comes first. */
export function raiseLimit(problem: WaitProblem): readonly Change[] {
  const { moment, pending, document, explanation } = problem
  const role = String((explanation.why === 'QuotaLimit' ? explanation.facts['role'] : pending.roles[0]) ?? '')
  const quota = quotasAt(moment).get(role)
  const { demand, unmatched } = pending
  if (!quota || !demand) return []
  const raised = Object.fromEntries(
    Object.entries(quota.limits).flatMap(([name, limit]) => {
      const perInstance = demand.scalars[name as keyof Demand['scalars']] ?? 0
      const needed = (quota.allocated[name] ?? 0) + perInstance * unmatched
      return perInstance > 0 && needed > limit ? [[name, needed]] : []
    }),
  ) as Amounts
  const names = Object.keys(raised)
  if (names.length === 0) return []
  const limits = quantitiesText({ ...quota.limits, ...raised })
  const size = names.reduce((sum, name) => {
    const limit = quota.limits[name] ?? 0
    return sum + ((raised[name] ?? 0) - limit) / Math.max(limit, MILLI_PER_UNIT)
  }, 0)
  const operations = [setValueOp(document, [...quotaPath(problem, role), 'limits'], limits)]
  const raise = makeChange(operations, 'raiseLimit', { role, resources: quantitiesText(raised) }, size)
  // The cluster may be too small for the higher limit.
  return [raise, ...anotherAgent(problem).map((agent) => withAgent(raise, agent))]
}

/** Lowers the guarantee of another role, but not below its use. */
export function lowerGuarantee(problem: WaitProblem): readonly Change[] {
  const { moment, pending, document, explanation } = problem
  const { demand, unmatched } = pending
  const quotas = quotasAt(moment)
  const others = String(explanation.facts['others'] ?? '').split(', ')
  return others.flatMap((role): readonly Change[] => {
    const quota = quotas.get(role)
    if (!quota || !demand) return []
    const lowered = Object.fromEntries(
      Object.entries(quota.guarantees).map(([name, guaranteed]) => {
        const perInstance = demand.scalars[name as keyof Demand['scalars']] ?? 0
        return [name, Math.min(guaranteed, Math.max(quota.allocated[name] ?? 0, guaranteed - perInstance * unmatched))]
      }),
    ) as Amounts
    const changed = Object.entries(lowered).filter(([name, milli]) => milli !== quota.guarantees[name])
    if (changed.length === 0) return []
    const size = changed.reduce((sum, [name, milli]) => sum + 1 - milli / (quota.guarantees[name] ?? 1), 0)
    const operations = [setValueOp(document, [...quotaPath(problem, role), 'guarantees'], quantitiesText(lowered))]
    const facts = { role, resources: quantitiesText(Object.fromEntries(changed)) }
    return [makeChange(operations, 'lowerGuarantee', facts, size)]
  })
}

/** Extends the offer timeout to ten times the scheduler's processing time, so that it has time to answer. */
export function longerOffers({ document, moment, pending, explanation }: WaitProblem): readonly Change[] {
  if (explanation.facts['how'] !== 'expires') return []
  const ms = 10 * callbackMsOf(moment, pending.framework)
  return [makeChange([setValueOp(document, ['master', 'offerTimeoutMs'], ms)], 'longerOffers', { ms })]
}

/** Speeds up the scheduler, because one that processes every message late never catches up. */
export function fasterScheduler({ document, pending, explanation }: WaitProblem): readonly Change[] {
  const { framework } = pending
  if (!/^(?:expires|slow)$/.test(String(explanation.facts['how'] ?? ''))) return []
  const index = document.frameworks.findIndex(({ id }) => id === framework)
  const operation = setValueOp(document, ['frameworks', index, 'callbackMs'], 0)
  return [makeChange([operation], 'fasterScheduler', { framework }, SIZES.fasterScheduler)]
}

const LONG_DECLINE_MS = 120_000

/** Extends the declines of idle frameworks that are served first, so that others get the offer. */
export function longerDeclines({ document, explanation }: WaitProblem): readonly Change[] {
  if (explanation.facts['how'] !== 'passed') return []
  const idle = String(explanation.facts['framework']).split(', ')
  const operations = document.frameworks.flatMap((framework, index) =>
    framework.kind === 'batch' && idle.includes(framework.id)
      ? [setValueOp(document, ['frameworks', index, 'refuseMs'], LONG_DECLINE_MS)]
      : [],
  )
  if (operations.length === 0) return []
  return [makeChange(operations, 'longerDeclines', { framework: idle.join(', '), ms: LONG_DECLINE_MS })]
}

const OFFER_TIMEOUT_MS = 10_000

/** Sets an offer timeout, because a lost offer is made again only after it is rescinded. */
export function expiringOffers(problem: WaitProblem): readonly Change[] {
  return problem.explanation.facts['how'] === 'unanswered' ? offerTimeout(problem) : []
}

/** Tears down the frameworks that hold offers; adds an agent if that is not enough. */
export function stopHolders(problem: WaitProblem): readonly Change[] {
  const { explanation, pending } = problem
  const held = explanation.agents.flatMap(({ heldBy = '' }) => heldBy.split(', '))
  const holders = [...new Set(held)].filter((id) => id !== '' && id !== pending.framework)
  if (holders.length === 0) return []
  const stops = holders.map((framework) => addActionOp(problem, { do: 'teardown', framework }))
  const stop = makeChange(stops, 'stopHolders', { framework: holders.join(', ') }, SIZES.stopHolders)
  if (explanation.why === 'HeldByOthers') return [{ ...stop, isLastResort: true }]
  return anotherAgent(problem).map((agent) => withAgent(stop, agent))
}

export function offerTimeout({ document }: WaitProblem): readonly Change[] {
  const operations = [setValueOp(document, ['master', 'offerTimeoutMs'], OFFER_TIMEOUT_MS)]
  return [makeChange(operations, 'offerTimeout', { ms: OFFER_TIMEOUT_MS })]
}
