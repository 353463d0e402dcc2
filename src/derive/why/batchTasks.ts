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

/** Tasks that are due and have not ended; with `job`, only those of that job. `missing` ones are not launched yet. */
export function summarizeBatchTasks(moment: TraceMoment, spec: BatchSpec, job?: string) {
  const taskInMaster = masterTaskLookup(moment, spec.id)
  const jobs = dueTasks(moment, spec).filter(({ id }) => job === undefined || id === job)
  const due = jobs.map((task) => ({ task, launched: taskIdsOf(task).flatMap((id) => taskInMaster(id) ?? []) }))
  const missing = due
    .map(({ task, launched }) => ({ task, count: (task.count ?? 1) - launched.length }))
    .filter(({ count }) => count > 0)
  const otherIds = job === undefined ? preexistingTaskIds(moment, spec, jobs) : []
  const known = [...due.flatMap(({ launched }) => launched), ...otherIds.flatMap((id) => taskInMaster(id) ?? [])]
  const placed = known.filter(({ state }) => !isTerminal(state)).map(placedTask)
  const running = placed.filter(({ stage }) => stage === 'running')
  const reachable = running.filter(({ agent }) => unreachableSince(moment, agent) === null)
  const dead = reachable.filter((task) => isDeadUnnoticed(moment, spec.id, task))
  const serving = reachable.length - dead.length
  const wanted = placed.length + missing.reduce((sum, { count }) => sum + count, 0)
  const counts = { wanted, serving, running: running.length, runningNewest: serving, runningOld: 0 }
  const isDone = missing.length === 0 && known.length > 0 && known.every(({ state }) => state === 'TASK_FINISHED')
  return { ...counts, placed, missing, endMissedByMaster: dead[0], isDone }
}

/** Tasks that belong to no job, because they ran on agents before the scenario began. */
function preexistingTaskIds(moment: TraceMoment, spec: BatchSpec, jobs: readonly TaskSpec[]): readonly string[] {
  const jobTaskIds = new Set(jobs.flatMap(taskIdsOf))
  const workloads = historyOf(moment).workloads.filter(({ framework }) => framework === spec.id)
  return workloads.flatMap(({ tasks }) => tasks.map(({ id }) => id)).filter((id) => !jobTaskIds.has(id))
}

function dueTasks({ scenario, at }: TraceMoment, spec: BatchSpec): readonly TaskSpec[] {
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
