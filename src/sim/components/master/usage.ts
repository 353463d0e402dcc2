/**
 * Counts the resources in use on each agent, and records changes of agents and tasks in the trace's time series, from
 * which the page draws the cluster. A point is one sample of a series.
 */
import type { UsedPart } from '#model/messages/allocatorBodies.ts'
import { addResources, NO_RESOURCES, subtractResources, type Resources } from '#model/resources.ts'
import { type AgentPoint, agentSeries, type TaskPoint, taskSeries } from '#model/trace/series.ts'
import type { Effect } from '../../kernel/definition.ts'
import { withEventsOf } from '../../kernel/handlers.ts'
import { resourceText } from '../resourceText.ts'
import { callAllocator } from './calls.ts'
import type { AgentRecord, MasterApi, TaskRecord } from './data.ts'
import { isAgentActive, offersOn } from './lookUp.ts'

export function addUsedResources(api: MasterApi, agent: AgentRecord, frameworkId: string, resources: Resources): void {
  agent.used.set(frameworkId, addResources(agent.used.get(frameworkId) ?? NO_RESOURCES, resources))
  api.data.changedAgents.add(agent.id)
}

type Holder = Pick<TaskRecord, 'role' | 'resources'>

/** Frees the resources of a task or an executor. The allocator is not told if the agent was removed already. */
export function releaseResources(api: MasterApi, agent: AgentRecord, frameworkId: string, { role, resources }: Holder) {
  const left = subtractResources(agent.used.get(frameworkId) ?? NO_RESOURCES, resources)
  if (left.length === 0) agent.used.delete(frameworkId)
  else agent.used.set(frameworkId, left)
  api.data.changedAgents.add(agent.id)
  if (!agent.registered || resources.length === 0) return
  const text = resourceText(resources)
  callAllocator(api, 'recoverResources', { frameworkId, agent: agent.name, role, resources: text, isAllocated: true })
}

/** Resources of an agent's tasks and executors by framework and role. `only`: id of a single framework. */
export function usageByRole(agent: AgentRecord, only?: string): UsedPart[] {
  const sums = new Map<string, { frameworkId: string; role: string; resources: Resources }>()
  const add = (frameworkId: string, role: string, resources: Resources): void => {
    if (only !== undefined && only !== frameworkId) return
    const key = `${frameworkId}/${role}`
    const sum = sums.get(key)
    if (sum) sum.resources = addResources(sum.resources, resources)
    else sums.set(key, { frameworkId, role, resources })
  }
  for (const task of agent.tasks.values()) if (task.holdsResources) add(task.frameworkId, task.role, task.resources)
  for (const [id, executors] of agent.executors)
    for (const { role, resources } of executors.values()) add(id, role, resources)
  return [...sums.values()]
    .filter(({ resources }) => resources.length > 0)
    .map(({ resources, ...who }) => ({ ...who, resources: resourceText(resources) }))
}

function frameworkName(api: MasterApi, frameworkId: string): string {
  return api.data.frameworks.get(frameworkId)?.name ?? frameworkId
}

/** Sums resources by the framework's name: a framework is registered twice if its scheduler lost its id. */
function byName(api: MasterApi, held: Iterable<readonly [id: string, Resources]>): Record<string, string> {
  const sums = new Map<string, Resources>()
  for (const [id, resources] of held) {
    const name = frameworkName(api, id)
    const before = sums.get(name)
    sums.set(name, before ? addResources(before, resources) : resources)
  }
  const texts: Record<string, string> = {}
  for (const [name, resources] of sums) texts[name] = resourceText(resources)
  return texts
}

function agentPoint(api: MasterApi, agent: AgentRecord): AgentPoint {
  const offers = offersOn(agent).map(({ framework, resources }) => [framework.id, resources] as const)
  return { total: resourceText(agent.total), used: byName(api, agent.used), offered: byName(api, offers) }
}

/** The numeric id of the agent's series, cached in `agent.series` (negative until first used). */
function seriesOf(api: MasterApi, agent: AgentRecord): number {
  if (agent.series < 0) agent.series = api.intern(agentSeries(agent.name))
  return agent.series
}

/** Writes the series of all agents that the event has changed. The value is 1 if the agent is active, else 0. */
export function recordChangedAgents(api: MasterApi): void {
  const { changedAgents, agents } = api.data
  if (changedAgents.size === 0) return
  if (!api.recordsSeries) return changedAgents.clear()
  for (const id of changedAgents) {
    const agent = agents.get(id)
    if (agent) api.recordPoint(seriesOf(api, agent), isAgentActive(api, agent) ? 1 : 0, agentPoint(api, agent))
  }
  changedAgents.clear()
}

/** Wraps a state machine action so that the series of the agents that it changed are written once after it. */
export function thenRecordAgentUsage(run: Effect<MasterApi>): Effect<MasterApi> {
  return withEventsOf(run, (api, event) => {
    run(api, event)
    recordChangedAgents(api)
  })
}

/** Writes the last point of a removed agent, which holds and offers nothing. */
export function recordRemovedAgent(api: MasterApi, agent: AgentRecord): void {
  const body: AgentPoint = { total: resourceText(agent.total), used: {}, offered: {} }
  api.recordPoint(agentSeries(agent.name), 0, body)
}

/**
 * Writes a change of a task's record: a point of its series and, if state or reason are new, a `task` record.
 * Statuses that the master only sends to a scheduler are not recorded.
 */
export function recordTaskChange(api: MasterApi, task: TaskRecord, live: boolean): void {
  const framework = frameworkName(api, task.frameworkId)
  const agent = api.data.agentNames.get(task.slaveId) ?? task.slaveId
  const { state, reason } = task
  const stateAndReason = `${state} ${reason ?? ''}`
  if (stateAndReason !== task.lastTracedState)
    api.recordTask({ framework, task: task.taskId, agent, state, seenBy: 'master', reason })
  task.lastTracedState = stateAndReason
  const body: TaskPoint = {
    task: task.taskId,
    framework,
    agent,
    state,
    reason,
    resources: resourceText(task.resources),
  }
  const key = api.data.frameworks.get(task.frameworkId)?.key ?? framework
  api.recordPoint(taskSeries(key, task.taskId), live ? 1 : 0, body)
}
