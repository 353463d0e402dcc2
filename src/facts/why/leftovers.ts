/**
 * Finds leftovers that take the room of a waiting instance: reservations of roles without a framework, tasks of a
 * scheduler that is down, and the app's own old instances. The `…Facts` functions return values for the sentence that
 * explains the wait. They return none while the scheduler itself delays the launch, since more room would not help.
 * A `FitSearch` has tested the instance on every agent, with one `AgentFit` as the result for each.
 */
import { lastValueCache } from '#base/once.ts'
import { isTerminal } from '#model/taskState.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import { addResources, normalise, type Resources, resourcesOf, subtractResources, withRole } from '#model/resources.ts'
import { historyOf } from '../history/history.ts'
import { hasDied, isApp, stepAt, stopDecisionOf } from '../history/steps.ts'
import { LASTING_MS } from '../history/thresholds.ts'
import type { Task } from '../history/types.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { memoizePerTrace } from '../trace/perTrace.ts'
import { hasStarted, isSchedulerGone, stateInMaster } from './connections.ts'
import { agentsStartedBy } from './agentSnapshots.ts'
import {
  allocatableToRoles,
  isActive,
  canTakeInstance,
  fitsIfOffersReturn,
  isOpenToRoles,
  type AgentFit,
  type FitSearch,
} from './search.ts'
import { tasksOfInstance } from './nested.ts'
import { schedulerThrottleCause } from './offerCauses.ts'
import { masterTaskLookup } from './taskReality.ts'

/** The leftovers on one agent, without which the waiting instance would fit there. */
export interface Leftover {
  readonly agent: string
  /** Frameworks whose schedulers are down, and whose tasks would have to end. */
  readonly frameworks: readonly string[]
  /** Dynamic reservations for roles that no running scheduler has. */
  readonly reserved: Resources
}

/** Whether the instance would fit on an agent if `freed` became free there, and others returned their offers. */
function fitsAfterFreeing(search: FitSearch, fit: AgentFit, freed: Resources): boolean {
  const unmetNeeds = search.misfitsOn(fit.snapshot, addResources(fit.ifOffersReturn.free, freed))
  return unmetNeeds.length === 0
}

export function leftoversOf(search: FitSearch): readonly Leftover[] {
  const { moment, agentFits, workload } = search
  if (agentFits.some(canTakeInstance)) return []
  const { frameworks } = moment.scenario
  const downFrameworks = frameworks
    .map(({ id }) => id)
    .filter((id) => id !== workload.framework && hasStarted(moment, id) && isSchedulerGone(moment, id))
  const hasReservations = ({ snapshot }: AgentFit): boolean => snapshot.freeInAnyRole.some(({ role }) => role !== '*')
  if (downFrameworks.length === 0 && !agentFits.some(hasReservations)) return []
  const liveRoles = frameworks.flatMap(({ id, roles }) => (downFrameworks.includes(id) ? [] : roles))
  const staticByAgent = new Map(agentsStartedBy(moment).map(({ id, resources }) => [id, resources]))

  /** The dynamic reservations that no live role can use. Static ones are configured, and cannot be released. */
  function orphanedReservations(agent: string, unused: Resources): Resources {
    const unusable = unused.filter(({ role }) => !isOpenToRoles(liveRoles, role))
    return unusable.length === 0 ? [] : subtractResources(normalise(unusable), staticByAgent.get(agent) ?? [])
  }
  /** Supposes that some frameworks are torn down and orphaned reservations released. Null if that makes no room. */
  function tryFreeing(fit: AgentFit, tornDown: readonly string[]): Leftover | null {
    const { agent, freeInAnyRole, used } = fit.snapshot
    const usedByTornDown = tornDown.flatMap((id) => resourcesOf(used[id] ?? ''))
    const reserved = orphanedReservations(agent, [...freeInAnyRole, ...usedByTornDown])
    if (reserved.length === 0 && tornDown.length === 0) return null
    const freed = normalise([...withRole(reserved, '*'), ...allocatableToRoles(workload.roles, usedByTornDown)])
    return fitsAfterFreeing(search, fit, freed) ? { agent, frameworks: tornDown, reserved } : null
  }
  return agentFits.filter(isActive).flatMap((fit) => {
    const downOnAgent = downFrameworks.filter((id) => fit.snapshot.used[id])
    // Releasing reservations alone ends no task, so we try that first.
    return tryFreeing(fit, []) ?? tryFreeing(fit, downOnAgent) ?? []
  })
}

/** Names the agent easiest to free (`leftOn`), and the down frameworks (`abandoned`) or `orphaned` roles on it. */
export function leftoverFacts(search: FitSearch): WhyFacts {
  const leftovers = schedulerThrottleCause(search) ? [] : leftoversOf(search)
  const easiest = leftovers.find(({ frameworks }) => frameworks.length === 0) ?? leftovers[0]
  if (!easiest) return {}
  const { agent, frameworks, reserved } = easiest
  if (frameworks.length > 0) return { abandoned: frameworks.join(', '), leftOn: agent }
  return { orphaned: [...new Set(reserved.map(({ role }) => role))].join(', '), leftOn: agent }
}

