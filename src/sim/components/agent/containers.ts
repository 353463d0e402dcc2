/**
 * The agent's containerizer: starts and destroys the simulated process of an executor. Source: slave.cpp,
 * launchExecutor.
 */
import { NANOS_PER_MS } from '#base/units.ts'
import type { ProcessPlan } from '../../kernel/definition.ts'
import type { ExecutorInput, NestedPull } from '../executor/input.ts'
import { PROCESS_EXECUTOR } from '../executor/programs.ts'
import { type AgentApi, type ExecutorEntry, frameworkOf } from './data.ts'
import { agentDisk } from './disk.ts'
import { startNestedPulls } from './launchTimes.ts'
import { usesHttpApi } from './executorApi.ts'

export function graceMs(api: AgentApi, { info }: ExecutorEntry): number {
  const { shutdownGracePeriod } = info
  if (shutdownGracePeriod !== undefined) return Math.ceil(shutdownGracePeriod / NANOS_PER_MS)
  return api.data.spec.flags.executorShutdownGracePeriodMs
}

/** The component through which the executor talks to the agent: BCS' own, the v1 library or the v0 driver. */
function driverKind(api: AgentApi, executor: ExecutorEntry): string {
  if (executor.info.command?.value === PROCESS_EXECUTOR) return 'process-driver'
  return usesHttpApi(api, executor) ? 'exec-library' : 'execdriver'
}

/** The simulated component to start. */
function executorKind({ isForCommandTask, info }: ExecutorEntry): string {
  if (isForCommandTask) return info.container?.type === 'DOCKER' ? 'docker-executor' : 'command-executor'
  if (info.command?.value === PROCESS_EXECUTOR) return 'process-executor'
  return info.type === 'DEFAULT' ? 'default-executor' : 'custom-executor'
}

/** Describes the container's simulated process, which has two components: the executor and its driver. */
export function containerPlan(api: AgentApi, executor: ExecutorEntry, pulls: readonly NestedPull[] = []): ProcessPlan {
  const { executorId, frameworkId, checkpoint } = executor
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
    v1: usesHttpApi(api, executor),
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
      { kind: driverKind(api, executor), id: input.driver, input },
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
