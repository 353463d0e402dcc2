/**
 * Proposes what an operator could do at the moment that the user asks about: restart, reactivate, heal a link. A change
 * is a JSON Patch of the scenario with a label (`does`, `facts`) and a size for sorting; `../fixes.ts` simulates it to
 * see whether it helps.
 */
import { historyOf } from '#derive/history/history.ts'
import { stateInMaster, runningScheduler, machineStateAt } from '#derive/why/connections.ts'
import { maintenanceOf } from '#derive/why/maintenance.ts'
import { agentsStartedBy, hasLeftCluster, agentSnapshots } from '#derive/why/agentSnapshots.ts'
import { embeddedPod } from '#model/marathon/podDocument.ts'
import {
  addActionOp,
  actionChange,
  type WaitProblem,
  type Change,
  makeChange,
  setValueOp,
  combineChanges,
} from './case.ts'

/** Pause between two actions of one repair, such as a crash and the restart. */
const STEP_DELAY_MS = 1000

/** Heals the cut links, with the names of the action that cut them. */
function linkRepairs(problem: WaitProblem): readonly Change[] {
  const { document, moment } = problem
  const found = new Map<string, Change>()
  for (const action of document.actions ?? []) {
    if (action.atMs > moment.at || (action.do !== 'cutLink' && action.do !== 'cutOneWay')) continue
    const [a, b] = action.do === 'cutLink' ? action.between : [action.from, action.to]
    if (historyOf(moment).links.cutAt([a], [b], moment.ordinal) === null) continue
    const operations = [addActionOp(problem, { do: 'healLink', between: [a, b] })]
    found.set([a, b].toSorted().join(' '), makeChange(operations, 'healLink', { one: a, other: b }))
  }
  return [...found.values()]
}

/**
 * Restarts a scheduler that the master has removed, because it does not detect this itself: the new process
 * registers again. Without a failover timeout, the old id ended with the old process.
 */
function registerAgain(problem: WaitProblem): readonly Change[] {
  const { framework } = problem.pending
  const spec = problem.moment.scenario.frameworks.find(({ id }) => id === framework)
  const forgets = spec?.kind === 'batch' && spec.failoverTimeoutMs === 0 ? { forgets: true } : {}
  const healOperations = linkRepairs(problem).flatMap(({ operations }) => operations)
  const crash = addActionOp(problem, { do: 'crashScheduler', framework })
  const restart = addActionOp(problem, { do: 'restartScheduler', framework, ...forgets }, STEP_DELAY_MS)
  const does = healOperations.length > 0 ? 'healAndRestart' : 'restartScheduler'
  return [makeChange([...healOperations, crash, restart], does, { framework })]
}

export function restartApp(problem: WaitProblem): Change {
  const { framework, point } = problem.pending
  const app = point?.id ?? ''
  return makeChange([addActionOp(problem, { do: 'restartApp', framework, app, force: true })], 'restartApp', { app })
}

/** Restarts an agent, which then reports its tasks to the master: a launch that never arrived is detected as lost. */
function relaunches(problem: WaitProblem): readonly Change[] {
  const { facts } = problem.explanation
  const { agent, how } = facts
  const { kind } = problem.pending
  if (typeof agent !== 'string' || (how !== 'unheard' && how !== 'launching')) return []
  const healOperations = linkRepairs(problem).flatMap(({ operations }) => operations)
  // The state is '' while the agent's process is not running.
  const isUp = machineStateAt(problem.moment, agent).state !== ''
  const crash = isUp ? [addActionOp(problem, { do: 'crashAgent', agent })] : []
  const restart = addActionOp(problem, { do: 'restartAgent', agent }, isUp ? STEP_DELAY_MS : 0)
  const does = healOperations.length > 0 ? 'healAndRestartAgent' : 'restartAgent'
  const relaunch = makeChange([...healOperations, ...crash, restart], does, { agent })
  // The master may not know the launch either; it reports this when it is asked to kill the task.
  return kind === 'marathon' && how === 'unheard' ? [relaunch, restartApp(problem)] : [relaunch]
}

/**
 * Ends the maintenance. Marathon has declined the agent for minutes, and requests it again only when a new app is
 * submitted.
 */
