/** Framework messages that an agent forwards, and changes of frameworks. Source: slave.cpp. */
import type { MessageBodies } from '#model/messages/bodies.ts'
import type { Received } from '../../kernel/handlers.ts'
import { MASTER } from '../detector.ts'
import { type AgentApi, executorOf, executorPhase, liveFramework } from './data.ts'
import { checkpointFramework } from './disk.ts'

export function relayToExecutor(api: AgentApi, event: Received<'agent', 'FrameworkToExecutorMessage'>): void {
  const body = event.body
  const executor = executorOf(api.data, body.frameworkId, body.executorId)
  if (!executor || executor.pid === null || executorPhase(api, executor) !== 'running') return
  if (executor.info.api === 'v1') api.send(executor.pid, 'MESSAGE', { data: body.data })
  else api.send(executor.pid, 'FrameworkToExecutorMessage', body)
}

/** Sends a message directly to a v0 scheduler, or through the master to a v1 one. */
function relay(api: AgentApi, body: MessageBodies['ExecutorToFrameworkMessage']): void {
  const framework = liveFramework(api, body.frameworkId)
  if (framework) api.send(framework.pid === '' ? MASTER : framework.pid, 'ExecutorToFrameworkMessage', body)
}

export function relayToMaster(api: AgentApi, event: Received<'agent', 'ExecutorToFrameworkMessage'>): void {
  relay(api, event.body)
}

export function relayCallToMaster(api: AgentApi, event: Received<'agent', 'MESSAGE'>): void {
  const { frameworkId, executorId, data } = event.body
  relay(api, { slaveId: api.data.info.id ?? '', frameworkId, executorId, data })
}

/**
 * Handles a re-registered or changed framework: its waiting updates are sent again at once. Source: slave.cpp,
 * updateFramework.
 */
export function updateFramework(api: AgentApi, event: Received<'agent', 'UpdateFrameworkMessage'>): void {
  const { frameworkId, pid, frameworkInfo } = event.body
  const framework = liveFramework(api, frameworkId)
  if (!framework) return
  framework.info = { ...frameworkInfo, id: frameworkId }
  framework.pid = pid
  checkpointFramework(api, framework)
  api.send(`updates:${api.data.spec.id}`, 'resume', {})
}
