/**
 * Proposes what an operator could do for a waiting app: restart something, reactivate an agent, heal a link. Each
 * proposal (`Change`) is a JSON Patch of the scenario's `document`, mostly adding actions at the moment that the user
 * asks about. It need not be right, because ../fixes.ts simulates it to see whether it helps.
 *
 * `makeChange` takes the patch, the key of the label for the user, and the values that fill in the label.
 * `explanation.why` is the diagnosed cause of the wait, and `facts.how` its variant (listed in model/whyFacts.ts).
 */
import { historyOf } from '#facts/history/history.ts'
import { stateInMaster, runningScheduler, hasExited, isSchedulerGone } from '#facts/why/connections.ts'
import { maintenanceOf } from '#facts/why/maintenance.ts'
import { agentsStartedBy, hasLeftCluster, agentSnapshots } from '#facts/why/agentSnapshots.ts'
import type { Site } from '#model/marathon/constraints.ts'
import { embeddedPod } from '#model/marathon/podDocument.ts'
import {
  ACTION_GAP_MS,
  actionChange,
  addActionOp,
  appIdOf,
  type Change,
  combineChanges,
  makeChange,
  type WaitProblem,
} from './change.ts'
import { anotherAgent } from './cluster.ts'
import { setValueOp } from './patchOps.ts'
import { isVersionFailing, rollBack, ROLLBACKS } from './upgrades.ts'

export function repairs(problem: WaitProblem): readonly Change[] {
  const { why, facts } = problem.explanation
  // An offer stays unanswered if the ACCEPT was lost. The scheduler then believes in its launch until it reregisters.
  const isOutOfSync = why === 'MasterUnreachable' || facts.how === 'unanswered' || facts.how === 'acceptLost'
  return [
    ...restoreCluster(problem),
    ...(isOutOfSync ? registerAgain(problem) : []),
    ...recoverLostLaunch(problem),
    ...withLinkRepairs(problem, restartDepartedAgents(problem)),
    ...restartDaemons(problem),
    ...repairAllFaults(problem),
  ]
}

/** More faults than this would make the label of their repair unreadable. */
const MAX_JOINT_REPAIRS = 5
/** A drain ends only once the scheduler has acknowledged its kills, and until then a reactivation is refused. */
const RECONNECT_MS = 2 * ACTION_GAP_MS

/** Faults that overlap may each keep the app waiting, so that only the repair of all helps. */
function repairAllFaults(problem: WaitProblem): readonly Change[] {
  const { moment, workload } = problem
  const { framework } = workload
  const scheduler = isSchedulerGone(moment, framework) ? schedulerRestart(problem) : null
  const contact = [
    ...(hasExited(moment, 'master') ? [masterRestart(problem)] : []),
    ...(scheduler ? [scheduler] : []),
    ...linkRepairs(problem),
  ]
  const agents = agentSnapshots(moment, framework, 'registered').flatMap(({ agent, availability }) => {
    if (availability === 'down') return endMaintenance(problem, agent)
    if (availability === 'unreachable' && hasExited(moment, agent)) return restartAgent(problem, agent)
    if (availability !== 'deactivated' && availability !== 'draining') return []
    const reactivate = addActionOp(problem, { do: 'reactivateAgent', agent }, contact.length > 0 ? RECONNECT_MS : 0)
    return makeChange([reactivate], 'reactivateAgent', { agent })
  })
  const parts = [...contact, ...agents, ...restartDaemons(problem)]
  // A reactivation may still come too early. It is listed only if it brings more than the other repairs alone.
  const withoutReactivations = parts.filter(({ label }) => label.does !== 'reactivateAgent')
  return [withoutReactivations, parts]
    .filter(({ length }) => length >= 2 && length <= MAX_JOINT_REPAIRS)
    .map((joint) => ({ ...combineChanges(joint), supersededBy: joint.map(({ label }) => label.does) }))
}

/** A failing new version on an unavailable agent needs both: neither the repair nor the rollback helps alone. */
export function rollBackAndRestoreCluster(problem: WaitProblem): readonly Change[] {
  const rollbacks = isVersionFailing(problem) ? rollBack(problem) : []
  if (rollbacks.length === 0) return []
  return restoreCluster(problem).flatMap((repair) =>
    rollbacks.map((rollback) => ({ ...combineChanges([rollback, repair]), supersededBy: ROLLBACKS })),
  )
}

