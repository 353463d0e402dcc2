/**
 * Resources that are left over: reservations of roles without a framework, tasks of a scheduler that is down, and the
 * waiting app's own old instances.
 */
import { isTerminal } from '#model/taskState.ts'
import type { WhyFacts } from '#model/questions.ts'
import {
  addResources,
  type Resource,
  type Resources,
  resourcesOf,
  subtractResources,
  withRole,
} from '#model/resources.ts'
import { hasStarted, isSchedulerGone } from './connections.ts'
import { agentsStartedBy, type AgentSnapshot } from './agentSnapshots.ts'
import { isAgentOffered, canTakeInstance, type FitSearch } from './search.ts'
import { tasksOfInstance } from './nested.ts'
import { masterTaskLookup } from './instances.ts'
import { schedulerThrottleCause } from './offerCauses.ts'

/** An agent on which the waiting instance would fit without its leftovers. */
export interface Leftover {
  readonly agent: string
  /** Frameworks whose schedulers are down, and whose tasks would have to end. */
  readonly frameworks: readonly string[]
  /** Dynamic reservations for roles that no running scheduler has. */
  readonly reserved: Resources
}

export function leftoversOf(search: FitSearch): readonly Leftover[] {
  const { moment, agentFits, pending, misfitsOn } = search
  if (agentFits.some(canTakeInstance)) return []
  const { frameworks } = moment.scenario
  const downFrameworks = frameworks.filter(
    ({ id }) => id !== pending.framework && hasStarted(moment, id) && isSchedulerGone(moment, id),
  )
  const roles = frameworks.flatMap((spec) => (downFrameworks.includes(spec) ? [] : spec.roles))
  const isOrphaned = (role: string): boolean => !roles.some((own) => own === role || own.startsWith(`${role}/`))
  const isUnowned = ({ role }: Resource): boolean => role !== '*' && isOrphaned(role)
  const configured = new Map(agentsStartedBy(moment).map(({ id, resources }) => [id, resources]))
  // Static reservations, which are part of the agent's configuration, cannot be released.
  const orphaned = (candidate: AgentSnapshot, unused: Resources): Resources =>
    unused.some(isUnowned) ? subtractResources(unused, configured.get(candidate.agent) ?? []).filter(isUnowned) : []
  return agentFits.filter(isAgentOffered).flatMap(({ candidate, withHeldOffers: { free } }): readonly Leftover[] => {
    const { agent } = candidate
    const reserved = orphaned(candidate, candidate.unused)
    if (reserved.length > 0 && misfitsOn(candidate, addResources(free, withRole(reserved, '*'))).length === 0)
      return [{ agent, frameworks: [], reserved }]
    const owners = downFrameworks.flatMap(({ id }) => (candidate.used[id] ? [id] : []))
    if (owners.length === 0) return []
    const used = resourcesOf(owners.map((id) => candidate.used[id]).join(';'))
    const all = orphaned(candidate, addResources(candidate.unused, used))
    const freed = addResources(
      withRole(all, '*'),
      used.filter(({ role }) => role === '*'),
    )
    return misfitsOn(candidate, addResources(free, freed)).length === 0
      ? [{ agent, frameworks: owners, reserved: all }]
      : []
  })
}

/** Names the leftovers of the agent that is easiest to free. */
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
  const { moment, pending, misfitsOn } = search
  const old = pending.placed.filter(({ leaves, stage }) => leaves && stage !== 'lost')
  if (old.length === 0 || schedulerThrottleCause(search)) return {}
  const { agentFits } = search
  if (agentFits.some((agentFit) => isAgentOffered(agentFit) && agentFit.withHeldOffers.misfits.length === 0)) return {}
  const taskInMaster = masterTaskLookup(moment, pending.framework)
  const found = agentFits.filter(isAgentOffered).find(({ candidate, withHeldOffers }) => {
    const tasks = old.flatMap(({ agent, task }) =>
      agent === candidate.agent ? tasksOfInstance(moment, agent, task) : [],
    )
    const held = tasks
      .flatMap((task) => taskInMaster(task) ?? [])
      .flatMap(({ state, resources }) => (isTerminal(state) ? [] : resources))
    return (
      held.length > 0 &&
      misfitsOn(candidate, held.map(resourcesOf).reduce(addResources, withHeldOffers.free)).length === 0
    )
  })
  return found ? { oldOn: found.candidate.agent } : {}
}
