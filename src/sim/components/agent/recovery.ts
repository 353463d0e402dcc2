/**
 * The actions of the agent's state `recovering` (`machine.ts`), through which it passes at every start:
 * 1. `recover` rebuilds the frameworks, executors and tasks from the disk. If there are none, recovery is over.
 * 2. `reconnectExecutors` asks the surviving executors to re-register, and `reconnectAgain` repeats that request.
 * 3. `killUnregisteredExecutors` ends the recovery when the time for re-registering is up.
 *
 * `executor.machine` is the id of the agent's state machine for an executor, and `executor.driver` is the address of
 * the executor itself. Source: slave.cpp, recover, _recover.
 */
import type { SeenStatus, Task, TaskInfo } from '#model/messages/objects.ts'
import { isTerminal } from '#model/taskState.ts'
import type { Effects } from '../../kernel/definition.ts'
import { type AgentApi, agentId, containerProcessId, ExecutorEntry, executorsOf, type FrameworkEntry } from './data.ts'
import { appendBriefStatus } from '../seenStatuses.ts'
import { drainAll } from './kill.ts'
import { getOrAddFramework } from './launch.ts'
import { agentDisk, forgetIdentity, type ExecutorFile, type FrameworkFile } from './disk.ts'
import type { ExecutorMachineInput } from './executorMachine.ts'
import { restoreInitialTasks } from './initialTasks.ts'
import { recoverImages } from './launchTimes.ts'
import { applyResourcesFlag } from './resourcesFlag.ts'
import { recoverSandboxes } from './sandboxes.ts'
import { taskRecord } from './tasks.ts'
import { streamFiles, streamKey } from './updatesData.ts'
import { usesHttpApi } from './executorApi.ts'

/** Time to read the containers' state. Simplified: always 5 ms. */
const CONTAINER_RECOVERY_MS = 5

/**
 * The containerizer knows no container from before a reboot, and none whose executor was never started. Source:
 * slave.cpp, sendExecutorTerminatedStatusUpdate.
 */
const UNKNOWN_CONTAINER = {
  state: 'TASK_FAILED',
  reason: 'REASON_EXECUTOR_TERMINATED',
  message: 'Abnormal executor termination: unknown container',
  status: -1,
}

/** The state of a recovered executor that has not re-registered yet. */
const AWAITING_REREGISTRATION = 'registering.returning'

export const RECOVERY_EFFECTS = {
  recover: (api) => {
    const { isNew, rebooted, agentId: idFromBeforeScenario } = api.data.spec
    applyResourcesFlag(api)
    if (isNew) forgetIdentity(api)
    if (rebooted) endAllContainers(api)
    const isFirstStart = !api.disk['hasStarted']
    api.disk['hasStarted'] = true
    if (isFirstStart && idFromBeforeScenario !== null) recoverFromScenario(api)
    else recoverFromDisk(api)
  },
  /** Asks v0 executors to re-register; v1 executors subscribe by themselves. Ended executors are detected at once. */
  reconnectExecutors: (api) => {
    api.startTimer('executorReregistrationTimeout', api.data.spec.flags.executorReregistrationTimeoutMs)
    startRetryTimer(api)
    for (const executor of executorsOf(api.data)) {
      if (api.isUp(executor.driver)) {
        api.link(executor.driver) // `executorExited` runs when this link breaks.
        askToReregister(api, executor)
      } else {
        const wasStarted = executor.pid !== null || executor.key in agentDisk(api).containers
        if (api.data.spec.rebooted === true || !wasStarted) executor.termination = UNKNOWN_CONTAINER
        api.sendEvent(executor.machine, { type: 'containerEnded' })
      }
    }
  },
  reconnectAgain: (api) => {
    startRetryTimer(api)
    for (const executor of executorsOf(api.data))
      if (api.stateOf(executor.machine) === AWAITING_REREGISTRATION) askToReregister(api, executor)
  },
  /** Executors that have re-registered ignore `notReturned`. Source: slave.cpp, reregisterExecutorTimeout. */
  killUnregisteredExecutors: (api) => {
    for (const executor of executorsOf(api.data)) api.sendEvent(executor.machine, { type: 'notReturned' })
    if (agentDisk(api).draining) drainAll(api) // Continues a drain that the restart interrupted.
  },
  /** Also runs outside recovery. `event.peer` is the address of the executor that has ended. */
  executorExited: (api, event) => {
    for (const executor of executorsOf(api.data))
      if (executor.driver === event.peer) api.sendEvent(executor.machine, { type: 'exited' })
  },
  stopRecovering: (api) => api.cancelTimer('executorReregistrationRetry'),
} satisfies Effects<AgentApi>