/** Repairs links and agents. If the master or the scheduler is down, each of these repairs includes its restart. */
function restoreCluster(problem: WaitProblem): readonly Change[] {
  const restart = problem.explanation.why === 'MasterGone' ? masterRestart(problem) : schedulerRestart(problem)
  const changes = [...linkRepairs(problem), ...withLinkRepairs(problem, makeAgentsAvailable(problem))]
  if (!restart) return changes
  // A batch framework may have filled the cluster already. Its queued tasks then need a new agent besides the restart.
  if (problem.workload.kind === 'batch') changes.push(...anotherAgent(problem))
  return [restart, ...changes.map((change) => combineChanges([restart, change]))]
}

/** Adds each repair of an agent once more, together with that of its cut links. */
function withLinkRepairs(problem: WaitProblem, agentRepairs: readonly Change[]): readonly Change[] {
  const links = linkRepairs(problem)
  return agentRepairs.flatMap((repair) => {
    const { agent } = repair.label.facts
    const own = links.filter(({ label: { facts } }) => facts['one'] === agent || facts['other'] === agent)
    return own.length > 0 ? [repair, combineChanges([...own, repair])] : repair
  })
}

const masterRestart = (problem: WaitProblem): Change => actionChange(problem, 'restartMaster', { do: 'restartMaster' })

/** Null if the scheduler is running, or cannot return. */
function schedulerRestart(problem: WaitProblem): Change | null {
  const { moment, workload, explanation } = problem
  const { framework } = workload
  // Marathon refuses to register anew while it has instances in its store. Source: MesosSchedulerDriverFactory.scala.
  const isRemovedMarathon = workload.kind === 'marathon' && explanation.facts.how === 'removed'
  if (isRemovedMarathon || runningScheduler(moment, framework) !== null) return null
  return actionChange(problem, 'restartScheduler', { do: 'restartScheduler', framework })
}

/** One change for each link that an action of the scenario has cut, and none has healed. */
function linkRepairs(problem: WaitProblem): readonly Change[] {
  const { document, moment } = problem
  const repairByLink = new Map<string, Change>()
  for (const action of document.actions ?? []) {
    if (action.atMs > moment.at || (action.do !== 'cutLink' && action.do !== 'cutOneWay')) continue
    const [a, b] = action.do === 'cutLink' ? action.between : [action.from, action.to]
    const isStillCut = historyOf(moment).links.cutAt([a], [b], moment.ordinal) !== null
    if (!isStillCut) continue
    const operations = [addActionOp(problem, { do: 'healLink', between: [a, b] })]
    repairByLink.set([a, b].toSorted().join(' '), makeChange(operations, 'healLink', { one: a, other: b }))
  }
  return [...repairByLink.values()]
}

/**
 * Restarts a scheduler that is out of sync with the master and cannot detect this: the new process registers again.
 * Without a failover timeout, the old framework id is no longer valid, so the new process `forgets` it.
 */
function registerAgain(problem: WaitProblem): readonly Change[] {
  const { framework, spec } = problem.workload
  const idOption = spec?.kind === 'batch' && spec.failoverTimeoutMs === 0 ? { forgets: true } : {}
  const healOperations = linkRepairs(problem).flatMap(({ operations }) => operations)
  const crash = addActionOp(problem, { do: 'crashScheduler', framework })
  const restart = addActionOp(problem, { do: 'restartScheduler', framework, ...idOption }, ACTION_GAP_MS)
  const labelKey = healOperations.length > 0 ? 'healAndRestart' : 'restartScheduler'
  return [makeChange([...healOperations, crash, restart], labelKey, { framework })]
}

export function restartApp(problem: WaitProblem, afterMs = 0): Change {
  const { framework } = problem.workload
  const app = appIdOf(problem.workload)
  return makeChange([addActionOp(problem, { do: 'restartApp', framework, app, force: true }, afterMs)], 'restartApp', {
    app,
  })
}

/** Restarts an agent, which then reports its tasks to the master: a launch that never arrived is detected as lost. */
function recoverLostLaunch(problem: WaitProblem): readonly Change[] {
  const { agent, how } = problem.explanation.facts
  const isLaunchUndelivered = how === 'unheard' || how === 'idle'
  const isAgentLostDuringLaunch = how === 'launching'
  if (agent === undefined || !(isLaunchUndelivered || isAgentLostDuringLaunch)) return []
  const healOperations = linkRepairs(problem).flatMap(({ operations }) => operations)
  const isUp = !hasExited(problem.moment, agent)
  const crash = isUp ? [addActionOp(problem, { do: 'crashAgent', agent })] : []
  const restart = addActionOp(problem, { do: 'restartAgent', agent }, isUp ? ACTION_GAP_MS : 0)
  const labelKey = healOperations.length > 0 ? 'healAndRestartAgent' : 'restartAgent'
  const agentRestart = makeChange([...healOperations, ...crash, restart], labelKey, { agent })
  // The launch may not have reached the master either. Restarting the app helps then: Marathon kills the task, and the
  // master answers that it does not know it.
  return problem.workload.kind === 'marathon' && isLaunchUndelivered
    ? [agentRestart, restartApp(problem)]
    : [agentRestart]
}

