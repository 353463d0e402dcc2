/** Explains a wait for instances whose agent is out of reach: who knows it, and why they are not replaced. */
import type { WhyFacts } from '#model/whyFacts.ts'
import { endedTasksAt } from '../history/endedTasks.ts'
import { historyOf } from '../history/history.ts'
import { IN_FLIGHT_MS, stepAt } from '../history/steps.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { type Cause, countedTasks } from './cause.ts'
import { stateInMaster, unreachableSince } from './connections.ts'
import type { PlacedInstance } from './instances.ts'
import { launchedTask } from './launchHops.ts'
import type { PendingWorkload } from './pendingWorkload.ts'
import { hasNewAgentId } from './registrations.ts'
import { representativeTask } from './taskReality.ts'

export function unreachableCause(moment: TraceMoment, workload: PendingWorkload): Cause | null {
  const { placed, appState } = workload
  const isDeploying = appState !== null && appState.deployments.length > 0
  // An old instance does not count, unless it has a volume: its successor needs that.
  const isAwaited = ({ isOutgoing, hold }: PlacedInstance): boolean => !isOutgoing || (isDeploying && hold === 'volume')
  const unreachable = placed.filter(
    (one) => isAwaited(one) && (one.stage === 'lost' || unreachableSince(moment, one.agent) !== null),
  )
  // An instance that only waits to be expunged has a replacement already, so it matters only during a deployment.
  const instance = unreachable.find(({ hold }) => hold !== 'expunge') ?? (isDeploying ? unreachable[0] : undefined)
  if (!instance) return null
  const { agent, task, hold } = instance
  const { unreachableStrategy } = (appState?.app ?? {}) as { unreachableStrategy?: { inactiveAfterSeconds?: number } }
  const launchOrdinal = historyOf(moment).tasksWithId(task, moment.ordinal).at(-1)?.steps[0]?.ordinal ?? Infinity
  const situation = situationOf(moment, instance)
  const alike = unreachable.filter((peer) => peer.agent === agent && situationOf(moment, peer).how === situation.how)
  const facts: WhyFacts = {
    agent,
    task,
    ...countedTasks(alike),
    ...situation,
    ...(situation.how === undefined && powerLossFacts(moment, workload, instance)),
    ...(hasNewAgentId(moment.trace, agent, launchOrdinal, moment.ordinal) && { returned: true }),
    ...(hold === 'strategy' && { ms: (unreachableStrategy?.inactiveAfterSeconds ?? 0) * 1000 }),
  }
  return { why: 'Unreachable', facts, since: unreachableSince(moment, agent) ?? moment.at }
}

/** Has no `how` for a running instance whose agent the master has not given up yet. */
function situationOf(moment: TraceMoment, instance: PlacedInstance): WhyFacts {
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
  return stage === 'launching' ? { how: 'launching' } : {}
}

/** The instances that died when the host of `instance` lost power; null unless it is one of them. */
function powerLossFacts(moment: TraceMoment, workload: PendingWorkload, instance: PlacedInstance): WhyFacts | null {
  const { framework, placed } = workload
  const outage = stepAt(historyOf(moment).component(instance.agent)?.steps ?? [], moment.ordinal)
  if (outage?.down !== 'powerOff') return null
  const onAgent = placed.flatMap((one) => {
    const task =
      one.agent === instance.agent && launchedTask(moment, framework, representativeTask(moment, framework, one.task))
    return task ? [{ one, task }] : []
  })
  const died = endedTasksAt(
    moment,
    onAgent.map(({ task }) => task),
  ).find(({ cause, hadStarted }) => cause === 'powerOff' && hadStarted)
  const dead = onAgent.filter(({ task }) => died?.tasks.includes(task)).map(({ one }) => one)
  if (!died || !dead.includes(instance)) return null
  const sentLater = onAgent.flatMap(({ one, task }) =>
    (moment.trace.at[task.acceptOrdinal] ?? 0) > died.toMs ? one.task : [],
  )
  return { how: 'poweredOff', fromMs: died.toMs, ...countedTasks(dead), ...(sentLater.length > 0 && { sentLater }) }
}
