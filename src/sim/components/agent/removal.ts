/** Removes executors and frameworks from an agent's data. Source: slave.cpp, removeExecutor, removeFramework. */
import { type AgentApi, agentId, type ExecutorEntry, type FrameworkEntry, executorPhase } from './data.ts'
import { agentDisk } from './disk.ts'
import { scheduleSandboxGc } from './sandboxes.ts'
import { hasIncompleteTasks } from './tasks.ts'

export function isTerminating(api: AgentApi): boolean {
  return api.stateOf(agentId(api)) === 'terminating'
}

export function removeExecutor(api: AgentApi, framework: FrameworkEntry, executor: ExecutorEntry): void {
  framework.executors.delete(executor.executorId)
  delete agentDisk(api).frameworks[framework.id]?.executors[executor.executorId]
  scheduleSandboxGc(api, executor)
  api.sendEvent(executor.machine, { type: 'removed' })
}

/** Removes an ended executor once all its updates are acknowledged, or if its framework or the agent is ending. */
export function removeExecutorIfDone(api: AgentApi, framework: FrameworkEntry, executor: ExecutorEntry): void {
  if (executorPhase(api, executor) !== 'terminated') return
  if (framework.terminating || isTerminating(api) || !hasIncompleteTasks(executor))
    removeExecutor(api, framework, executor)
}

/** Removes a framework without executors, with its update streams, acknowledged or not. */
export function removeFrameworkIfIdle(api: AgentApi, framework: FrameworkEntry): void {
  const { frameworks } = api.data
  if (framework.pending.size > 0 || framework.executors.size > 0 || !frameworks.delete(framework.id)) return
  delete agentDisk(api).frameworks[framework.id]
  if (frameworks.size === 0 && isTerminating(api)) {
    api.sendEvent(agentId(api), { type: 'lastFrameworkRemoved' })
    return
  }
  api.send(`updates:${agentId(api)}`, 'cleanup', { frameworkId: framework.id })
  endDrainIfDone(api)
}

/** A drain ends when no framework and no unacknowledged operation is left. Source: slave.cpp, updateDrainStatus. */
export function endDrainIfDone(api: AgentApi): void {
  const disk = agentDisk(api)
  if (api.data.frameworks.size === 0 && Object.keys(disk.operations).length === 0) disk.draining = null
}
