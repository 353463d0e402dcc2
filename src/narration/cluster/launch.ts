/**
 * Splits a task's launch into timed phases (waiting for an offer, pulling, starting, …) for the cluster panel and the
 * run's summary. `moment` is the playback position. `ordinal` and `launchOrdinal` are indexes of trace records.
 */
import { isTerminal } from '#model/taskState.ts'
import { min } from 'd3'
import { historyOf } from '#facts/history/history.ts'
import { workloadOwner, stepsUntil, taskAt } from '#facts/history/steps.ts'
import type { Task } from '#facts/history/types.ts'
import type { Owner } from '#facts/trace/owners.ts'
import { stateIndex } from '#facts/trace/stateIndex.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { healthCheckPhases } from './checks.ts'
import { awaitedTask, DOWNLOAD_PHASES, launchStateMachineIds, masterViewOfTask } from './tasks.ts'
import { MAX_CHANGES_READ, phaseStartsBeforeLaunch } from './launchWait.ts'

/**
 * `sending`: the task travels to its agent. `reporting`: its TASK_RUNNING travels to the scheduler. A BCS process runs
 * during `grace`, until its daemon's first check after the grace period, and during `polling`, until its executor asks.
 */
type PhaseKind =
  | 'backoff'
  | 'offer'
  | 'sending'
  | 'pulling'
  | 'fetching'
  | 'starting'
  | 'grace'
  | 'polling'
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
  /** Id of the task whose pull or fetch the launch waits for: this task, or in a pod that of the slowest container. */
  readonly awaited: string
  /** The task's states in the master so far; the last one is the present one. */
  readonly states: readonly string[]
  /** The Mesos reason for the present state, if any. */
  readonly reason: string | null
  /** Consecutive, without gaps. */
  readonly phases: readonly Phase[]
  /** `done`: its scheduler knows that it runs and has passed its checks. `failed`: it ended before that. */
  readonly progress: 'underWay' | 'done' | 'failed'
}

/** A state of the task, such as `TASK_RUNNING`, at the time when one component learned of it. */
type StateSighting = ReturnType<typeof stateSightingsOf>[number]

export type PhaseStart = readonly [kind: PhaseKind, atMs: number]

export function launchOfTask(moment: TraceMoment, framework: string, id: string): Launch | null {
  const task = taskAt(historyOf(moment), framework, id, moment.ordinal)
  return task ? launchOf(moment, task) : null
}

function launchOf(moment: TraceMoment, task: Task): Launch | null {
  const masterView = masterViewOfTask(moment, task)
  if (!masterView) return null
  const { agent, reason } = masterView
  const [id, owner] = [task.id, workloadOwner(task.workload)]
  const sightings = stateSightingsOf(moment, task)
  const awaited = awaitedTask(moment, agent, { id, owner })
  const summary = { id, owner, awaited, agent, states: statesSeenByMaster(sightings), reason }
  // A task that ran before the scenario began has no launch.
  if (sightings[0]?.state !== 'TASK_STAGING') return { ...summary, phases: [], progress: 'done' }

  const starts = phaseStarts(moment, task, agent, sightings)
  const runningInScheduler = sightings.find(({ state, seenBy }) => state === 'TASK_RUNNING' && seenBy === 'scheduler')
  if (!runningInScheduler) {
    const endMs = min([sightings.find(({ state }) => isTerminal(state))?.at, powerLossMs(moment, task)], (ms) => ms)
    const progress = endMs === undefined ? 'underWay' : 'failed'
    return { ...summary, phases: phasesUntil(starts, endMs ?? moment.at), progress }
  }
  const checks = healthCheckPhases(moment, owner, id, runningInScheduler.ordinal) // Only for a task with checks.
  const phases = phasesUntil([...starts, ...(checks?.starts ?? [])], checks?.endMs ?? runningInScheduler.at)
  return { ...summary, phases, progress: checks?.progress ?? 'done' }
}

/** A launch dies with its host, although no status says so. */
function powerLossMs(moment: TraceMoment, { agent, acceptOrdinal }: Task): number | undefined {
  const steps = stepsUntil(historyOf(moment).component(agent)?.steps ?? [], moment.ordinal)
  return steps.find(
    ({ down, ordinal }, k) => down === 'powerOff' && ordinal > acceptOrdinal && steps[k - 1]?.down !== down,
  )?.atMs
}

