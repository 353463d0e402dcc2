/** Computes how long the test run of a proposed fix waits for a launch, and how long the launched task must stay up. */
import { behaviorOf } from '#derive/why/failures.ts'
import { agentsStartedBy } from '#derive/why/agentSnapshots.ts'
import { MEMORY_GROWTH_MS } from '#model/launchFailures.ts'
import { launchFaultsAt } from '#model/launchFaults.ts'
import type { AgentSpec } from '#model/scenario/types.ts'
import type { AppPoint } from '#model/trace/series.ts'
import { FULL_BUDGET } from './budget.ts'
import type { WaitProblem } from './changes/case.ts'

/** Upper limit of the time that is added for a slow launch, and of the time that a launch has to last. */
const MAX_EXTRA_MS = 1_800_000
/** No test run goes further beyond the moment. */
export const MAX_LOOK_MS = FULL_BUDGET.horizonMs + 3 * MAX_EXTRA_MS
/** Launches that take less than this fit into the horizon as it is. */
const QUICK_MS = 10_000
/** Time for the status of a failed task to reach its scheduler. */
const REPORT_MS = 3000

interface AppDocument {
  readonly container?: { readonly docker?: unknown }
  readonly fetch?: readonly unknown[]
}

/** Longest time until the executor of an app starts on an agent. */
export function containerStartMs({ app }: AppPoint, { imagePullMs, fetchMs, containerLaunchMs }: AgentSpec): number {
  const { container, fetch = [] } = (app ?? {}) as AppDocument
  return (container?.docker ? imagePullMs[1] : 0) + fetch.length * fetchMs[1] + containerLaunchMs[1]
}

export function slowestContainerMs(moment: WaitProblem['moment'], point: AppPoint): number {
  return agentsStartedBy(moment).reduce((most, agent) => Math.max(most, containerStartMs(point, agent)), 0)
}

/** Time that a slow pull, fetch or start adds to the horizon of a search. */
export function slowLaunchExtraMs({ moment, pending: { point } }: WaitProblem): number {
  if (!point) return 0
  const slowMs = slowestContainerMs(moment, point) + (behaviorOf(moment, point).startupMs ?? 0)
  return slowMs < QUICK_MS ? 0 : Math.min(slowMs, MAX_EXTRA_MS)
}

/** Longer than any time after which the app's process can fail by itself; 0 if it cannot. */
export function requiredUptimeMs({ moment, pending: { point } }: WaitProblem): number {
  if (!point) return 0
  const { fragileMs } = behaviorOf(moment, point)
  const faultMs = launchFaultsAt(moment.scenario.actions, moment.at).length > 0 ? MEMORY_GROWTH_MS : 0
  const finishMs = point.failures?.kind === 'finished' ? point.failures.ranMs + 1 : 0
  const longest = Math.max(fragileMs > MAX_EXTRA_MS ? 0 : fragileMs, faultMs, finishMs)
  return longest === 0 ? 0 : longest + REPORT_MS
}
