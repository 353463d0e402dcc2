/**
 * A proposed fix for a waiting app is tested by simulating it from `moment`, the point of the run that the user asks
 * about. The test passes if a task launches within a time limit (the horizon) and then stays up. This file adapts both
 * durations to the app. `appState` is the scheduler's record of the app; it is null for batch tasks.
 */
import { listOf, memberAt } from '#base/json.ts'
import { agentsStartedBy } from '#facts/why/agentSnapshots.ts'
import { instanceBehavior } from '#facts/why/behavior.ts'
import { hasReachedAgent, launchedTask } from '#facts/why/launchHops.ts'
import { MEMORY_GROWTH_MS } from '#model/launchFailures.ts'
import { launchFaultsAt } from '#model/launchFaults.ts'
import type { AgentSpec } from '#model/scenario/types.ts'
import type { AppPoint } from '#model/trace/series.ts'
import { FULL_BUDGET } from './budget.ts'
import type { WaitProblem } from './changes/change.ts'

/** Upper limit of `extraHorizonMs`, and of the failure times that `requiredUptimeMs` waits for. */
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

/** Time until Marathon gives up the launches that have not reached their agents. Only then does it repeat them. */
function launchTimeoutLeftMs({ moment, workload: { appState, framework, spec } }: WaitProblem): number {
  if (spec?.kind !== 'marathon') return 0
  const leftMs = (appState?.tasks ?? []).map(({ id, condition }) => {
    const task = condition === 'Provisioned' && launchedTask(moment, framework, id)
    const acceptMs = task && !hasReachedAgent(moment, task) ? moment.trace.at[task.acceptOrdinal] : undefined
    return acceptMs === undefined ? 0 : acceptMs + spec.flags.taskLaunchConfirmTimeoutMs - moment.at
  })
  return Math.max(0, ...leftMs)
}

/** Time that a pending launch timeout and a slow pull, fetch or start add to the horizon of a search. */
export function extraHorizonMs(problem: WaitProblem): number {
  const {
    moment,
    workload: { framework, appState },
  } = problem
  if (!appState) return 0
  const launchMs = slowestContainerMs(moment, appState) + (instanceBehavior(moment, framework, appState).startupMs ?? 0)
  return Math.min(launchTimeoutLeftMs(problem) + (launchMs < QUICK_LAUNCH_MS ? 0 : launchMs), MAX_EXTRA_MS)
}

/** Longer than any time after which the app's process can fail by itself; 0 if it cannot. */
export function requiredUptimeMs({
  moment,
  workload: { framework, appState },
}: Pick<WaitProblem, 'moment' | 'workload'>): number {
  if (!appState) return 0
  const { failsWithinMs } = instanceBehavior(moment, framework, appState)
  // If the scenario injects any launch fault, assume the slowest kind: a process that outgrows its memory.
  const faultMs = launchFaultsAt(moment.scenario.actions, moment.at).length > 0 ? MEMORY_GROWTH_MS : 0
  // For Marathon, a task that finishes has failed too. We add 1 ms because 0 would mean that it never finishes.
  const finishMs = appState.failures?.kind === 'finished' ? appState.failures.ranMs + 1 : 0
  // A process that ends only after more than `MAX_EXTRA_MS` counts as staying up, so there is nothing to wait for.
  const latestFailureMs = Math.max(...[failsWithinMs, faultMs, finishMs].filter((ms) => ms <= MAX_EXTRA_MS))
  return latestFailureMs === 0 ? 0 : latestFailureMs + REPORT_MS
}
