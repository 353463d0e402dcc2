/** Removes executors and frameworks from an agent's books. Source: slave.cpp, removeExecutor, removeFramework. */
import { type AgentApi, agentId, type ExecutorBook, type FrameworkBook, phaseOf } from './books.ts'
import { agentDisk, forgetExecutor, forgetFramework } from './disk.ts'
import { leaveSandbox } from './sandboxes.ts'
import { hasIncompleteTasks } from './tasks.ts'

export function isTerminating(api: AgentApi): boolean {
  return api.stateOf(agentId(api)) === 'terminating'
}

export function removeExecutor(api: AgentApi, framework: FrameworkBook, executor: ExecutorBook): void {
  framework.executors.delete(executor.executorId)
  forgetExecutor(api, executor)
  leaveSandbox(api, executor)
  api.step(executor.machine, { type: 'removed' })
}

/**
 * Removes an ended executor if all updates of its tasks are acknowledged, or if its framework or the agent is ending.
 */
export function removeExecutorIfDone(api: AgentApi, framework: FrameworkBook, executor: ExecutorBook): void {
  if (phaseOf(api, executor) !== 'terminated') return
  if (framework.terminating || isTerminating(api) || !hasIncompleteTasks(executor))
    removeExecutor(api, framework, executor)
}

/** Removes a framework without executors, with its update streams, acknowledged or not. */
export function removeFrameworkIfIdle(api: AgentApi, framework: FrameworkBook): void {
  const { frameworks } = api.books
  if (framework.pending.size > 0 || framework.executors.size > 0 || !frameworks.delete(framework.id)) return
  forgetFramework(api, framework.id)
  if (frameworks.size === 0 && isTerminating(api)) {
    api.step(agentId(api), { type: 'lastFrameworkRemoved' })
    return
  }
  api.send(`updates:${agentId(api)}`, 'cleanup', { frameworkId: framework.id })
  endDrainIfDone(api)
}

/** Source: slave.cpp, updateDrainStatus. */
export function endDrainIfDone(api: AgentApi): void {
  const disk = agentDisk(api)
  if (api.books.frameworks.size > 0 || Object.keys(disk.operations).length > 0) return
  api.books.draining = null
  disk.draining = null
}
