/**
 * The agent's containerizer: draws the times for pulling, fetching and launching, and starts and destroys the simulated
 * process of an executor. Source: slave.cpp, launchExecutor, getExecutorInfo.
 */
import { nextInt } from '#base/rng.ts'
import { NANOS_PER_MS } from '#base/units.ts'
import type { CommandInfo, ContainerInfo, ExecutorInfo, TaskInfo } from '#model/messages/objects.ts'
import type { ProcessPlan } from '../../kernel/definition.ts'
import type { ExecutorInput, NestedPull } from '../executor/input.ts'
import { type AgentApi, agentId, type ExecutorEntry, executorsOf, frameworkOf } from './data.ts'
import { agentDisk } from './disk.ts'
import type { ExecutorMachineInput } from './executorMachine.ts'
import { type FailingSteps, failingSteps, injectedFailures } from './launchFailures.ts'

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
export function withApi(info: ExecutorInfo): ExecutorInfo {
  return { ...info, api: info.type === 'DEFAULT' ? 'v1' : (info.api ?? 'v0') }
}

function usesCachedImage({ data }: AgentApi, container: ContainerInfo | undefined, failing: FailingSteps): boolean {
  return data.images.has(container?.image ?? '') && container?.forcePullImage !== true && !failing.isImageBroken
}

/**
 * Time to pull an image, or null if none is needed. An image is pulled once: later containers wait for the same pull,
 * unless a new pull is forced. A pull that fails takes as long as fetching one URI.
 */
function pullMs(api: AgentApi, container: ContainerInfo | undefined, failing: FailingSteps): number | null {
  const image = container?.image
  if (image === undefined) return null
  const { images, spec } = api.data
  const pulledAt = images.get(image) ?? 0 // When the pull ended, or will end.
  if (usesCachedImage(api, container, failing)) return pulledAt > api.now ? pulledAt - api.now : null
  if (failing.steps.includes('pull')) return nextInt(api.rng, spec.fetchMs[0], spec.fetchMs[1])
  const duration = nextInt(api.rng, ...spec.imagePullMs)
  images.set(image, api.now + duration)
  agentDisk(api).images[image] = api.now + duration
  return duration
}

/** Begins to pull the images of the task groups that wait for a default executor. */
function nestedPulls(api: AgentApi, { info, queued }: ExecutorEntry): readonly NestedPull[] {
  if (info.type !== 'DEFAULT') return []
  return [...queued.values()].flatMap(({ taskId, container, command }) => {
    const failing = injectedFailures(api, agentId(api), command)
    const fails = failing.steps.includes('pull') && !usesCachedImage(api, container, failing)
    const ms = pullMs(api, container, failing)
    return ms === null ? [] : [{ taskId, image: container?.image ?? '', endsAt: api.now + ms, fails }]
  })
}

/**
 * Forgets an image whose pull has failed, unless other containers wait for it. A pull that only outlasts its container
 * continues, as the Docker daemon keeps the layers.
 */
export function cancelPull(api: AgentApi, ended: ExecutorEntry): void {
  const { data } = api
  const image = ended.info.container?.image
  if (image === undefined || (data.images.get(image) ?? 0) <= api.now) return
  const waits = ({ info, machine }: ExecutorEntry): boolean =>
    info.container?.image === image && /^registering\.(?:pulling|fetching)$/.test(api.stateOf(machine) ?? '')
  if ([...executorsOf(data)].some((other) => other !== ended && waits(other))) return
  data.images.delete(image)
  delete agentDisk(api).images[image]
}

/** Time to fetch the uris, which are fetched in sequence, or null if there are none. */
function fetchMs(api: AgentApi, command: CommandInfo | undefined): number | null {
  const uris = command?.uris ?? []
  return uris.length === 0 ? null : uris.reduce((sum) => sum + nextInt(api.rng, ...api.data.spec.fetchMs), 0)
}

/** Draws the launch times for the state machine with which the agent tracks the executor. */
export function machineInput(api: AgentApi, executor: ExecutorEntry): ExecutorMachineInput {
  const { frameworkId, executorId, info } = executor
  const failing = failingSteps(api, agentId(api), executor)
  return {
    frameworkId,
    executorId,
    recovered: false,
    docker: info.container?.type === 'DOCKER',
    pullMs: pullMs(api, info.container, failing),
    fetchMs: fetchMs(api, info.command),
    launchMs: nextInt(api.rng, ...api.data.spec.containerLaunchMs),
    failing: failing.steps,
  }
}

export function graceMs(api: AgentApi, { info }: ExecutorEntry): number {
  const { shutdownGracePeriod } = info
  if (shutdownGracePeriod !== undefined) return Math.ceil(shutdownGracePeriod / NANOS_PER_MS)
  return api.data.spec.flags.executorShutdownGracePeriodMs
}

/**
 * Command of BCS' executor, which has its own client of the executor API. Source: docs/reference/bcs.md#ids, #executor.
 */
const PROCESS_EXECUTOR = './bcs-process-executor'

function driverKind({ info }: ExecutorEntry): string {
  if (info.command?.value === PROCESS_EXECUTOR) return 'process-driver'
  return info.api === 'v1' ? 'exec-library' : 'execdriver'
}

/** The simulated component to start. */
function executorKind({ isForCommandTask, info }: ExecutorEntry): string {
  if (!isForCommandTask && info.command?.value === PROCESS_EXECUTOR) return 'process-executor'
  if (isForCommandTask) return info.container?.type === 'DOCKER' ? 'docker-executor' : 'command-executor'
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
  api.startProcess(containerPlan(api, executor, nestedPulls(api, executor)))
  api.link(executor.driver)
}

/** Kills all processes of the container. Returns false if none was running. */
export function destroyContainer(api: AgentApi, executor: ExecutorEntry): boolean {
  if (!api.isUp(executor.driver)) return false
  executor.destroyed = true
  api.endProcess(executor.process)
  return true
}