/** The starts of all phases before the task's checks. */
function phaseStarts(
  moment: TraceMoment,
  task: Task,
  agent: string,
  sightings: readonly StateSighting[],
): PhaseStart[] {
  const [staging] = sightings
  if (!staging) return []
  const starts = phaseStartsBeforeLaunch(moment, task, staging)
  const onAgent = phaseStartsOnAgent(moment, task, agent, staging.ordinal)
  starts.push(['sending', staging.at], ...onAgent)
  // If the agent's state machines show no phase, all the time after the task's arrival there counts as starting.
  const arrived = sightings.find(({ seenBy }) => seenBy === 'agent')
  if (arrived && onAgent.length === 0) starts.push(['starting', arrived.at])
  if (task.workload.kind === 'process') starts.push(...processPhaseStarts(moment, task))
  const running = sightings.find(({ state }) => state === 'TASK_RUNNING')
  if (running) starts.push(['reporting', running.at])
  return starts
}

/** BCS' daemon has a process as `starting` from the end of its start script until a check after the grace period. */
function processPhaseStarts(moment: TraceMoment, { id, agent }: Task): PhaseStart[] {
  const newestFirst = stateIndex(moment.trace).history(
    `daemon:${agent}/process:${id}`,
    moment.ordinal,
    MAX_CHANGES_READ,
  )
  const startOf = (kind: PhaseKind, daemonState: string): PhaseStart[] => {
    const first = newestFirst.findLast(({ state }) => state === daemonState)
    return first ? [[kind, moment.trace.at[first.ordinal] as number]] : []
  }
  return [...startOf('grace', 'starting'), ...startOf('polling', 'running')]
}

function stateSightingsOf({ trace, ordinal }: TraceMoment, { records: ordinals }: Task) {
  return ordinals
    .filter((i) => i <= ordinal)
    .map((i) => ({ ordinal: i, at: trace.at[i] as number, state: trace.nameAt(i), seenBy: trace.seenBy(i) }))
}

/** The downloads that the launch waited for, and the starts of its executor and container. */
function phaseStartsOnAgent(moment: TraceMoment, task: Task, agent: string, launchOrdinal: number): PhaseStart[] {
  const history = historyOf(moment)
  const taskRef = { id: task.id, owner: workloadOwner(task.workload) }
  const awaitedId = awaitedTask(moment, agent, taskRef)
  const downloads = history
    .downloadWaitsOf(task.launch.tasks.find(({ id }) => id === awaitedId) ?? task)
    .map(({ download, start }) => ({ kind: DOWNLOAD_PHASES[download.kind], ordinal: start.ordinal }))
  const starts = launchStateMachineIds(moment, agent, taskRef)
    .flatMap((id) => stateIndex(moment.trace).history(id, moment.ordinal, MAX_CHANGES_READ))
    .filter(({ state }) => state.split('.').at(-1) === 'starting')
    .map(({ ordinal }) => ({ kind: 'starting' as const, ordinal }))
  return [...downloads, ...starts]
    .filter(({ ordinal }) => launchOrdinal < ordinal && ordinal <= moment.ordinal)
    .sort((a, b) => a.ordinal - b.ordinal)
    .map(({ kind, ordinal }) => [kind, moment.trace.at[ordinal] as number])
}

function statesSeenByMaster(sightings: readonly StateSighting[]): readonly string[] {
  const seen = sightings.filter(({ seenBy }) => seenBy === 'master').map(({ state }) => state)
  const states = seen.filter((state, index) => state !== seen[index - 1])
  // An update carries the task's latest state, so the master may never store a short TASK_STARTING. We insert it
  // after TASK_STAGING, so that the user sees every state that the task went through.
  const missedStarting = sightings.some(({ state }) => state === 'TASK_STARTING') && !states.includes('TASK_STARTING')
  return missedStarting && states.length > 1 ? states.toSpliced(1, 0, 'TASK_STARTING') : states
}

function phasesUntil(starts: readonly PhaseStart[], endMs: number): readonly Phase[] {
  const begun = starts.filter(([, atMs]) => atMs <= endMs).map(([kind, fromMs]) => ({ kind, fromMs }))
  return begun.map((phase, index) => ({ ...phase, toMs: begun[index + 1]?.fromMs ?? endMs }))
}
