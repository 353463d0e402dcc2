/**
 * The tasks on an agent at a moment of the run, and what the agent is doing for them. An ordinal is the index of a
 * trace record. There are three sources:
 * - The run's history has each task's `workload` (app or job) and `steps`. A step's `state`, such as `checking` or
 *   `ended`, is called its stage here, to tell it from the Mesos state.
 * - A point is a recorded snapshot: of a task in the master (such as `TASK_RUNNING`), or of an app in its scheduler.
 * - The agent has a state machine for each executor and nested container, with states such as `pulling`.
 */
import { type AppTask, type TaskPoint, taskSeries } from '#model/trace/series.ts'
import { isRollback } from '#facts/history/changes.ts'
import { awaitedDownload } from '#facts/history/downloads.ts'
import { historyOf } from '#facts/history/history.ts'
import { reallyServes } from '#facts/history/service.ts'
import { workloadOwner, stepAt, taskAt } from '#facts/history/steps.ts'
import type { Task, Discrepancy } from '#facts/history/types.ts'
import type { Owner } from '#facts/trace/owners.ts'
import { registrationAt } from '#facts/why/registrations.ts'
import { taskPoint } from '#facts/trace/seriesIndex.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { AgentView } from './agents.ts'
import { type Amounts, parseAmounts } from './amounts.ts'
import { slowestContainer } from '#facts/why/nested.ts'
import { appPointOf } from './apps.ts'
import { hasKillReachedAgent } from './kills.ts'

export interface TaskView {
  readonly id: string
  readonly owner: Owner
  /** The master's state, such as `TASK_RUNNING`. */
  readonly state: string
  readonly amounts: Amounts
  /** Id of its executor, which is unique for a framework on an agent. */
  readonly executor: string
}

type TaskRef = Pick<TaskView, 'id' | 'owner'>

/** The master's view of a task at a moment; undefined if the master has not seen the task yet. */
export function masterViewOfTask(
  { trace, ordinal }: TraceMoment,
  { id, workload, records }: Task,
): TaskPoint | undefined {
  const lastMasterRecord = records.findLast((i) => i <= ordinal && trace.seenBy(i) === 'master')
  if (lastMasterRecord === undefined) return undefined
  // A framework that has registered anew has several entries in the master, each with its own series of
  // points. We need the entry that was current at that record.
  const key = registrationAt(trace, 'framework', workload.framework, lastMasterRecord)?.key ?? workload.framework
  const series = trace.series.get(taskSeries(key, id))
  return series && taskPoint(trace, series, trace.pointIndexAt(series, lastMasterRecord))
}

function schedulerViewOfTask(moment: TraceMoment, { id, owner }: TaskRef): AppTask | undefined {
  return appPointOf(moment, owner)?.tasks.find((task) => task.id === id)
}

/** In order of launch. Includes tasks that the master has lost, as long as their processes run. */
export function tasksOn(moment: TraceMoment, { id: agent, status: agentStatus }: AgentView): readonly TaskView[] {
  return historyOf(moment)
    .tasksOn(agent)
    .flatMap((task) => {
      const { state: stage, discrepancy } = stepAt(task.steps, moment.ordinal) ?? {}
      const isLive = stage !== undefined && stage !== 'ended' && stage !== 'unreachable'
      const isLostButRunning = agentStatus !== 'active' && discrepancy === 'stillRunning'
      if (!isLive && !isLostButRunning) return []
      const taskInMaster = masterViewOfTask(moment, task)
      if (!taskInMaster) return []
      const owner = workloadOwner(task.workload)
      return {
        id: task.id,
        owner,
        state: taskInMaster.state,
        amounts: parseAmounts(taskInMaster.resources),
        executor: task.executor,
      }
    })
}