function restartAgent(problem: WaitProblem, agent: string): Change {
  return actionChange(problem, 'restartAgent', { do: 'restartAgent', agent })
}

/** Brings back an agent that was shut down for maintenance. */
function endMaintenance(problem: WaitProblem, agent: string): Change {
  const isOver = maintenanceOf(problem.moment, agent).window === null
  if (isOver) return restartAgent(problem, agent)
  const stop = addActionOp(problem, { do: 'stopMaintenance', agent })
  const restart = addActionOp(problem, { do: 'restartAgent', agent }, ACTION_GAP_MS)
  return makeChange([stop, restart], 'endMaintenance', { agent })
}

/**
 * Cancels a scheduled maintenance. Marathon has declined the agent's offers with a filter that lasts for minutes, so we
 * also restart the app, which makes Marathon send a REVIVE.
 */
function cancelMaintenance(problem: WaitProblem, agent: string): Change {
  const cancel = addActionOp(problem, { do: 'cancelMaintenance', agent })
  // Marathon cannot restart a pod, so a pod waits for the filter to expire. 'only' selects a label without a restart.
  const isPod = Boolean(embeddedPod(problem.workload.appState?.app))
  if (isPod) return makeChange([cancel], 'cancelMaintenance', { agent, how: 'only' })
  const { operations, label } = restartApp(problem, ACTION_GAP_MS)
  return makeChange([cancel, ...operations], 'cancelMaintenance', { agent, ...label.facts })
}

/** Gives the master the fault domain of an agent, which it then no longer ignores. */
function adoptDomain({ document }: WaitProblem, { region, zone }: Site): Change {
  const domain = { region: region ?? '', zone: zone ?? '' }
  return makeChange([setValueOp(document, ['master', 'domain'], domain)], 'masterDomain', domain)
}

/** Repairs agents that are not offered, or that have instances but are unreachable. */
function makeAgentsAvailable(problem: WaitProblem): readonly Change[] {
  const { moment, workload, document } = problem
  const agentsInUse = new Set(workload.placed.map(({ agent }) => agent))
  return agentSnapshots(moment, workload.framework, 'registered').flatMap(({ agent, availability, site }) => {
    const couldHelp = workload.awaitingOfferCount > 0 || agentsInUse.has(agent)
    if (!couldHelp) return []
    if (availability === 'deactivated' || availability === 'draining')
      return [actionChange(problem, 'reactivateAgent', { do: 'reactivateAgent', agent })]
    // 'maintenance' is Mesos' mode DRAINING (a window is scheduled), and 'down' is its mode DOWN.
    if (availability === 'maintenance') return [cancelMaintenance(problem, agent)]
    if (availability === 'down') return [endMaintenance(problem, agent)]
    if (availability === 'unreachable' && hasExited(moment, agent)) return [restartAgent(problem, agent)]
    if (availability === 'ignored') return [adoptDomain(problem, site)]
    const isMissingFromWhitelist = availability === 'unlisted'
    if (!isMissingFromWhitelist) return []
    const whitelist = [...(moment.scenario.master.whitelist ?? []), agent]
    return [makeChange([setValueOp(document, ['master', 'whitelist'], whitelist)], 'listAgent', { agent })]
  })
}

/** Restarts agents that were shut down; those marked gone cannot return. */
function restartDepartedAgents(problem: WaitProblem): readonly Change[] {
  const { moment, workload } = problem
  if (workload.awaitingOfferCount === 0) return []
  return agentsStartedBy(moment).flatMap(({ id }) => {
    const { state } = stateInMaster(moment, 'agent', id)
    const isMarkedGone = state === 'markingGone' || state === 'gone'
    const canReturn = hasLeftCluster(moment, id) && !isMarkedGone
    return canReturn ? [restartAgent(problem, id)] : []
  })
}

/** Restarts the crashed daemons of BCS (Tencent's scheduler), without which no process starts on their agents. */
function restartDaemons(problem: WaitProblem): readonly Change[] {
  if (problem.workload.kind !== 'bcs') return []
  const down = agentsStartedBy(problem.moment).filter(({ id }) => hasExited(problem.moment, `daemon:${id}`))
  return down.map(({ id }) => actionChange(problem, 'restartDaemon', { do: 'restartDaemon', agent: id }))
}
