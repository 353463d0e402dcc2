/**
 * An agent's data on disk. Its id and its draining state are always stored, frameworks with their executors and tasks
 * only if the framework uses checkpoints. The records of the status-update streams are separate (`updatesData.ts`).
 * Source: slave.cpp, recover.
 */
import type { MessageBodies } from '#model/messages/bodies.ts'
import type { TaskInfo } from '#model/messages/objects.ts'
import type { AgentApi, Draining, ExecutorEntry, FrameworkEntry } from './data.ts'

export interface ExecutorFile extends Pick<
  ExecutorEntry,
  'key' | 'info' | 'isForCommandTask' | 'containerId' | 'pid' | 'hasSentUpdate'
> {
  readonly tasks: Record<string, TaskInfo>
}

export interface FrameworkFile extends Pick<FrameworkEntry, 'id' | 'info' | 'pid'> {
  readonly executors: Record<string, ExecutorFile>
}

export class AgentDisk {
  slaveId: string | null = null
  draining: Draining | null = null
  readonly frameworks: Record<string, FrameworkFile> = {}
  /** Keys of all started containers, with or without checkpoints, as in the launcher's own list. */
  readonly containers: Record<string, true> = {}
  /** Resources reserved at run time. They are kept when the agent gets a new id. */
  reserved = ''
  /** Results of operations by uuid, until the master acknowledges them. */
  readonly operations: Record<string, MessageBodies['UpdateOperationStatusMessage']> = {}
  /** Virtual time in ms at which the pull of each image ends or ended. */
  readonly images: Record<string, number> = {}
  /** Virtual time in ms at which the sandbox of each ended executor is removed. */
  readonly sandboxes: Record<string, number> = {}
}

export function agentDisk(api: AgentApi): AgentDisk {
  return (api.disk['agent'] ??= new AgentDisk()) as AgentDisk
}

/**
 * Clears the disk of an agent that ends on purpose: the next agent on this host registers as a new one. Images,
 * reservations and sandboxes stay. Source: slave.cpp, finalize.
 */
export function clearAgentDisk(api: AgentApi): void {
  const { images, reserved, sandboxes } = agentDisk(api)
  api.disk['agent'] = Object.assign(new AgentDisk(), { images, reserved, sandboxes })
  delete api.disk['streams']
}

/** Removes the agent's identity, but not its containers, which still run. Source: slave.cpp, __recover. */
export function forgetIdentity(api: AgentApi): void {
  const { containers } = agentDisk(api)
  clearAgentDisk(api)
  Object.assign(agentDisk(api).containers, containers)
}

export function checkpointFramework(api: AgentApi, { id, info, pid }: FrameworkEntry): void {
  const { frameworks } = agentDisk(api)
  if (info.checkpoint) frameworks[id] = { id, info, pid, executors: frameworks[id]?.executors ?? {} }
}

function executorFile(api: AgentApi, executor: ExecutorEntry): ExecutorFile | undefined {
  return agentDisk(api).frameworks[executor.frameworkId]?.executors[executor.executorId]
}

export function checkpointExecutor(api: AgentApi, executor: ExecutorEntry): void {
  const { executorId, key, info, isForCommandTask, containerId, pid, hasSentUpdate } = executor
  const framework = agentDisk(api).frameworks[executor.frameworkId]
  if (executor.checkpoint && framework)
    framework.executors[executorId] = { key, info, isForCommandTask, containerId, pid, hasSentUpdate, tasks: {} }
}

export function checkpointPid(api: AgentApi, executor: ExecutorEntry): void {
  const file = executorFile(api, executor)
  if (file) file.pid = executor.pid
}

/**
 * Stores that the executor has sent a status update. Mesos derives this from the stored statuses, which are removed
 * here once they are acknowledged. Source: slave.cpp, everSentTask.
 */
export function checkpointFirstUpdate(api: AgentApi, executor: ExecutorEntry): void {
  if (executor.hasSentUpdate) return
  executor.hasSentUpdate = true
  const file = executorFile(api, executor)
  if (file) file.hasSentUpdate = true
}

export function checkpointTask(api: AgentApi, executor: ExecutorEntry, task: TaskInfo): void {
  const file = executorFile(api, executor)
  if (file) file.tasks[task.taskId] = task
}

export function checkpointedTasks(api: AgentApi, executor: ExecutorEntry): readonly TaskInfo[] {
  return Object.values(executorFile(api, executor)?.tasks ?? {})
}

/** Removes a task whose updates are all acknowledged, so that it is not recovered. */
export function forgetTask(api: AgentApi, executor: ExecutorEntry, taskId: string): void {
  const file = executorFile(api, executor)
  if (file) delete file.tasks[taskId]
}