export interface TaskMarks {
  /**
   * Null unless its app still has instances of an older version, as during an upgrade. After a rollback it is the
   * version's number, because "old" would pass for the version that is restored.
   */
  readonly version: 'old' | 'new' | number | null
  /** Null without checks. */
  readonly health: 'healthy' | 'unhealthy' | 'unchecked' | 'notReady' | null
  /** Whether it has passed its checks and its process really runs. */
  readonly isServing: boolean
  /** `killPending`: the master has a kill that has not reached the agent. Null if nobody is stopping the task. */
  readonly stop: 'stopping' | 'killPending' | null
  /** How the task's actual state differs from the master's view; null if they agree. */
  readonly discrepancy: Discrepancy | null
}

export function versionOf({ workload, version }: Task, ordinal: number): TaskMarks['version'] {
  const newest = stepAt(workload.versions, ordinal)
  const isOld = version < (newest?.number ?? 1)
  if (!isOld && !stepAt(workload.counts, ordinal)?.old) return null
  if (isRollback(newest)) return version
  return isOld ? 'old' : 'new'
}

/** Only the scheduler knows whether a task has checks, and which of them it still `lacks`. */
function healthOf(moment: TraceMoment, task: TaskRef, stage: string | undefined): TaskMarks['health'] {
  const { lacks, healthy } = schedulerViewOfTask(moment, task) ?? {}
  if (stage === 'checking') return lacks === 'readiness' ? 'notReady' : 'unchecked'
  if (stage === 'running') return healthy ? 'healthy' : null
  return stage === 'unhealthy' ? 'unhealthy' : null
}

function stopOf(moment: TraceMoment, task: Task): TaskMarks['stop'] {
  const isUnderWay = hasKillReachedAgent(moment, task) || masterViewOfTask(moment, task)?.state === 'TASK_KILLING'
  return isUnderWay ? 'stopping' : 'killPending'
}

/** What the cluster panel marks on a task, besides the master's state. */
export function taskMarksAt(moment: TraceMoment, { id, owner }: TaskRef): TaskMarks {
  const task = taskAt(historyOf(moment), owner.framework, id, moment.ordinal)
  const step = task && stepAt(task.steps, moment.ordinal)
  const stage = step?.state
  const isLostButServing = task && step?.discrepancy === 'stillRunning' && reallyServes(task, moment.ordinal)
  return {
    version: task ? versionOf(task, moment.ordinal) : null,
    health: healthOf(moment, { id, owner }, stage),
    isServing: isLostButServing || (stage === 'running' && step?.discrepancy !== 'dead'),
    stop: task && stage === 'stopping' ? stopOf(moment, task) : null,
    discrepancy: step?.discrepancy ?? null,
  }
}

export const executorStateMachineId = (agent: string, executor: string): string => `${agent}/executor:${executor}`

function executorIdOf(moment: TraceMoment, { id, owner }: TaskRef): string {
  return taskAt(historyOf(moment), owner.framework, id, moment.ordinal)?.executor ?? id
}

/** Ids of the state machines of a task's launch: its executor's and, in a task group, the slowest container's. */
export function launchStateMachineIds(moment: TraceMoment, agent: string, task: TaskRef): string[] {
  const executor = executorIdOf(moment, task)
  const nested = slowestContainer(moment, agent, executor, task.id)
  return [executorStateMachineId(agent, executor), ...(nested ? [nested.machine] : [])]
}

/** The task whose download holds up this one's launch: itself, or another container of its pod. */
export function awaitedTask(moment: TraceMoment, agent: string, task: TaskRef): string {
  return slowestContainer(moment, agent, executorIdOf(moment, task), task.id)?.task ?? task.id
}

export const DOWNLOAD_PHASES = { pull: 'pulling', fetch: 'fetching' } as const

/** The first image or file that an agent is downloading for one of these tasks. */
export function downloadOn(moment: TraceMoment, tasks: readonly TaskView[]) {
  const history = historyOf(moment)
  for (const { id, owner, state } of tasks) {
    if (state !== 'TASK_STAGING' && state !== 'TASK_STARTING') continue
    const task = taskAt(history, owner.framework, id, moment.ordinal)
    const download = task && awaitedDownload(history, task, moment.ordinal)
    if (download) return { kind: DOWNLOAD_PHASES[download.kind], owner, sinceMs: download.start.atMs }
  }
  return null
}
