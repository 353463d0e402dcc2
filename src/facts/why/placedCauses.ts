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
import { asObjects } from '#base/json.ts'
import { processesOf } from '#model/marathon/appProcesses.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import { historyOf } from '../history/history.ts'
import { hasDied } from '../history/steps.ts'
import { hasUnreachableCheck } from './assumptions.ts'
import { hasOnlyMarathonChecks, instanceBehavior, isMarathonProtocol } from './behavior.ts'
import { recordedStateAt, unreachableSince } from './connections.ts'
import type { TraceMoment } from '../trace/moment.ts'
import type { PlacedInstance } from './instances.ts'
import { launchCause } from './launchCause.ts'
import { awaitedStops, pendingStopFacts } from './pendingStop.ts'
import type { PendingWorkload } from './pendingWorkload.ts'
import { awaitsRecoveredId } from './registrations.ts'
import { taskHistoryStepAt } from './taskReality.ts'
import { hasAgentReturned, unreachableCause } from './unreachableCause.ts'
import { type Cause, countedTasks, firstCause } from './cause.ts'

/** The first that applies wins. The caller has already tested `notRescheduled` and `stuckStopCause`. */
const CAUSES = [
  launchCause,
  bcsStop,
  pendingCheck,
  unreachableOrLostKill,
  killUnanswered,
  oldVersion,
  missedUpdate,
  stalledUpgrade,
]

export function placedCause(moment: TraceMoment, workload: PendingWorkload): Cause | null {
  return firstCause(CAUSES, moment, workload)
}