/** The batch frameworks all of whose tasks end by themselves. */
export function frameworksWithTurnover({ frameworks }: Scenario): readonly string[] {
  return frameworks.flatMap((spec) =>
    spec.kind === 'batch' && spec.tasks.length > 0 && spec.tasks.every(({ runMs }) => runMs !== null) ? [spec.id] : [],
  )
}

/** Names those of them (`turnover`) without whose tasks an app's instance would fit. */
export function turnoverFacts(search: FitSearch): WhyFacts {
  const { moment, workload } = search
  const queues = workload.kind === 'batch' ? [] : frameworksWithTurnover(moment.scenario)
  if (queues.length === 0 || schedulerThrottleCause(search)) return {}
  const active = search.agentFits.filter(isActive)
  if (active.some(fitsIfOffersReturn)) return {}
  const usedOn = ({ snapshot }: AgentFit, id: string) =>
    allocatableToRoles(workload.roles, resourcesOf(snapshot.used[id] ?? ''))
  const withRoom = active.filter((fit) =>
    fitsAfterFreeing(search, fit, normalise(queues.flatMap((id) => usedOn(fit, id)))),
  )
  const holders = queues.filter((id) => withRoom.some((fit) => usedOn(fit, id).length > 0))
  return holders.length > 0
    ? { turnover: holders.join(', '), ...(workload.kind === 'bcs' && { hasDeadline: true }) }
    : {}
}

/** Names an agent (`oldOn`) on which the waiting instance fits once the app's own old instances there have ended. */
export function oldInstanceFacts(search: FitSearch): WhyFacts {
  const { moment, workload } = search
  const oldInstances = workload.placed.filter(({ isOutgoing, stage }) => isOutgoing && stage !== 'lost')
  if (oldInstances.length === 0 || schedulerThrottleCause(search)) return {}
  const active = search.agentFits.filter(isActive)
  if (active.some(fitsIfOffersReturn)) return {} // There is room already, even if it is on offer to others.
  const taskInMaster = masterTaskLookup(moment, workload.framework)
  const found = active.find((fit) => {
    const usedByOldTasks = oldInstances
      .filter(({ agent }) => agent === fit.snapshot.agent)
      .flatMap(({ agent, task }) => tasksOfInstance(moment, agent, task))
      .flatMap((task) => taskInMaster(task) ?? [])
      .flatMap(({ state, resources }) => (isTerminal(state) ? [] : [resourcesOf(resources)]))
    return usedByOldTasks.length > 0 && fitsAfterFreeing(search, fit, usedByOldTasks.reduce(addResources))
  })
  return found ? { oldOn: found.snapshot.agent } : {}
}

const stoppedCacheOf = memoizePerTrace(() => ({ memoize: lastValueCache<readonly Task[]>() }))

/** The apps' tasks that are told to stop anywhere in the trace, oldest first. A wait is sampled many times. */
function stoppedAppTasks(moment: TraceMoment): readonly Task[] {
  const { trace } = moment
  const history = historyOf(moment)
  return stoppedCacheOf(trace).memoize([history, trace.count, trace.pointCount], () =>
    history.workloads
      .filter(isApp)
      .flatMap(({ tasks }) => tasks.filter((task) => stopDecisionOf(task, Infinity)))
      .sort((a, b) => a.acceptOrdinal - b.acceptOrdinal),
  )
}

/** Names other apps (`stopping`) whose overdue kills would make room on an agent (`stoppingOn`). */
export function hangingKillFacts(search: FitSearch): WhyFacts {
  const { moment, workload, agentFits } = search
  if (schedulerThrottleCause(search) || agentFits.filter(isActive).some(fitsIfOffersReturn)) return {}
  const hangs = (task: Task): boolean => {
    const isOverdue = (stopDecisionOf(task, moment.ordinal)?.atMs ?? Infinity) + LASTING_MS <= moment.at
    if (!isOverdue) return false
    const step = stepAt(task.steps, moment.ordinal)
    return step?.state !== 'ended' && step?.state !== 'unreachable' && !hasDied(step)
  }
  const hanging = stoppedAppTasks(moment).filter((task) => task.workload.id !== workload.appState?.id && hangs(task))
  const usedBy = ({ framework, id }: Task) => resourcesOf(masterTaskLookup(moment, framework)(id)?.resources ?? '')
  for (const fit of agentFits) {
    const { agent, availability } = fit.snapshot
    const tasks = /active|unreachable/.test(availability) ? hanging.filter((task) => task.agent === agent) : []
    if (tasks.length === 0 || fitsIfOffersReturn(fit)) continue
    // A restarted master knows nothing of an agent's tasks until that agent registers again.
    if (!stateInMaster(moment, 'agent', agent).state?.startsWith('registered')) continue
    if (fitsAfterFreeing(search, fit, normalise(allocatableToRoles(workload.roles, tasks.flatMap(usedBy)))))
      return { stopping: [...new Set(tasks.map(({ app }) => app))].join(', '), stoppingOn: agent }
  }
  return {}
}
