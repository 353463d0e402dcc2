/** Framework messages that an agent forwards, and changes of frameworks. Source: slave.cpp, updateFramework. */
import type { MessageBodies } from '#model/messages/bodies.ts'
import { type Effects } from '../../kernel/definition.ts'
import { receiver } from '../../kernel/handlers.ts'
import { MASTER } from '../detector.ts'
import { type AgentApi, executorOf, executorPhase, liveFramework } from './data.ts'
import { checkpointFramework } from './disk.ts'
import { usesHttpApi } from './executorApi.ts'

/** Sends a message directly to a v0 scheduler, or through the master to a v1 one, which has no pid. */
function relay(api: AgentApi, body: MessageBodies['ExecutorToFrameworkMessage']): void {
  const framework = liveFramework(api, body.frameworkId)
  if (framework) api.send(framework.pid === '' ? MASTER : framework.pid, 'ExecutorToFrameworkMessage', body)
}

const on = receiver<AgentApi, 'agent'>()

export const RELAY_EFFECTS = {
  /** Stores a framework's new info and pid, and has the status update manager resend its pending updates. */
  updateFramework: on('UpdateFrameworkMessage', (api, event) => {
    const { frameworkId, pid, frameworkInfo } = event.body
    const framework = liveFramework(api, frameworkId)
    if (!framework) return
    framework.info = { ...frameworkInfo, id: frameworkId }
    framework.pid = pid
    checkpointFramework(api, framework)
    api.send(`updates:${api.data.spec.id}`, 'resume', {})
  }),
  relayToExecutor: on('FrameworkToExecutorMessage', (api, { body }) => {
    const executor = executorOf(api.data, body.frameworkId, body.executorId)
    if (!executor || executor.pid === null || executorPhase(api, executor) !== 'running') return
    if (usesHttpApi(api, executor)) api.send(executor.pid, 'MESSAGE', { data: body.data })
    else api.send(executor.pid, 'FrameworkToExecutorMessage', body)
  }),
  relayToMaster: on('ExecutorToFrameworkMessage', (api, { body }) => relay(api, body)),
  relayCallToMaster: on('MESSAGE', (api, { body: { frameworkId, executorId, data } }) => {
    relay(api, { slaveId: api.data.info.id ?? '', frameworkId, executorId, data })
  }),
} satisfies Effects<AgentApi>
