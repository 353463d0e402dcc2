/**
 * Sets up an agent on which tasks already run when the scenario begins, for example after the import of a real cluster.
 * No launch is simulated. Instead, this file builds what the launches would have left behind: the agent's data, its
 * checkpoints on disk, and the running containers. The agent then detects the master as after a failover. Source:
 * slave.cpp, detected.
 */
import { must, assert } from '#base/assert.ts'
import { EPOCH_MS } from '#base/units.ts'
import type { ExecutorInfo, TaskInfo } from '#model/messages/objects.ts'
import type { RunningExecutor, RunningTask, Scenario } from '#model/scenario/types.ts'
import { isTerminal } from '#model/taskState.ts'
import type { ProcessPlan } from '../../kernel/definition.ts'
import { initialFrameworkInfo } from '../initialFrameworks.ts'
import type { TaskProcessInput } from '../executor/task.ts'
import { resourceText } from '../resourceText.ts'
import { type AgentApi, agentId, type ExecutorEntry, type FrameworkEntry, executorsOf } from './data.ts'
import { executorForCommand } from './commandExecutor.ts'
import { containerPlan } from './containers.ts'
import { agentDisk, checkpointExecutor, checkpointTask } from './disk.ts'
import { addExecutor, getOrAddFramework } from './launch.ts'
import { taskRecord } from './tasks.ts'
import { streamFiles, streamKey, type StreamRecord } from './updatesData.ts'
import { prepareContainerLaunch } from './launchTimes.ts'
import { usesHttpApi } from './executorApi.ts'

/** Remaining start-up time of a container that was starting when the scenario began. */
const STILL_PULLING_MS = 10_000

/** Fills the agent's data and disk, and starts the processes of its executors and tasks. */
export function restoreInitialTasks(api: AgentApi): void {
  const { data } = api
  const { reserved, tasks, executors } = data.spec
  const slaveId = must(data.spec.agentId, 'the agent was registered')
  const disk = agentDisk(api)
  disk.slaveId = slaveId
  disk.reserved = resourceText(reserved)
  data.info = { ...data.info, id: slaveId }
  for (const executor of executors) ensureExecutor(api, executor)
  for (const task of tasks) restoreTask(api, task)
  for (const executor of executorsOf(data)) startExecutor(api, executor)
}

/** Stands in for an executor that only a task names, as in a state dump imported from a master before 0.24. */
function stubExecutor({ framework, executor, role }: RunningTask): RunningExecutor {
  return { id: executor ?? '', framework, resources: [], role, type: 'CUSTOM' }
}

function ensureFramework(api: AgentApi, id: string): FrameworkEntry {
  const info = initialFrameworkInfo(api.scenario, id)
  return getOrAddFramework(api, info.id ?? '', info, `driver:${id}`)
}

function roleOf(scenario: Scenario, { framework, role }: RunningTask | RunningExecutor): string {
  return role ?? initialFrameworkInfo(scenario, framework).roles[0] ?? '*'
}

function ensureExecutor(api: AgentApi, executor: RunningExecutor): ExecutorEntry {
  const framework = ensureFramework(api, executor.framework)
  const info: ExecutorInfo = {
    type: executor.type,
    executorId: executor.id,
    frameworkId: framework.id,
    resources: resourceText(executor.resources),
    name: executor.id,
    allocationInfo: { role: roleOf(api.scenario, executor) },
  }
  return (
    framework.executors.get(executor.id) ?? addRegisteredExecutor(api, framework, info, /* isForCommandTask */ false)
  )
}

/** Adds an executor as if it had registered and received tasks. `startExecutor` unregisters it if it is staging. */
function addRegisteredExecutor(
  api: AgentApi,
  framework: FrameworkEntry,
  info: ExecutorInfo,
  isForCommandTask: boolean,
): ExecutorEntry {
  const executor = addExecutor(api, framework, info, isForCommandTask)
  executor.pid = executor.driver // A registration stores the address of the executor's driver as the pid.
  executor.everSentTask = true
  executor.hasSentUpdate = true
  checkpointExecutor(api, executor)
  return executor
}

