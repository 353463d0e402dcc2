/** Proposes to add an app's fixed host ports to the `--resources` of existing agents, which needs their restart. */
import { agentsStartedBy, sitesOfAgents } from '#facts/why/agentSnapshots.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { AgentCapacity } from '#model/explanation.ts'
import { dependsOnOtherInstances } from '#model/demand.ts'
import { DCOS_PORTS, DCOS_ROLE } from '#model/import/dcos.ts'
import { hostnamesAt } from '#model/marathon/hostnames.ts'
import { unmetConstraints } from '#model/marathon/hosts.ts'
import {
  addResources,
  containsRanges,
  formatResources,
  mergeRanges,
  portRanges,
  ports,
  type Resources,
  resourcesOf,
} from '#model/resources.ts'
import { resourcesOfFlag } from '#model/scenario/resourcesFlag.ts'
import type { AgentSpec } from '#model/scenario/types.ts'
import { ACTION_GAP_MS, addActionOp, type Change, makeChange, type WaitProblem } from './change.ts'

/** The Mesos agent itself listens here, so no task can. */
const AGENT_PORT = 5051

/** Whether the app needs a port that the host's own services use. A task could not bind it, even if it were offered. */
export function needsSystemPort({ workload: { spec, demand } }: WaitProblem): boolean {
  const isDcos = spec?.roles.includes(DCOS_ROLE)
  return (demand?.fixedPorts ?? []).some((port) => port === AGENT_PORT || (isDcos && DCOS_PORTS.has(port)))
}

function portsNotIn(resources: string, wanted: readonly number[]): readonly number[] {
  const ranges = portRanges(resourcesOf(resources))
  return wanted.filter((port) => !containsRanges(ranges, [[port, port]]))
}

/** Whether the agent only lacks fixed ports, and none of them because it is in use or reserved. */
function onlyNeedsPorts({ standing, misfits, total, free }: AgentCapacity, fixedPorts: readonly number[]): boolean {
  if (standing !== 'active' || misfits.some(({ reason }) => reason !== 'InsufficientPorts')) return false
  const absent = portsNotIn(total, fixedPorts)
  return absent.length > 0 && absent.length === portsNotIn(free, fixedPorts).length
}

/** The agent's `--resources`. Its total in the master differs, because that includes dynamic reservations. */
function configuredResources({ scenario, at }: TraceMoment, { id, resources }: AgentSpec): Resources {
  const restarts = scenario.actions.filter((action) => action.do === 'restartAgent')
  const flag = restarts.findLast(
    (restart) => restart.agent === id && restart.atMs <= at && restart.resources,
  )?.resources
  return flag ? resourcesOfFlag(flag) : resources
}

const isIdle = ({ free, total }: AgentCapacity): boolean => free === total

/** Takes one candidate for each waiting instance, such that constraints between instances hold, as `rack:UNIQUE`. */
function agentsForWaitingInstances(
  { moment, workload }: WaitProblem,
  candidates: readonly AgentCapacity[],
): readonly AgentCapacity[] {
  const constraints = workload.demand?.constraints.filter(dependsOnOtherInstances) ?? []
  const hosts = hostnamesAt(moment.scenario, moment.at)
  const sites = sitesOfAgents(
    moment,
    candidates.map(({ agent }) => agent),
  )
  const placed = [...sitesOfAgents(moment, workload.placedOn)]
  const chosen = new Set<number>()
  while (chosen.size < workload.awaitingOfferCount) {
    const index = sites.findIndex(
      (site, k) =>
        !chosen.has(k) && unmetConstraints(constraints, { site, placed, hosts }, workload.wanted).length === 0,
    )
    const next = sites[index]
    if (!next) break
    chosen.add(index)
    placed.push(next)
  }
  return candidates.filter((_, k) => chosen.has(k))
}

/** Each waiting instance needs an agent of its own. Idle agents come first, because a restart may end their tasks. */
export function offerPorts(problem: WaitProblem): readonly Change[] {
  const { moment, explanation, workload } = problem
  const { fixedPorts = [], acceptedRoles = null } = workload.demand ?? {}
  if (fixedPorts.length === 0 || needsSystemPort(problem)) return []
  const role = acceptedRoles?.includes('*') === false ? acceptedRoles[0] : '*'
  const specs = new Map(agentsStartedBy(moment).map((spec) => [spec.id, spec]))
  const candidates = explanation.agents
    .filter((agent) => onlyNeedsPorts(agent, fixedPorts))
    .sort((a, b) => Number(isIdle(b)) - Number(isIdle(a)))
  const restarts = agentsForWaitingInstances(problem, candidates).flatMap(({ agent, total }) => {
    const spec = specs.get(agent)
    if (!spec) return []
    const added = portsNotIn(total, fixedPorts)
    const addition = ports(mergeRanges(added.map((port) => [port, port])), role)
    const resources = formatResources(addResources(configuredResources(moment, spec), [addition]))
    return { agent, added, resources, newId: spec.flags.reconfigurationPolicy !== 'additive' }
  })
  const [first] = restarts
  if (!first) return []
  const operations = restarts.flatMap(({ agent, resources, newId }) => [
    addActionOp(problem, { do: 'crashAgent', agent }),
    addActionOp(problem, { do: 'restartAgent', agent, resources, ...(newId && { newId }) }, ACTION_GAP_MS),
  ])
  const port = [...new Set(restarts.flatMap(({ added }) => added))].join(', ')
  // A flag that names any ports replaces Mesos' default range, so the label gives the whole value.
  const value = formatResources(resourcesOf(first.resources).filter(({ name }) => name === 'ports'))
  const variant = restarts.some(({ newId }) => newId) && { how: 'newId' }
  return [makeChange(operations, 'offerPort', { agent: first.agent, count: restarts.length, port, value, ...variant })]
}
