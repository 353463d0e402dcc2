/**
 * Picks the random times that an agent takes to pull a container's image, to fetch its URIs and to start it.
 *
 * Also keeps the agent's image cache, `data.images`, with a copy on its disk. An image enters the cache when its pull
 * starts, with the time at which the pull will end, so that later containers can wait for the same pull.
 * A pull that has not ended when the agent stops is lost.
 *
 * A scenario can make steps of a launch fail. `failing.steps` lists them, for example `['pull']`.
 */
import { nextInt, type RngState } from '#base/rng.ts'
import type { CommandInfo, ContainerInfo } from '#model/messages/objects.ts'
import type { Span } from '#model/scenario/types.ts'
import type { NestedPull } from '../executor/input.ts'
import { type AgentApi, type ExecutorEntry, executorsOf } from './data.ts'
import { agentDisk } from './disk.ts'
import type { ExecutorMachineInput } from './executorMachine.ts'
import { type FailingSteps, failingStepsOfExecutor, failuresOfCommand, launchSiteOf } from './launchFailures.ts'

/** Starts to pull the executor's image, and returns the input of the state machine that simulates its launch. */
export function prepareContainerLaunch(api: AgentApi, executor: ExecutorEntry): ExecutorMachineInput {
  const { frameworkId, executorId, info } = executor
  const failing = failingStepsOfExecutor(api, launchSiteOf(api, executor), executor)
  const docker = info.container?.type === 'DOCKER'
  const pullMs = startPull(api, info.container, failing)
  const fetchMs = drawFetchMs(api.rng, info.command, api.data.spec.fetchMs)
  // The Docker containerizer fetches the URIs before it pulls.
  if (pullMs !== null) storeImage(api, info.container, pullMs + (docker ? (fetchMs ?? 0) : 0))
  return {
    frameworkId,
    executorId,
    recovered: false,
    docker,
    pullMs,
    fetchMs,
    launchMs: nextInt(api.rng, ...api.data.spec.containerLaunchMs),
    failing: failing.steps,
  }
}

/** Time to fetch the uris, which are fetched in sequence, or null if there are none. */
export function drawFetchMs(rng: RngState, command: CommandInfo | undefined, msPerUri: Span): number | null {
  const uris = command?.uris ?? []
  return uris.length === 0 ? null : uris.reduce((sum) => sum + nextInt(rng, ...msPerUri), 0)
}

/** Starts a pull, or joins one that is under way. Returns the ms until it ends, or null if no pull is needed. */
function startPull(api: AgentApi, container: ContainerInfo | undefined, failing: FailingSteps): number | null {
  const image = container?.image
  if (image === undefined) return null
  const { images, spec } = api.data
  const pullEndsAt = images.get(image) ?? 0
  if (usesCachedImage(api, container, failing)) return pullEndsAt > api.now ? pullEndsAt - api.now : null
  // A failing pull caches nothing, and takes only as long as fetching one URI.
  if (failing.steps.includes('pull')) return nextInt(api.rng, ...spec.fetchMs)
  const duration = nextInt(api.rng, ...spec.imagePullMs)
  images.set(image, api.now + duration)
  return duration
}

/** Notes on the disk when a container will have its image. The earliest time counts; a failing pull stores nothing. */
function storeImage(api: AgentApi, container: ContainerInfo | undefined, inMs: number): void {
  const image = container?.image ?? ''
  const { images } = agentDisk(api)
  if (api.data.images.has(image)) images[image] = Math.min(images[image] ?? Infinity, api.now + inMs)
}

/** Keeps the images that were complete when the agent stopped. Source: provisioner/docker/store.cpp, _get. */
export function recoverImages(api: AgentApi): void {
  const { images } = agentDisk(api)
  for (const [image, pullEndsAt] of Object.entries(images)) {
    if (pullEndsAt <= Number(api.disk['endedAtMs'])) api.data.images.set(image, pullEndsAt)
    else delete images[image]
  }
}

/** A cached image needs no pull, so it works on an agent whose pulls fail. A broken image never counts as cached. */
function usesCachedImage({ data }: AgentApi, container: ContainerInfo | undefined, failing: FailingSteps): boolean {
  return data.images.has(container?.image ?? '') && container?.forcePullImage !== true && !failing.isImageBroken
}

/** Begins to pull the images of the task groups that wait for a default executor. */
export function startNestedPulls(api: AgentApi, executor: ExecutorEntry): readonly NestedPull[] {
  if (executor.info.type !== 'DEFAULT') return []
  return [...executor.queued.values()].flatMap(({ taskId, container, command }) => {
    const failing = failuresOfCommand(api, launchSiteOf(api, executor), command)
    const fails = failing.steps.includes('pull') && !usesCachedImage(api, container, failing)
    const ms = startPull(api, container, failing)
    if (ms === null) return []
    storeImage(api, container, ms)
    return [{ taskId, image: container?.image ?? '', endsAt: api.now + ms, fails }]
  })
}

/**
 * Called when the user makes an executor's running pull fail. Removes the unfinished image from the cache, unless
 * other containers wait for it.
 */
export function cancelPull(api: AgentApi, failed: ExecutorEntry): void {
  const { data } = api
  const image = failed.info.container?.image
  if (image === undefined || (data.images.get(image) ?? 0) <= api.now) return
  const waitsForImage = ({ info, machine }: ExecutorEntry): boolean =>
    info.container?.image === image && /^registering\.(?:pulling|fetching)$/.test(api.stateOf(machine) ?? '')
  if ([...executorsOf(data)].some((other) => other !== failed && waitsForImage(other))) return
  data.images.delete(image)
  delete agentDisk(api).images[image]
}
