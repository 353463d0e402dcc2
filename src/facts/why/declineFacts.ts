/**
 * Collects the facts for the sentence that says why offers are declined: "2 CPUs needed, agent-1 has 1.5". Their keys
 * are public (see `WhyFacts`), and their values are text: `needed` is an amount ('2') or a list ('80, 443').
 *
 * An `AgentFit` is the result of trying the instance on one agent, and its misfits are the needs that the agent does
 * not meet. `agents` are those that the sentence is about, usually the active ones; `search.agentFits` has them all.
 */
import { rollups } from 'd3'
import { alternativesText } from '#model/bcs/constraintEntry.ts'
import type { ConstraintEntry } from '#model/bcs/process.ts'
import { DCOS_PORTS, DCOS_ROLE } from '#model/import/dcos.ts'
import { fieldAttribute } from '#model/marathon/constraints.ts'
import { acceptedResources, constraintText, ordinaryMilli, insufficientScalars } from '#model/demand.ts'
import { hostnamesAt } from '#model/marathon/hostnames.ts'
import { distinctFieldValues } from '#model/marathon/hosts.ts'
import type { Misfit } from '#model/explanation.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import { containsRanges, type Resources, portRanges, resourcesOf, toMilli } from '#model/resources.ts'
import { type ScalarName, insufficientResource } from '#model/shortages.ts'
import { NO_MATCH_REASONS, type NoMatchReason } from '#model/trace/series.ts'
import { historyOf } from '../history/history.ts'
import { launchedUntil } from '../history/log.ts'
import { stepAt } from '../history/steps.ts'
import type { Task } from '../history/types.ts'
import { sitesOfAgents } from './agentSnapshots.ts'
import { executorShare } from './processDemand.ts'
import { processSubmission } from './processSubmission.ts'
import {
  acceptingAnyRole,
  allocatableToRoles,
  fitsWhenEmpty,
  isActive,
  shortfallScore,
  type FitSearch,
  type AgentFit,
} from './search.ts'
import { masterTaskLookup } from './taskReality.ts'

const MAX_SHOWN_VALUES = 5

/** We judge each agent as if other frameworks had declined the offers that they hold, since those may come back. */
const misfitsOf = (fit: AgentFit): readonly Misfit[] => fit.ifOffersReturn.misfits
const misfitFor = (fit: AgentFit, reason: NoMatchReason) => misfitsOf(fit).find((misfit) => misfit.reason === reason)
const hasOneMisfit = (fit: AgentFit): boolean => misfitsOf(fit).length === 1
const unmetConstraintsOf = (fit: AgentFit) => misfitFor(fit, 'UnfulfilledConstraint')?.needed ?? ''
/** Puts the agent first that is closest to meeting all needs. */
const byShortfall = (a: AgentFit, b: AgentFit): number => shortfallScore(a) - shortfallScore(b)

/** Whether a list such as "hostname:UNIQUE, rack:IS:a" has a constraint. A split would break values with commas. */
export const listsConstraint = (list: string, constraint: string): boolean =>
  `, ${list}, `.includes(`, ${constraint}, `)

/** An example `agent` with what is `needed` and `offered` there, and further facts for a constraint or a shortage. */
export function declineFacts(search: FitSearch, reason: NoMatchReason, agents: readonly AgentFit[]): WhyFacts {
  if (reason.startsWith('Insufficient')) return withExecutorShare(search, reason, shortageFacts(search, reason, agents))
  if (reason === 'UnfulfilledRole') return roleFacts(search, agents)
  const best = bestAgentFacts(reason, agents)
  if (reason !== 'UnfulfilledConstraint') return best
  // Agents that have room may each fail a different constraint. `needed` lists all of these, not only the best agent's.
  const { constraint } = unmetNeedsFacts(agents.filter(hasOneMisfit))
  const example = agents.find(({ snapshot }) => snapshot.agent === best.agent)
  return {
    ...best,
    ...(constraint && { needed: constraint }),
    ...missingValueFacts(search),
    ...(example && groupFacts(search, example)),
    ...eligibleAgentFacts(search, agents),
  }
}

/** If a fixed port is what the app needs from another role, the example is an agent that has this port. */
function roleFacts(search: FitSearch, agents: readonly AgentFit[]): WhyFacts {
  const portFacts = missingPortFacts(search)
  const { port } = portFacts
  const { unaccepted } = port ? unacceptedRoleFacts(search, agents) : {}
  const example = agents.find((fit) => fit.snapshot.agent === unaccepted && misfitFor(fit, 'UnfulfilledRole'))
  if (!port || !example) return bestAgentFacts('UnfulfilledRole', agents)
  return { ...bestAgentFacts('UnfulfilledRole', [example]), ...portFacts }
}

