/**
 * Proposes changes of the cluster that might end a wait: another agent, and remedies for offers that do not arrive.
 * Each change is a JSON Patch of the scenario, with a label for the user and a cost for sorting (default 1).
 * The `workload` is the waiting app or batch job, `demand` is what one launch of it needs, and "now" is the `moment`
 * that the user asks about. `callbackMs` is the time that a scheduler takes to process a message.
 */
import { sameJson } from '#base/json.ts'
import { designAgent } from '#facts/why/newAgent.ts'
import { agentSnapshots, agentsStartedBy, sitesOfAgents } from '#facts/why/agentSnapshots.ts'
import { runningScheduler } from '#facts/why/connections.ts'
import { isSuppressed } from '#facts/why/refusals.ts'
import { batchPendingWorkload } from '#facts/why/pendingWorkload.ts'
import type { Demand } from '#model/demand.ts'
import { hostnamesAt } from '#model/marathon/hostnames.ts'
import { scalarMilli } from '#model/resources.ts'
import type { AgentSpec } from '#model/scenario/types.ts'
import { SCALARS } from '#model/shortages.ts'
import { FIX_WITH_ADDED_AGENT } from '#model/fixes.ts'
import {
  addActionOp,
  type WaitProblem,
  type Change,
  makeChange,
  namesIn,
  setInFrameworkOp,
  combineChanges,
  type ChangesByCause,
} from './change.ts'
import { setValueOp } from './patchOps.ts'
import { bcsPlacement } from './bcsConstraints.ts'
import { needsSystemPort } from './ports.ts'

/** Costs of the changes that are more drastic than an ordinary one. */
const COSTS = { suppress: 1.1, fasterScheduler: 1.2, anotherAgent: 1.5, stopHolders: 2 }

/** Adds agents with room for the waiting instances. They join now. */
export function anotherAgent(problem: WaitProblem): readonly Change[] {
  const { document, moment, workload } = problem
  const { demand, awaitingOfferCount, kind, wanted, serving } = workload
  if (!demand || awaitingOfferCount === 0) return []
  // Instances of an older version may wait for an offer too, so the count is capped at what the app lacks.
  const missingTasks = Math.min(awaitingOfferCount, Math.max(1, wanted - serving))
  // The demand of a task group covers all of its tasks.
  const tasksPerGroup = demand.taskCount
  const allLaunches = Math.ceil(missingTasks / tasksPerGroup)
  // A batch queue need not run all at once, so it gets no more than another agent of the usual size.
  const missingLaunches = kind === 'batch' ? Math.min(allLaunches, mostLaunchesPerAgent(moment, demand)) : allLaunches
  const { constraints, placed, newField } =
    kind === 'bcs'
      ? bcsPlacement(problem)
      : { constraints: demand.constraints, placed: sitesOfAgents(moment, workload.placedOn), newField: undefined }
  const { agents, does, facts } = designAgent(
    { demand: { ...demand, constraints }, missing: missingLaunches, placed, roles: workload.roles },
    moment.scenario,
    document,
  )
  if (facts['port'] && needsSystemPort(problem)) return []
  if (does === 'addAgentNamed' && isHostnameInUse(problem, String(facts['name']))) return []
  const operations = agents.map((agent) => addActionOp(problem, { do: 'addAgent', agent }))
  const madeUp = newField && facts['what'] ? { newField } : {}
  return [makeChange(operations, does, { ...madeUp, ...facts }, { cost: COSTS.anotherAgent })]
}

/** An upgrade may need resources for only one instance, because each one that it replaces frees them for the next. */
export function fewestAgents(problem: WaitProblem): readonly Change[] {
  const { workload } = problem
  const forAll = anotherAgent(problem)
  if (workload.runningOld === 0 || forAll.length === 0) return forAll
  const forOne = anotherAgent({ ...problem, workload: { ...workload, awaitingOfferCount: 1 } })
  if (sameJson(forOne, forAll)) return forAll
  const supersededBy = forOne.map(({ label }) => label.does)
  return [...forOne, ...forAll.map((change) => ({ ...change, supersededBy }))]
}

/** A new host may replace a lost one, but cannot share the name of one that is still in the cluster. */
function isHostnameInUse({ moment, workload }: WaitProblem, name: string): boolean {
  const hostnames = hostnamesAt(moment.scenario, moment.at)
  return agentSnapshots(moment, workload.framework, 'registered').some(
    ({ agent, availability }) => availability !== 'unreachable' && (agent === name || hostnames.get(agent) === name),
  )
}

/** How many launches fit on the largest agent if it is empty; at least 1. */
function mostLaunchesPerAgent(moment: WaitProblem['moment'], { scalars }: Demand): number {
  const launchesOn = ({ resources }: AgentSpec): number =>
    Math.min(...SCALARS.map((name) => (scalars[name] > 0 ? scalarMilli(resources, name) / scalars[name] : Infinity)))
  return agentsStartedBy(moment).reduce((most, agent) => Math.max(most, Math.floor(launchesOn(agent))), 1)
}

/** Combines a change with the addition of an agent. `does`, the key of its label, then names both. */
export function withAddedAgent(change: Change, addAgent: Change): Change {
  const both = combineChanges([change, addAgent])
  const { does } = change.label
  return { ...both, label: { ...both.label, does: FIX_WITH_ADDED_AGENT[does] ?? does } }
}

