/**
 * Splits a task's launch into timed phases (waiting for an offer, pulling, starting, …) for the cluster panel and the
 * Overview. `moment` is the playback position. `ordinal` and `launchOrdinal` are indexes of trace records.
 * A scheduler records snapshots (points) of each app in a time series; `appHead` reads the scalar fields of one.
 */
import { isTerminal } from '#model/taskState.ts'
import { appHead } from '#model/trace/appPoints.ts'
import { appSeries } from '#model/trace/series.ts'
import { historyOf } from '../history/history.ts'
import { workloadOwner, stepAt, stepsUntil, taskAt, tasksUntil } from '../history/steps.ts'
import type { InstanceCounts, Task } from '../history/types.ts'
import type { Owner } from '../trace/owners.ts'
import { stateIndex } from '../trace/stateIndex.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { healthCheckPhases } from './checks.ts'
import { awaitedTask, launchStateMachineIds, masterViewOfTask } from './tasks.ts'

const AGENT_PHASES = ['pulling', 'fetching', 'starting'] as const
type PhaseKind = 'backoff' | 'offer' | 'sending' | (typeof AGENT_PHASES)[number] | 'reporting' | 'health' | 'readiness'

export interface Phase {
  readonly kind: PhaseKind
  readonly fromMs: number
  readonly toMs: number
}

export interface Launch {
  readonly id: string
  readonly owner: Owner
  readonly agent: string
  /** Id of the task whose pull or fetch the phases show: in a pod, that of the slowest container. */
  readonly awaited: string
  /** The master's states so far; the last one is the present one. */
  readonly states: readonly string[]
  readonly reason: string | null
  /** Consecutive, without gaps. */
  readonly phases: readonly Phase[]
  /** `done`: its scheduler knows that it runs and has passed its checks. `failed`: it ended before that. */
  readonly progress: 'underWay' | 'done' | 'failed'
}

/** A state of the task, such as `TASK_RUNNING`, at the time when one component learned of it. */
type StateRecord = ReturnType<typeof stateRecordsOf>[number]

const MAX_HISTORY = 200
/** At most `MAX_WAITS` phases before a launch are shown. One under `MIN_PHASE_MS` merges into the next backoff. */
const MAX_WAITS = 4
const MIN_PHASE_MS = 100

function stateRecordsOf({ trace, ordinal }: TraceMoment, { records }: Task) {
  return records
    .filter((i) => i <= ordinal)
    .map((i) => ({
      ordinal: i,
      at: trace.at[i] as number,
      state: trace.nameAt(i),
      seenBy: trace.seenBy(i),
    }))
}

/** Virtual ms at which the previous task of the same instance ended; 0 if there was none. */
function previousEndMs(task: Task, launchOrdinal: number): number {
  const earlier = tasksUntil(task.workload, launchOrdinal - 1)
  const isPrevious = ({ instance, steps }: Task): boolean =>
    instance === task.instance && stepAt(steps, launchOrdinal)?.state === 'ended'
  return stepAt(earlier.findLast(isPrevious)?.steps ?? [], launchOrdinal)?.atMs ?? 0
}

/** Virtual ms at which a batch job's desired task count last rose before the launch. */
function dueSince({ workload }: Task, launchOrdinal: number): number | null {
  const isRise = ({ wanted }: InstanceCounts, k: number): boolean => wanted > (workload.counts[k - 1]?.wanted ?? 0)
  return stepsUntil(workload.counts, launchOrdinal).findLast(isRise)?.atMs ?? null
}

/** Virtual ms since which the app has been in its scheduler's launch queue. */
function queuedSince({ trace }: TraceMoment, { framework, app }: Owner, ordinal: number): number | null {
  const series = app === null ? undefined : trace.series.get(appSeries(framework, app))
  const k = series ? trace.pointAt(series, ordinal) : -1
  return series && k >= 0 ? (appHead(trace, series, k)?.since ?? null) : null
}

