/** Records changes of agents and tasks as points (samples) of time series, from which the page draws the cluster. */
import { addResources, NO_RESOURCES, type Resources } from '#model/resources.ts'
import { type AgentPoint, agentSeries, type TaskPoint, taskSeries } from '#model/trace/series.ts'
import type { Effect } from '../../kernel/definition.ts'
import { withSameEventTypes } from '../../kernel/handlers.ts'
import { resourceText } from '../resourceText.ts'
import type { AgentRecord, MasterApi, TaskRecord } from './data.ts'
import { isAgentActive } from './lookUp.ts'
import { offersOn } from './offerIndex.ts'

/** Wraps a state machine action so that the series of the agents that it changed are written once after it. */
export function thenRecordAgentUsage(run: Effect<MasterApi>): Effect<MasterApi> {
  return withSameEventTypes(run, (api, event) => {
    run(api, event)
    recordChangedAgents(api)
  })
}

/** Writes the series of all agents that the event has changed. The value is 1 if the agent is active, else 0. */
export function recordChangedAgents(api: MasterApi): void {
  const { changedAgents, agents } = api.data
  if (changedAgents.size === 0) return
  if (!api.recordsSeries) return changedAgents.clear()
  for (const id of changedAgents) {
    const agent = agents.get(id)
    if (!agent) continue
    agent.seriesId ??= api.intern(agentSeries(agent.name))
    api.recordPoint(agent.seriesId, isAgentActive(api, agent) ? 1 : 0, agentPoint(api, agent))
  }
  changedAgents.clear()
}

/** Writes the last point of a removed agent, which holds and offers nothing. */
export function recordRemovedAgent(api: MasterApi, agent: AgentRecord): void {
  const body: AgentPoint = { total: resourceText(agent.total), used: {}, offered: {} }
  api.recordPoint(agentSeries(agent.name), 0, body)
}

/** Adds a point to the task's series, and logs a new state or reason. `live` is false once the task has ended. */
export function recordTaskChange(api: MasterApi, task: TaskRecord, live: boolean): void {
  const framework = frameworkName(api, task.frameworkId)
  const agent = api.data.agentNames.get(task.slaveId) ?? task.slaveId
  const { state, reason } = task
  const stateAndReason = `${state} ${reason ?? ''}`
  if (stateAndReason !== task.lastTracedState)
    api.recordTask({ framework, task: task.taskId, agent, state, seenBy: 'master', reason })
  task.lastTracedState = stateAndReason
  const resources = resourceText(task.resources)
  const body: TaskPoint = { task: task.taskId, framework, agent, state, reason, resources }
  const uniqueFrameworkName = api.data.frameworks.get(task.frameworkId)?.key ?? framework
  api.recordPoint(taskSeries(uniqueFrameworkName, task.taskId), live ? 1 : 0, body)
}

function agentPoint(api: MasterApi, agent: AgentRecord): AgentPoint {
  const offers = offersOn(agent).map(({ framework, resources }) => [framework.id, resources] as const)
  return { total: resourceText(agent.total), used: byName(api, agent.used), offered: byName(api, offers) }
}

/** Sums resources by the framework's name: a framework is registered twice if its scheduler lost its id. */
function byName(api: MasterApi, held: Iterable<readonly [id: string, Resources]>): Record<string, string> {
  const sums = new Map<string, Resources>()
  for (const [id, resources] of held) {
    const name = frameworkName(api, id)
    sums.set(name, addResources(sums.get(name) ?? NO_RESOURCES, resources))
  }
  const texts: Record<string, string> = {}
  for (const [name, resources] of sums) texts[name] = resourceText(resources)
  return texts
}

function frameworkName(api: MasterApi, frameworkId: string): string {
  return api.data.frameworks.get(frameworkId)?.name ?? frameworkId
}
