/** Counts the resources that tasks and executors use on each agent. `changedAgents` marks agents for `series.ts`. */
import { getOrAdd } from '#base/collections.ts'
import type { UsedPart } from '#model/messages/allocatorBodies.ts'
import type { ExecutorInfo } from '#model/messages/objects.ts'
import { addResources, NO_RESOURCES, subtractResources, type Resources } from '#model/resources.ts'
import { resourceText, toResources } from '../resourceText.ts'
import { callAllocator } from './calls.ts'
import type { AgentRecord, MasterApi, TaskRecord } from './data.ts'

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

export function addExecutor(api: MasterApi, frameworkId: string, agent: AgentRecord, info: ExecutorInfo, role: string) {
  const resources = toResources(info.resources)
  getOrAdd(agent.executors, frameworkId, () => new Map()).set(info.executorId, { info, role, resources })
  if (resources.length > 0) addUsedResources(api, agent, frameworkId, resources)
}

/** Removes an executor and releases its own resources. */
export function removeExecutor(api: MasterApi, agent: AgentRecord, frameworkId: string, executorId: string): void {
  const executorsById = agent.executors.get(frameworkId)
  const executor = executorsById?.get(executorId)
  if (!executorsById || !executor) return
  executorsById.delete(executorId)
  if (executorsById.size === 0) agent.executors.delete(frameworkId)
  releaseResources(api, agent, frameworkId, executor)
}

export function removeExecutorsOf(api: MasterApi, agent: AgentRecord, frameworkId: string): void {
  for (const id of agent.executors.get(frameworkId)?.keys() ?? []) removeExecutor(api, agent, frameworkId, id)
}

/** Resources of an agent's tasks and executors by framework and role. */
export function usageByRole(agent: AgentRecord, onlyFrameworkId?: string): UsedPart[] {
  const sums = new Map<string, { frameworkId: string; role: string; resources: Resources }>()
  const add = (frameworkId: string, role: string, resources: Resources): void => {
    if (onlyFrameworkId !== undefined && onlyFrameworkId !== frameworkId) return
    const sum = getOrAdd(sums, `${frameworkId}/${role}`, () => ({ frameworkId, role, resources: NO_RESOURCES }))
    sum.resources = addResources(sum.resources, resources)
  }
  for (const task of agent.tasks.values()) if (task.holdsResources) add(task.frameworkId, task.role, task.resources)
  for (const [id, executors] of agent.executors)
    for (const { role, resources } of executors.values()) add(id, role, resources)
  return [...sums.values()]
    .filter(({ resources }) => resources.length > 0)
    .map(({ resources, ...who }) => ({ ...who, resources: resourceText(resources) }))
}
