/**
 * Lists changes of the scenario that might get a waiting app running. Those that address the diagnosed cause
 * (`explanation.why`) come before those about capacity. `../fixes.ts` simulates them and sorts the successful ones.
 */
import type { WaitProblem, Change } from './change.ts'
import { anotherAgent, CLUSTER_CHANGES, stopHolders, withAgent } from './cluster.ts'
import { longerTimeouts, repairLaunches } from './failures.ts'
import { releaseLeftovers } from './leftovers.ts'
import { forceLockedChange } from './locked.ts'
import { removeAllObstacles, removeOneObstacle } from './obstacles.ts'
import { moreMemory } from './memory.ts'
import { fixRefusedApp, restartAsNewFramework, submitAgain } from './refused.ts'
import { repairs } from './repairs.ts'
import { SCHEDULER_CHANGES } from './scheduler.ts'
import { lowerDemands } from './amounts.ts'
import { cancelUpgrade, relaxHealthChecks, withoutReadiness, LIFECYCLE_CHANGES } from './lifecycle.ts'
import { raiseLimit, QUOTA_CHANGES } from './quotas.ts'

const CHANGES_BY_CAUSE = { ...SCHEDULER_CHANGES, ...LIFECYCLE_CHANGES, ...CLUSTER_CHANGES, ...QUOTA_CHANGES }

/**
 * Causes for which an additional agent or a smaller demand does not help, because a quota or the scheduler itself
 * holds the instance back.
 */
const NOT_ABOUT_CAPACITY: ReadonlySet<string> = new Set(['Backoff', 'LaunchTokens', 'OffersSuppressed', 'QuotaLimit'])

/** Adds an agent and changes the checks, for an app that would not pass them on the new agent either. */
function capacityWithoutChecks(problem: WaitProblem): readonly Change[] {
  const checks = [...relaxHealthChecks(problem), ...withoutReadiness(problem)]
  return anotherAgent(problem).flatMap((agent) => checks.map((check) => withAgent(check, agent)))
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

const CAPACITY_CHANGES = [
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
  const againstCause = CHANGES_BY_CAUSE[`${why}.${how}`] ?? CHANGES_BY_CAUSE[why] ?? []
  const proposers = [failureFixes, repairs, restartAsNewFramework, forceLockedChange, ...againstCause]
  // For `HeldByOthers`, `againstCause` has `stopHolders` already.
  if (problem.pending.awaitingOffer > 0 && !NOT_ABOUT_CAPACITY.has(why))
    proposers.push(...CAPACITY_CHANGES, ...(why === 'HeldByOthers' ? [] : [stopHolders]))
  return proposers.flatMap((propose) => propose(problem))
}
