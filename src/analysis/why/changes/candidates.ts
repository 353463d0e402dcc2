/**
 * Lists changes of the scenario that might get a waiting app running. Those that address the diagnosed cause
 * (`explanation.why`, variant `facts.how`) come before those about capacity. `../fixes.ts` simulates them.
 * A proposer is a function that returns the changes of one kind, or none if they do not apply to the problem.
 */
import { NO_MATCH_REASONS } from '#model/trace/series.ts'
import { withResubmissions } from './bcs.ts'
import { relaxBcsConstraints } from './bcsConstraints.ts'
import { combineChanges, type WaitProblem, type Change } from './change.ts'
import { anotherAgent, CLUSTER_CHANGES, fewestAgents, stopHolders, withAddedAgent } from './cluster.ts'
import { longerTimeouts, repairLaunches } from './failures.ts'
import { releaseLeftovers } from './leftovers.ts'
import { forceLockedRequest } from './locked.ts'
import { removeAllObstacles, removeOneObstacle } from './obstacles.ts'
import { moreMemory } from './memory.ts'
import { offerPorts } from './ports.ts'
import { recreateStuckApp } from './recreate.ts'
import { fixRefusedApp, restartAsNewFramework, submitAgain } from './refused.ts'
import { repairs, rollBackAndRestoreCluster } from './repairs.ts'
import { SCHEDULER_CHANGES } from './scheduler.ts'
import { lowerDemands } from './amounts.ts'
import { rollBack } from './upgrades.ts'
import { checkOnAgent, correctCheckPorts, relaxHealthChecks, withoutReadiness, LIFECYCLE_CHANGES } from './lifecycle.ts'
import { raiseLimit, QUOTA_CHANGES } from './quotas.ts'

const PROPOSERS_BY_CAUSE = { ...SCHEDULER_CHANGES, ...LIFECYCLE_CHANGES, ...CLUSTER_CHANGES, ...QUOTA_CHANGES }

/**
 * Causes for which an additional agent or a smaller demand does not help, because a quota or the scheduler itself
 * holds the instance back.
 */
const NOT_ABOUT_CAPACITY: ReadonlySet<string> = new Set(['Backoff', 'LaunchTokens', 'OffersSuppressed', 'QuotaLimit'])

/** Adds an agent and relaxes the health or readiness checks, for an app that would fail them on the new agent. */
function addAgentAndRelaxChecks(problem: WaitProblem): readonly Change[] {
  const checkChanges = [...relaxHealthChecks(problem), ...withoutReadiness(problem)]
  return anotherAgent(problem).flatMap((addAgent) => checkChanges.map((change) => withAddedAgent(change, addAgent)))
}

/** Changes against failures that have happened, or that the launch in progress is heading for. */
function preventFailures(problem: WaitProblem): readonly Change[] {
  const { failures } = problem.explanation
  return [
    ...moreMemory(problem),
    ...longerTimeouts(problem),
    ...repairLaunches(problem),
    ...(failures ? rollBack(problem) : []),
    ...(failures?.kind === 'health' && !failures.hostDown
      ? [...checkOnAgent(problem), ...relaxHealthChecks(problem)]
      : []),
  ]
}

/** A rollback gives up the update, so it comes after the changes that complete it. */
const ROLLBACK_COST = 5

/** For a new version that fits on no agent, unless only the app's own old instances are in its way. */
function rollBackMisfit(problem: WaitProblem): readonly Change[] {
  const { why, facts, failures } = problem.explanation
  if (failures || facts.oldOn || !NO_MATCH_REASONS.some((reason) => reason === why)) return []
  return rollBack(problem).map((change) => ({ ...change, cost: ROLLBACK_COST, isLastResort: true }))
}

const CAPACITY_PROPOSERS = [
  releaseLeftovers,
  lowerDemands,
  removeOneObstacle, // An obstacle is anything but a lack of scalar resources, such as a constraint.
  removeAllObstacles,
  relaxBcsConstraints,
  offerPorts,
  recreateStuckApp,
  fewestAgents,
  raiseLimit, // Of the role's quota.
  addAgentAndRelaxChecks,
  rollBackMisfit,
]

export function proposeChanges(problem: WaitProblem): readonly Change[] {
  const why = problem.explanation.why ?? ''
  const { how } = problem.explanation.facts
  // An app that the scheduler does not have must be submitted before anything else can help.
  if (why === 'NotDeployed') return how === 'refused' ? fixRefusedApp(problem) : submitAgain(problem)
  const causeProposers = PROPOSERS_BY_CAUSE[`${why}.${how}`] ?? PROPOSERS_BY_CAUSE[why] ?? []
  const proposers = [
    preventFailures,
    repairs,
    rollBackAndRestoreCluster,
    restartAsNewFramework,
    forceLockedRequest,
    ...causeProposers,
  ]
  const mayLackCapacity = problem.workload.awaitingOfferCount > 0 && !NOT_ABOUT_CAPACITY.has(why)
  if (mayLackCapacity) proposers.push(...CAPACITY_PROPOSERS)
  // `stopHolders` tears down the frameworks that hold offers. For `HeldByOthers` it is among the `causeProposers`.
  if (mayLackCapacity && why !== 'HeldByOthers') proposers.push(stopHolders)
  const changes = withCheckPorts(
    problem,
    proposers.flatMap((propose) => propose(problem)),
  )
  return problem.workload.kind === 'bcs' && why !== 'Backoff' ? withResubmissions(problem, changes) : changes
}

/** An app whose health check cannot reach its port never serves, so no other change helps without correcting that. */
function withCheckPorts(problem: WaitProblem, changes: readonly Change[]): readonly Change[] {
  const correction = correctCheckPorts(problem)
  if (!correction) return changes
  const isHeldByCheck = problem.workload.awaitingOfferCount === 0 || Boolean(problem.explanation.failures)
  if (isHeldByCheck) return [correction, ...changes]
  return changes.map((change) => combineChanges([change, correction]))
}
