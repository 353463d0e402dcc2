/** Finds executors and tasks' processes across all agents, for users' actions on tasks and launches. */
import { memberAt } from '#base/json.ts'
import type { Action } from '#model/scenario/types.ts'
import type { ActionApi } from '../../kernel/definition.ts'
import { agentIds } from '../../kernel/sim.ts'
import type { ExecutorData } from '../executor/data.ts'
import type { TaskProcess } from '../executor/task.ts'
import { type AgentData, type ExecutorEntry, executorsOf } from './data.ts'

/** A task as an action names it. */
export interface NamedTask {
  readonly task: string
  readonly framework?: string | undefined
}

/** The executors of all agents that are up, for actions. */
export function* allExecutors(api: ActionApi): Generator<{ agent: string; executor: ExecutorEntry }> {
  for (const agent of agentIds(api.scenario)) {
    const data = api.dataOf(agent) as AgentData | null
    for (const executor of data === null ? [] : executorsOf(data)) yield { agent, executor }
  }
}

/** Agents know a framework by its id in the scenario, or by the name with which an external scheduler subscribed. */
function subscribedName({ scenario, now }: ActionApi, framework: string): unknown {
  const nameIn = (action: Action): unknown =>
    action.do === 'call' && action.framework === framework && action.atMs <= now
      ? memberAt(action.call, ['subscribe', 'framework_info', 'name'])
      : undefined
  return scenario.actions.map(nameIn).findLast((name) => name !== undefined) ?? framework
}

const belongsTo = (api: ActionApi, { framework }: NamedTask, ownerName: string | undefined): boolean =>
  framework === undefined || ownerName === subscribedName(api, framework)

/** The executor that has the task among its queued or launched tasks. */
export function findExecutor(
  api: ActionApi,
  named: NamedTask,
  bucket: 'queued' | 'launched',
): ExecutorEntry | undefined {
  for (const { agent, executor } of allExecutors(api)) {
    const framework = (api.dataOf(agent) as AgentData).frameworks.get(executor.frameworkId)
    if (executor[bucket].has(named.task) && belongsTo(api, named, framework?.info.name)) return executor
  }
  return undefined
}

/** The id of a task's running process. It has a suffix if another framework's task had the plain id first. */
export function findRunningProcess(api: ActionApi, named: NamedTask): string | undefined {
  const plainId = `task:${named.task}`
  if (named.framework === undefined) return api.stateOf(plainId) === 'running' ? plainId : undefined
  return [...api.ids()].find((id) => {
    if (!id.startsWith(plainId) || api.stateOf(id) !== 'running') return false
    const { taskId, parent } = api.contextOf(id) as TaskProcess
    return taskId === named.task && belongsTo(api, named, (api.dataOf(parent) as ExecutorData | null)?.input.framework)
  })
}
