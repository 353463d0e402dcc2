/** Explains a wait for instances whose agent is out of reach: who knows it, and why they are not replaced. */
import type { WhyFacts } from '#model/whyFacts.ts'
import { endedTasksAt } from '../history/endedTasks.ts'
import { historyOf } from '../history/history.ts'
import { IN_FLIGHT_MS, stepAt, stepsUntil } from '../history/steps.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { type Cause, countedTasks } from './cause.ts'
import { agentsOutOfReach, stateInMaster, unreachableSince } from './connections.ts'
import type { PlacedInstance } from './instances.ts'
import { launchedTask } from './launchHops.ts'
import type { PendingWorkload } from './pendingWorkload.ts'
import { hasNewAgentId } from './registrations.ts'
import { representativeTask } from './taskReality.ts'

/** Sentences round times to tenths of a second. */
const SAME_TIME_MS = 50

/** The instances on agents that are out of reach, unless their replacements are launched or queued. */
export function strandedInstances(moment: TraceMoment, workload: PendingWorkload): readonly PlacedInstance[] {
  const { placed, appState, awaitingOfferCount } = workload
  const away = agentsOutOfReach(moment)
  if (away.size === 0) return []
  const staying = placed.filter(({ isOutgoing }) => !isOutgoing)
  const reachable = staying.filter(({ agent, stage }) => stage !== 'lost' && !away.has(agent))
  const provided = reachable.length + awaitingOfferCount + (appState?.tasksOmitted ?? 0)
  if (provided >= (appState ?? workload).wanted) return []
  // A batch framework does not wait for a task that it knows to be lost.
  const stranded = staying.filter(({ agent, stage }) => away.has(agent) && (appState !== null || stage !== 'lost'))
  const unreplaced = stranded.filter(({ hold }) => hold !== 'expunge')
  return unreplaced.length === 0 && appState?.deployments.length ? stranded : unreplaced
}

export function unreachableCause(moment: TraceMoment, workload: PendingWorkload): Cause | null {
  const { placed, appState, framework } = workload
  const isDeploying = appState !== null && appState.deployments.length > 0
  // An old instance does not count, unless it has a volume: its successor needs that.
  const isAwaited = ({ isOutgoing, hold }: PlacedInstance): boolean => !isOutgoing || (isDeploying && hold === 'volume')
  const unreachable = placed.filter(
    (one) => isAwaited(one) && (one.stage === 'lost' || unreachableSince(moment, one.agent) !== null),
  )
  // An instance that only waits to be expunged has a replacement already, so it matters only during a deployment.
  const unreplaced = unreachable.filter(({ hold }) => hold !== 'expunge')
  const awaited = isDeploying ? unreachable : unreplaced
  const instance = unreplaced[0] ?? awaited[0]
  if (!instance) return null
  const { agent, task, hold } = instance
  const { unreachableStrategy } = (appState?.app ?? {}) as { unreachableStrategy?: { inactiveAfterSeconds?: number } }
  const situation = situationOf(moment, framework, instance)
  const returned = hasAgentReturned(moment, instance)
  const isAlike = (peer: PlacedInstance): boolean => {
    const other = situationOf(moment, framework, peer)
    if (other.how !== situation.how) return false
    return peer.agent === agent || (!returned && !hasAgentReturned(moment, peer) && hasSameTime(situation, other))
  }
  // A loss of power has also killed the old instances.
  const isPowerLoss = situation.how === 'poweredOff'
  const alike = (isPowerLoss ? placed : awaited).filter(isAlike)
  const sentLater = isPowerLoss ? launchedAfterPowerLoss(moment, workload, alike) : []
  const facts: WhyFacts = {
    agent,
    task,
    ...countedTasks(
      alike,
      awaited.filter((one) => !sentLater.includes(one.task)),
    ),
    ...situation,
    ...(sentLater.length > 0 && { sentLater }),
    ...(returned && { returned }),
    ...(hold === 'strategy' && { ms: (unreachableStrategy?.inactiveAfterSeconds ?? 0) * 1000 }),
  }
  return { why: 'Unreachable', facts, since: unreachableSince(moment, agent) ?? moment.at }
}

