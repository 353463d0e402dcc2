/** The tasks on an agent at a moment, and what the agent is doing for them. */
import { parsePodTaskId, podExecutorId } from '#model/marathon/ids.ts'
import { type TaskPoint, taskSeries } from '#model/trace/series.ts'
import { historyOf } from '../history/history.ts'
import { workloadOwner, stepAt, taskAt } from '../history/steps.ts'
import type { Task, Discrepancy } from '../history/types.ts'
import type { Owner } from '../trace/owners.ts'
import { registrationAt } from '../why/registrations.ts'
import { taskPoint } from '../trace/seriesIndex.ts'
import { stateIndex } from '../trace/stateIndex.ts'
import { machineStateAt } from '../why/connections.ts'
import type { TraceMoment } from '../trace/moment.ts'
import type { AgentView } from './agents.ts'
import { type Amounts, parseAmounts } from './amounts.ts'
import { type NestedDownload, slowestContainer } from '../why/nested.ts'
import { appPointOf } from './apps.ts'

export interface TaskView {
  readonly id: string
  readonly owner: Owner
  /** The master's state, such as `TASK_RUNNING`. */
  readonly state: string
  readonly amounts: Amounts
}

/** The master's view of a task at a moment; undefined if the master has not seen the task yet. */
export function masterViewOfTask(
  { trace, ordinal }: TraceMoment,
  { id, workload, records }: Task,
): TaskPoint | undefined {
  const last = records.findLast((i) => i <= ordinal && trace.seenBy(i) === 'master')
  if (last === undefined) return undefined
  const key = registrationAt(trace, 'framework', workload.framework, last)?.key ?? workload.framework
  const series = trace.series.get(taskSeries(key, id))
  return series && taskPoint(trace, series, trace.pointAt(series, last))
}

/** In order of launch. Includes tasks that the master has lost, as long as their processes run. */
export function tasksOn(moment: TraceMoment, { id: agent, status }: AgentView): readonly TaskView[] {
  return historyOf(moment)
    .tasksOn(agent)
    .flatMap((task) => {
      const { state = 'ended', discrepancy } = stepAt(task.steps, moment.ordinal) ?? {}
      const isLive = state !== 'ended' && state !== 'unreachable'
      const isLostButRunning = status !== 'active' && discrepancy === 'stillRunning'
      const seen = (isLive || isLostButRunning) && masterViewOfTask(moment, task)
      return seen
        ? { id: task.id, owner: workloadOwner(task.workload), state: seen.state, amounts: parseAmounts(seen.resources) }
        : []
    })
}

export interface TaskMarks {
  /** Only while its app has instances of an older version. */
  readonly version: 'old' | 'new' | null
  /** Null without checks. */
  readonly health: 'healthy' | 'unhealthy' | 'unchecked' | 'notReady' | null
  /** Whether it counts as serving, in whichever version, and its process runs. */
  readonly isServing: boolean
  /** Whether its scheduler or its agent is stopping it. */
  readonly isStopping: boolean
  /** How the task's actual state differs from the master's view; null if they agree. */
  readonly discrepancy: Discrepancy | null
}

function versionOf({ workload, version }: Task, ordinal: number): TaskMarks['version'] {
  const newest = stepAt(workload.versions, ordinal)?.number ?? 1
  if (version < newest) return 'old'
  return (stepAt(workload.counts, ordinal)?.old ?? 0) > 0 ? 'new' : null
}

/** What is known about a task beyond the master's state. */
export function taskMarksAt(moment: TraceMoment, { id, owner }: Pick<TaskView, 'id' | 'owner'>): TaskMarks {
  const task = taskAt(historyOf(moment), owner.framework, id, moment.ordinal)
  const step = task && stepAt(task.steps, moment.ordinal)
  // Only the scheduler knows which check is open, and whether there is one.
  const { lacks, healthy } = appPointOf(moment, owner)?.tasks.find((one) => one.id === id) ?? {}
  const healthByState = {
    unhealthy: 'unhealthy',
    checking: lacks === 'readiness' ? 'notReady' : 'unchecked',
    running: healthy ? 'healthy' : null,
  } as const
  const state = step?.state
  return {
    version: task ? versionOf(task, moment.ordinal) : null,
    health: state === 'unhealthy' || state === 'checking' || state === 'running' ? healthByState[state] : null,
    isServing: state === 'running' && step?.discrepancy !== 'dead',
    isStopping: state === 'stopping',
    discrepancy: step?.discrepancy ?? null,
  }
}

/** Id of the agent's state machine for the executor of a task. The tasks of a pod share their instance's. */
function executorMachine(moment: TraceMoment, agent: string, task: Pick<TaskView, 'id' | 'owner'>): string {
  const own = `${agent}/executor:${task.id}`
  if (stateIndex(moment.trace).at(own, moment.ordinal)) return own
  const ofPod = parsePodTaskId(task.id)
  if (ofPod) return `${agent}/executor:${podExecutorId(ofPod.instance)}`
  const instance = appPointOf(moment, task.owner)?.tasks.find(({ id }) => id === task.id)?.instance ?? task.id
  // Drop the app from `APP.instance-UUID`.
  return `${agent}/executor:${instance.replace(/^.+\.(?=instance-)/, '')}`
}

function slowestOf(moment: TraceMoment, agent: string, task: Pick<TaskView, 'id' | 'owner'>): NestedDownload | null {
  const executor = executorMachine(moment, agent, task).slice(`${agent}/executor:`.length)
  return slowestContainer(moment, agent, executor, task.id)
}

/** Ids of the state machines of a task's launch: its executor's and, in a task group, the slowest container's. */
export function launchMachines(moment: TraceMoment, agent: string, task: Pick<TaskView, 'id' | 'owner'>): string[] {
  const executor = executorMachine(moment, agent, task)
  const nested = slowestOf(moment, agent, task)
  return nested ? [executor, nested.machine] : [executor]
}

/** The task whose download holds up this one's launch: itself, or another container of its pod. */
export function awaitedTask(moment: TraceMoment, agent: string, task: Pick<TaskView, 'id' | 'owner'>): string {
  return slowestOf(moment, agent, task)?.task ?? task.id
}

export interface Download {
  readonly kind: 'pulling' | 'fetching'
  readonly owner: Owner
  readonly sinceMs: number
}

/** The first image or file that the agent is downloading for one of its tasks. */
export function downloadOn(moment: TraceMoment, agent: string, tasks: readonly TaskView[]): Download | null {
  for (const task of tasks) {
    if (task.state !== 'TASK_STAGING' && task.state !== 'TASK_STARTING') continue
    for (const machine of launchMachines(moment, agent, task)) {
      const { state, since } = machineStateAt(moment, machine)
      const kind = (['pulling', 'fetching'] as const).find((one) => state?.endsWith(one))
      if (kind) return { kind, owner: task.owner, sinceMs: since }
    }
  }
  return null
}
