/**
 * Finds the steps of a container launch (pull, fetch, start, register) that the scenario makes fail, and builds Mesos'
 * error messages. Source: slave.cpp, executorLaunched; the messages are those of the fetcher and of both
 * containerizers.
 */
import { failuresOfLaunch, launchFaultsAt, type LaunchSite } from '#model/launchFaults.ts'
import type { CommandInfo } from '#model/messages/objects.ts'
import type { ActionApi } from '../../kernel/definition.ts'
import { type AgentApi, agentId, type ExecutorEntry, frameworkOf, type Termination } from './data.ts'
import { subscribedName } from './lookUp.ts'

export type ScenarioClock = Pick<ActionApi, 'scenario' | 'now'>

export function launchSiteOf(api: AgentApi, executor: ExecutorEntry): LaunchSite {
  return { agent: agentId(api), framework: frameworkOf(api, executor).info.name }
}

/** The steps that a command's `MESOSCOPE_*` variables or a launch fault make fail if it is launched now. */
export function failuresOfCommand(api: ScenarioClock, site: LaunchSite, command: CommandInfo | undefined) {
  const faults = launchFaultsAt(api.scenario.actions, api.now).map((fault) =>
    fault.framework === undefined ? fault : { ...fault, framework: subscribedName(api, fault.framework) },
  )
  return failuresOfLaunch(faults, site, command?.environment)
}

export type FailingSteps = Pick<ReturnType<typeof failuresOfCommand>, 'steps' | 'isImageBroken'>

function failuresOfExecutor(api: ScenarioClock, site: LaunchSite, { info, queued }: ExecutorEntry) {
  return [info, ...queued.values()].map(({ command }) => failuresOfCommand(api, site, command))
}

/** Steps that fail for an executor and the tasks that wait for it. */
export function failingStepsOfExecutor(api: ScenarioClock, site: LaunchSite, executor: ExecutorEntry): FailingSteps {
  const all = failuresOfExecutor(api, site, executor)
  return {
    steps: [...new Set(all.flatMap(({ steps }) => steps))],
    isImageBroken: all.some(({ isImageBroken }) => isImageBroken),
  }
}

/** Docker adds the tag `latest` to an image without one. Source: docker/docker.cpp, pull. */
function withDefaultTag(image: string): string {
  return image.split('/').at(-1)?.includes(':') === true ? image : `${image}:latest`
}

export const MANIFEST_ERROR = "Unexpected HTTP response '404 Not Found' when trying to get the manifest"

export function fetchError(containerId: string, end = 'exited with status 1'): string {
  return `Failed to fetch all URIs for container '${containerId}': ${end}`
}

/** The scenario does not say why a step fails, so each message names a typical cause. */
function causeOf(step: string, { info, containerId }: ExecutorEntry): string {
  const isDocker = info.container?.type === 'DOCKER'
  const image = withDefaultTag(info.container?.image ?? '')
  if (step === 'fetch') return fetchError(containerId)
  if (step === 'pull')
    return isDocker
      ? `Failed to run 'docker -H unix:///var/run/docker.sock pull ${image}': exited with status 1; stderr='Error: image ${image} not found'`
      : MANIFEST_ERROR
  return isDocker
    ? 'Failed to fork executor: Failed to clone: Resource temporarily unavailable'
    : 'Failed to fork: Failed to clone child process: Failed to clone: Resource temporarily unavailable'
}

function launchFailure(cause: string): Termination {
  const message = `Failed to launch container: ${cause}`
  return { state: 'TASK_FAILED', reason: 'REASON_CONTAINER_LAUNCH_FAILED', message }
}

export function stepFailure(api: AgentApi, step: string, executor: ExecutorEntry): Termination {
  const faults = failuresOfExecutor(api, launchSiteOf(api, executor), executor).flatMap((launch) => launch.faults)
  return launchFailure(faults.find((fault) => fault.step === step)?.message ?? causeOf(step, executor))
}

/** `during`: the state of the container, as Mesos names it. */
export function destroyedDuring(during: string): Termination {
  return launchFailure(`Container destroyed during ${during}`)
}

/**
 * A launch that the registration timeout interrupts. The agent destroys the container, the launch fails, and that
 * failure replaces the timeout's own reason and message. The Docker containerizer has forgotten the container by the
 * time the agent waits for it. Source: slave.cpp, registerExecutorTimeout, executorLaunched; destroy of both
 * containerizers.
 */
export function interruptedLaunch(step: 'pull' | 'fetch' | 'start', { info, containerId }: ExecutorEntry): Termination {
  const isDocker = info.container?.type === 'DOCKER'
  const cause = {
    pull: 'discarded',
    fetch: fetchError(containerId, 'terminated with signal Killed'),
    start: isDocker ? 'Container is already destroyed' : 'Container is being destroyed during isolating',
  }[step]
  return launchFailure(isDocker ? `${cause}; Abnormal executor termination: unknown container` : cause)
}
