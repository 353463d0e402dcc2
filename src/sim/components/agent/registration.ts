/** Handles an agent's connection to the master: registration, pings and reconciliation. Source: slave.cpp. */
import { nextInt } from '#base/rng.ts'
import type { MessageBodies } from '#model/messages/bodies.ts'
import type { ExecutorInfo, Task } from '#model/messages/objects.ts'
import { type Effects } from '../../kernel/definition.ts'
import { receiver } from '../../kernel/handlers.ts'
import { MASTER } from '../detector.ts'
import { agentDisk } from './disk.ts'
import { type AgentApi, agentId, executorsOf, executorPhase, stateOrLost } from './data.ts'
import { makeUpdate, storeUpdate } from './statusUpdates.ts'
import { pauseOperations, resumeOperations } from './operations.ts'
import { isKnownTask, taskRecord } from './tasks.ts'
import { checkpointedResourcesField } from './reservations.ts'

/** REGISTER_RETRY_INTERVAL_MAX. Source: slave/constants.hpp. */
const BACKOFF_CAP_MS = 60_000

/** Capabilities of an agent of this version. Source: slave/constants.hpp, AGENT_CAPABILITIES. */
const CAPABILITIES = [
  'MULTI_ROLE',
  'HIERARCHICAL_ROLE',
  'RESERVATION_REFINEMENT',
  'RESOURCE_PROVIDER',
  'RESIZE_VOLUME',
  'AGENT_OPERATION_FEEDBACK',
  'AGENT_DRAINING',
  'TASK_RESOURCE_LIMITS',
]
const VERSION_FIELDS = { version: '1.12.0', agentCapabilities: CAPABILITIES }

const updateManagerOf = (api: AgentApi): string => `updates:${agentId(api)}`

/** Interval for repeated registrations if the backoff factor is 0. The first one is then sent without a wait. */
const REPEAT_MS = 1000

/**
 * Body of a re-registration: all tasks with unacknowledged updates, and their executors. Source: slave.cpp,
 * doReliableRegistration.
 */
function reregistration(api: AgentApi): MessageBodies['ReregisterSlaveMessage'] {
  const { info, frameworks } = api.data
  const tasks: Task[] = []
  const executorInfos: ExecutorInfo[] = []
  const frameworkInfos = [...frameworks.values()].map((framework) => framework.info)
  for (const framework of frameworks.values()) {
    // Pending tasks have no executor yet; `isForCommandTask` makes `taskRecord` omit the executor id.
    const noExecutor = { frameworkId: framework.id, executorId: '', isForCommandTask: true }
    const launches = new Set(framework.pending.values()) // The tasks of a group share one launch.
    for (const launch of launches)
      tasks.push(...launch.tasks.map((task) => taskRecord(noExecutor, task, 'TASK_STAGING')))
  }
  for (const executor of executorsOf(api.data)) {
    tasks.push(...executor.launched.values(), ...executor.terminated.values())
    for (const task of executor.queued.values()) tasks.push(taskRecord(executor, task, 'TASK_STAGING'))
    if (!executor.isForCommandTask && executorPhase(api, executor) !== 'terminated') executorInfos.push(executor.info)
  }
  const contents = { slave: info, tasks, executorInfos, frameworks: frameworkInfos }
  return { ...contents, ...VERSION_FIELDS, completedFrameworks: [], ...checkpointedResourcesField(api) }
}

/**
 * Notifies the master of an executor that ended, or that was expected and never started. The message is sent once, and
 * lost if there is no master. `status` is a wait status. Source: slave.cpp, sendExitedExecutorMessage.
 */
export function sendExitedExecutor(api: AgentApi, frameworkId: string, executorId: string, status: number): void {
  const state = api.stateOf(agentId(api)) ?? ''
  if (state.startsWith('recovering') || state === 'disconnected.noMaster') return
  const slaveId = api.data.info.id ?? ''
  api.send(MASTER, 'ExitedExecutorMessage', { slaveId, frameworkId, executorId, status })
}

