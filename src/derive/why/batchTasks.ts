/** Counts the tasks of a batch framework: those that the scenario asks for, against those that the master knows. */
import { submittedTasks } from '#model/scenario/action.ts'
import type { BatchSpec, TaskSpec } from '#model/scenario/types.ts'
import { isTerminal } from '#model/taskState.ts'
import type { TaskPoint } from '#model/trace/series.ts'
import { historyOf } from '../history/history.ts'
import { unreachableSince } from './connections.ts'
import type { TraceMoment } from '../trace/moment.ts'
import type { PlacedInstance } from './instances.ts'
import { masterTaskLookup, isDeadUnnoticed } from './taskReality.ts'

/** Tasks that are due and have not ended. A job is one `TaskSpec`, of `count` equal tasks; `onlyJobId` selects one. */
export function summarizeBatchTasks(moment: TraceMoment, spec: BatchSpec, onlyJobId?: string) {
  const taskInMaster = masterTaskLookup(moment, spec.id)
  const launchedAmong = (ids: readonly string[]) => ids.flatMap((id) => taskInMaster(id) ?? [])
  const jobs = dueJobs(moment, spec).filter(({ id }) => onlyJobId === undefined || id === onlyJobId)
  const byJob = jobs.map((job) => ({ job, launched: launchedAmong(taskIdsOf(job)) }))
  const missing = byJob
    .map(({ job, launched }) => ({ task: job, count: (job.count ?? 1) - launched.length }))
    .filter(({ count }) => count > 0)
  const preexisting = onlyJobId === undefined ? launchedAmong(preexistingTaskIds(moment, spec, jobs)) : []
  const known = [...byJob.flatMap(({ launched }) => launched), ...preexisting]
  const placed = known.filter(({ state }) => !isTerminal(state)).map(placedTask)
  const wanted = placed.length + missing.reduce((sum, { count }) => sum + count, 0)
  const isDone = missing.length === 0 && known.length > 0 && known.every(({ state }) => state === 'TASK_FINISHED')
  return { wanted, ...countRunning(moment, spec, placed), placed, missing, isDone }
}

/** `running` is what the master believes, `serving` what is true. Unlike apps, jobs have no old versions. */
function countRunning(moment: TraceMoment, spec: BatchSpec, placed: readonly PlacedInstance[]) {
  const running = placed.filter(({ stage }) => stage === 'running')
  const reachable = running.filter(({ agent }) => unreachableSince(moment, agent) === null)
  const dead = reachable.filter((task) => isDeadUnnoticed(moment, spec.id, task))
  const serving = reachable.length - dead.length
  return { serving, running: running.length, runningNewest: serving, runningOld: 0, endMissedByMaster: dead[0] }
}

/** Tasks that belong to no job, because they ran on agents before the scenario began. */
function preexistingTaskIds(moment: TraceMoment, spec: BatchSpec, jobs: readonly TaskSpec[]): readonly string[] {
  const jobTaskIds = new Set(jobs.flatMap(taskIdsOf))
  const workloads = historyOf(moment).workloads.filter(({ framework }) => framework === spec.id)
  return workloads.flatMap(({ tasks }) => tasks.map(({ id }) => id)).filter((id) => !jobTaskIds.has(id))
}

function dueJobs({ scenario, at }: TraceMoment, spec: BatchSpec): readonly TaskSpec[] {
  const later = scenario.actions.flatMap((action) =>
    action.do === 'submitTasks' && action.framework === spec.id && action.atMs <= at ? submittedTasks(action) : [],
  )
  return [...spec.tasks, ...later].filter(({ atMs }) => atMs <= at)
}

export function taskIdsOf({ id, count }: TaskSpec): readonly string[] {
  return count === null ? [id] : Array.from({ length: count }, (_, n) => `${id}-${n}`)
}

function placedTask({ task, agent, state }: TaskPoint): PlacedInstance {
  const isLost = state === 'TASK_UNREACHABLE' || state === 'TASK_UNKNOWN'
  const stageIfReachable = state === 'TASK_RUNNING' || state === 'TASK_KILLING' ? 'running' : 'launching'
  return { task, agent, isOutgoing: false, stage: isLost ? 'lost' : stageIfReachable }
}
