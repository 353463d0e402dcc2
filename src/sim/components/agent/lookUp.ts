/** Finds executors and tasks' processes across all agents, for users' actions on tasks and launches. */
import { asText, memberAt } from '#base/json.ts'
import type { LaunchSite } from '#model/launchFaults.ts'
import type { Action } from '#model/scenario/types.ts'
import type { ActionApi } from '../../kernel/definition.ts'
import { agentIds } from '../../kernel/sim.ts'
import type { ExecutorData } from '../executor/data.ts'
import type { TaskProcess } from '../executor/task.ts'
import type { AgentData, ExecutorEntry } from './data.ts'

/** A task as an action names it. */
export interface NamedTask {
  readonly task: string
  readonly framework?: string | undefined
}

/** The executors of all agents that are up, for actions. */
export function* allExecutors(api: ActionApi): Generator<{ site: LaunchSite; executor: ExecutorEntry }> {
  for (const agent of agentIds(api.scenario)) {
    const data = api.dataOf(agent) as AgentData | null
    for (const { info, executors } of data?.frameworks.values() ?? [])
      for (const executor of executors.values()) yield { site: { agent, framework: info.name }, executor }
  }
}

/** Agents know a framework by its id in the scenario, or by the name with which an external scheduler subscribed. */
export function subscribedName({ scenario, now }: Pick<ActionApi, 'scenario' | 'now'>, framework: string): string {
  const nameIn = (action: Action): unknown =>
    action.do === 'call' && action.framework === framework && action.atMs <= now
      ? memberAt(action.call, ['subscribe', 'framework_info', 'name'])
      : undefined
  return asText(scenario.actions.map(nameIn).findLast((name) => name !== undefined)) ?? framework
}

/** The executor that has the task among its queued or launched tasks. */
export function findExecutor(
  api: ActionApi,
  named: NamedTask,
  bucket: 'queued' | 'launched',
): ExecutorEntry | undefined {
  const name = named.framework && subscribedName(api, named.framework)
  for (const { site, executor } of allExecutors(api))
    if (executor[bucket].has(named.task) && (name === undefined || site.framework === name)) return executor
  return undefined
}

/** The running processes of a framework's tasks, or of all tasks. */
export function runningProcesses(api: ActionApi, framework?: string): readonly { id: string; taskId: string }[] {
  const name = framework && subscribedName(api, framework)
  return [...api.ids()].flatMap((id) => {
    if (!id.startsWith('task:') || api.stateOf(id) !== 'running') return []
    const { taskId, parent } = api.contextOf(id) as TaskProcess
    return name === undefined || (api.dataOf(parent) as ExecutorData | null)?.input.framework === name
      ? { id, taskId }
      : []
  })
}

/** The id of a task's running process. It has a suffix if another framework's task had the plain id first. */
export function findRunningProcess(api: ActionApi, named: NamedTask): string | undefined {
  const plainId = `task:${named.task}`
  if (named.framework === undefined) return api.stateOf(plainId) === 'running' ? plainId : undefined
  return runningProcesses(api, named.framework).find(({ taskId }) => taskId === named.task)?.id
}
