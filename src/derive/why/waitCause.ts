/**
 * Picks the one cause that is reported for a waiting workload; `waitCause` has the order. `appState` is what the
 * scheduler recorded about the app (null for batch tasks). In a cause, `why` is its code, `facts` fill in its sentence,
 * and `facts.how` selects a variant of the sentence.
 */
import type { TraceMoment } from '../trace/moment.ts'
import { appsAt } from '../trace/seriesIndex.ts'
import { stateIndex } from '../trace/stateIndex.ts'
import { runningScheduler, schedulerConnectionCause } from './connections.ts'
import { offerCause } from './offerCauses.ts'
import { frameworksNotAnswering, frameworksServedFirst } from './offerHistory.ts'
import type { PendingWorkload } from './pendingWorkload.ts'
import { canStillPassCheck, notRescheduled, pendingCheck, placedCause, stuckStopCause } from './placedCauses.ts'
import { canTakeInstance, type FitSearch } from './search.ts'
import { slowSchedulerCause } from './slow.ts'
import { noRoomCause } from './roomCauses.ts'
import type { Cause } from './cause.ts'

/** `search` tests the agents for room; it is null if no instance waits for an offer. */
export function waitCause(moment: TraceMoment, workload: PendingWorkload, search: FitSearch | null): Cause {
  const { framework, appState, awaitingOffer, serving, wanted } = workload
  const outage = schedulerConnectionCause(moment, framework)
  if (outage?.why === 'SchedulerGone') return outage
  if (outage) return marathonCheckCause(moment, workload) ?? outage
  // BCS has stopped looking for offers. What it lacked is the better cause, if that is still missing.
  if (search && appState?.gaveUp && appState.queued === 0) {
    const cause = noRoomCause(search) ?? { why: 'NotRescheduled', facts: { how: 'gaveUp' } }
    return { ...cause, facts: { ...cause.facts, gaveUp: true } }
  }
  const cause =
    deploymentWaits(moment, workload) ??
    (serving < wanted ? notRescheduled(workload) : stuckStopCause(moment, workload)) ?? // No launch is planned.
    (search && offerCause(search)) ?? // The scheduler gets no offer that it can use.
    placedCause(moment, workload) ?? // An instance has an agent, but does not serve.
    (search && unusedRoomCause(search))
  return cause ?? { why: 'NoOffers', facts: awaitingOffer === 0 ? { framework, how: 'unscheduled' } : {} }
}

/** Marathon has a state machine, `FRAMEWORK/ACTION:APP`, for each action of a deployment. It has no state once gone. */
function isBeingDeployed({ trace, ordinal }: TraceMoment, framework: string, app: string): boolean {
  return ['scale', 'replace', 'stop']
    .map((action) => stateIndex(trace).at(`${framework}/${action}:${app}`, ordinal)?.state)
    .some((state) => state && !['planned', 'scaled', 'replaced', 'stopped', 'cancelled'].includes(state))
}

/** Cause for missing instances that are not scheduled, because the deployment has not reached their app. */
function deploymentWaits(moment: TraceMoment, workload: PendingWorkload): Cause | null {
  const { framework, appState, wanted, placed, awaitingOffer } = workload
  if (!appState || appState.deployments.length === 0 || awaitingOffer > 0) return null
  // The trace lists only some of a large app's tasks, and counts the others.
  const scheduledCount = placed.filter(({ isOutgoing }) => !isOutgoing).length + appState.tasksOmitted
  if (scheduledCount >= wanted || isBeingDeployed(moment, framework, appState.id)) return null
  const blockingApp = appsAt(moment.trace, moment.ordinal)
    .flatMap((app) => (app.framework === framework ? app.point : []))
    .filter(({ deployments }) => deployments.some((id) => appState.deployments.includes(id)))
    .find(({ id }) => isBeingDeployed(moment, framework, id))
  return { why: 'DeploymentWaits', facts: { app: blockingApp?.id ?? '' } }
}

/** Cause if every missing instance runs and lacks only a check that Marathon makes itself, without the master. */
function marathonCheckCause(moment: TraceMoment, workload: PendingWorkload): Cause | null {
  const { framework, appState, runningNewest, wanted } = workload
  if (runningNewest < wanted || runningScheduler(moment, framework) === null) return null
  const cause = pendingCheck(moment, workload)
  if (!cause || !canStillPassCheck(cause.facts)) return null
  const { healthChecks = [] } = (appState?.app ?? {}) as { readonly healthChecks?: readonly { protocol: string }[] }
  const checksHealthItself = healthChecks.every(({ protocol }) => ['HTTP', 'HTTPS', 'TCP'].includes(protocol))
  return checksHealthItself || cause.why === 'NotReady' ? cause : null
}

/** Maximum time for an answer to an offer; Marathon needs at most 3 s. */
const ANSWER_MS = 5000

/** An agent has room, but the scheduler is slow, others get the offers, an offer is unanswered, or it is yet to come. */
function unusedRoomCause({ moment, workload, agentFits, misfitsOn }: FitSearch): Cause | null {
  const { framework, kind, appState } = workload
  const withRoom = agentFits.filter(canTakeInstance).map(({ snapshot }) => snapshot)
  const [first] = withRoom
  if (!first) return null
  const { agent } = first
  const slow = slowSchedulerCause(moment, framework)
  // Slowness is the cause only while the master waits for an answer, or if every offer expires before its answer.
  const isAnswerDue = withRoom.some(({ offeredToSelf }) => offeredToSelf !== '')
  if (slow && (isAnswerDue || slow.facts.how === 'expires')) return { ...slow, facts: { ...slow.facts, agent } }
  const others = frameworksServedFirst(moment, agent, framework, (offered) => misfitsOn(first, offered).length === 0)
  if (others.length > 0)
    return { why: 'HeldByOthers', facts: { agent, framework: others.join(', '), how: 'passed', count: others.length } }
  // BCS keeps its offers, and looks at them only every few seconds.
  const hasBcsYetToLook = kind === 'bcs' && moment.at - (appState?.delayUntilMs ?? appState?.since ?? 0) < ANSWER_MS
  const unanswered = withRoom.find((room) => frameworksNotAnswering(moment, room.agent, ANSWER_MS).includes(framework))
  if (!unanswered || hasBcsYetToLook) return { why: 'NoOffers', facts: { agent } }
  return { why: 'NoOffers', facts: { agent: unanswered.agent, framework, how: 'unanswered' } }
}