/** `port`: the fixed ports that no agent has in a role that the app can use. Absent if it can use no agent at all. */
export function missingPortFacts({ demand, workload, agentFits }: FitSearch): WhyFacts {
  if (demand.fixedPorts.length === 0) return {}
  const usable = agentFits
    .map(({ snapshot }) => acceptedResources(demand, allocatableToRoles(workload.roles, snapshot.total)))
    .filter(({ length }) => length > 0)
    .map(portRanges)
  const missing = demand.fixedPorts.filter((port) => !usable.some((ranges) => containsRanges(ranges, [[port, port]])))
  if (usable.length === 0 || missing.length === 0) return {}
  const ofSystem = workload.spec?.roles.includes(DCOS_ROLE) ? missing.filter((port) => DCOS_PORTS.has(port)) : []
  return ofSystem.length > 0 ? { port: ofSystem.join(', '), how: 'systemPort' } : { port: missing.join(', ') }
}

function withExecutorShare({ workload }: FitSearch, reason: NoMatchReason, facts: WhyFacts): WhyFacts {
  const resource = insufficientResource(facts.near ?? reason)
  const share = resource && !facts.disk ? executorShare(workload, resource) : 0
  return share > 0 ? { ...facts, forExecutor: String(share) } : facts
}

const isShortage = ({ reason }: Misfit): boolean => reason.startsWith('Insufficient')

/** `cpus:2`, `mount:500` or `ports` */
export function needOf({ reason, disk, needed }: Misfit): string {
  return reason === 'InsufficientPorts' ? 'ports' : `${disk ?? insufficientResource(reason)}:${needed}`
}

/** The closest agent that the constraints allow, and the resources that keep the instance from it. */
function eligibleAgentFacts({ demand }: FitSearch, agents: readonly AgentFit[]): WhyFacts {
  const [closest] = agents.filter((fit) => misfitsOf(fit).every(isShortage)).sort(byShortfall)
  if (!closest) return {}
  const freeRanges = portRanges(closest.ifOffersReturn.free)
  const ports = demand.fixedPorts.filter((port) => !freeRanges.some(([low, high]) => low <= port && port <= high))
  const needs = misfitsOf(closest)
    .map(needOf)
    .map((need) => (need === 'ports' && ports.length > 0 ? `ports:${ports.join(', ')}` : need))
  return { eligible: closest.snapshot.agent, lacks: needs.join(';') }
}

/** If a GROUP_BY rules out an agent because its group has its share: the number of instances in each group. */
function groupFacts({ demand, moment, workload }: FitSearch, fit: AgentFit): WhyFacts {
  const unmet = demand.constraints.find(
    (rule) => rule.operator === 'GROUP_BY' && listsConstraint(unmetConstraintsOf(fit), constraintText(rule)),
  )
  if (!unmet) return {}
  const values = sitesOfAgents(moment, workload.placedOn).flatMap(
    (site) => fieldAttribute(unmet.field, site)?.value ?? [],
  )
  const fullGroup = fieldAttribute(unmet.field, fit.snapshot.site)?.value
  if (fullGroup === undefined || !values.includes(fullGroup)) return {}
  const counts = rollups(values, ({ length }) => length, String).sort((a, b) => b[1] - a[1])
  return { groups: shortList(counts.map(([value, count]) => `${value}: ${count}`)), fullGroup }
}

function shortList(values: readonly string[]): string {
  return (values.length > MAX_SHOWN_VALUES ? [...values.slice(0, MAX_SHOWN_VALUES), '…'] : values).join(', ')
}

/** Says in what way the resource is short, with an example agent, and adds hints at agents that could have room. */
function shortageFacts(search: FitSearch, reason: NoMatchReason, agents: readonly AgentFit[]): WhyFacts {
  const best = bestAgentFacts(reason, agents)
  const takenPort = reason === 'InsufficientPorts' ? takenPortFacts(agents, search) : null
  const scalar = insufficientResource(reason) // Undefined for ports.
  const hints = { ...(scalar && occupantFacts(search, agents)), ...unacceptedRoleFacts(search, agents) }
  const someAgentHasEnough = agents.some((fit) => !misfitFor(fit, reason))
  if (someAgentHasEnough) {
    // "No agent offers 2 CPUs and 2 GB together." The better example overwrites the agent and the amounts of `best`.
    const betterExample = takenPort ?? nearMissFacts(reason, agents)
    return { ...best, ...betterExample, ...unmetNeedsFacts(agents), ...hints }
  }
  // Ports and special disks: "Port 80 is taken", "No agent offers a mount disk of 2 GB".
  if (!scalar || best.disk) return { ...best, ...takenPort, ...hints }
  const hasDisk = ({ snapshot }: AgentFit): boolean => snapshot.total.some(({ name }) => name === 'disk')
  if (scalar === 'disk' && !search.agentFits.some(hasDisk)) return { ...best, noDisk: true }
  // "No agent offers 2 CPUs", with a hint if an agent has more unused CPUs than it offers.
  return { ...best, ...withheldFacts(search, scalar, best.offered ?? '0'), ...hints }
}

