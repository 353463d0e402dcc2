/**
 * Handles scenarios that begin with tasks already running, as after a master failover. It generates the agent and
 * framework ids that the earlier master would have assigned, and checks that the tasks fit on their agents.
 */
import { type Fields, isPlainObject, listOf } from '#base/json.ts'
import { coded } from '../errors/coded.ts'
import {
  addResources,
  containsResources,
  NO_RESOURCES,
  type Resources,
  subtractResources,
  withRole,
} from '../resources.ts'
import { isTerminal } from '../taskState.ts'
import { DEFAULT_AGENT_RESOURCES, RUNNING_STATES } from './agent.ts'
import { parseBoundedResources, parseAgentResources } from './leaves.ts'
import { type Issues, report } from './read.ts'
import type { AgentSpec, FrameworkSpec, Scenario } from './types.ts'

/** Id of the earlier master in generated ids. */
const EARLIER = 'earlier'

function hasEarlierState({ tasks, executors, reserved }: AgentSpec): boolean {
  return tasks.length > 0 || executors.length > 0 || reserved.length > 0
}

export function withEarlierIds<S extends Pick<Scenario, 'agents' | 'frameworks'>>(scenario: S): S {
  if (!scenario.agents.some(hasEarlierState)) return scenario
  const runningFrameworks = new Set(
    scenario.agents.flatMap(({ tasks, executors }) => [...tasks, ...executors].map(({ framework }) => framework)),
  )
  const agents = scenario.agents.map((agent, n) =>
    agent.agentId === null && hasEarlierState(agent) ? { ...agent, agentId: `${EARLIER}-S${n}` } : agent,
  )
  const frameworks = scenario.frameworks.map((framework: FrameworkSpec, n) =>
    'frameworkId' in framework && framework.frameworkId === null && runningFrameworks.has(framework.id)
      ? { ...framework, frameworkId: `${EARLIER}-${String(n).padStart(4, '0')}` }
      : framework,
  )
  return { ...scenario, agents, frameworks }
}

function resourcesAt(entry: unknown, key: string, otherwise: string, parse = parseBoundedResources): Resources | null {
  const text = isPlainObject(entry) ? (entry[key] ?? otherwise) : null
  const read = typeof text === 'string' ? parse(text) : null
  return read?.ok === true ? read.value : null
}

const ENDED: readonly unknown[] = RUNNING_STATES.filter(isTerminal)

/**
 * Checks that runtime reservations fit into the agent's unreserved resources, and that the running tasks and
 * executors fit into its total.
 */
export function checkRunning(entry: Fields, path: string, issues: Issues): void {
  const running = (['executors', 'tasks'] as const).flatMap((key) =>
    listOf(entry, key).map((taskOrExecutor, i) => ({ taskOrExecutor, path: `${path}/${key}/${i}` })),
  )
  if (running.length === 0 && entry['reserved'] === undefined) return
  if (entry['count'] !== undefined && running.length > 0)
    return report(issues, `${path}/count`, coded('countWithTasks'))
  const total = resourcesAt(entry, 'resources', DEFAULT_AGENT_RESOURCES, parseAgentResources)
  const reserved = resourcesAt(entry, 'reserved', '')
  if (!total || !reserved) return
  const asUnreserved = withRole(reserved, '*')
  if (!containsResources(total, asUnreserved)) return report(issues, `${path}/reserved`, coded('reservedTooMuch'))
  let free = addResources(subtractResources(total, asUnreserved), reserved)
  for (const { taskOrExecutor, path: at } of running) {
    const wanted = resourcesAt(taskOrExecutor, 'resources', '') ?? NO_RESOURCES
    // A task that has ended uses no resources.
    if (!isPlainObject(taskOrExecutor) || ENDED.includes(taskOrExecutor['state'])) continue
    if (!containsResources(free, wanted)) return report(issues, `${at}/resources`, coded('runningTooMuch'))
    free = subtractResources(free, wanted)
  }
}
