/** Counts the tasks of a batch framework: those that the scenario asks for, against those that the master knows. */
import { getOrAdd } from '#base/collections.ts'
import { taskIdOf } from '#model/jobTasks.ts'
import { submittedTasks } from '#model/scenario/action.ts'
import { arrivedJobs } from '#model/scenario/arrivals.ts'
import type { BatchSpec, TaskSpec } from '#model/scenario/types.ts'
import { isTerminal } from '#model/taskState.ts'
import { RECORD } from '#model/trace/records.ts'
import { historyOf } from '../history/history.ts'
import { taskAt } from '../history/steps.ts'
import type { Task } from '../history/types.ts'
import { unreachableSince } from './connections.ts'
import { restartsWithoutData } from './forgetting.ts'
import type { TraceMoment } from '../trace/moment.ts'
import type { PlacedInstance } from './instances.ts'
import { launchedTask } from './launchHops.ts'
import { type Launch, launchedTasks, type Lookup } from './launchedTasks.ts'
import { masterTaskLookup, isDeadUnnoticed } from './taskReality.ts'

/** A job is one `TaskSpec`. If 1 of its 5 tasks has ended and 2 are `placed`, 2 are `missing` and 4 are `wanted`. */
export function summarizeBatchTasks(moment: TraceMoment, spec: BatchSpec, jobIds?: readonly string[]) {
  const taskInMaster = launchLookup(moment, spec.id)
  const jobs = arrivedJobs(knownJobs(moment, spec), moment.at)
  const { byJob, others } = launchedTasks(moment, spec.id, jobs, taskInMaster)
  const launchedByJob = byJob.filter(({ job }) => !jobIds || jobIds.includes(job.id))
  const launched = ([] as Launch[]).concat(...launchedByJob.map(({ tasks }) => tasks), jobIds ? [] : others)
  const hasLaunched = launched.length > 0 || launchedByJob.some(({ skipped }) => skipped > 0)

  const missing = launchedByJob
    .map(({ job, skipped, tasks }) => ({ task: job, count: (job.count ?? 1) - skipped - tasks.length }))
    .filter(({ count }) => count > 0)
  const placed = launched.filter(({ state }) => !isTerminal(state)).map(placedTask)
  const wanted = placed.length + missing.reduce((sum, { count }) => sum + count, 0)
  const isDone = wanted === 0 && hasLaunched && launched.every(({ state }) => state === 'TASK_FINISHED')
  const lostAcceptOn = lostAcceptOf(moment, spec, missing, taskInMaster)
  const { running, serving, dead } = countRunning(moment, spec, placed)
  // A job is never upgraded, so all its tasks have the newest version.
  const instances = {
    wanted,
    placed,
    isDone,
    serving,
    running,
    runningNewest: serving,
    runningOld: 0,
    endsMissedByMaster: dead,
  }
  return { instances, missing, lostAcceptOn }
}

/** The master's view of the tasks, with those that it has rejected: it keeps no entry for them, but they have ended. */
function launchLookup(moment: TraceMoment, framework: string): Lookup {
  const taskInMaster = masterTaskLookup(moment, framework)
  const history = historyOf(moment)
  // A scheduler that restarts without its stored data launches its tasks anew.
  const sinceOrdinal = restartsWithoutData(moment, framework).at(-1)?.ordinal ?? -1
  const rejected = (id: string): Launch | null => {
    const task = taskAt(history, framework, id, moment.ordinal)
    const first = task && task.acceptOrdinal > sinceOrdinal ? task.steps[0] : undefined
    return task && first?.state === 'ended' ? { task: id, agent: task.agent, state: first.end.status } : null
  }
  return (id) => taskInMaster(id) ?? rejected(id)
}

