/**
 * The launch of a nested container, which the agent performs for the default executor: pull, fetch, start. Source:
 * default_executor.cpp, __launchGroup.
 */
import { nextInt } from '#base/rng.ts'
import { failuresOfLaunch, launchFaultsAt } from '#model/launchFaults.ts'
import type { TaskInfo } from '#model/messages/objects.ts'
import { fetchError, MANIFEST_ERROR } from '../agent/launchFailures.ts'
import type { ExecutorApi } from './books.ts'

export interface NestedLaunch {
  readonly ms: number
  /** The agent's answer if the launch fails. */
  readonly error: string | null
}

export function nestedLaunch(api: ExecutorApi, { taskId, container, command }: TaskInfo): NestedLaunch {
  const { agent, containerLaunchMs, fetchMs, pulls = [] } = api.books.input
  const launchMs = nextInt(api.rng, ...containerLaunchMs)
  // A group that is sent to a running executor shares the outcome of its first pulls.
  const isFirst = pulls.some((one) => one.taskId === taskId)
  const pull = pulls.find((one) => (isFirst ? one.taskId === taskId : one.image === container?.image))
  const pullMs = Math.max(0, (pull?.endsAt ?? 0) - api.now)
  if (pull?.fails === true) return { ms: pullMs, error: MANIFEST_ERROR }
  const uris = command?.uris ?? []
  const ms = uris.reduce((sum) => sum + nextInt(api.rng, ...fetchMs), launchMs + pullMs)
  const { steps } = failuresOfLaunch(launchFaultsAt(api.scenario.actions, api.now), agent, command?.environment)
  return { ms, error: uris.length > 0 && steps.includes('fetch') ? fetchError(api.uuid()) : null }
}
