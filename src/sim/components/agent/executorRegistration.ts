/** Registers executors with their agent. Source: slave.cpp, (re)registerExecutor, subscribe; slave/http.cpp. */
import { devolve } from '#model/dialects.ts'
import type { TaskInfo } from '#model/messages/objects.ts'
import type { SimEvent } from '../../kernel/definition.ts'
import type { Received } from '../../kernel/handlers.ts'
import { type AgentApi, type ExecutorEntry, executorOf, executorPhase, liveFramework } from './data.ts'
import { updateFromStatus } from './statusUpdates.ts'
import { hasWork } from './tasks.ts'

/** Returns the executor if it may continue: the agent must know it and not be ending it. */
function findLiveExecutor(api: AgentApi, frameworkId: string, executorId: string): ExecutorEntry | null {
  const executor = executorOf(api.data, frameworkId, executorId)
  if (!executor || !liveFramework(api, frameworkId)) return null
  const phase = executorPhase(api, executor)
  return phase === 'terminating' || phase === 'terminated' ? null : executor
}

/** Shuts down an executor that is unknown or ending, or that registers while the agent is not ready. */
export function refuseExecutor(api: AgentApi, event: SimEvent): void {
  if (event.from === undefined) return
  api.send(event.from, event.type === 'SUBSCRIBE' ? 'SHUTDOWN' : 'ShutdownExecutorMessage', {})
}

export function registerExecutor(api: AgentApi, event: Received<'agent', 'RegisterExecutorMessage'>): void {
  const { frameworkId, executorId } = event.body
  const executor = findLiveExecutor(api, frameworkId, executorId)
  if (!executor || executorPhase(api, executor) !== 'registering') return refuseExecutor(api, event)
  executor.pid = event.from ?? null
  api.sendEvent(executor.machine, { type: 'registers', from: event.from ?? '', hasWork: hasWork(executor) })
}

/**
 * Handles a re-registration. An executor that re-registers twice is shut down, unless the agent is configured to ask
 * repeatedly. Source: slave.cpp, reregisterExecutor.
 */
export function reregisterExecutor(api: AgentApi, event: Received<'agent', 'ReregisterExecutorMessage'>): void {
  const { frameworkId, executorId, tasks, updates } = event.body
  const executor = findLiveExecutor(api, frameworkId, executorId)
  const isRepeat = executor !== null && executorPhase(api, executor) === 'running'
  if (isRepeat && api.data.spec.flags.executorReregistrationRetryIntervalMs !== null) return
  if (!executor || isRepeat) return refuseExecutor(api, event)
  api.sendEvent(executor.machine, { type: 'reregisters', from: event.from ?? '', tasks, updates })
}

/** The v1 API's registration and re-registration. `devolve` converts v1 field names to those of v0. */
export function subscribeExecutor(api: AgentApi, event: Received<'agent', 'SUBSCRIBE'>): void {
  const { body } = event
  const { frameworkId, executorId } = body
  if (!executorOf(api.data, frameworkId, executorId)) return api.send(event.from ?? '', '400', {})
  const executor = findLiveExecutor(api, frameworkId, executorId)
  if (!executor) return refuseExecutor(api, event)
  executor.pid = event.from ?? null
  const tasks = devolve<TaskInfo[]>(body.unacknowledgedTasks)
  const updates = body.unacknowledgedUpdates.map(({ status }) => updateFromStatus(api, executor, devolve(status)))
  const facts = { v1: true, hasWork: hasWork(executor), tasks, updates }
  api.sendEvent(executor.machine, { type: 'registers', from: event.from ?? '', ...facts })
}
