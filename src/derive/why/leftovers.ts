/**
 * Finds leftovers that take the room of a waiting instance: reservations of roles without a framework, tasks of a
 * scheduler that is down, and the app's own old instances. None is named while the scheduler itself delays the launch.
 */
import { isTerminal } from '#model/taskState.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import { addResources, type Resources, resourcesOf, subtractResources, withRole } from '#model/resources.ts'
import { hasStarted, isSchedulerGone } from './connections.ts'
import { agentsStartedBy } from './agentSnapshots.ts'
import {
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

/** An agent on which the waiting instance would fit without its leftovers. */
export interface Leftover {
  readonly agent: string
  /** Frameworks whose schedulers are down, and whose tasks would have to end. */
  readonly frameworks: readonly string[]
  /** Dynamic reservations for roles that no running scheduler has. */
  readonly reserved: Resources
}

/** Whether the instance would fit on an agent if `released` became free there. */
function fitsWith({ misfitsOn }: FitSearch, { snapshot, ifOffersReturn }: AgentFit, released: Resources): boolean {
  return misfitsOn(snapshot, addResources(ifOffersReturn.free, released)).length === 0
}

export function leftoversOf(search: FitSearch): readonly Leftover[] {
  const { moment, agentFits, pending } = search
  if (agentFits.some(canTakeInstance)) return []
  const { frameworks } = moment.scenario
  const isDown = (id: string): boolean => hasStarted(moment, id) && isSchedulerGone(moment, id)
  const downFrameworks = frameworks.filter(({ id }) => id !== pending.framework && isDown(id))
  const liveRoles = frameworks.flatMap((spec) => (downFrameworks.includes(spec) ? [] : spec.roles))
  const isOrphaned = ({ role }: Resources[number]): boolean => !isOpenToRoles(liveRoles, role)
  const configured = new Map(agentsStartedBy(moment).map(({ id, resources }) => [id, resources]))
  // Static reservations, which are part of the agent's configuration, cannot be released.
  const releasable = (agent: string, resources: Resources): Resources =>
    resources.some(isOrphaned) ? subtractResources(resources, configured.get(agent) ?? []).filter(isOrphaned) : []

  const byUnreserving = (fit: AgentFit): Leftover | null => {
    const { agent, freeInAnyRole } = fit.snapshot
    const reserved = releasable(agent, freeInAnyRole)
    const helps = reserved.length > 0 && fitsWith(search, fit, withRole(reserved, '*'))
    return helps ? { agent, frameworks: [], reserved } : null
  }
  const byTeardown = (fit: AgentFit): Leftover | null => {
    const { agent, freeInAnyRole, used } = fit.snapshot
    const owners = downFrameworks.map(({ id }) => id).filter((id) => used[id])
    if (owners.length === 0) return null
    const ofTasks = resourcesOf(owners.map((id) => used[id]).join(';'))
    const reserved = releasable(agent, addResources(freeInAnyRole, ofTasks))
    const unreserved = ofTasks.filter(({ role }) => role === '*')
    const helps = fitsWith(search, fit, addResources(withRole(reserved, '*'), unreserved))
    return helps ? { agent, frameworks: owners, reserved } : null
  }
  return agentFits.filter(isActive).flatMap((fit) => byUnreserving(fit) ?? byTeardown(fit) ?? [])
}

/** Names the agent that is easiest to free (`leftOn`), and its `abandoned` frameworks or `orphaned` roles. */
export function leftoverFacts(search: FitSearch): WhyFacts {
  const all = schedulerThrottleCause(search) ? [] : leftoversOf(search)
  const first = all.find(({ frameworks }) => frameworks.length === 0) ?? all[0]
  if (!first) return {}
  const { agent, frameworks, reserved } = first
  if (frameworks.length > 0) return { abandoned: frameworks.join(', '), leftOn: agent }
  return { orphaned: [...new Set(reserved.map(({ role }) => role))].join(', '), leftOn: agent }
}

/** Names an agent on which the waiting instance fits once the app's own old instances there have ended. */
export function oldInstanceFacts(search: FitSearch): WhyFacts {
  const { moment, pending } = search
  const old = pending.placed.filter(({ isOutgoing, stage }) => isOutgoing && stage !== 'lost')
  if (old.length === 0 || schedulerThrottleCause(search)) return {}
  const active = search.agentFits.filter(isActive)
  if (active.some(fitsIfOffersReturn)) return {}
  const taskInMaster = masterTaskLookup(moment, pending.framework)
  const found = active.find((fit) => {
    const inUse = old
      .filter(({ agent }) => agent === fit.snapshot.agent)
      .flatMap(({ agent, task }) => tasksOfInstance(moment, agent, task))
      .flatMap((task) => taskInMaster(task) ?? [])
      .flatMap(({ state, resources }) => (isTerminal(state) ? [] : [resourcesOf(resources)]))
    return inUse.length > 0 && fitsWith(search, fit, inUse.reduce(addResources))
  })
  return found ? { oldOn: found.snapshot.agent } : {}
}