const on = receiver<AgentApi, 'agent'>()

export const REGISTRATION_EFFECTS = {
  pauseUpdates: (api) => {
    api.send(updateManagerOf(api), 'pause', {})
    pauseOperations(api)
  },
  resumeUpdates: (api) => {
    api.send(updateManagerOf(api), 'resume', {})
    resumeOperations(api)
  },
  linkMaster: (api) => {
    api.cancelTimer('zkSessionTimeout') // That timer would report the loss of the previous leader.
    api.link(MASTER)
  },
  /** Waits randomly before registering, so that not all agents register at once. Source: slave.cpp, detected. */
  waitToRegister: (api) => {
    const factor = api.data.spec.flags.registrationBackoffFactorMs
    api.data.backoffMs = (factor > 0 ? factor : REPEAT_MS) * 2
    api.startTimer('registrationBackoff', nextInt(api.rng, 0, factor))
  },
  /** Registers, and retries with randomized exponential backoff. Source: slave.cpp, doReliableRegistration. */
  register: (api) => {
    const { info } = api.data
    if (info.id === undefined)
      api.send(MASTER, 'RegisterSlaveMessage', { slave: info, ...VERSION_FIELDS, ...checkpointedResourcesField(api) })
    else api.send(MASTER, 'ReregisterSlaveMessage', reregistration(api))
    const bound = Math.min(api.data.backoffMs, BACKOFF_CAP_MS)
    api.startTimer('registrationBackoff', nextInt(api.rng, 0, bound))
    api.data.backoffMs = bound * 2
  },
  checkpointId: on('SlaveRegisteredMessage', (api, { body: { slaveId } }) => {
    api.data.info = { ...api.data.info, id: slaveId }
    agentDisk(api).slaveId = slaveId
  }),
  /** After each registration, adopts the master's ping timeout and reports the unacknowledged operations. */
  sendTotals: on(['SlaveRegisteredMessage', 'SlaveReregisteredMessage'], (api, { body: { connection, slaveId } }) => {
    api.data.pingTimeoutMs = connection.totalPingTimeoutSeconds * 1000
    const operations = Object.keys(agentDisk(api).operations)
    const operationsField = operations.length === 0 ? {} : { operations }
    api.send(MASTER, 'UpdateSlaveMessage', { slaveId, updateOversubscribedResources: false, ...operationsField })
  }),
  /** Drops tasks that the master knows but this agent never received. Source: slave.cpp, reregistered. */
  reconcileTasks: on('SlaveReregisteredMessage', (api, { body: { reconciliations } }) => {
    for (const { frameworkId, taskIds, framework: frameworkInfo } of reconciliations) {
      const framework = api.data.frameworks.get(frameworkId)
      const info = framework?.info ?? frameworkInfo
      const state = info ? stateOrLost(info, 'TASK_DROPPED') : 'TASK_LOST'
      for (const taskId of taskIds) {
        if (framework && isKnownTask(framework, taskId)) continue
        const message = 'Reconciliation: task unknown to the agent'
        const update = makeUpdate(api, { frameworkId, taskId, state, reason: 'REASON_RECONCILIATION', message })
        storeUpdate(api, update, info?.name ?? frameworkId)
      }
    }
  }),
  /** If no ping arrives in time, the agent detects its master again. Source: slave.cpp, ping, pingTimeout. */
  restartPingWatchdog: (api) => {
    api.startTimer('pingWatchdog', api.data.pingTimeoutMs, { type: 'pingWatchdog' }, { isBackground: true })
  },
  /** Handles SIGUSR1: unregisters, then shuts down as after ShutdownMessage. Source: slave.cpp, signaled. */
  unregister: (api) => api.send(MASTER, 'UnregisterSlaveMessage', { slaveId: api.data.info.id ?? '' }),
  stopRegistering: (api) => api.cancelTimer('registrationBackoff'),
  cancelPingWatchdog: (api) => api.cancelTimer('pingWatchdog'),
} satisfies Effects<AgentApi>
