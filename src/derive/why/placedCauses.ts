/**
 * Finds out why instances that already have an agent (`placed`) do not serve. Each function tests for one cause. In a
 * cause, `why` is its code, `facts` fill in its sentence, and `facts.how` selects a variant (see model/whyFacts.ts).
 *
 * `appState` and the instances are as their scheduler (Marathon, or Tencent's BCS) sees them:
 * - `stage`: 'launching', 'running', 'stopping' (only in BCS) or 'lost' (unreachable)
 * - `isOutgoing`: the instance has an older version or is being stopped
 * - `lacks`: the check, 'health' or 'readiness', that the instance has yet to pass
 * - `hold`: the scheduler's reason for not replacing the instance
 */
import type { WhyFacts } from '#model/whyFacts.ts'
import { hasNewAgentId } from './registrations.ts'
import { historyOf } from '../history/history.ts'
import { IN_FLIGHT_MS, hasDied, stepAt } from '../history/steps.ts'
import { stateInMaster, recordedStateAt, unreachableSince } from './connections.ts'
import type { TraceMoment } from '../trace/moment.ts'
import type { PlacedInstance } from './instances.ts'
import { launchCause } from './launchCause.ts'
import type { PendingWorkload } from './pendingWorkload.ts'
import { taskHistoryStepAt } from './taskReality.ts'
import { type Cause, firstCause } from './cause.ts'

/** The first that applies wins. The caller has already tested `notRescheduled` and `stuckStopCause`. */
const CAUSES = [launchCause, bcsStop, pendingCheck, unreachableCause, killUnanswered, oldVersion, missedUpdate]

export function placedCause(moment: TraceMoment, workload: PendingWorkload): Cause | null {
  return firstCause(CAUSES, moment, workload)
}

/** BCS stops the process of a task to restart it, or to end the task. */
function bcsStop(moment: TraceMoment, { placed, framework }: PendingWorkload): Cause | null {
  const instance = placed.find(({ stage }) => stage === 'stopping')
  if (!instance || unreachableSince(moment, instance.agent) !== null) return null
  const { agent, task } = instance
  const actual = taskHistoryStepAt(moment, framework, task)
  const isRestart = actual?.state !== 'ended' && !actual?.stopping // The task lives on, and nobody is killing it.
  if (isRestart) return { why: 'Starting', facts: { agent, task, how: 'restarts' } }
  return { why: 'KillUnanswered', facts: { agent, task, how: 'slow' } }
}

/** Why an instance has not passed the check that it `lacks`. Undefined if it is merely not ready yet. */
function whyCheckIsPending(moment: TraceMoment, framework: string, instance: PlacedInstance): WhyFacts['check'] {
  const { agent, task, lacks, failedHealthCheck } = instance
  if (unreachableSince(moment, agent) !== null) return 'cutOff'
  const processState = recordedStateAt(moment, `task:${task}`).state // Null if the trace has no record of the process.
  const hasProcessStopped = processState !== null && processState !== 'running'
  if (hasProcessStopped || hasDied(taskHistoryStepAt(moment, framework, task))) return 'ended'
  const isCutOffFromScheduler = historyOf(moment).links.cutAt([framework], [agent], moment.ordinal) !== null
  if (isCutOffFromScheduler) return 'unseen'
  if (lacks === 'readiness') return undefined
  return failedHealthCheck ? 'fails' : 'silent' // 'silent': the health check has had no result yet.
}

export const canStillPassCheck = ({ check: reason }: WhyFacts): boolean => reason !== 'cutOff' && reason !== 'ended'

/** Cause for an instance that runs but has not passed a check. It counts the instances in the same situation. */
export function pendingCheck(moment: TraceMoment, { placed, framework }: PendingWorkload): Cause | null {
  const staying = placed.filter(({ isOutgoing }) => !isOutgoing)
  const instance = staying.find(({ lacks }) => lacks === 'health') ?? staying.find(({ lacks }) => lacks === 'readiness')
  if (!instance) return null
  const { agent, task, lacks } = instance
  const reason = whyCheckIsPending(moment, framework, instance)
  const alike = staying.filter((peer) => peer.lacks === lacks && whyCheckIsPending(moment, framework, peer) === reason)
  const facts = { framework, agent, task, count: alike.length, ...(reason && { check: reason }) }
  return { why: lacks === 'health' ? 'Unhealthy' : 'NotReady', facts }
}

/** Who knows that an instance's agent is unreachable, and why the scheduler does not replace the instance. */
function unreachableFacts(moment: TraceMoment, instance: PlacedInstance): WhyFacts {
  const { agent, stage, hold, holdUntilMs: untilMs = 0 } = instance
  // Marathon waits for the end of `inactiveAfterSeconds` ('strategy') or of `expungeAfterSeconds` ('expunge').
  if (hold === 'strategy' || hold === 'expunge') return { how: untilMs > moment.at ? hold : 'overdue', untilMs }
  const isNeverReplaced = hold !== undefined && hold !== 'reservation' // For example, its 'volume' is on that agent.
  if (isNeverReplaced) return { how: hold }
  if (stage === 'lost') return { how: 'lost' }
  // The scheduler does not know yet. If the master does, its update is on the way ('justLost') or never arrived.
  const { state, since } = stateInMaster(moment, 'agent', agent)
  if (state === 'unreachable' || state === 'gone' || state === 'removed')
    return { how: moment.at - since <= IN_FLIGHT_MS ? 'justLost' : 'unreported', fromMs: since }
  if (stage === 'launching') return { how: 'launching' }
  const outage = stepAt(historyOf(moment).component(agent)?.steps ?? [], moment.ordinal)
  return outage?.down === 'powerOff' ? { how: 'poweredOff' } : {}
}

