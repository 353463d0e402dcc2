/**
 * The agent's containerizer: starts and destroys the simulated process of an executor. Source: slave.cpp,
 * launchExecutor, getExecutorInfo.
 */
import { NANOS_PER_MS } from '#base/units.ts'
import type { ExecutorInfo, TaskInfo } from '#model/messages/objects.ts'
import type { ProcessPlan } from '../../kernel/definition.ts'
import type { ExecutorInput, NestedPull } from '../executor/input.ts'
import { type AgentApi, type ExecutorEntry, frameworkOf } from './data.ts'
import { agentDisk } from './disk.ts'
import { startNestedPulls } from './launchTimes.ts'

/**
 * Added to the grace period of a kill policy: time for the executor to send SIGKILL and to exit. Source: slave.cpp,
 * getExecutorInfo.
 */
const GRACE_MARGIN_MS = 2000
/** Resources that the agent adds for the executor of a command task. Source: slave/constants.hpp. */
const OVERHEAD = 'cpus:0.1;mem:32'

/** Creates the executor of a task that has a command. It has the task's id. Source: slave.cpp, getExecutorInfo. */
export function executorForCommand(api: AgentApi, task: TaskInfo, frameworkId: string): ExecutorInfo {
  const { killPolicy, container } = task
  const docker = container?.type === 'DOCKER'
  const v1 = api.data.spec.flags.httpCommandExecutor && !docker
  return {
    executorId: task.taskId,
    frameworkId,
    ...(task.command ? { command: task.command } : {}),
    ...(container ? { container } : {}),
    resources: OVERHEAD,
    name: `Command Executor (Task: ${task.taskId})`,
    ...(killPolicy ? { shutdownGracePeriod: killPolicy.gracePeriod + GRACE_MARGIN_MS * NANOS_PER_MS } : {}),
    api: v1 ? 'v1' : 'v0',
  }
}

/** Sets the version of the executor API. The default executor supports only v1. */
export function withApiVersion(info: ExecutorInfo): ExecutorInfo {
  return { ...info, api: info.type === 'DEFAULT' ? 'v1' : (info.api ?? 'v0') }
}

export function graceMs(api: AgentApi, { info }: ExecutorEntry): number {
  const { shutdownGracePeriod } = info
  if (shutdownGracePeriod !== undefined) return Math.ceil(shutdownGracePeriod / NANOS_PER_MS)
  return api.data.spec.flags.executorShutdownGracePeriodMs
}

/** The executor of the BCS framework has its own driver. Source: docs/reference/bcs.md#ids, #executor. */
const PROCESS_EXECUTOR = './bcs-process-executor'

/** The component through which the executor talks to the agent: BCS' own, the v1 library or the v0 driver. */
function driverKind({ info }: ExecutorEntry): string {
  if (info.command?.value === PROCESS_EXECUTOR) return 'process-driver'
  return info.api === 'v1' ? 'exec-library' : 'execdriver'
}

/** The simulated component to start. */
function executorKind({ isForCommandTask, info }: ExecutorEntry): string {
  if (isForCommandTask) return info.container?.type === 'DOCKER' ? 'docker-executor' : 'command-executor'
  if (info.command?.value === PROCESS_EXECUTOR) return 'process-executor'
  return info.type === 'DEFAULT' ? 'default-executor' : 'custom-executor'
}

/** Describes the container's simulated process, which has two components: the executor and its driver. */
export function containerPlan(api: AgentApi, executor: ExecutorEntry, pulls: readonly NestedPull[] = []): ProcessPlan {
  const { executorId, frameworkId, checkpoint, info } = executor
  const { spec } = api.data
  const { info: frameworkInfo } = frameworkOf(api, executor)
  const input: ExecutorInput = {
    agent: spec.id,
    slaveId: api.data.info.id ?? '',
    driver: executor.driver,
    executorComponent: executor.component,
    framework: frameworkInfo.name,
    frameworkId,
    frameworkInfo,
    executorId,
    checkpoint,
    docker: executorKind(executor) === 'docker-executor',
    v1: info.api === 'v1',
    recoveryTimeoutMs: spec.flags.recoveryTimeoutMs,
    shutdownGraceMs: graceMs(api, executor),
    dockerStopTimeoutMs: spec.flags.dockerStopTimeoutMs,
    containerLaunchMs: spec.containerLaunchMs,
    fetchMs: spec.fetchMs,
    ...(pulls.length > 0 ? { pulls } : {}),
    reconnectBackoffMs: spec.flags.executorReregistrationTimeoutMs,
  }
  return {
    process: executor.process,
    host: spec.id,
    members: [
      { kind: driverKind(executor), id: input.driver, input },
      { kind: executorKind(executor), id: input.executorComponent, input },
    ],
  }
}

/** Starts the process of the executor and subscribes to its end. */
export function startContainer(api: AgentApi, executor: ExecutorEntry): void {
  agentDisk(api).containers[executor.key] = true
  api.startProcess(containerPlan(api, executor, startNestedPulls(api, executor)))
  api.link(executor.driver)
}

/** Kills all processes of the container. Returns false if none was running. */
export function destroyContainer(api: AgentApi, executor: ExecutorEntry): boolean {
  if (!api.isUp(executor.driver)) return false
  executor.destroyed = true
  api.endProcess(executor.process)
  return true
}