/** Extends the offer timeout to ten times the scheduler's processing time, so that it has time to answer. */
function extendOfferTimeout({ document, workload }: WaitProblem): readonly Change[] {
  const ms = 10 * (workload.spec?.callbackMs ?? 0)
  return [makeChange([setValueOp(document, ['master', 'offerTimeoutMs'], ms)], 'longerOffers', { ms })]
}

/** Speeds up the scheduler, because one that processes every message late never catches up. */
function fasterScheduler(problem: WaitProblem): readonly Change[] {
  const { framework } = problem.workload
  const operation = setInFrameworkOp(problem, ['callbackMs'], 0)
  return [makeChange([operation], 'fasterScheduler', { framework }, { cost: COSTS.fasterScheduler })]
}

const LONG_DECLINE_MS = 120_000

/** A fix must reach all of these, because the next one takes the place of each that steps back. */
function idleFrameworks({ moment, workload }: WaitProblem) {
  return moment.scenario.frameworks
    .filter((spec) => spec.kind === 'batch')
    .filter(
      ({ id, roles }) => id !== workload.framework && runningScheduler(moment, id) && !isSuppressed(moment, id, roles),
    )
    .filter((spec) => batchPendingWorkload(moment, spec).awaitingOfferCount === 0)
}

/** Extends the declines of the frameworks that are idle or cannot use the offer, so that others get it. */
function longerDeclines(problem: WaitProblem): readonly Change[] {
  const { document, moment, explanation } = problem
  const { framework: recipients, lowerShares } = explanation.facts
  const ids = new Set([...namesIn(recipients), ...namesIn(lowerShares), ...idleFrameworks(problem).map(({ id }) => id)])
  const idle = moment.scenario.frameworks.flatMap((spec) =>
    spec.kind === 'batch' && ids.has(spec.id) && spec.refuseMs < LONG_DECLINE_MS ? spec.id : [],
  )
  const operations = document.frameworks.flatMap((framework, index) =>
    idle.includes(framework.id) ? [setValueOp(document, ['frameworks', index, 'refuseMs'], LONG_DECLINE_MS)] : [],
  )
  if (operations.length === 0) return []
  return [makeChange(operations, 'longerDeclines', { framework: idle.join(', '), ms: LONG_DECLINE_MS })]
}

/**
 * Has the idle frameworks suppress their offers. They can do so now, unless they get more tasks
 * later: then they need the setting with which they also revive.
 */
function suppressIdleRivals(problem: WaitProblem): readonly Change[] {
  const { document, moment } = problem
  const idle = idleFrameworks(problem)
  if (idle.length === 0) return []
  const ids = idle.map(({ id }) => id)
  const submissions = moment.scenario.actions.filter(
    (action) => action.do === 'submitTasks' && ids.includes(action.framework),
  )
  const hasLaterTasks = [...submissions, ...idle.flatMap(({ tasks }) => tasks)].some(({ atMs }) => atMs > moment.at)
  const indexOf = (framework: string): number => document.frameworks.findIndex(({ id }) => id === framework)
  const operations = ids.map((framework) =>
    hasLaterTasks
      ? setValueOp(document, ['frameworks', indexOf(framework), 'suppressWhenIdle'], true)
      : addActionOp(problem, { do: 'suppress', framework }),
  )
  const facts = { framework: ids.join(', '), ...(ids.length > 2 && { how: 'many', count: ids.length }) }
  return [makeChange(operations, 'suppressIdle', facts, { cost: COSTS.suppress })]
}

const OFFER_TIMEOUT_MS = 10_000

/** Tears down the frameworks that keep offers unanswered. If the wait has another cause, also adds an agent. */
export function stopHolders(problem: WaitProblem): readonly Change[] {
  const { explanation, workload } = problem
  const allHolders = explanation.agents.flatMap(({ heldBy }) => namesIn(heldBy))
  const holders = [...new Set(allHolders)].filter((id) => id !== workload.framework)
  if (holders.length === 0) return []
  const teardowns = holders.map((framework) => addActionOp(problem, { do: 'teardown', framework }))
  const tearDown = makeChange(teardowns, 'stopHolders', { framework: holders.join(', ') }, { cost: COSTS.stopHolders })
  if (explanation.why === 'HeldByOthers') return [{ ...tearDown, isLastResort: true }]
  return anotherAgent(problem).map((addAgent) => withAddedAgent(tearDown, addAgent))
}

function setOfferTimeout({ document }: WaitProblem): readonly Change[] {
  const operations = [setValueOp(document, ['master', 'offerTimeoutMs'], OFFER_TIMEOUT_MS)]
  return [makeChange(operations, 'offerTimeout', { ms: OFFER_TIMEOUT_MS })]
}

/** The changes to try for each cause of a wait. A key is the cause's code, and may have a variant after a dot. */
export const CLUSTER_CHANGES: ChangesByCause = {
  HeldByOthers: [setOfferTimeout, stopHolders],
  // Idle frameworks pass the offer around.
  'HeldByOthers.passed': [setOfferTimeout, suppressIdleRivals, longerDeclines, stopHolders],
  // Offers time out before the scheduler answers.
  'NoOffers.expires': [extendOfferTimeout, fasterScheduler],
  'NoOffers.slow': [fasterScheduler],
  // A lost offer is made again only after it is rescinded.
  'NoOffers.unanswered': [setOfferTimeout],
}
