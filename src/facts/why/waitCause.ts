/**
 * Picks the one cause that is reported when a workload (an app or a batch job) waits for instances. In a cause, `why`
 * is its code, `facts` fill in its sentence, and `facts.how` selects a variant (listed in model/whyFacts.ts).
 * `appState` is what the scheduler, Marathon or Tencent's BCS, recorded about the app. It is null for a batch job.
 */
import type { Resources } from '#model/resources.ts'
import type { AppPoint } from '#model/trace/series.ts'
import { historyOf } from '../history/history.ts'
import { stepsUntil } from '../history/steps.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { appsAt } from '../trace/seriesIndex.ts'
import { stateIndex } from '../trace/stateIndex.ts'
import { hasOnlyMarathonChecks, instanceBehavior } from './behavior.ts'
import { recordedStateAt, runningScheduler, schedulerDisconnectionCause } from './connections.ts'
import { lowerShareFacts } from './lowerShares.ts'
import { offerCause } from './offerCauses.ts'
import { frameworksNotAnswering, frameworksServedFirst, MAX_ANSWER_MS } from './offerHistory.ts'
import type { PendingWorkload } from './pendingWorkload.ts'
import { canStillPassCheck, notRescheduled, pendingCheck, placedCause, stuckStopCause } from './placedCauses.ts'
import { canTakeInstance, type FitSearch } from './search.ts'
import { slowSchedulerCause } from './slow.ts'
import { noRoomCause, tightLimitOfBcs } from './roomCauses.ts'
import { strandedInstances, unreachableCause } from './unreachableCause.ts'
import type { Cause } from './cause.ts'

/** `fitSearch` tells for each agent whether it has room for an instance. Null if no instance awaits an offer. */
export function waitCause(moment: TraceMoment, workload: PendingWorkload, fitSearch: FitSearch | null): Cause {
  const { framework, appState, awaitingOfferCount, serving, wanted } = workload
  const outage = schedulerDisconnectionCause(moment, framework)
  if (outage?.why === 'SchedulerGone') return outage
  // Marathon makes some checks without the master, so an outage does not delay an app that lacks only such a check.
  if (outage) return marathonCheckCause(moment, workload) ?? outage
  // BCS gives up a launch that finds no offer in time. If there is still no room, that tells the user more.
  if (fitSearch && appState?.gaveUp && appState.queued === 0) {
    const cause = noRoomCause(fitSearch) ??
      tightLimitOfBcs(fitSearch) ?? { why: 'NotRescheduled', facts: { how: 'gaveUp' } }
    return { ...cause, facts: { ...cause.facts, gaveUp: true } }
  }
  // We follow the stages of a launch, and report the first one that is blocked.
  const cause =
    deploymentCause(moment, workload) ?? // The deployment has not reached this app.
    (serving < wanted ? notRescheduled(workload) : null) ?? // BCS' restart policy forbids a replacement.
    (serving >= wanted ? stuckStopCause(moment, workload) : null) ?? // None is missing, but one does not stop.
    lostAcceptCause(workload) ?? // A batch scheduler believes that it has launched the tasks.
    (fitSearch && offerCause(fitSearch)) ?? // The scheduler gets no offer that it can use.
    placedCause(moment, workload) ?? // An instance has an agent, but does not serve.
    (fitSearch && unusedRoomCause(fitSearch)) // An agent has room, but nothing is launched on it.
  if (cause) return withUnreachableAgents(moment, workload, cause)
  // If no stage is blocked, the scheduler has yet to queue the instances ('unscheduled'), or no agent can be offered.
  const how = wasCancelledBeforeLaunch(moment, workload) ? 'cancelled' : 'unscheduled'
  return { why: 'NoOffers', facts: awaitingOfferCount === 0 ? { framework, how } : {} }
}

