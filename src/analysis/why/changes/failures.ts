/**
 * Proposes changes against launches that fail before the process starts: longer timeouts, and the repair of agents.
 * Each change is a JSON Patch of the scenario's `document`, with the key of a label for the user ('repairAgent') and a
 * `cost` that says how drastic it is (default 1). A change that `preventsFailures` is shown even if the app starts no
 * sooner. The problem's `workload` is the waiting app, and `appState` what the scheduler has recorded about it.
 */
import { agentsStartedBy } from '#facts/why/agentSnapshots.ts'
import { launchFaultsAt } from '#model/launchFaults.ts'
import { embeddedPod } from '#model/marathon/podDocument.ts'
import { agentIdsOf } from '#model/scenario/agent.ts'
import type { MarathonSpec } from '#model/scenario/types.ts'
import type { AppPoint } from '#model/trace/series.ts'
import { containerStartMs, slowestContainerMs } from '../trialDurations.ts'
import {
  actionChange,
  type WaitProblem,
  type Change,
  waitingFrameworkEntry,
  makeChange,
  combineChanges,
} from './change.ts'
import { type Path, setValueOps } from './patchOps.ts'

const MINUTE_MS = 60_000
/** The registration timeout that Marathon's documentation recommends for Docker images. */
const RECOMMENDED_TIMEOUT_MS = 5 * MINUTE_MS

/** The document's entries for agents, each with its path: the initial ones, and those that actions add. */
function agentEntries({ document }: WaitProblem) {
  const initial = document.agents.map((agent, index) => ({ agent, path: ['agents', index] }))
  const added = (document.actions ?? []).flatMap((action, index) =>
    action.do === 'addAgent' ? [{ agent: action.agent, path: ['actions', index, 'agent'] }] : [],
  )
  return [...initial, ...added]
}

/** Paths of the registration timeouts that end before the app's container has started on their agent. */
function shortAgentTimeouts(problem: WaitProblem, appState: AppPoint): readonly Path[] {
  // The executor of a pod registers before its images are pulled.
  if (embeddedPod(appState.app) !== null) return []
  const agents = agentsStartedBy(problem.moment).filter(
    (agent) => agent.flags.executorRegistrationTimeoutMs <= containerStartMs(appState, agent),
  )
  const ids = new Set(agents.map(({ id }) => id))
  // An entry with a `count` expands to that many equal agents, so we check only the first one's id.
  return agentEntries(problem)
    .filter(({ agent }) => ids.has(agentIdsOf(agent)[0] ?? ''))
    .map(({ path }) => [...path, 'flags', 'executorRegistrationTimeoutMs'])
}

/** Paths of Marathon's launch timeouts that end within a time. */
function shortMarathonTimeouts(problem: WaitProblem, { flags }: MarathonSpec, withinMs: number): readonly Path[] {
  return (['taskLaunchConfirmTimeoutMs', 'taskLaunchTimeoutMs'] as const)
    .filter((flag) => flags[flag] <= withinMs)
    .map((flag) => ['frameworks', waitingFrameworkEntry(problem).index, 'flags', flag])
}

/**
 * Raises, in one change, every timeout that the slowest launch outlasts: to twice its time in whole minutes, and at
 * least to the recommended one. For a pull of 200 s, the agents' 1 minute becomes 7, and Marathon's 5 minutes stay.
 */
export function longerTimeouts(problem: WaitProblem): readonly Change[] {
  const { appState, framework, spec: marathon } = problem.workload
  if (!appState || marathon?.kind !== 'marathon') return []
  const slowestMs = slowestContainerMs(problem.moment, appState)
  const ms = Math.max(RECOMMENDED_TIMEOUT_MS, Math.ceil((2 * slowestMs) / MINUTE_MS) * MINUTE_MS)
  const timeouts = [
    { labelKey: 'longerRegistration', paths: shortAgentTimeouts(problem, appState) },
    { labelKey: 'longerLaunch', paths: shortMarathonTimeouts(problem, marathon, slowestMs) },
  ] as const
  const parts = timeouts
    .filter(({ paths }) => paths.length > 0)
    .map(({ labelKey, paths }) => makeChange(setValueOps(problem.document, paths, ms), labelKey, { ms, framework }))
  if (parts.length === 0) return []
  // 'register': the executor's registration timed out. 'overdue': Marathon's launch timeout did.
  const hasTimedOut = appState.failures?.kind === 'register' || appState.failures?.kind === 'overdue'
  const willPullTimeOut = problem.explanation.facts.how === 'aborts' || problem.assumesKeptPull === true
  // Raising both kinds of timeout is no more drastic than raising one.
  return [{ ...combineChanges(parts), cost: 1, preventsFailures: hasTimedOut || willPullTimeOut }]
}

/** Undoes `failLaunches` actions, or avoids the faulty agent. Faults injected for a single app are left alone. */
export function repairLaunches(problem: WaitProblem): readonly Change[] {
  const { framework, appState } = problem.workload
  const faults = launchFaultsAt(problem.moment.scenario.actions, problem.moment.at).filter(
    (fault) => fault.app === undefined && (fault.framework ?? framework) === framework,
  )
  if (!appState || faults.length === 0) return []
  const isMarathon = problem.workload.kind === 'marathon'
  // After many failures, Marathon would wait for minutes before it tries the repaired agent.
  const resetDelay = actionChange(problem, 'resetDelay', { do: 'resetDelay', framework, app: appState.id }, { cost: 0 })
  const withDelayReset = (change: Change): Change => (isMarathon ? combineChanges([change, resetDelay]) : change)
  const faultyAgents = faults.map(({ agent }) => agent)
  // A fault that names no agent applies to all of them.
  if (faultyAgents.includes(undefined))
    return [withDelayReset(actionChange(problem, 'repairLaunches', { do: 'repairLaunches' }))]
  // Of several faulty agents, the one on which the app failed last.
  const agent = faultyAgents.find((id) => id === appState.failures?.agent) ?? faultyAgents[0] ?? ''
  return [
    actionChange(problem, 'repairAgent', { do: 'repairLaunches', agent }),
    actionChange(problem, 'avoidAgent', { do: 'deactivateAgent', agent }, { cost: 2 }),
  ].map(withDelayReset)
}