function endAllContainers(api: AgentApi): void {
  for (const key of Object.keys(agentDisk(api).containers)) api.endProcess(containerProcessId(key, agentId(api)))
}

/** For an agent that was already running when the scenario began: the scenario lists its tasks. */
function recoverFromScenario(api: AgentApi): void {
  restoreInitialTasks(api)
  api.sendEvent(api.id, { type: 'recovered', slaveId: api.data.info.id })
}

function recoverFromDisk(api: AgentApi): void {
  const { slaveId, frameworks } = agentDisk(api)
  const { data } = api
  recoverImages(api)
  if (slaveId !== null) data.info = { ...data.info, id: slaveId }
  for (const file of Object.values(frameworks)) recoverFramework(api, file)
  destroyOrphans(api)
  recoverSandboxes(api)
  if (data.frameworks.size === 0) api.sendEvent(api.id, { type: 'recovered', slaveId })
  else api.startTimer('containerRecovery', CONTAINER_RECOVERY_MS, { type: 'containersRecovered', slaveId })
}

function recoverFramework(api: AgentApi, file: FrameworkFile): void {
  const { id, info, pid } = file
  const framework = getOrAddFramework(api, id, info, pid)
  for (const executorFile of Object.values(file.executors)) {
    const executor = recoveredExecutor(api, framework, executorFile)
    framework.executors.set(executor.executorId, executor)
    // A recovered executor skips the container's launch, so the launch settings are placeholders.
    const input: ExecutorMachineInput = {
      frameworkId: id,
      executorId: executor.executorId,
      recovered: true,
      docker: false,
      pullMs: null,
      fetchMs: null,
      launchMs: 0,
      failing: [],
    }
    api.spawn('agent/executor', executor.machine, input)
  }
}

function recoveredExecutor(api: AgentApi, framework: FrameworkEntry, file: ExecutorFile): ExecutorEntry {
  const executor = new ExecutorEntry(agentId(api), framework, file)
  executor.pid = file.pid
  executor.hasSentUpdate = file.hasSentUpdate
  executor.everSentTask = file.hasSentUpdate // Not stored, but an update proves that the executor was sent a task.
  for (const taskInfo of Object.values(file.tasks)) {
    const task = recoveredTask(api, executor, taskInfo)
    const bucket = isTerminal(task.state) ? executor.terminated : executor.launched
    bucket.set(task.taskId, task)
    if (taskInfo.killPolicy) executor.killGracePeriods.set(task.taskId, taskInfo.killPolicy.gracePeriod)
  }
  return executor
}

/** A task with the newest state of its stored updates. */
function recoveredTask(api: AgentApi, executor: ExecutorEntry, info: TaskInfo): Task {
  const file = streamFiles(api.disk)[streamKey(executor.frameworkId, info.taskId)]
  let statuses: readonly SeenStatus[] = []
  for (const record of file?.records ?? [])
    if (record.type === 'UPDATE') statuses = appendBriefStatus(statuses, record.update.status)
  const task = taskRecord(executor, info, statuses.at(-1)?.state ?? 'TASK_STAGING')
  return statuses.length === 0 ? task : { ...task, statuses }
}

/** Kills containers that are in no checkpoint. */
function destroyOrphans(api: AgentApi): void {
  const { containers } = agentDisk(api)
  const checkpointedKeys = new Set([...executorsOf(api.data)].map(({ key }) => key))
  for (const key of Object.keys(containers)) {
    if (checkpointedKeys.has(key)) continue
    delete containers[key]
    api.endProcess(containerProcessId(key, agentId(api)))
  }
}

function startRetryTimer(api: AgentApi): void {
  const retryMs = api.data.spec.flags.executorReregistrationRetryIntervalMs
  if (retryMs !== null) api.startTimer('executorReregistrationRetry', retryMs)
}

function askToReregister(api: AgentApi, executor: ExecutorEntry): void {
  const { pid } = executor
  if (pid !== null && !usesHttpApi(api, executor))
    api.send(pid, 'ReconnectExecutorMessage', { slaveId: api.data.info.id ?? '' })
}
