/**
 * The launch of a nested container, which the agent performs for the default executor: pull, fetch, start. Source:
 * default_executor.cpp, __launchGroup.
 */
import { setup } from 'xstate'
import { nextInt } from '#base/rng.ts'
import type { TaskInfo } from '#model/messages/objects.ts'
import type { Definition, SimEvent } from '../../kernel/definition.ts'
import { fetchError, MANIFEST_ERROR, failuresOfCommand } from '../agent/launchFailures.ts'
import { defineComponent } from '../define.ts'
import type { ExecutorApi } from './data.ts'

interface Downloads {
  /** Null without a pull; likewise `fetchMs`. */
  readonly pullMs: number | null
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

function downloadsOf(api: ExecutorApi, { taskId, container, command }: TaskInfo): Downloads {
  const { agent, fetchMs: fetchRangeMs, pulls = [] } = api.data.input
  // `pulls` covers the tasks that the executor started with. A later task reuses the pull of the same image.
  const ownPull = pulls.find((pull) => pull.taskId === taskId)
  const pull = ownPull ?? pulls.find(({ image }) => image === container?.image)
  const pullLeftMs = Math.max(0, (pull?.endsAt ?? 0) - api.now)
  if (pull?.fails === true) return { pullMs: pullLeftMs, fetchMs: null, failing: 'pull' }
  const waitsForPull = ownPull !== undefined || pullLeftMs > 0
  const pullMs = waitsForPull ? pullLeftMs : null
  const uris = command?.uris ?? []
  if (uris.length === 0) return { pullMs, fetchMs: null, failing: null }
  const { steps: failingSteps } = failuresOfCommand(api, agent, command)
  const totalFetchMs = uris.reduce((sum) => sum + nextInt(api.rng, ...fetchRangeMs), 0)
  return { pullMs, fetchMs: totalFetchMs, failing: failingSteps.includes('fetch') ? 'fetch' : null }
}

/** Decides the launch's duration and outcome at once. The spawned machine only shows the downloads' progress. */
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
