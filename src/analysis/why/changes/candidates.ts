/**
 * Lists changes of the scenario that might get a waiting app running. Those that address the diagnosed cause
 * (`explanation.why`, variant `facts.how`) come before those about capacity. `../fixes.ts` simulates them.
 */
import type { WaitProblem, Change } from './change.ts'
import { anotherAgent, CLUSTER_CHANGES, stopHolders, withAddedAgent } from './cluster.ts'
import { longerTimeouts, repairLaunches } from './failures.ts'
import { releaseLeftovers } from './leftovers.ts'
import { forceLockedRequest } from './locked.ts'
import { removeAllObstacles, removeOneObstacle } from './obstacles.ts'
import { moreMemory } from './memory.ts'
import { fixRefusedApp, restartAsNewFramework, submitAgain } from './refused.ts'
import { repairs } from './repairs.ts'
import { SCHEDULER_CHANGES } from './scheduler.ts'
import { lowerDemands } from './amounts.ts'
import { cancelUpgrade, relaxHealthChecks, withoutReadiness, LIFECYCLE_CHANGES } from './lifecycle.ts'
import { raiseLimit, QUOTA_CHANGES } from './quotas.ts'

const PROPOSERS_BY_CAUSE = { ...SCHEDULER_CHANGES, ...LIFECYCLE_CHANGES, ...CLUSTER_CHANGES, ...QUOTA_CHANGES }

/**
 * Causes for which an additional agent or a smaller demand does not help, because a quota or the scheduler itself
 * holds the instance back.
 */
const NOT_ABOUT_CAPACITY: ReadonlySet<string> = new Set(['Backoff', 'LaunchTokens', 'OffersSuppressed', 'QuotaLimit'])

/** Adds an agent and changes the checks, for an app that would not pass them on the new agent either. */
function capacityWithoutChecks(problem: WaitProblem): readonly Change[] {
  const checkChanges = [...relaxHealthChecks(problem), ...withoutReadiness(problem)]
  return anotherAgent(problem).flatMap((agent) => checkChanges.map((change) => withAddedAgent(change, agent)))
}

/** Changes against failures that have happened, or that the launch in progress is heading for. */
function failureFixes(problem: WaitProblem): readonly Change[] {
  const { failures } = problem.explanation
  return [
    ...moreMemory(problem),
    ...longerTimeouts(problem),
    ...repairLaunches(problem),
    ...(failures ? cancelUpgrade(problem) : []),
    ...(failures?.kind === 'health' ? relaxHealthChecks(problem) : []),
  ]
}

const CAPACITY_PROPOSERS = [
  releaseLeftovers,
  lowerDemands,
  removeOneObstacle,
  removeAllObstacles,
  anotherAgent,
  raiseLimit,
  capacityWithoutChecks,
]

export function proposeChanges(problem: WaitProblem): readonly Change[] {
  const why = problem.explanation.why ?? ''
  const { how } = problem.explanation.facts
  if (why === 'NotDeployed') return how === 'refused' ? fixRefusedApp(problem) : submitAgain(problem)
  const causeProposers = PROPOSERS_BY_CAUSE[`${why}.${how}`] ?? PROPOSERS_BY_CAUSE[why] ?? []
  const proposers = [failureFixes, repairs, restartAsNewFramework, forceLockedRequest, ...causeProposers]
  const mayLackCapacity = problem.workload.awaitingOfferCount > 0 && !NOT_ABOUT_CAPACITY.has(why)
  if (mayLackCapacity) proposers.push(...CAPACITY_PROPOSERS)
  if (mayLackCapacity && why !== 'HeldByOthers') proposers.push(stopHolders) // That cause proposes it already.
  return proposers.flatMap((propose) => propose(problem))
}
