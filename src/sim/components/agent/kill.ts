/**
 * Kills and shutdowns that the master requests. Source: slave.cpp, killTask, kill, shutdownExecutor, shutdownFramework,
 * drain, shutdown.
 */
import type { KillPolicy } from '#model/messages/executorBodies.ts'
import type { StatusUpdate } from '#model/messages/objects.ts'
import type { Effects } from '../../kernel/definition.ts'
import { receiver } from '../../kernel/handlers.ts'
import { recordCause } from '../causes.ts'
import {
  type AgentApi,
  agentId,
  type ExecutorEntry,
  executorOf,
  executorWithTask,
  type FrameworkEntry,
  type Launch,
  executorPhase,
  stateOrLost,
  liveFramework,
} from './data.ts'
import { agentDisk, clearAgentDisk } from './disk.ts'
import { removeExecutor, removeFrameworkIfIdle } from './removal.ts'
import {
  withDrainReason,
  makeUpdate,
  recordTaskState,
  handleStatusUpdate,
  storeUpdate,
  type AgentStatusFields,
} from './statusUpdates.ts'
import { hasWork, queuedGroupOf } from './tasks.ts'
import { usesHttpApi } from './executorApi.ts'

const UNDELIVERED = 'Killed before delivery to the executor'
const GROUP_UNDELIVERED = 'A task within the task group was killed before delivery to the executor'

const on = receiver<AgentApi, 'agent'>()

export const KILL_EFFECTS = {
  /** Kills a task, depending on the progress of its launch. */
  killTask: on('KillTaskMessage', (api, event) => {
    const { frameworkId, taskId, killPolicy } = event.body
    const framework = liveFramework(api, frameworkId)
    if (!framework) return
    const launch = framework.pending.get(taskId)
    if (launch) return killPending(api, framework, launch)
    const executor = executorWithTask(framework, taskId)
    if (executor) return killOnExecutor(api, executor, taskId, killPolicy)
    const state = stateOrLost(framework.info, 'TASK_DROPPED')
    const reason = 'REASON_EXECUTOR_TERMINATED'
    const message = 'Cannot find executor'
    handleStatusUpdate(api, makeUpdate(api, { frameworkId, taskId, state, reason, message }))
  }),
  shutdownExecutor: on('ShutdownExecutorMessage', (api, event) => {
    const { frameworkId = '', executorId = '' } = event.body
    const executor = executorOf(api.data, frameworkId, executorId)
    if (executor) api.sendEvent(executor.machine, { type: 'shutdown' })
  }),
  shutdownFramework: on('ShutdownFrameworkMessage', (api, { body: { frameworkId } }) => {
    const framework = api.data.frameworks.get(frameworkId)
    if (framework) shutDownFramework(api, framework)
  }),
  /** Kills every task and rejects new ones. The master repeats the message at each re-registration. */
  drain: on('DrainSlaveMessage', (api, { body: { config } }) => {
    const disk = agentDisk(api)
    const isAlreadyDrained = api.data.frameworks.size === 0 && Object.keys(disk.operations).length === 0
    if (isAlreadyDrained) return
    disk.draining = { markGone: config.markGone, maxGracePeriod: config.maxGracePeriod ?? null }
    drainAll(api)
  }),
  /** Shuts down all frameworks. The agent's process ends with the last one. */
  shutdown: (api) => {
    for (const framework of api.data.frameworks.values()) shutDownFramework(api, framework)
    if (api.data.frameworks.size === 0) api.sendEvent(agentId(api), { type: 'lastFrameworkRemoved' })
  },
  /** Clears the disk, so that a restarted agent on this host registers as a new one. Source: slave.cpp, finalize. */
  endAgent: (api) => {
    clearAgentDisk(api)
    api.endProcess(agentId(api))
  },
} satisfies Effects<AgentApi>

/** The update that ends a task that was not sent to its executor yet. */
function killedBeforeDelivery(api: AgentApi, details: Omit<AgentStatusFields, 'state' | 'reason'>): StatusUpdate {
  return makeUpdate(api, { ...details, state: 'TASK_KILLED', reason: 'REASON_TASK_KILLED_DURING_LAUNCH' })
}

/**
 * Kills a pending launch, which is then ignored when its authorization arrives (`launch.ts`). Removing an idle
 * framework discards its status updates, so the new updates are stored only after that. Source: slave.cpp,
 * killPendingTask, statusUpdate.
 */
