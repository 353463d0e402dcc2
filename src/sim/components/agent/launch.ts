/**
 * Launches tasks: a launch is pending until it is authorized, then checked, then queued on its executor.
 * `launchExecutor`: whether the master expects a new executor; null if unsaid. Source: slave.cpp, run, _run, __run.
 */
import type { FrameworkInfo, ExecutorInfo } from '#model/messages/objects.ts'
import type { Received } from '../../kernel/handlers.ts'
import {
  type AgentApi,
  agentId,
  driverId,
  ExecutorEntry,
  executorMachineId,
  type FrameworkEntry,
  type Launch,
  executorPhase,
  stateOrLost,
} from './data.ts'
import { executorForCommand } from './commandExecutor.ts'
import { checkpointExecutor, checkpointFramework, checkpointTask, agentDisk } from './disk.ts'
import { sendExitedExecutor } from './registration.ts'
import { removeFrameworkIfIdle } from './removal.ts'
import { hasReservedResources } from './reservations.ts'
import { forgetSandbox } from './sandboxes.ts'
import { makeUpdate, recordTaskState, handleStatusUpdate, type AgentStatusFields } from './statusUpdates.ts'
import { isKnownTask } from './tasks.ts'
import { prepareContainerLaunch } from './launchTimes.ts'

/** Time for authorization and for unscheduling the sandboxes' GC. Simplified: always granted, after 1 ms. */
const AUTHORIZATION_MS = 1
const UNKNOWN_WAIT_STATUS = -1

export function runTask(api: AgentApi, event: Received<'agent', 'RunTaskMessage'>): void {
  const { frameworkId, task, launchExecutor = null } = event.body
  const isForCommandTask = task.executor === undefined
  const executor = task.executor ?? executorForCommand(task, frameworkId)
  addPendingLaunch(api, event.body, { tasks: [task], group: null, executor, isForCommandTask, launchExecutor })
}

export function runTaskGroup(api: AgentApi, event: Received<'agent', 'RunTaskGroupMessage'>): void {
  const { taskGroup: group, executor, launchExecutor } = event.body
  addPendingLaunch(api, event.body, { tasks: group.tasks, group, executor, isForCommandTask: false, launchExecutor })
}

type RunMessage = Received<'agent', 'RunTaskMessage' | 'RunTaskGroupMessage'>['body']

/** Adds a launch. A duplicate message is ignored; Mesos relies on TCP and would fail a check. */
function addPendingLaunch(api: AgentApi, { frameworkId, framework: info, pid }: RunMessage, launch: Launch): void {
  const [firstTask] = launch.tasks
  if (!firstTask || firstTask.slaveId !== api.data.info.id) return
  const framework = getOrAddFramework(api, frameworkId, info, pid ?? '')
  if (framework.terminating || launch.tasks.some(({ taskId }) => isKnownTask(framework, taskId))) return
  for (const { taskId } of launch.tasks) {
    framework.pending.set(taskId, launch)
    recordTaskState(api, framework.info.name, { taskId, state: 'TASK_STAGING' })
  }
  api.data.authorizing.push({ frameworkId, launch })
  if (api.timerDueAt('launchAuthorization') === null) api.startTimer('launchAuthorization', AUTHORIZATION_MS)
}

/** Checks all authorized launches in the order of their messages. */
export function launchAuthorized(api: AgentApi): void {
  for (const { frameworkId, launch } of api.data.authorizing.splice(0)) {
    const framework = api.data.frameworks.get(frameworkId)
    if (!framework) {
      reportExecutorNotLaunched(api, frameworkId, launch)
      continue
    }
    // A kill during the authorization has removed the launch; another launch may since have reused the task id.
    const isStillPending = launch.tasks.every(({ taskId }) => framework.pending.get(taskId) === launch)
    for (const { taskId } of launch.tasks)
      if (framework.pending.get(taskId) === launch) framework.pending.delete(taskId)
    if (!isStillPending || framework.terminating) cleanUpUnlaunched(api, framework, launch)
    else queueOrDrop(api, framework, launch)
  }
}

function cleanUpUnlaunched(api: AgentApi, framework: FrameworkEntry, launch: Launch): void {
  removeFrameworkIfIdle(api, framework)
  reportExecutorNotLaunched(api, framework.id, launch)
}

/**
 * Notifies the master that an expected executor will not start. Mesos sends this also for command tasks, whose
 * executors the master does not know.
 */
function reportExecutorNotLaunched(api: AgentApi, frameworkId: string, { launchExecutor, executor }: Launch): void {
  if (launchExecutor === true) sendExitedExecutor(api, frameworkId, executor.executorId, UNKNOWN_WAIT_STATUS)
}

type DropCause = Pick<AgentStatusFields, 'reason' | 'message' | 'executorId'>

