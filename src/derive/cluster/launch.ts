/**
 * Splits a task's launch into timed phases (waiting for an offer, pulling, starting, …) for the cluster panel and the
 * Overview. `moment` is the playback position. `ordinal` and `launchOrdinal` are indexes of trace records.
 */
import { isTerminal } from '#model/taskState.ts'
import { appHead } from '#model/trace/appPoints.ts'
import type { SeenBy } from '#model/trace/records.ts'
import { appSeries } from '#model/trace/series.ts'
import { historyOf } from '../history/history.ts'
import { workloadOwner, stepAt, stepsUntil, taskAt, tasksUntil } from '../history/steps.ts'
import type { InstanceCounts, Task } from '../history/types.ts'
import type { Owner } from '../trace/owners.ts'
import { stateIndex } from '../trace/stateIndex.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { checkWait } from './checks.ts'
import { awaitedTask, launchMachines, masterViewOfTask } from './tasks.ts'

export type PhaseKind =
  | 'backoff'
  | 'offer'
  | 'sending'
  | 'pulling'
  | 'fetching'
  | 'starting'
  | 'reporting'
  | 'health'
  | 'readiness'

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

interface StateRecord {
  readonly ordinal: number
  readonly at: number
  readonly state: string
  readonly seenBy: SeenBy | undefined
}

const MAX_HISTORY = 200
/** At most `MAX_WAITS` phases before a launch are shown. One under `MIN_PHASE_MS` merges into the next backoff. */
const MAX_WAITS = 4
const MIN_PHASE_MS = 100

function stateRecordsOf({ trace, ordinal }: TraceMoment, { records }: Task): StateRecord[] {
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
  if (task.workload.kind === 'tasks') return null
  if (task.workload.kind === 'job') return dueSince(task, launchOrdinal)
  const states = stateIndex(trace).history(`${owner.framework}/instance:${task.instance}`, launchOrdinal, MAX_HISTORY)
  const scheduled = states.find(({ state }) => state === 'Scheduled')
  const since = scheduled ? (trace.at[scheduled.ordinal] as number) : queuedSince(moment, owner, launchOrdinal)
  return since === null ? null : Math.max(since, previousEndMs(task, launchOrdinal))
}

type PhaseStart = readonly [kind: PhaseKind, atMs: number]

/**
 * The wait before a launch: for an offer, and for Marathon's delays after failures. Any launch of the app renews the
 * delay, so that the two may alternate.
 */
function startsOfWait(
  { trace }: TraceMoment,
  { framework, app }: Owner,
  wantedMs: number,
  launch: StateRecord,
): PhaseStart[] {
  const series = app === null ? undefined : trace.series.get(appSeries(framework, app))
  const last = series ? trace.pointAt(series, launch.ordinal) : -1
  const starts: PhaseStart[] = [['offer', wantedMs]]
  const begin = (kind: PhaseKind, atMs: number): void => {
    if (atMs - (starts.at(-1)?.[1] ?? 0) < MIN_PHASE_MS) starts.push([kind, starts.pop()?.[1] ?? atMs])
    else starts.push([kind, atMs])
    if (starts.at(-2)?.[0] === kind) starts.pop()
  }
  const first = series ? Math.max(0, last - MAX_HISTORY, trace.pointAt(series, trace.ordinalAt(wantedMs - 1))) : 0
  for (let k = first; series && k <= last; k += 1) {
    const fromMs = Math.max(wantedMs, series.ats[k] as number)
    // A delay also ends if it is reset, at the next point. One that has not ended belongs to later launches.
    const toMs = Math.min(
      appHead(trace, series, k)?.delayUntilMs ?? 0,
      k < last ? (series.ats[k + 1] as number) : Infinity,
    )
    if (toMs <= fromMs || toMs > launch.at) continue
    begin('backoff', fromMs)
    starts.push(['offer', toMs])
  }
  return starts.slice(-MAX_WAITS)
}

function startsOnAgent(moment: TraceMoment, machine: string, launchOrdinal: number): PhaseStart[] {
  return stateIndex(moment.trace)
    .history(machine, moment.ordinal, MAX_HISTORY)
    .filter(({ ordinal, state }) => ordinal > launchOrdinal && /(?:^|\.)(?:pulling|fetching|starting)$/.test(state))
    .map(({ ordinal, state }): PhaseStart => [state.split('.').at(-1) as PhaseKind, moment.trace.at[ordinal] as number])
    .toReversed()
}

function launchOf(moment: TraceMoment, entry: Task): Launch | null {
  const masterView = masterViewOfTask(moment, entry)
  const stateRecords = stateRecordsOf(moment, entry)
  const [first] = stateRecords
  if (!masterView || !first) return null
  const { agent, reason } = masterView
  const own = { id: entry.id, owner: workloadOwner(entry.workload) }
  const task = { ...own, awaited: awaitedTask(moment, agent, own) }
  const byMaster = stateRecords.filter(({ seenBy }) => seenBy === 'master').map(({ state }) => state)
  const states = byMaster.filter((state, k) => state !== byMaster[k - 1])
  // An update carries the task's latest state, so the master may never store a short TASK_STARTING.
  const masterMissedStarting =
    stateRecords.some(({ state }) => state === 'TASK_STARTING') && !states.includes('TASK_STARTING')
  if (masterMissedStarting && states.length > 1) states.splice(1, 0, 'TASK_STARTING')
  // A task that ran before the scenario began has no launch.
  if (first.state !== 'TASK_STAGING') return { ...task, agent, states, reason, phases: [], progress: 'done' }
  const running = stateRecords.find(({ state }) => state === 'TASK_RUNNING')
  const confirmed = stateRecords.find(({ state, seenBy }) => state === 'TASK_RUNNING' && seenBy === 'scheduler')
  const end = confirmed ?? stateRecords.find(({ state }) => isTerminal(state))
  const checks = confirmed && checkWait(moment, task.owner, entry.id, confirmed.ordinal)
  const endMs = checks?.endMs ?? end?.at ?? moment.at
  const wanted = wantedSince(moment, entry, task.owner, first.ordinal)
  const onAgent = launchMachines(moment, agent, task).flatMap((machine) =>
    startsOnAgent(moment, machine, first.ordinal),
  )
  const arrived = stateRecords.find(({ seenBy }) => seenBy === 'agent')
  const starts: PhaseStart[] = [
    ...(wanted === null ? [] : startsOfWait(moment, task.owner, Math.min(wanted, first.at), first)),
    ['sending', first.at],
    ...(onAgent.length === 0 && arrived ? [['starting', arrived.at] as const] : onAgent),
    ...(running ? [['reporting', running.at] as const] : []),
    ...(checks?.starts ?? []),
  ]
  const phases = starts
    .filter(([, atMs]) => atMs <= endMs)
    .map(([kind, fromMs], k, all) => ({ kind, fromMs, toMs: all[k + 1]?.[1] ?? endMs }))
  const progress = checks?.progress ?? (confirmed ? 'done' : end ? 'failed' : 'underWay')
  return { ...task, agent, states, reason, phases, progress }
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