function killPending(api: AgentApi, framework: FrameworkEntry, launch: Launch): void {
  const taskIds = launch.tasks.map(({ taskId }) => taskId)
  const { executorId } = launch.executor
  const message = launch.group ? GROUP_UNDELIVERED : UNDELIVERED
  const { id: frameworkId, info } = framework
  const updates = taskIds.map((taskId) =>
    withDrainReason(api, framework, killedBeforeDelivery(api, { frameworkId, executorId, taskId, message })),
  )
  for (const taskId of taskIds) framework.pending.delete(taskId)
  removeFrameworkIfIdle(api, framework)
  for (const update of updates) {
    recordTaskState(api, info.name, update.status)
    storeUpdate(api, update, info.name)
  }
}

function killOnExecutor(api: AgentApi, executor: ExecutorEntry, taskId: string, killPolicy?: KillPolicy): void {
  const phase = executorPhase(api, executor)
  if (phase === 'terminating' || phase === 'terminated') return
  if (phase === 'registering' || executor.queued.has(taskId)) return killQueued(api, executor, taskId, phase)
  const pid = executor.pid ?? ''
  const policy = killPolicy === undefined ? {} : { killPolicy }
  if (usesHttpApi(api, executor)) return api.send(pid, 'KILL', { taskId, ...policy })
  api.send(pid, 'KillTaskMessage', { frameworkId: executor.frameworkId, taskId, ...policy })
}

/** Kills a task that waits for its executor, together with the other tasks of its group. */
function killQueued(api: AgentApi, executor: ExecutorEntry, taskId: string, phase: string): void {
  const isInGroup = executor.queuedGroups.some(({ tasks }) => tasks.some((task) => task.taskId === taskId))
  // Mesos uses the group's message only if the executor has not registered. Source: slave.cpp, kill.
  const message = isInGroup && phase === 'registering' ? GROUP_UNDELIVERED : UNDELIVERED
  const { frameworkId, executorId } = executor
  for (const id of queuedGroupOf(executor, taskId))
    handleStatusUpdate(api, killedBeforeDelivery(api, { frameworkId, executorId, taskId: id, message }))
  // An executor that has not registered yet is shut down when it does.
  if (!hasWork(executor) && phase === 'running') api.sendEvent(executor.machine, { type: 'shutdown' })
}

function shutDownFramework(api: AgentApi, framework: FrameworkEntry): void {
  if (framework.terminating) return
  framework.terminating = true
  for (const executor of framework.executors.values()) {
    if (executorPhase(api, executor) === 'terminated') removeExecutor(api, framework, executor)
    else api.sendEvent(executor.machine, { type: 'shutdown' })
  }
  removeFrameworkIfIdle(api, framework)
}

/** The drain's maximum grace period, if the task has no kill policy or a longer one. Source: slave.cpp, drain. */
function drainPolicy(api: AgentApi, executor: ExecutorEntry, taskId: string): KillPolicy | undefined {
  const gracePeriod = agentDisk(api).draining?.maxGracePeriod ?? null
  const taskGracePeriod = executor.killGracePeriods.get(taskId) ?? Infinity
  return gracePeriod === null || taskGracePeriod <= gracePeriod ? undefined : { gracePeriod }
}

/**
 * Kills all tasks. Also called after a restart of a draining agent, once its executors have re-registered. Source:
 * slave.cpp, reregisterExecutorTimeout.
 */
export function drainAll(api: AgentApi): void {
  for (const framework of api.data.frameworks.values()) {
    if (framework.terminating) continue
    for (const launch of new Set(framework.pending.values())) killPending(api, framework, launch)
    for (const executor of framework.executors.values()) drainExecutor(api, framework, executor)
  }
}

/** Kills an executor's tasks. A queued task may already have been removed with its group. */
function drainExecutor(api: AgentApi, framework: FrameworkEntry, executor: ExecutorEntry): void {
  const { queued, launched } = executor
  for (const task of launched.keys()) recordCause(api, { note: 'drain', framework: framework.info.name, task })
  for (const taskId of [...launched.keys(), ...queued.keys()])
    if (queued.has(taskId) || launched.has(taskId))
      killOnExecutor(api, executor, taskId, drainPolicy(api, executor, taskId))
}