function maintenanceEnds(problem: WaitProblem, agent: string): readonly Change[] {
  const { framework, point } = problem.pending
  const { window, isDown } = maintenanceOf(problem.moment, agent)
  if (isDown && window === null) return [actionChange(problem, 'restartAgent', { do: 'restartAgent', agent })]
  const endOp = addActionOp(problem, { do: isDown ? 'stopMaintenance' : 'cancelMaintenance', agent })
  const app = point?.id ?? ''
  const restartAction = isDown ? { do: 'restartAgent', agent } : { do: 'restartApp', framework, app, force: true }
  const delayedRestart = addActionOp(problem, restartAction, STEP_DELAY_MS)
  // Marathon cannot restart a pod, which has to wait until the decline filter expires.
  if (!isDown && embeddedPod(point?.app)) return [makeChange([endOp], 'cancelMaintenance', { agent, how: 'only' })]
  const does = isDown ? 'endMaintenance' : 'cancelMaintenance'
  return [{ operations: [endOp, delayedRestart], size: 1, does, facts: isDown ? { agent } : { agent, app } }]
}

/** Repairs agents that are not offered, or that have instances but are unreachable. */
function agentRepairs(problem: WaitProblem): readonly Change[] {
  const { moment, pending, document } = problem
  const used = new Set(pending.placed.map(({ agent }) => agent))
  return agentSnapshots(moment, pending.framework, null).flatMap(({ agent, standing }): readonly Change[] => {
    if (pending.unmatched === 0 && !used.has(agent)) return []
    if (standing === 'deactivated' || standing === 'draining')
      return [actionChange(problem, 'reactivateAgent', { do: 'reactivateAgent', agent })]
    if (standing === 'maintenance' || standing === 'down') return maintenanceEnds(problem, agent)
    if (standing === 'unreachable' && machineStateAt(moment, agent).state === '')
      return [actionChange(problem, 'restartAgent', { do: 'restartAgent', agent })]
    if (standing !== 'unlisted') return []
    const listed = [...(moment.scenario.master.whitelist ?? []), agent]
    return [makeChange([setValueOp(document, ['master', 'whitelist'], listed)], 'listAgent', { agent })]
  })
}

/** Restarts agents that were shut down; those marked gone cannot return. */
function agentRestarts(problem: WaitProblem): readonly Change[] {
  const { moment, pending } = problem
  if (pending.unmatched === 0) return []
  return agentsStartedBy(moment).flatMap(({ id }) => {
    const isGone = /[gG]one$/.test(stateInMaster(moment, 'agent', id).state ?? '')
    const comesBack = hasLeftCluster(moment, id) && !isGone
    return comesBack ? [actionChange(problem, 'restartAgent', { do: 'restartAgent', agent: id })] : []
  })
}

/** Restarts the crashed daemons of BCS, without which no process starts on their agents. */
function daemonRestarts(problem: WaitProblem): readonly Change[] {
  const down = agentsStartedBy(problem.moment).filter(
    ({ id }) => problem.pending.kind === 'bcs' && machineStateAt(problem.moment, `daemon:${id}`).state === '',
  )
  return down.map(({ id }) => actionChange(problem, 'restartDaemon', { do: 'restartDaemon', agent: id }))
}

/** All repairs, which are tried before other changes. */
export function repairs(problem: WaitProblem): readonly Change[] {
  const { moment, pending, explanation } = problem
  const { framework } = pending
  // Marathon refuses to register anew while it has instances in its store. Source: MesosSchedulerDriverFactory.scala.
  const isRefused = pending.kind === 'marathon' && explanation.facts['how'] === 'removed'
  const canRestart = runningScheduler(moment, framework) === null && !isRefused && explanation.why !== 'MasterGone'
  // The lost message may be the answer: the scheduler then considers the task launched.
  const isUnanswered = explanation.facts['how'] === 'unanswered'
  const restarts = [
    ...(canRestart ? [actionChange(problem, 'restartScheduler', { do: 'restartScheduler', framework })] : []),
    ...(explanation.why === 'MasterGone' ? [actionChange(problem, 'restartMaster', { do: 'restartMaster' })] : []),
  ]
  const others = [...linkRepairs(problem), ...agentRepairs(problem)]
  return [
    ...restarts,
    // With overlapping faults, the restart only uncovers the next one; without it, no repair removes the cause.
    ...others.map((other) => (restarts[0] ? combineChanges([restarts[0], other]) : other)),
    ...(explanation.why === 'MasterUnreachable' || isUnanswered ? registerAgain(problem) : []),
    ...relaunches(problem),
    ...agentRestarts(problem),
    ...daemonRestarts(problem),
  ]
}