function reportDropped(api: AgentApi, framework: FrameworkEntry, { tasks }: Launch, why: DropCause): void {
  const state = stateOrLost(framework.info, 'TASK_DROPPED')
  for (const { taskId } of tasks) {
    recordTaskState(api, framework.info.name, { taskId, state, reason: why.reason })
    handleStatusUpdate(api, makeUpdate(api, { frameworkId: framework.id, taskId, state, ...why }))
  }
}

/** Checks a launch. The first failed check drops it. Source: slave.cpp, __run. */
function queueOrDrop(api: AgentApi, framework: FrameworkEntry, launch: Launch): void {
  const { isForCommandTask, launchExecutor } = launch
  const { executorId } = launch.executor
  const executor = framework.executors.get(executorId)
  const phase = executor ? executorPhase(api, executor) : null
  const drop = (reason: string, message: string) =>
    reportDropped(api, framework, launch, { reason, message, executorId })
  const resourceError = unknownResourcesError(api, launch, executor === undefined)
  if (agentDisk(api).draining !== null) {
    drop('REASON_SLAVE_DRAINING', 'Task was received while agent was already draining')
    cleanUpUnlaunched(api, framework, launch)
  } else if (resourceError !== null) {
    drop('REASON_RESOURCES_UNKNOWN', resourceError)
    cleanUpUnlaunched(api, framework, launch)
  } else if (isForCommandTask && executor) {
    drop('REASON_TASK_INVALID', 'Cannot reuse an already existing executor for a command task')
  } else if (launchExecutor === true && executor) {
    drop('REASON_EXECUTOR_TERMINATED', 'Master wants to launch executor, but one already exists')
    // The existing one has either ended with unacknowledged updates, or is unknown to the master.
    if (phase === 'terminated') reportExecutorNotLaunched(api, framework.id, launch)
    else api.sendEvent(executor.machine, { type: 'shutdown' })
  } else if (launchExecutor === false && !executor) {
    drop('REASON_EXECUTOR_TERMINATED', 'No executor is expected to launch and there is none running')
  } else if (phase === 'terminating' || phase === 'terminated') {
    // The update does not name an executor that is ending.
    reportDropped(api, framework, launch, { reason: 'REASON_EXECUTOR_TERMINATED', message: `Executor ${phase}` })
  } else queueOnExecutor(api, framework, launch, executor)
}

/**
 * Returns the error message if the agent lacks reserved resources of the launch, or null. Tasks are checked first, then
 * a new executor.
 */
function unknownResourcesError(api: AgentApi, { tasks, executor }: Launch, isNewExecutor: boolean): string | null {
  const used = tasks.map(({ resources }) => resources)
  if (!hasReservedResources(api, used))
    return 'The checkpointed resources being used by the task or task group are unknown to the agent'
  return !isNewExecutor || hasReservedResources(api, [...used, executor.resources])
    ? null
    : 'The checkpointed resources being used by the executor are unknown to the agent'
}

function queueOnExecutor(api: AgentApi, framework: FrameworkEntry, launch: Launch, known?: ExecutorEntry): void {
  const executor = known ?? addExecutor(api, framework, launch.executor, launch.isForCommandTask)
  for (const task of launch.tasks) {
    executor.queued.set(task.taskId, task)
    if (task.killPolicy) executor.killGracePeriods.set(task.taskId, task.killPolicy.gracePeriod)
    checkpointTask(api, executor, task)
  }
  if (launch.group) executor.queuedGroups.push(launch.group)
  if (known) api.sendEvent(known.machine, { type: 'queued' })
  else api.spawn('agent/executor', executor.machine, prepareContainerLaunch(api, executor))
}

/**
 * Unique key of an executor on this agent. If executors of two frameworks have the same id, the later one's key
 * contains its framework.
 */
function executorKey(api: AgentApi, framework: FrameworkEntry, executorId: string): string {
  const agent = agentId(api)
  const isIdTaken = api.hasMachine(executorMachineId(executorId, agent)) || api.isUp(driverId(executorId, agent))
  return isIdTaken ? `${executorId}~${framework.info.name}` : executorId
}

export function addExecutor(api: AgentApi, framework: FrameworkEntry, info: ExecutorInfo, isForCommandTask: boolean) {
  const key = executorKey(api, framework, info.executorId)
  const executor = new ExecutorEntry(agentId(api), framework, { key, info, isForCommandTask, containerId: api.uuid() })
  framework.executors.set(info.executorId, executor)
  forgetSandbox(api, key)
  checkpointExecutor(api, executor)
  return executor
}

export function getOrAddFramework(api: AgentApi, id: string, info: FrameworkInfo, pid: string): FrameworkEntry {
  const known = api.data.frameworks.get(id)
  if (known) return known
  const entry = { id, info: { ...info, id }, pid, terminating: false, pending: new Map(), executors: new Map() }
  api.data.frameworks.set(id, entry)
  checkpointFramework(api, entry)
  return entry
}
