/**
 * Handles scenarios that begin with tasks already running, as after a master failover. It generates the agent and
 * framework ids that the earlier master would have assigned, and checks that the tasks fit on their agents.
 */
import { type Fields, isPlainObject, listOf } from '#base/json.ts'
import { coded } from '../errors/coded.ts'
import { addResources, containsResources, type Resources, subtractResources, withRole } from '../resources.ts'
import { isTerminal } from '../taskState.ts'
import { DEFAULT_AGENT_RESOURCES, INITIAL_TASK_STATES } from './agent.ts'
import { parseBoundedResources, parseAgentResources } from './leaves.ts'
import { type Issues, report } from './read.ts'
import type { AgentSpec, FrameworkSpec, Scenario } from './types.ts'

/** Id of the earlier master in generated ids. */
const EARLIER = 'earlier'

function hasEarlierState({ tasks, executors, reserved }: AgentSpec): boolean {
  return tasks.length > 0 || executors.length > 0 || reserved.length > 0
}

export function withIdsForPreexistingState<S extends Pick<Scenario, 'agents' | 'frameworks'>>(scenario: S): S {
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

/** Parses the resources under a key of unvalidated JSON. Null if they are invalid, which is reported elsewhere. */
function resourcesAt(json: unknown, key: string, fallback: string, parse = parseBoundedResources): Resources | null {
  const text = isPlainObject(json) ? (json[key] ?? fallback) : null
  const parsed = typeof text === 'string' ? parse(text) : null
  return parsed?.ok ? parsed.value : null
}

const TERMINAL_STATES: readonly unknown[] = INITIAL_TASK_STATES.filter(isTerminal)

/**
 * Checks an agent of the document, before parsing: its dynamic reservations must fit into its unreserved resources,
 * and its tasks and executors into its total. With `count` it stands for several agents, and can have no tasks.
 */
export function checkInitialResources(rawAgent: Fields, path: string, issues: Issues): void {
  const running = (['executors', 'tasks'] as const).flatMap((key) =>
    listOf(rawAgent, key).map((taskOrExecutor, i) => ({ taskOrExecutor, path: `${path}/${key}/${i}` })),
  )
  if (running.length === 0 && rawAgent['reserved'] === undefined) return
  if (rawAgent['count'] !== undefined && running.length > 0)
    return report(issues, `${path}/count`, coded('countWithTasks'))
  const total = resourcesAt(rawAgent, 'resources', DEFAULT_AGENT_RESOURCES, parseAgentResources)
  const reserved = resourcesAt(rawAgent, 'reserved', '')
  if (!total || !reserved) return
  const asUnreserved = withRole(reserved, '*')
  if (!containsResources(total, asUnreserved)) return report(issues, `${path}/reserved`, coded('reservedTooMuch'))
  let free = addResources(subtractResources(total, asUnreserved), reserved)
  for (const { taskOrExecutor, path: at } of running) {
    const wanted = resourcesAt(taskOrExecutor, 'resources', '') ?? []
    // A task that has ended uses no resources.
    if (!isPlainObject(taskOrExecutor) || TERMINAL_STATES.includes(taskOrExecutor['state'])) continue
    if (!containsResources(free, wanted)) return report(issues, `${at}/resources`, coded('runningTooMuch'))
    free = subtractResources(free, wanted)
  }
}