export function hasAgentReturned(moment: TraceMoment, { agent, task }: PlacedInstance): boolean {
  const launchOrdinal = historyOf(moment).tasksWithId(task, moment.ordinal).at(-1)?.steps[0]?.ordinal ?? Infinity
  // The master also assigns a new id if its answer cannot reach the agent.
  return hasNewAgentId(moment.trace, agent, launchOrdinal, moment.ordinal) && unreachableSince(moment, agent) === null
}

/** Two agents share a sentence only if the time that it prints is right for both. That of a power loss has no time. */
function hasSameTime(a: WhyFacts, b: WhyFacts): boolean {
  const timeOf = ({ untilMs, fromMs }: WhyFacts): number => untilMs ?? fromMs ?? 0
  return a.how === 'poweredOff' || Math.abs(timeOf(a) - timeOf(b)) < SAME_TIME_MS
}

/** Has no `how` for a running instance whose agent the master has not given up yet. */
function situationOf(moment: TraceMoment, framework: string, instance: PlacedInstance): WhyFacts {
  const { agent, stage, hold, holdUntilMs: untilMs = 0 } = instance
  // Marathon waits for the end of `inactiveAfterSeconds` ('strategy') or of `expungeAfterSeconds` ('expunge').
  if (hold === 'strategy' || hold === 'expunge') return { how: untilMs > moment.at ? hold : 'overdue', untilMs }
  const isNeverReplaced = hold !== undefined && hold !== 'reservation' // For example, its 'volume' is on that agent.
  if (isNeverReplaced) return { how: hold }
  if (stage === 'lost') return { how: 'lost' }
  // The scheduler does not know yet. If the master does, its update is on the way ('justLost') or never arrived.
  const { state, since } = stateInMaster(moment, 'agent', agent)
  if (state === 'unreachable' || state === 'gone' || state === 'removed') {
    const lostMs = lostByMasterMs(moment, agent) ?? since
    return { how: moment.at - lostMs <= IN_FLIGHT_MS ? 'justLost' : 'unreported', fromMs: lostMs }
  }
  const fromMs = diedWithHostMs(moment, framework, instance)
  if (fromMs !== undefined) return { how: 'poweredOff', fromMs }
  return stage === 'launching' ? { how: 'launching' } : {}
}

/** A restarted master reads the agent's state from the registry, so its own state machine is younger than the loss. */
function lostByMasterMs(moment: TraceMoment, agent: string): number | undefined {
  const steps = stepsUntil(historyOf(moment).component(agent)?.steps ?? [], moment.ordinal)
  const state = steps.at(-1)?.states.includes('removed') ? 'removed' : 'unreachable'
  return steps[steps.findLastIndex(({ states }) => !states.includes(state)) + 1]?.atMs
}

/** When an instance died with its host; undefined if it did not, or if the host has power again. */
function diedWithHostMs(moment: TraceMoment, framework: string, instance: PlacedInstance): number | undefined {
  const outage = stepAt(historyOf(moment).component(instance.agent)?.steps ?? [], moment.ordinal)
  if (outage?.down !== 'powerOff') return undefined
  const task = launchedTask(moment, framework, representativeTask(moment, framework, instance.task))
  return task && endedTasksAt(moment, [task]).find(({ cause, hadStarted }) => cause === 'powerOff' && hadStarted)?.toMs
}

/** The tasks that were sent to the hosts of the `dead` instances afterwards. */
function launchedAfterPowerLoss(
  moment: TraceMoment,
  { framework, placed }: PendingWorkload,
  dead: readonly PlacedInstance[],
) {
  return placed.flatMap((one) => {
    const victim = !dead.includes(one) && dead.find(({ agent }) => agent === one.agent)
    if (!victim) return []
    const launchMs = moment.trace.at[launchedTask(moment, framework, one.task)?.acceptOrdinal ?? -1] ?? 0
    return launchMs > (diedWithHostMs(moment, framework, victim) ?? Infinity) ? one.task : []
  })
}