/** If every missing task was in an ACCEPT that the master never got: the agent of one of them. */
function lostAcceptOf(
  moment: TraceMoment,
  spec: BatchSpec,
  missing: readonly { readonly task: TaskSpec }[],
  taskInMaster: Lookup,
) {
  const { trace, ordinal } = moment
  let found: string | undefined
  for (const { task: job } of missing)
    // Tasks launch in order, so a long queue shows at its end.
    for (let n = (job.count ?? 1) - 1; n >= 0; n -= 1) {
      const id = taskIdOf(job, n)
      if (taskInMaster(id)) continue
      const { acceptOrdinal = -1, agent = '' } = launchedTask(moment, spec.id, id) ?? {}
      const outcome = trace.outcomeOrdinal[acceptOrdinal] ?? -1
      if (outcome > ordinal || trace.type[outcome] !== RECORD.lost) return undefined
      // A scheduler that restarts without its stored data launches its tasks anew.
      if (restartsWithoutData(moment, spec.id).some((restart) => restart.ordinal > acceptOrdinal)) return undefined
      found ??= agent
    }
  return found
}

/** `running` is what the master believes, and `serving` what is true. One dead task is returned as an example. */
function countRunning(moment: TraceMoment, spec: BatchSpec, placed: readonly PlacedInstance[]) {
  const running = placed.filter(({ stage }) => stage === 'running')
  const reachability = new Map<string, boolean>()
  const reachable = running.filter(({ agent }) =>
    getOrAdd(reachability, agent, () => unreachableSince(moment, agent) === null),
  )
  const dead = reachable.filter((task) => isDeadUnnoticed(moment, spec.id, task))
  return { running: running.length, serving: reachable.length - dead.length, dead }
}

/** The jobs that a framework knows of at a moment, including those that are due later. */
export function knownJobs(moment: TraceMoment, spec: BatchSpec): readonly TaskSpec[] {
  const { scenario, at } = moment
  // Submitted jobs are lost with the scheduler's stored data.
  const sinceMs = restartsWithoutData(moment, spec.id).findLast(({ action }) => !action['takeover'])?.atMs ?? 0
  const history = historyOf(moment)
  const stops = history.actions.filter(
    ({ action, ordinal, atMs }) =>
      action.do === 'stopJob' &&
      action['framework'] === spec.id &&
      !action.impossible &&
      atMs >= sinceMs &&
      ordinal <= moment.ordinal,
  )
  // A stopped job has only the tasks that it had launched.
  const afterStops = (job: TaskSpec, submittedMs: number): TaskSpec => {
    const stop = stops.find(({ action, atMs }) => action['job'] === job.id && atMs >= Math.max(submittedMs, job.atMs))
    if (!stop) return job
    const tasks = history.workload(job.id, spec.id)?.tasks ?? []
    const acceptedMs = ({ acceptOrdinal }: Task): number => moment.trace.at[acceptOrdinal] ?? -1
    const count = tasks.filter(
      (task) => acceptedMs(task) >= Math.max(sinceMs, submittedMs) && acceptedMs(task) <= stop.atMs,
    ).length
    return count < (job.count ?? 1) ? { ...job, count } : job
  }
  const later = scenario.actions.flatMap((action) =>
    action.do === 'submitTasks' && action.framework === spec.id && action.atMs >= sinceMs && action.atMs <= at
      ? submittedTasks(action).map((job) => afterStops(job, action.atMs))
      : [],
  )
  return [...spec.tasks.map((job) => afterStops(job, 0)), ...later]
}

export function taskIdsOf(job: TaskSpec): readonly string[] {
  return Array.from({ length: job.count ?? 1 }, (_, n) => taskIdOf(job, n))
}

function placedTask({ task, agent, state }: Launch): PlacedInstance {
  const isLost = state === 'TASK_UNREACHABLE' || state === 'TASK_UNKNOWN'
  const stageIfReachable = state === 'TASK_RUNNING' || state === 'TASK_KILLING' ? 'running' : 'launching'
  return { task, agent, isOutgoing: false, stage: isLost ? 'lost' : stageIfReachable }
}
