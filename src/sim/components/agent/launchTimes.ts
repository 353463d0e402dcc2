/**
 * Draws how long an agent takes to pull a container's image, to fetch its URIs and to start it. `data.images` has the
 * time at which the pull of each image ends or ended. `FailingSteps` are the faults that the scenario injects.
 */
import { nextInt } from '#base/rng.ts'
import type { CommandInfo, ContainerInfo } from '#model/messages/objects.ts'
import type { NestedPull } from '../executor/input.ts'
import { type AgentApi, agentId, type ExecutorEntry, executorsOf } from './data.ts'
import { agentDisk } from './disk.ts'
import type { ExecutorMachineInput } from './executorMachine.ts'
import { type FailingSteps, failingSteps, injectedFailures } from './launchFailures.ts'

/** Draws the launch times for the state machine with which the agent tracks the executor. */
export function drawLaunchTimes(api: AgentApi, executor: ExecutorEntry): ExecutorMachineInput {
  const { frameworkId, executorId, info } = executor
  const failing = failingSteps(api, agentId(api), executor)
  return {
    frameworkId,
    executorId,
    recovered: false,
    docker: info.container?.type === 'DOCKER',
    pullMs: startPull(api, info.container, failing),
    fetchMs: drawFetchMs(api, info.command),
    launchMs: nextInt(api.rng, ...api.data.spec.containerLaunchMs),
    failing: failing.steps,
  }
}

/** Time to fetch the uris, which are fetched in sequence, or null if there are none. */
function drawFetchMs(api: AgentApi, command: CommandInfo | undefined): number | null {
  const uris = command?.uris ?? []
  return uris.length === 0 ? null : uris.reduce((sum) => sum + nextInt(api.rng, ...api.data.spec.fetchMs), 0)
}

/**
 * Returns the ms until the image is pulled, or null if no pull is needed. Later containers wait for the same pull,
 * unless a new pull is forced. A pull that fails takes as long as fetching one URI.
 */
function startPull(api: AgentApi, container: ContainerInfo | undefined, failing: FailingSteps): number | null {
  const image = container?.image
  if (image === undefined) return null
  const { images, spec } = api.data
  const pullEndsAt = images.get(image) ?? 0
  if (usesCachedImage(api, container, failing)) return pullEndsAt > api.now ? pullEndsAt - api.now : null
  if (failing.steps.includes('pull')) return nextInt(api.rng, ...spec.fetchMs)
  const duration = nextInt(api.rng, ...spec.imagePullMs)
  images.set(image, api.now + duration)
  agentDisk(api).images[image] = api.now + duration
  return duration
}

function usesCachedImage({ data }: AgentApi, container: ContainerInfo | undefined, failing: FailingSteps): boolean {
  return data.images.has(container?.image ?? '') && container?.forcePullImage !== true && !failing.isImageBroken
}

/** Begins to pull the images of the task groups that wait for a default executor. */
export function startNestedPulls(api: AgentApi, { info, queued }: ExecutorEntry): readonly NestedPull[] {
  if (info.type !== 'DEFAULT') return []
  return [...queued.values()].flatMap(({ taskId, container, command }) => {
    const failing = injectedFailures(api, agentId(api), command)
    const fails = failing.steps.includes('pull') && !usesCachedImage(api, container, failing)
    const ms = startPull(api, container, failing)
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