/** Virtual ms since which the scheduler wanted to launch the task; null if the trace does not record that. */
function wantedSince(moment: TraceMoment, task: Task, owner: Owner, launchOrdinal: number): number | null {
  const { trace } = moment
  if (task.workload.kind === 'tasks') return null // An outside scheduler, whose intentions are unknown.
  if (task.workload.kind === 'job') return dueSince(task, launchOrdinal)
  const stateMachine = `${owner.framework}/instance:${task.instance}`
  const newestFirst = stateIndex(trace).history(stateMachine, launchOrdinal, MAX_HISTORY)
  const scheduled = newestFirst.find(({ state }) => state === 'Scheduled')
  const since = scheduled ? (trace.at[scheduled.ordinal] as number) : queuedSince(moment, owner, launchOrdinal)
  return since === null ? null : Math.max(since, previousEndMs(task, launchOrdinal))
}

type PhaseStart = readonly [kind: PhaseKind, atMs: number]

type Interval = Pick<Phase, 'fromMs' | 'toMs'>

/** The app's launch delays (Marathon's backoff) between `wantedMs` and the launch, at most one for each snapshot. */
function backoffsBefore({ trace }: TraceMoment, owner: Owner, wantedMs: number, staging: StateRecord): Interval[] {
  const series = owner.app === null ? undefined : trace.series.get(appSeries(owner.framework, owner.app))
  if (!series) return []
  const last = trace.pointAt(series, staging.ordinal)
  const lastBeforeWanted = trace.pointAt(series, trace.ordinalAt(wantedMs - 1))
  const first = Math.max(0, last - MAX_HISTORY, lastBeforeWanted)
  const backoffs: Interval[] = []
  for (let k = first; k <= last; k += 1) {
    const fromMs = Math.max(wantedMs, series.ats[k] as number)
    const nextSnapshotMs = k < last ? (series.ats[k + 1] as number) : Infinity
    const toMs = Math.min(appHead(trace, series, k)?.delayUntilMs ?? 0, nextSnapshotMs)
    // A delay that outlasts the launch belongs to later launches.
    if (fromMs < toMs && toMs <= staging.at) backoffs.push({ fromMs, toMs })
  }
  return backoffs
}

/** The wait before a launch. Any launch of the app renews its delay, so backoff and waiting for an offer may alternate. */
function startsOfWait(wantedMs: number, backoffs: readonly Interval[]): PhaseStart[] {
  const starts: PhaseStart[] = []
  let backoffEndMs = wantedMs
  for (const { fromMs, toMs } of backoffs) {
    // Adjacent backoffs form one phase: 0–2 s, 2–3 s and 5–6 s give backoff at 0, offer at 3, backoff at 5, offer at 6.
    const hasWaitedForOffer = fromMs - backoffEndMs >= MIN_PHASE_MS
    if (hasWaitedForOffer) starts.push(['offer', backoffEndMs], ['backoff', fromMs])
    else if (starts.length === 0) starts.push(['backoff', wantedMs])
    backoffEndMs = toMs
  }
  starts.push(['offer', backoffEndMs])
  return starts.slice(-MAX_WAITS)
}

/** The phases on the agent are named after states of its state machine for the executor or container. */
function startsOnAgent(moment: TraceMoment, stateMachine: string, launchOrdinal: number): PhaseStart[] {
  const oldestFirst = stateIndex(moment.trace).history(stateMachine, moment.ordinal, MAX_HISTORY).toReversed()
  return oldestFirst.flatMap(({ ordinal, state }): PhaseStart[] => {
    const kind = AGENT_PHASES.find((phase) => phase === state.split('.').at(-1))
    return kind && ordinal > launchOrdinal ? [[kind, moment.trace.at[ordinal] as number]] : []
  })
}