/** Of the agents declined for `reason`, the one that comes closest. `disk` is a missing disk's type: mount or path. */
function bestAgentFacts(reason: NoMatchReason, agents: readonly AgentFit[]): WhyFacts {
  const amount = (fit: AgentFit): number => Number(misfitFor(fit, reason)?.offered) || 0
  const isScalar = insufficientResource(reason) !== undefined
  const declined = agents.filter((fit) => misfitFor(fit, reason))
  // The largest offer wins. Other reasons, such as a constraint, have no amount, so the smallest shortfall decides.
  const [best] = declined.sort((a, b) => amount(b) - amount(a) || (isScalar ? 0 : byShortfall(a, b)))
  if (!best) return {}
  const { needed = '', offered = '', disk } = misfitFor(best, reason) ?? {}
  return { agent: best.snapshot.agent, needed, offered, ...(disk && { disk }) }
}

/** The closest agent that has enough of the missing resource, and only one other obstacle: `near`. */
function nearMissFacts(shortage: NoMatchReason, agents: readonly AgentFit[]): WhyFacts | null {
  const [closest] = agents
    .filter((fit) => hasOneMisfit(fit) && !misfitFor(fit, shortage) && !misfitFor(fit, 'UnfulfilledRole'))
    .sort(byShortfall)
  const misfit = closest && misfitsOf(closest)[0]
  if (!misfit) return null
  const { reason, ...amounts } = misfit
  return { agent: closest.snapshot.agent, near: reason, needed: '', offered: '', ...amounts }
}

/** An agent that lacks only static ports, which it has, but which are in use. */
function takenPortFacts(agents: readonly AgentFit[], search: FitSearch): WhyFacts | null {
  const { fixedPorts } = search.demand
  const hasPorts = ({ snapshot }: AgentFit): boolean =>
    fixedPorts.every((port) => portRanges(snapshot.total).some(([low, high]) => low <= port && port <= high))
  const found = agents.find((fit) => hasOneMisfit(fit) && misfitFor(fit, 'InsufficientPorts') && hasPorts(fit))
  if (!found || fixedPorts.length === 0) return null
  const { agent } = found.snapshot
  const portHolder = portHolderOn(search, agent)
  return { agent, needed: fixedPorts.join(', '), how: 'taken', ...(portHolder && { portHolder }) }
}

/** The other app or batch framework whose task on an agent has one of the fixed ports. */
function portHolderOn({ moment, workload, demand }: FitSearch, agent: string): string | undefined {
  const holder = historyOf(moment)
    .tasksOn(agent)
    .findLast(({ id, framework, steps }) => {
      if ((stepAt(steps, moment.ordinal)?.state ?? 'ended') === 'ended') return false
      const ranges = portRanges(resourcesOf(masterTaskLookup(moment, framework)(id)?.resources ?? ''))
      return demand.fixedPorts.some((port) => containsRanges(ranges, [[port, port]]))
    })
  const name = holder && (holder.app || holder.framework)
  return name === workload.appState?.id ? undefined : name
}

/** What takes the room of an agent that is large enough: tasks of others (`busy`), or only executors (`executorsOn`). */
function occupantFacts(search: FitSearch, agents: readonly AgentFit[]): WhyFacts {
  const { moment, workload, demand } = search
  const isLarge = ({ snapshot }: AgentFit): boolean => insufficientScalars(demand, snapshot.total).length === 0
  const snapshot = agents.find((fit) => isActive(fit) && isLarge(fit) && fitsWhenEmpty(search, fit))?.snapshot
  if (!snapshot) return {}
  const { agent, used } = snapshot
  const tasks = launchedUntil(historyOf(moment).tasksOn(agent), moment.ordinal)
  const isLive = ({ steps }: Task): boolean => (stepAt(steps, moment.ordinal)?.state ?? 'ended') !== 'ended'
  const isOwn = ({ framework, app }: Task): boolean =>
    framework === workload.framework && app === (workload.appState?.id ?? '')
  // The live tasks are usually the last ones.
  if (tasks.findLast((task) => !isOwn(task) && isLive(task))) return { busy: agent }
  return Object.keys(used).length > 0 && !tasks.findLast(isLive) ? { executorsOn: agent } : {}
}