function restoreTask(api: AgentApi, task: RunningTask): void {
  const framework = ensureFramework(api, task.framework)
  const info: TaskInfo = {
    name: task.name ?? task.id,
    taskId: task.id,
    slaveId: api.data.info.id ?? '',
    resources: resourceText(task.resources),
    allocationInfo: { role: roleOf(api.scenario, task) },
    ...(task.image === null ? {} : { container: { type: 'DOCKER', image: task.image } as const }),
  }
  const executor =
    task.executor === null
      ? addRegisteredExecutor(api, framework, executorForCommand(info, framework.id), /* isForCommandTask */ true)
      : (framework.executors.get(task.executor) ?? ensureExecutor(api, stubExecutor(task)))
  checkpointTask(api, executor, info)
  if (task.image !== null) api.data.images.set(task.image, 0) // Already pulled at time 0.
  if (isTerminal(task.state)) executor.terminated.set(task.id, taskRecord(executor, info, task.state))
  else if (isContainerStarting(task)) executor.queued.set(task.id, info)
  else executor.launched.set(task.id, { ...taskRecord(executor, info, task.state), statusUpdateState: task.state })
  if (executor.launched.has(task.id) && framework.info.checkpoint) storeStatus(api, framework, info, task.state)
}

/** Stores a task's acknowledged status on disk, for the agent's next start. */
function storeStatus(api: AgentApi, { id: frameworkId, info }: FrameworkEntry, task: TaskInfo, state: string): void {
  const { taskId, slaveId } = task
  const uuid = api.uuid()
  const timestamp = EPOCH_MS / 1000
  const status = { taskId, state, source: 'SOURCE_EXECUTOR', slaveId, timestamp, uuid } as const
  const records: StreamRecord[] = [
    { type: 'UPDATE', update: { frameworkId, slaveId, status, timestamp, uuid } },
    { type: 'ACK', uuid },
  ]
  streamFiles(api.disk)[streamKey(frameworkId, taskId)] = { frameworkId, framework: info.name, taskId, records }
}

/** Whether a command task's container is still starting. */
function isContainerStarting({ state, executor }: RunningTask): boolean {
  return state === 'TASK_STAGING' && executor === null
}

/** Starts the agent's state machine for an executor and, if its tasks run, the process of its container. */
function startExecutor(api: AgentApi, executor: ExecutorEntry): void {
  // The machine's input has random durations for the steps of a launch. Null skips the image pull and the URI fetch.
  const input = { ...prepareContainerLaunch(api, executor), pullMs: null, fetchMs: null }
  const isStillStarting = executor.queued.size > 0
  if (isStillStarting) {
    executor.pid = null // The executor will register once its image is pulled.
    api.spawn('agent/executor', executor.machine, { ...input, pullMs: STILL_PULLING_MS })
    return
  }
  const hasEnded = executor.isForCommandTask && executor.launched.size === 0
  const initialState = hasEnded ? 'terminated' : 'running'
  api.spawn('agent/executor', executor.machine, input, initialState)
  if (hasEnded) return
  agentDisk(api).containers[executor.key] = true
  api.startProcess(runningContainerPlan(api, executor))
  api.link(executor.driver)
}

/**
 * Describes a running container to the simulator. A `ProcessPlan` lists state machines (`members`) that start together.
 * This takes the plan for a new container, which has a driver and an executor, adds a member for each task, and sets
 * the `state` in which each member would be after the launch.
 */
function runningContainerPlan(api: AgentApi, executor: ExecutorEntry): ProcessPlan {
  const running = [...executor.launched.values()].map(({ taskId, name, slaveId, resources }) => ({
    info: { name, taskId, slaveId, resources },
    // The id of the task's member. It gets a suffix if a task of another framework already has that id.
    process: api.isUp(`task:${taskId}`) ? `task:${taskId}~${executor.key}` : `task:${taskId}`,
  }))
  const plan = containerPlan(api, executor)
  // The driver and the executor never received a launch message, so they learn of their tasks from `input.running`.
  const [driverMember, executorMember] = plan.members.map((member) => ({
    ...member,
    input: { ...(member.input as object), running },
  }))
  assert(driverMember && executorMember, 'a container has a driver and an executor')
  const taskMembers = running.map(({ info: { taskId }, process }) => {
    const input: TaskProcessInput = { taskId, parent: executorMember.id }
    return { kind: 'task', id: process, input, state: 'running' }
  })
  const driverState = usesHttpApi(api, executor) ? 'subscribed' : 'connected'
  // A command executor is `running` its only task; a default or custom executor is `serving` any number of tasks.
  const executorState = executor.isForCommandTask ? 'running' : 'serving'
  const members = [
    { ...driverMember, state: driverState, links: [agentId(api)] },
    { ...executorMember, state: executorState },
    ...taskMembers,
  ]
  return { ...plan, members }
}
