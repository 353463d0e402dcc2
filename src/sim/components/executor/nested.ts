/**
 * Simulates the launch of a nested container, which holds one task of the default executor: the agent pulls the image,
 * fetches the URIs and starts the container. `beginNestedLaunch` computes the duration and the outcome in advance. The
 * state machine decides nothing; it shows the user how far the downloads are.
 * Source: default_executor.cpp, __launchGroup.
 */
import { setup } from 'xstate'
import { nextInt } from '#base/rng.ts'
import type { TaskInfo } from '#model/messages/objects.ts'
import type { Definition, SimEvent } from '../../kernel/definition.ts'
import { fetchError, MANIFEST_ERROR, failuresOfCommand } from '../agent/launchFailures.ts'
import { drawFetchMs } from '../agent/launchTimes.ts'
import { defineComponent } from '../define.ts'
import type { ExecutorApi } from './data.ts'

interface Downloads {
  /** Time until the image is pulled; null if there is no pull to wait for. */
  readonly pullMs: number | null
  /** Time to fetch all URIs; null if nothing is fetched. */
  readonly fetchMs: number | null
  readonly failing: 'pull' | 'fetch' | null
}

export interface NestedLaunch {
  readonly task: TaskInfo
  readonly durationMs: number
  /** The agent's answer if the launch fails. */
  readonly error: string | null
}

const nestedMachine = setup({
  types: { context: {} as Downloads, events: {} as SimEvent, input: {} as Downloads },
  guards: {
    hasImage: ({ context }) => context.pullMs !== null,
    hasUris: ({ context }) => context.fetchMs !== null,
    pullFails: ({ context }) => context.failing === 'pull',
    fetchFails: ({ context }) => context.failing === 'fetch',
  },
  delays: {
    imagePull: ({ context }) => context.pullMs ?? 0,
    fetch: ({ context }) => context.fetchMs ?? 0,
  },
}).createMachine({
  id: 'nestedContainer',
  context: ({ input }) => input,
  initial: 'preparing',
  states: {
    preparing: { always: [{ guard: 'hasImage', target: 'pulling' }, { target: 'fetching' }] },
    pulling: {
      after: {
        imagePull: [
          { guard: 'pullFails', target: 'failed' },
          { guard: 'hasUris', target: 'fetching' },
          { target: 'starting' },
        ],
      },
    },
    fetching: { after: { fetch: [{ guard: 'fetchFails', target: 'failed' }, { target: 'starting' }] } },
    starting: {},
    failed: {},
  },
})

/** Exists for a container that has something to download, until all containers of its group are launched. */
export const NESTED_CONTAINER: Definition = defineComponent<ExecutorApi>({
  kind: 'default-executor/container',
  machine: nestedMachine,
  effects: {},
})

function containerMachineId(api: ExecutorApi, taskId: string): string {
  return `${api.id}/container:${taskId}`
}

/**
 * The image pull that a task waits for, if any. The agent lists in `pulls` what it pulls for the executor's first
 * tasks. A task that arrives later shares the pull of the same image, unless that has succeeded already.
 */
function awaitedPull({ data, now }: ExecutorApi, { taskId, container }: TaskInfo) {
  const { pulls = [] } = data.input
  const ownPull = pulls.find((pull) => pull.taskId === taskId)
  if (ownPull) return ownPull
  const sharedPull = pulls.find(({ image }) => image === container?.image)
  return sharedPull && (sharedPull.fails || sharedPull.endsAt > now) ? sharedPull : null
}

function downloadsOf(api: ExecutorApi, task: TaskInfo): Downloads {
  const pull = awaitedPull(api, task)
  const pullMs = pull ? Math.max(0, pull.endsAt - api.now) : null
  if (pull?.fails) return { pullMs, fetchMs: null, failing: 'pull' }

  const { input } = api.data
  const fetchMs = drawFetchMs(api.rng, task.command, input.fetchMs)
  const fetchFails = fetchMs !== null && failuresOfCommand(api, input, task.command).steps.includes('fetch')
  return { pullMs, fetchMs, failing: fetchFails ? 'fetch' : null }
}

export function beginNestedLaunch(api: ExecutorApi, task: TaskInfo): NestedLaunch {
  const launchMs = nextInt(api.rng, ...api.data.input.containerLaunchMs)
  const downloads = downloadsOf(api, task)
  const { pullMs, fetchMs, failing } = downloads
  endNestedLaunch(api, task.taskId) // Removes the machine of an earlier launch with this task id.
  if (pullMs !== null || fetchMs !== null)
    api.spawn(NESTED_CONTAINER.kind, containerMachineId(api, task.taskId), downloads)
  const downloadMs = (pullMs ?? 0) + (fetchMs ?? 0)
  if (failing === 'pull') return { task, durationMs: downloadMs, error: MANIFEST_ERROR }
  if (failing === 'fetch') return { task, durationMs: downloadMs, error: fetchError(api.uuid()) }
  return { task, durationMs: downloadMs + launchMs, error: null }
}

export function endNestedLaunch(api: ExecutorApi, taskId: string): void {
  if (api.hasMachine(containerMachineId(api, taskId))) api.removeMachine(containerMachineId(api, taskId))
}