/** `unaccepted`: an active agent on which the instance would fit if the app accepted the role of its resources. */
export function unacceptedRoleFacts({ misfitsOn, demand }: FitSearch, agents: readonly AgentFit[]): WhyFacts {
  const found = agents.find(({ snapshot, ifOffersReturn: { free } }) => {
    if (snapshot.availability !== 'active') return false
    const hasUnacceptedRole = free.some(({ role }) => demand.acceptedRoles?.includes(role) === false)
    return hasUnacceptedRole && misfitsOn(snapshot, free, acceptingAnyRole(demand)).length === 0
  })
  return found ? { unaccepted: found.snapshot.agent } : {}
}

/**
 * The fewest needs that together rule out all of these agents. If A lacks CPUs, B lacks memory and ports, and C only
 * fails a constraint, the result is `{ together: 'cpus:2;mem:2048', constraint: 'rack:IS:a' }`.
 */
export function unmetNeedsFacts(agents: readonly AgentFit[]): WhyFacts {
  const shortages = new Map<string, Misfit>()
  const constraints = new Set<string>()
  // Greedy: agents with few misfits leave the least choice, so they come first.
  const isExcluded = (fit: AgentFit): number => Number(unmetConstraintsOf(fit) !== '')
  for (const fit of agents.toSorted(
    (a, b) => misfitsOf(a).length - misfitsOf(b).length || isExcluded(a) - isExcluded(b),
  )) {
    const isRuledOut = misfitsOf(fit).some(({ reason }) => shortages.has(reason))
    if (isRuledOut) continue
    // An agent that a constraint rules out adds no further resource to the list.
    const shortage = (shortages.size === 0 || unmetConstraintsOf(fit) === '') && misfitsOf(fit).find(isShortage)
    if (shortage) shortages.set(shortage.reason, shortage)
    else for (const constraint of unmetConstraintsOf(fit).split(', ').filter(Boolean)) constraints.add(constraint)
  }
  const amounts = NO_MATCH_REASONS.flatMap((reason) => shortages.get(reason) ?? []).map(needOf)
  return {
    ...(amounts.length > 0 && { together: amounts.join(';') }),
    ...(constraints.size > 0 && { constraint: [...constraints].join(', ') }),
  }
}

/** Names an agent (`withheld`) that has more of a resource unused than the best offer contains. */
export function withheldFacts(search: FitSearch, resource: ScalarName, bestOffer: string): WhyFacts {
  // In thousandths, without revocable resources and mount or path disks.
  const amount = (resources: Resources): number => ordinaryMilli(resources, resource)
  // Unused resources are either `held` in offers to other frameworks or `freeInAnyRole`, which includes reservations.
  const unused = ({ snapshot }: AgentFit): number => amount(snapshot.held) + amount(snapshot.freeInAnyRole)
  const found = search.agentFits.find((fit) => unused(fit) > toMilli(Number(bestOffer)))
  if (!found) return {}
  const { agent, freeInAnyRole } = found.snapshot
  // `free` is the part of `freeInAnyRole` that this framework may use, so the rest is reserved for other roles.
  const isReserved = isActive(found) && amount(freeInAnyRole) > amount(found.free)
  return { withheld: agent, ...(isReserved && { reservedOn: agent }) }
}

/** The field of a constraint that asks for a value that no agent has. */
function unmetMarathonField({ demand, agentFits }: FitSearch): string | undefined {
  return demand.constraints
    .filter(({ operator, value }) => value && ['CLUSTER', 'IS', 'LIKE'].includes(operator))
    .find((rule) => agentFits.every((fit) => listsConstraint(unmetConstraintsOf(fit), constraintText(rule))))?.field
}

/** The attribute of a constraint that rules out every agent. BCS reports only the first that an agent fails. */
function unmetBcsField({ moment, workload, agentFits }: FitSearch): string | undefined {
  const constraints = processSubmission(moment.scenario, workload.appState?.id ?? '', moment.at)?.spec.constraint
  const unmet = constraints?.find((entries) =>
    agentFits.every((fit) => unmetConstraintsOf(fit) === alternativesText(entries)),
  )
  const dependsOnValue = ({ name, operate }: ConstraintEntry): boolean =>
    name === 'hostname' ? operate === 'CLUSTER' || operate === 'LIKE' : operate !== 'EXCLUDE'
  return unmet?.find(dependsOnValue)?.name
}

/** If no agent has a value that a constraint allows: its field, and the values that the agents do have. */
function missingValueFacts(search: FitSearch): WhyFacts {
  const { moment, workload, agentFits } = search
  const field = workload.kind === 'bcs' ? unmetBcsField(search) : unmetMarathonField(search)
  if (field === undefined) return {}
  const sites = agentFits.map(({ snapshot }) => snapshot.site)
  return { field, values: shortList(distinctFieldValues(field, sites, hostnamesAt(moment.scenario, moment.at))) }
}