/** BCS stops the process of a task to restart it, or to end the task. */
function bcsStop(moment: TraceMoment, { placed, framework }: PendingWorkload): Cause | null {
  const stopping = placed.filter(({ stage, agent }) => stage === 'stopping' && unreachableSince(moment, agent) === null)
  const [instance] = stopping
  if (!instance) return null
  // In a restart the task lives on, and nobody is killing it.
  const isRestart = ({ task }: PlacedInstance): boolean => {
    const actual = taskHistoryStepAt(moment, framework, task)
    return actual?.state !== 'ended' && !actual?.stopping
  }
  const alike = stopping.filter((peer) => isRestart(peer) === isRestart(instance))
  const facts = { agent: instance.agent, task: instance.task, ...countedTasks(alike) }
  if (isRestart(instance)) return { why: 'Starting', facts: { ...facts, how: 'restarts' } }
  return { why: 'KillUnanswered', facts: { ...facts, how: 'slow' } }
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

const canStillPass = (reason: WhyFacts['check']): boolean => reason !== 'cutOff' && reason !== 'ended'

/** Whether all instances that a `pendingCheck` waits for can still pass. */
export const canStillPassCheck = ({ check, alsoOn }: WhyFacts): boolean => canStillPass(check) && !alsoOn

/** Marathon has a state machine for each kill. */
const killOf = (moment: TraceMoment, framework: string, { task }: PlacedInstance) =>
  recordedStateAt(moment, `${framework}/kill:${task}`)

/** A failed check leads at most to a kill. If nobody can confirm that kill, the check no longer decides anything. */
function isPastChecking(moment: TraceMoment, framework: string, instance: PlacedInstance, reason: WhyFacts['check']) {
  if (!instance.failedHealthCheck || canStillPass(reason)) return false
  if (reason === 'cutOff') return true
  return (
    killOf(moment, framework, instance).state === 'issued' &&
    pendingStopFacts(moment, framework, instance, []).check === 'ended'
  )
}

/** A shorter wait for the next health check needs no explanation. */
const LONG_INTERVAL_MS = 30_000

/** The interval of the health check, if the process would pass now and only waits for the next one. */
function checkIntervalFacts(moment: TraceMoment, workload: PendingWorkload, task: string): Pick<WhyFacts, 'ms'> {
  const { kind, framework, appState } = workload
  if (kind !== 'marathon' || !appState) return {}
  const runningMs = moment.at - recordedStateAt(moment, `task:${task}`).since
  const intervals = processesOf(appState)
    .flatMap(({ healthChecks }) => asObjects(healthChecks))
    .filter(({ protocol, delaySeconds }) => isMarathonProtocol(protocol) || runningMs > Number(delaySeconds) * 1000)
    .map(({ intervalSeconds }) => Number(intervalSeconds) * 1000)
  const ms = Math.max(...intervals)
  if (ms < LONG_INTERVAL_MS || hasUnreachableCheck(moment, appState)) return {}
  return runningMs >= (instanceBehavior(moment, framework, appState).startupMs ?? Infinity) ? { ms } : {}
}

/** Cause for an instance that runs but has not passed a check. It counts the instances in the same situation. */
export function pendingCheck(moment: TraceMoment, workload: PendingWorkload): Cause | null {
  const { placed, framework } = workload
  const staying = placed.filter(({ isOutgoing }) => !isOutgoing)
  const lacking = ['health', 'readiness'].flatMap((check) => staying.filter(({ lacks }) => lacks === check))
  const reasons = new Map(lacking.map((one) => [one, whyCheckIsPending(moment, framework, one)]))
  const unchecked = lacking.filter((one) => !isPastChecking(moment, framework, one, reasons.get(one)))
  const gone = unchecked.filter((one) => !canStillPass(reasons.get(one)))
  // If an instance on a working host does not pass its check either, repairing another host cannot help.
  const instance = unchecked.find((one) => canStillPass(reasons.get(one))) ?? gone[0]
  if (!instance) return null
  const { agent, task, lacks } = instance
  const reason = reasons.get(instance)
  const alike = unchecked.filter((peer) => peer.lacks === lacks && reasons.get(peer) === reason)
  const facts = { framework, agent, task, ...countedTasks(alike, gone), ...(reason && { check: reason }) }
  const interval = reason === 'silent' && checkIntervalFacts(moment, workload, task)
  return { why: lacks === 'health' ? 'Unhealthy' : 'NotReady', facts: { ...facts, ...interval } }
}

/** BCS does not launch a taskgroup again: its restart 'policy' does not cover this end, or 'maxtimes' is used up. */
export function notRescheduled({ appState }: PendingWorkload): Cause | null {
  const { hold, agent, id: task, condition: state } = appState?.tasks.find((entry) => entry.hold !== undefined) ?? {}
  if ((hold !== 'policy' && hold !== 'maxtimes') || !agent || !task || !state) return null
  // BCS lists the tasks of a taskgroup one after another.
  const held = (appState?.tasks ?? []).filter((entry) => entry.hold === hold && entry.condition === state)
  const alike = held
    .filter((entry, index) => entry.instance !== held[index - 1]?.instance)
    .map((entry) => ({ task: entry.id, agent: entry.agent ?? agent }))
  return {
    why: 'NotRescheduled',
    facts: { how: hold, agent, task, ...countedTasks(alike), state, ...appState?.restartPolicy },
  }
}

/** All wanted instances serve, and the deployment waits for another one to stop. */
export function stuckStopCause(
  moment: TraceMoment,
  { placed, appState, isStuck, framework }: PendingWorkload,
): Cause | null {
  const fromMs = appState?.stopSinceMs
  if (!appState || !isStuck || fromMs === undefined) return null
  const outgoing = appState.deleting
    ? placed
    : awaitedStops(
        moment,
        framework,
        appState.id,
        placed.filter(({ isOutgoing }) => isOutgoing),
      )
  const instance = outgoing.find(({ stage }) => stage !== 'lost') ?? outgoing[0]
  const { agent = '', task = '' } = instance ?? {}
  const reason = instance && pendingStopFacts(moment, framework, instance, outgoing)
  return { why: 'KillUnanswered', facts: { agent, task, how: 'stuck', fromMs, ...reason } }
}

/** Cause for a KILL without an update that the task has ended. */
function killUnanswered(moment: TraceMoment, workload: PendingWorkload): Cause | null {
  const { placed, framework, awaitingOfferCount, endsMissedByScheduler = [] } = workload
  // An upgrade does not wait for the kill of a lost instance, so we blame that last, and only if no launch is queued.
  const notLost = placed.filter(({ stage }) => stage !== 'lost')
  const lost = awaitingOfferCount > 0 ? [] : placed.filter(({ stage }) => stage === 'lost')
  // If the kill has worked and only its status update is missing, `missedUpdate` reports that.
  const hasWorked = ({ task }: PlacedInstance): boolean =>
    endsMissedByScheduler.length > 0 && hasDied(taskHistoryStepAt(moment, framework, task))
  const awaited = [...notLost, ...lost].filter(
    (one) => killOf(moment, framework, one).state === 'issued' && !hasWorked(one),
  )
  const [instance] = awaited
  if (!instance) return null
  const { agent, task } = instance
  const isReachable = unreachableSince(moment, agent) === null
  return {
    why: 'KillUnanswered',
    facts: {
      agent,
      task,
      ...(isReachable && { how: 'slow' }),
      ...pendingStopFacts(moment, framework, instance, awaited),
    },
    since: killOf(moment, framework, instance).since,
  }
}

/** A kill that cannot get through is the bigger news, because it stops the instance once its agent is back. */
function unreachableOrLostKill(moment: TraceMoment, workload: PendingWorkload): Cause | null {
  const unreachable = unreachableCause(moment, workload)
  if (!unreachable || unreachable.facts.how !== undefined) return unreachable
  const cutOff = new Set(unreachable.facts.tasks)
  const kill = killUnanswered(moment, { ...workload, placed: workload.placed.filter(({ task }) => cutOff.has(task)) })
  return kill?.facts.check === 'cutOff' ? { ...unreachable, why: kill.why, facts: kill.facts } : unreachable
}

/** A forced request can cancel an upgrade halfway. The old instances then fill the count, and nobody replaces them. */
function oldVersion(_moment: TraceMoment, { appState, runningOld, awaitingOfferCount }: PendingWorkload): Cause | null {
  const isSchedulerIdle = awaitingOfferCount === 0 && appState?.deployments.length === 0
  return runningOld > 0 && isSchedulerIdle ? { why: 'OldVersion', facts: {} } : null
}

/** Cause while a task's last update is lost or late: the scheduler replaces no instance that it believes to run. */
function missedUpdate(moment: TraceMoment, workload: PendingWorkload): Cause | null {
  const { endsMissedByScheduler = [], endsMissedByMaster = [], framework, awaitingOfferCount } = workload
  const missed = endsMissedByScheduler.length > 0 ? endsMissedByScheduler : endsMissedByMaster
  const [instance] = missed
  if (!instance || awaitingOfferCount > 0) return null
  const { agent, task } = instance
  // The code names the link that lost the update: from the master to the scheduler, or from the agent to the master.
  const why = endsMissedByScheduler.length > 0 ? 'MasterUnreachable' : 'Unreachable'
  const facts: WhyFacts = { framework, agent, task, ...countedTasks(missed), how: 'missed' }
  if (why !== 'Unreachable' || !hasAgentReturned(moment, instance)) return { why, facts }
  // An agent with a new id knows nothing of its earlier tasks, and sends no update.
  const isAwaited = awaitsRecoveredId(moment.trace, agent, moment.ordinal)
  const timeout = isAwaited && { ms: moment.scenario.master.agentReregisterTimeoutMs }
  return { why, facts: { ...facts, returned: true, ...timeout } }
}

/**
 * Marathon decides once, at the start of an upgrade, how many old instances it can spare. If that is none, and the
 * upgrade strategy allows no extra instance, nothing ever happens. Source: TaskReplaceActor.scala.
 */
function stalledUpgrade(moment: TraceMoment, workload: PendingWorkload): Cause | null {
  const { framework, spec, appState, placed, awaitingOfferCount } = workload
  if (spec?.kind !== 'marathon' || !appState || awaitingOfferCount > 0 || appState.tasksOmitted > 0) return null
  const old = placed.filter(({ isOutgoing }) => isOutgoing)
  const isLeftAlone = ({ task, stage }: PlacedInstance): boolean =>
    stage === 'running' && recordedStateAt(moment, `${framework}/kill:${task}`).state === null
  const [first] = old
  const isReplacing = recordedStateAt(moment, `${framework}/replace:${appState.id}`).state === 'replacing'
  if (!first || !isReplacing || !old.every(isLeftAlone)) return null
  const isUnchecked = spec.asImplemented && hasOnlyMarathonChecks(appState)
  const { agent, task } = first
  return { why: 'OldVersion', facts: { framework, agent, task, how: isUnchecked ? 'unchecked' : 'stalled' } }
}