/** Whether a deployment was to launch the app, and was cancelled while it still waited for other apps. */
function wasCancelledBeforeLaunch(moment: TraceMoment, { framework, appState }: PendingWorkload): boolean {
  if (!appState || appState.deployments.length > 0) return false
  const workload = historyOf(moment).workload(appState.id, framework)
  if (!workload || workload.acceptedTasks.some(({ acceptOrdinal }) => acceptOrdinal <= moment.ordinal)) return false
  return stepsUntil(workload.counts, moment.ordinal).some(({ deploying, wanted }) => deploying && wanted > 0)
}

/**
 * For an app whose old instances use the resources that it lacks. An upgrade kills one of them for each new instance
 * that passes its checks, so a check that has failed or can never pass is the real cause. Null if there is none.
 */
export function upgradeCause(moment: TraceMoment, workload: PendingWorkload, { why }: Cause): Cause | null {
  if (!why.startsWith('Insufficient') || !workload.appState?.deployments.length) return null
  const pending = pendingCheck(moment, workload)
  if (!pending || !canStillPassCheck(pending.facts) || isPassing(moment, workload, pending)) return null
  return withUnreachableAgents(moment, workload, pending)
}

/** Whether the cause is an ordinary part of a launch. A check that can never pass is not. */
function isPassing(
  moment: TraceMoment,
  { framework, appState }: PendingWorkload,
  { why, facts: { how, check } }: Cause,
): boolean {
  if (why === 'Pulling' || why === 'Starting') return how === undefined || how === 'restarts'
  if (why !== 'Unhealthy' && why !== 'NotReady') return how === 'revives'
  // The result of a check by Mesos comes through the master, so it is unknown while the agent is out of reach.
  const isUnknown = why === 'Unhealthy' && check === 'cutOff' && !hasOnlyMarathonChecks(appState)
  return (
    (isUnknown || (check ?? 'silent') === 'silent') &&
    appState !== null &&
    instanceBehavior(moment, framework, appState).startupMs !== null
  )
}

/** An agent that is out of reach outranks a passing cause, and is named beside a lasting one. */
function withUnreachableAgents(moment: TraceMoment, workload: PendingWorkload, cause: Cause): Cause {
  const stranded = cause.why === 'Unreachable' ? [] : strandedInstances(moment, workload)
  if (stranded.length === 0) return cause
  if (isPassing(moment, workload, cause)) return unreachableCause(moment, workload) ?? cause
  const { agent: named, agents = [], alsoOn = [], unreachable } = cause.facts
  const mentioned = new Set([named, unreachable, ...agents, ...alsoOn])
  const strandedOn = stranded.flatMap(({ agent }) => (mentioned.has(agent) ? [] : agent))
  return strandedOn.length > 0 ? { ...cause, facts: { ...cause.facts, strandedOn } } : cause
}

function lostAcceptCause({ lostAcceptOn: agent, framework }: PendingWorkload): Cause | null {
  return agent === undefined ? null : { why: 'NoOffers', facts: { agent, framework, how: 'acceptLost' } }
}

/** Whether a deployment action runs for the app. Each action is a state machine, such as `marathon/scale:/web`. */
export function isBeingDeployed({ trace, ordinal }: TraceMoment, framework: string, app: string): boolean {
  return ['scale', 'replace', 'stop']
    .map((action) => stateIndex(trace).at(`${framework}/${action}:${app}`, ordinal)?.state)
    .some((state) => state && !['planned', 'scaled', 'replaced', 'stopped', 'cancelled'].includes(state))
}

/** Whether the current deployment has already scaled or upgraded the app. */
function isOwnStepDone(moment: TraceMoment, framework: string, { id, deployments }: AppPoint): boolean {
  const deployment = recordedStateAt(moment, `${framework}/deployment:${deployments[0]}`)
  return ['scale', 'replace']
    .map((action) => recordedStateAt(moment, `${framework}/${action}:${id}`))
    .some(({ state, since }) => (state === 'scaled' || state === 'replaced') && since >= deployment.since)
}

