/**
 * A proposed fix for a waiting app is tested by simulating it from `moment`, the point of the run that the user asks
 * about. The test passes if a task launches within a time limit (the horizon) and then stays up. This file adapts both
 * durations to the app. `appState` is the scheduler's record of the app; it is null for batch tasks.
 */
import { listOf, memberAt } from '#base/json.ts'
import { agentsStartedBy } from '#derive/why/agentSnapshots.ts'
import { instanceBehavior } from '#derive/why/behavior.ts'
import { MEMORY_GROWTH_MS } from '#model/launchFailures.ts'
import { launchFaultsAt } from '#model/launchFaults.ts'
import type { AgentSpec } from '#model/scenario/types.ts'
import type { AppPoint } from '#model/trace/series.ts'
import { FULL_BUDGET } from './budget.ts'
import type { WaitProblem } from './changes/change.ts'

/** Upper limit of `slowLaunchExtraMs`, and of the failure times that `requiredUptimeMs` waits for. */
const MAX_EXTRA_MS = 1_800_000
/** Longest test run: the horizon, plus `MAX_EXTRA_MS` each for a slow launch, for the uptime and as a margin. */
export const MAX_TEST_RUN_MS = FULL_BUDGET.horizonMs + 3 * MAX_EXTRA_MS
/** Launches that take less than this fit into the horizon as it is. */
const QUICK_LAUNCH_MS = 10_000
/** Time for the status of a failed task to reach its scheduler. */
const REPORT_MS = 3000

/** Longest time until the executor of an app starts on an agent. The agent's durations are [min, max] ranges. */
export function containerStartMs({ app }: AppPoint, { imagePullMs, fetchMs, containerLaunchMs }: AgentSpec): number {
  const pullMs = memberAt(app, ['container', 'docker']) ? Math.max(...imagePullMs) : 0
  return pullMs + listOf(app, 'fetch').length * Math.max(...fetchMs) + Math.max(...containerLaunchMs)
}

export function slowestContainerMs(moment: WaitProblem['moment'], appState: AppPoint): number {
  return agentsStartedBy(moment).reduce((slowest, agent) => Math.max(slowest, containerStartMs(appState, agent)), 0)
}

/** Time that a slow pull, fetch or start adds to the horizon of a search. */
export function slowLaunchExtraMs({ moment, workload: { appState } }: WaitProblem): number {
  if (!appState) return 0
  const launchMs = slowestContainerMs(moment, appState) + (instanceBehavior(moment, appState).startupMs ?? 0)
  return launchMs < QUICK_LAUNCH_MS ? 0 : Math.min(launchMs, MAX_EXTRA_MS)
}

/** Longer than any time after which the app's process can fail by itself; 0 if it cannot. */
export function requiredUptimeMs({ moment, workload: { appState } }: Pick<WaitProblem, 'moment' | 'workload'>): number {
  if (!appState) return 0
  const { failsWithinMs } = instanceBehavior(moment, appState)
  // If the scenario injects any launch fault, assume the slowest kind: a process that outgrows its memory.
  const faultMs = launchFaultsAt(moment.scenario.actions, moment.at).length > 0 ? MEMORY_GROWTH_MS : 0
  // For Marathon, a task that finishes has failed too. We add 1 ms because 0 would mean that it never finishes.
  const finishMs = appState.failures?.kind === 'finished' ? appState.failures.ranMs + 1 : 0
  // A process that ends only after more than `MAX_EXTRA_MS` counts as staying up, so there is nothing to wait for.
  const latestFailureMs = Math.max(...[failsWithinMs, faultMs, finishMs].filter((ms) => ms <= MAX_EXTRA_MS))
  return latestFailureMs === 0 ? 0 : latestFailureMs + REPORT_MS
}