/** The starts of all phases before the task's checks. */
function phaseStarts(moment: TraceMoment, task: Task, agent: string, records: readonly StateRecord[]): PhaseStart[] {
  const [staging] = records
  if (!staging) return []
  const owner = workloadOwner(task.workload)
  const since = wantedSince(moment, task, owner, staging.ordinal)
  const wantedMs = since === null ? null : Math.min(since, staging.at)
  const starts = wantedMs === null ? [] : startsOfWait(wantedMs, backoffsBefore(moment, owner, wantedMs, staging))
  const stateMachines = launchStateMachineIds(moment, agent, { id: task.id, owner })
  const onAgent = stateMachines.flatMap((id) => startsOnAgent(moment, id, staging.ordinal))
  starts.push(['sending', staging.at], ...onAgent)
  const arrived = records.find(({ seenBy }) => seenBy === 'agent')
  if (arrived && onAgent.length === 0) starts.push(['starting', arrived.at])
  const running = records.find(({ state }) => state === 'TASK_RUNNING')
  if (running) starts.push(['reporting', running.at])
  return starts
}

function masterStates(records: readonly StateRecord[]): readonly string[] {
  const seen = records.filter(({ seenBy }) => seenBy === 'master').map(({ state }) => state)
  const states = seen.filter((state, k) => state !== seen[k - 1])
  // An update carries the task's latest state, so the master may never store a short TASK_STARTING.
  const missedStarting = records.some(({ state }) => state === 'TASK_STARTING') && !states.includes('TASK_STARTING')
  return missedStarting && states.length > 1 ? states.toSpliced(1, 0, 'TASK_STARTING') : states
}

function phasesUntil(starts: readonly PhaseStart[], endMs: number): readonly Phase[] {
  const begun = starts.filter(([, atMs]) => atMs <= endMs).map(([kind, fromMs]) => ({ kind, fromMs }))
  return begun.map((phase, k) => ({ ...phase, toMs: begun[k + 1]?.fromMs ?? endMs }))
}

function launchOf(moment: TraceMoment, task: Task): Launch | null {
  const masterView = masterViewOfTask(moment, task)
  if (!masterView) return null
  const { agent, reason } = masterView
  const [id, owner] = [task.id, workloadOwner(task.workload)]
  const records = stateRecordsOf(moment, task)
  const awaited = awaitedTask(moment, agent, { id, owner })
  const summary = { id, owner, awaited, agent, states: masterStates(records), reason }
  // A task that ran before the scenario began has no launch.
  if (records[0]?.state !== 'TASK_STAGING') return { ...summary, phases: [], progress: 'done' }

  const starts = phaseStarts(moment, task, agent, records)
  const confirmed = records.find(({ state, seenBy }) => state === 'TASK_RUNNING' && seenBy === 'scheduler')
  if (!confirmed) {
    const end = records.find(({ state }) => isTerminal(state))
    return { ...summary, phases: phasesUntil(starts, end?.at ?? moment.at), progress: end ? 'failed' : 'underWay' }
  }
  const checks = healthCheckPhases(moment, owner, id, confirmed.ordinal)
  const phases = phasesUntil([...starts, ...(checks?.starts ?? [])], checks?.endMs ?? confirmed.at)
  return { ...summary, phases, progress: checks?.progress ?? 'done' }
}

export function launchOfTask(moment: TraceMoment, framework: string, id: string): Launch | null {
  const task = taskAt(historyOf(moment), framework, id, moment.ordinal)
  return task ? launchOf(moment, task) : null
}

/** The newest launch of an owner that satisfies `matches`; of a pod, that of its slowest container. */
export function newestLaunch(moment: TraceMoment, matches: (owner: Owner) => boolean): Launch | null {
  const task = tasksUntil(historyOf(moment), moment.ordinal).findLast(
    (one) => matches(workloadOwner(one.workload)) && masterViewOfTask(moment, one),
  )
  const launch = task ? launchOf(moment, task) : null
  return launch && launch.awaited !== launch.id ? launchOfTask(moment, launch.owner.framework, launch.awaited) : launch
}