/** Cause for missing instances that are not scheduled, because the deployment is busy with another app. */
function deploymentCause(moment: TraceMoment, workload: PendingWorkload): Cause | null {
  const { framework, appState, wanted, placed, awaitingOfferCount } = workload
  if (!appState || appState.deployments.length === 0 || awaitingOfferCount > 0) return null
  // Outgoing instances are about to be replaced or stopped.
  const scheduledCount = placed.filter(({ isOutgoing }) => !isOutgoing).length + appState.tasksOmitted
  if (scheduledCount >= wanted || isBeingDeployed(moment, framework, appState.id)) return null
  const blockingApp = appsAt(moment.trace, moment.ordinal)
    .flatMap(({ framework: owner, point: otherAppState }) => (owner === framework ? [otherAppState] : []))
    .filter(({ deployments }) => deployments.some((id) => appState.deployments.includes(id)))
    .find(({ id }) => isBeingDeployed(moment, framework, id))
  const isLocked = blockingApp && isOwnStepDone(moment, framework, appState)
  return { why: 'DeploymentWaits', facts: { app: blockingApp?.id ?? '', ...(isLocked && { how: 'locked' }) } }
}

/** Cause if every missing instance runs and lacks only a check that Marathon makes itself, without the master. */
function marathonCheckCause(moment: TraceMoment, workload: PendingWorkload): Cause | null {
  const { framework, appState, runningNewest, wanted } = workload
  if (runningNewest < wanted || runningScheduler(moment, framework) === null) return null
  const cause = pendingCheck(moment, workload)
  if (!cause || !canStillPassCheck(cause.facts)) return null
  if (cause.why === 'NotReady') return cause // Marathon makes all readiness checks itself.
  return hasOnlyMarathonChecks(appState) ? cause : null
}

/** The scheduler is slow, is 'passed' over for its rivals, leaves an offer unanswered, or just awaits the next one. */
function unusedRoomCause(search: FitSearch): Cause | null {
  const { moment, workload, agentFits, misfitsOn } = search
  const { framework } = workload
  const agentsWithRoom = agentFits.filter(canTakeInstance).map(({ snapshot }) => snapshot)
  const [firstAgent] = agentsWithRoom
  if (!firstAgent) return null
  const { agent } = firstAgent
  const slow = slowSchedulerCause(moment, framework)
  // Slowness is the cause only while the scheduler has an offer to answer, or if every offer expires before its answer.
  const hasOpenOffer = agentsWithRoom.some(({ offeredToSelf: resourcesText }) => resourcesText !== '')
  if (slow && (hasOpenOffer || slow.facts.how === 'expires')) return { ...slow, facts: { ...slow.facts, agent } }
  const fitsInstance = (offered: Resources): boolean => misfitsOn(firstAgent, offered).length === 0
  const rivals = frameworksServedFirst(moment, agent, framework, fitsInstance)
  if (rivals.length > 0)
    return {
      why: 'HeldByOthers',
      facts: { agent, framework: rivals.join(', '), how: 'passed', ...lowerShareFacts(moment, agent, framework) },
    }
  const ignored = agentsWithRoom.find((snapshot) => hasIgnoredOffer(moment, workload, snapshot.agent))
  if (!ignored) return { why: 'NoOffers', facts: { agent } }
  return tightLimitOfBcs(search) ?? { why: 'NoOffers', facts: { agent: ignored.agent, framework, how: 'unanswered' } }
}

function hasIgnoredOffer(moment: TraceMoment, { framework, kind, appState }: PendingWorkload, agent: string): boolean {
  // BCS keeps offers in stock, so its time to answer starts when the launch is due: after its delay, or when queued.
  const launchDueMs = appState?.delayUntilMs ?? appState?.since ?? 0
  if (kind === 'bcs' && moment.at - launchDueMs < MAX_ANSWER_MS) return false
  return frameworksNotAnswering(moment, agent, MAX_ANSWER_MS).includes(framework)
}