function unreachableCause(moment: TraceMoment, { placed, appState }: PendingWorkload): Cause | null {
  const unreachable = placed.filter(
    ({ agent, stage, isOutgoing }) => !isOutgoing && (stage === 'lost' || unreachableSince(moment, agent) !== null),
  )
  // An instance that only waits to be expunged has a replacement already, so it matters only during a deployment.
  const isDeploying = appState !== null && appState.deployments.length > 0
  const instance = unreachable.find(({ hold }) => hold !== 'expunge') ?? (isDeploying ? unreachable[0] : undefined)
  if (!instance) return null
  const { agent, task, hold } = instance
  const { unreachableStrategy } = (appState?.app ?? {}) as { unreachableStrategy?: { inactiveAfterSeconds?: number } }
  const launchOrdinal = historyOf(moment).tasksWithId(task, moment.ordinal).at(-1)?.steps[0]?.ordinal ?? Infinity
  const facts: WhyFacts = {
    agent,
    task,
    count: unreachable.filter((peer) => peer.agent === agent).length,
    ...unreachableFacts(moment, instance),
    ...(hasNewAgentId(moment.trace, agent, launchOrdinal, moment.ordinal) && { returned: true }),
    ...(hold === 'strategy' && { ms: (unreachableStrategy?.inactiveAfterSeconds ?? 0) * 1000 }),
  }
  return { why: 'Unreachable', facts, since: unreachableSince(moment, agent) ?? moment.at }
}

/** BCS does not launch a taskgroup again: its restart 'policy' does not cover this end, or 'maxtimes' is used up. */
export function notRescheduled({ appState }: PendingWorkload): Cause | null {
  const { hold, agent, id: task, condition: state } = appState?.tasks.find((entry) => entry.hold !== undefined) ?? {}
  if ((hold !== 'policy' && hold !== 'maxtimes') || !agent || !task || !state) return null
  return { why: 'NotRescheduled', facts: { how: hold, agent, task, state, ...appState?.restartPolicy } }
}

/** All wanted instances serve, and the deployment waits for another one to stop. */
export function stuckStopCause(moment: TraceMoment, { placed, appState, isStuck }: PendingWorkload): Cause | null {
  const fromMs = appState?.stopSinceMs
  if (!isStuck || fromMs === undefined) return null
  const outgoing = appState?.deleting ? placed : placed.filter(({ isOutgoing }) => isOutgoing)
  const { agent = '', task = '' } = outgoing.find(({ stage }) => stage !== 'lost') ?? outgoing[0] ?? {}
  const isCutOff = unreachableSince(moment, agent) !== null
  const facts: WhyFacts = {
    agent,
    task,
    how: 'stuck',
    fromMs,
    ...(isCutOff && { check: 'cutOff' }),
  }
  return { why: 'KillUnanswered', facts }
}

/** Cause for a KILL without an update that the task has ended. */
function killUnanswered(moment: TraceMoment, workload: PendingWorkload): Cause | null {
  const { placed, framework, awaitingOfferCount, endMissedByScheduler } = workload
  // An upgrade does not wait for the kill of a lost instance, so we blame that last, and only if no launch is queued.
  const notLost = placed.filter(({ stage }) => stage !== 'lost')
  const lost = awaitingOfferCount > 0 ? [] : placed.filter(({ stage }) => stage === 'lost')
  for (const { agent, task } of [...notLost, ...lost]) {
    const kill = recordedStateAt(moment, `${framework}/kill:${task}`) // Marathon has a state machine for each kill.
    if (kill.state !== 'issued') continue
    // If the kill has worked and only its status update is missing, `missedUpdate` reports that.
    if (endMissedByScheduler && hasDied(taskHistoryStepAt(moment, framework, task))) continue
    const isReachable = unreachableSince(moment, agent) === null
    return { why: 'KillUnanswered', facts: { agent, task, ...(isReachable && { how: 'slow' }) }, since: kill.since }
  }
  return null
}

/** A forced request can cancel an upgrade halfway. The old instances then fill the count, and nobody replaces them. */
function oldVersion(_moment: TraceMoment, { appState, runningOld, awaitingOfferCount }: PendingWorkload): Cause | null {
  const isSchedulerIdle = awaitingOfferCount === 0 && appState?.deployments.length === 0
  return runningOld > 0 && isSchedulerIdle ? { why: 'OldVersion', facts: {} } : null
}

/** Cause while a task's last update is lost or late: the scheduler replaces no instance that it believes to run. */
function missedUpdate(_moment: TraceMoment, workload: PendingWorkload): Cause | null {
  const { endMissedByScheduler, endMissedByMaster, framework, awaitingOfferCount } = workload
  const { agent, task } = endMissedByScheduler ?? endMissedByMaster ?? {}
  if (!agent || !task || awaitingOfferCount > 0) return null
  // The code names the link that lost the update: from the master to the scheduler, or from the agent to the master.
  const why = endMissedByScheduler ? 'MasterUnreachable' : 'Unreachable'
  return { why, facts: { framework, agent, task, how: 'missed' } }
}
