/**
 * Counts the instances of an app, or the tasks of a batch framework, that really serve (run, healthy and ready). It
 * starts from what the scheduler recorded (`point`), and subtracts the instances that have died or been cut off
 * unnoticed.
 */
import { submittedTasks } from '#model/scenario/action.ts'
import type { BatchSpec, TaskSpec } from '#model/scenario/types.ts'
import { isTerminal } from '#model/taskState.ts'
import { type AppPoint, type AppTask, taskSeries, type TaskPoint } from '#model/trace/series.ts'
import { historyOf } from '../history/history.ts'
import { IN_FLIGHT_MS, stepAt, stepsUntil, taskAt } from '../history/steps.ts'
import type { TaskStep } from '../history/types.ts'
import { type AppSnapshot, taskPoint } from '../trace/seriesIndex.ts'
import { registrationStartOrdinal, registrationAt } from './registrations.ts'
import { isSchedulerGone, schedulerConnectionCause, unreachableSince } from './connections.ts'
import type { TraceMoment } from '../trace/moment.ts'

/** An instance that has an agent. */
export interface PlacedInstance extends Pick<AppTask, 'hold' | 'holdUntilMs'> {
  readonly task: string
  /** Id of the instance that the task belongs to; the executor of a task group has the same id. */
  readonly instance?: string
  readonly agent: string
  /** `stopping`: BCS stops its process, and keeps the state until a restarted one is up. */
  readonly stage: 'launching' | 'running' | 'stopping' | 'lost'
  readonly lacks?: 'health' | 'readiness'
  /** Set if a health check failed; absent if it passed or has no result. */
  readonly failedHealthCheck?: true
  /** Set if the scheduler knows that the task is ending. */
  readonly isKilled?: true
  /** Whether the instance does not count towards the wanted number. */
  readonly leaves: boolean
}

export interface InstanceSummary {
  readonly wanted: number
  /** Number of instances that are running, healthy and ready on reachable agents. */
  readonly serving: number
  /**
   * Number of running instances as the scheduler counts them, including older versions and those on unreachable
   * agents.
   */
  readonly running: number
  /** Number of running instances of the newest version on reachable agents. */
  readonly current: number
  /** Number of running instances that have an older version or are no longer wanted. */
  readonly old: number
  readonly placed: readonly PlacedInstance[]
  /** Whether all wanted instances serve, but the deployment hangs because another one does not stop. */
  readonly isStuck?: boolean
  /** Whether all tasks of a batch framework have finished successfully. */
  readonly isDone?: boolean
  /** An instance that the scheduler counts as serving, because the news of its end did not reach the scheduler. */
  readonly missedEnd?: PlacedInstance
  /** The same, where the master has missed the news too. */
  readonly unnoticedEnd?: PlacedInstance
}

/** A deployment that has waited this long for nothing but a stop counts as a wait. */
export const STUCK_MS = 10_000

const LAUNCHING: ReadonlySet<string> = new Set(['Provisioned', 'Staging', 'Starting', 'staging', 'starting'])
const LOST: ReadonlySet<string> = new Set(['Unreachable', 'UnreachableInactive', 'lost'])
const RUNNING: ReadonlySet<string> = new Set(['Running', 'running'])

function stageOf({ condition }: AppTask): PlacedInstance['stage'] | null {
  if (LAUNCHING.has(condition)) return 'launching'
  if (condition === 'killing') return 'stopping'
  if (LOST.has(condition)) return 'lost'
  return RUNNING.has(condition) || condition === 'Killing' ? 'running' : null
}

/** A BCS taskgroup is listed with each of its tasks; one that does not run stands for the group. */
function placedOf({ tasks }: AppPoint): readonly PlacedInstance[] {
  const placed = new Map<string, PlacedInstance>()
  for (const task of tasks) {
    const { id, instance, agent, condition, healthy, ...rest } = task
    const stage = stageOf(task)
    if (stage === null || agent === null || (stage === 'running' && placed.has(instance))) continue
    placed.set(instance, {
      ...rest,
      task: id,
      instance,
      agent,
      stage,
      leaves: task.leaves === true,
      ...(healthy === false && { failedHealthCheck: true }),
      ...(condition === 'Killing' && { isKilled: true }),
    })
  }
  return [...placed.values()]
}

/** Returns the master's view of a task, or null if it has none. */
type TaskLookup = (task: string) => TaskPoint | null

/** The master's view of a framework's tasks. Tasks of an earlier registration may have the same ids and are ignored. */
export function masterTaskLookup({ trace, ordinal }: TraceMoment, framework: string): TaskLookup {
  const registration = registrationAt(trace, 'framework', framework, ordinal)
  if (!registration) return () => null
  const begin = registrationStartOrdinal(trace, registration)
  return (task) => {
    const series = trace.series.get(taskSeries(registration.key, task))
    const k = series ? trace.pointAt(series, ordinal) : -1
    return series && k >= 0 && (series.ordinals[k] as number) >= begin ? taskPoint(trace, series, k) : null
  }
}

export function stepOfTask(moment: TraceMoment, framework: string, task: string): TaskStep | undefined {
  return stepAt(taskAt(historyOf(moment), framework, task, moment.ordinal)?.steps ?? [], moment.ordinal)
}

/** Returns the task whose end ends the instance. In a pod that is a container that has not finished, if there is one. */
function decidingTask(moment: TraceMoment, framework: string, task: string): string {
  const own = historyOf(moment).task(task, framework)
  if (own?.workload.kind !== 'pod') return task
  const unfinished = historyOf(moment)
    .launchedBy(own.accepted)
    .find(({ instance, steps }) => {
      const step = stepAt(steps, moment.ordinal)
      return instance === own.instance && !(step?.state === 'ended' && step.end.cause === 'finished')
    })
  return unfinished?.id ?? task
}

/** Whether the processes of an instance have ended, and the master does not know. One container of a pod may finish. */
function isDeadUnnoticed(moment: TraceMoment, framework: string, { task }: PlacedInstance): boolean {
  const own = historyOf(moment).task(decidingTask(moment, framework, task), framework)
  const [last, before] = stepsUntil(own?.steps ?? [], moment.ordinal).toReversed()
  // The master has just heard of the end, and its update is on the way to the scheduler.
  if (last?.state === 'ended') return before?.discrepancy === 'dead'
  if (!own || last?.discrepancy !== 'dead') return false
  const tasks =
    own.workload.kind === 'pod' ? own.workload.tasks.filter(({ instance }) => instance === own.instance) : []
  const steps = tasks.flatMap((one) => stepAt(one.steps, moment.ordinal) ?? [])
  return steps.every(({ state, discrepancy }) => state === 'ended' || discrepancy === 'dead')
}

/** A teardown sends no updates, and a restarted master accepts the removed framework again, without its tasks. */
function isTornDown(moment: TraceMoment, framework: string, placed: PlacedInstance): boolean {
  const step = isServing(placed) ? stepOfTask(moment, framework, placed.task) : undefined
  return step?.state === 'ended' && step.end.cause === 'teardown'
}

function isServing({ stage, leaves, lacks }: PlacedInstance): boolean {
  return stage === 'running' && !leaves && lacks === undefined
}

/** Whether the scheduler has missed an end that the master knows: it was disconnected then, or the update is overdue. */
function hasMissedEnd(moment: TraceMoment, framework: string, task: string): boolean {
  const step = stepOfTask(moment, framework, task)
  if (step?.state !== 'ended') return false
  const then = { ...moment, ordinal: step.ordinal, at: step.atMs }
  return moment.at - step.atMs > IN_FLIGHT_MS || schedulerConnectionCause(then, framework) !== null
}

/**
 * Instances of an app. Only those in the timeline, the first hundred, are compared with the master's view. A
 * scheduler that is connected to its master learns about ended tasks by itself; after a repair of its link, only
 * when the agent repeats the update, which can take minutes.
 */
export function summarizeInstances(moment: TraceMoment, { framework, point }: AppSnapshot): InstanceSummary {
  const all = placedOf(point)
  // Tasks that ended while their scheduler was disconnected count as ended.
  const isSchedulerCutOff = schedulerConnectionCause(moment, framework) !== null
  const taskInMaster = masterTaskLookup(moment, framework)
  const schedulerMissedEnd = (one: PlacedInstance): boolean =>
    isSchedulerCutOff || (isServing(one) && hasMissedEnd(moment, framework, decidingTask(moment, framework, one.task)))
  const missedEnds = all.filter((one) => {
    const known = taskInMaster(decidingTask(moment, framework, one.task))
    return known ? isTerminal(known.state) && schedulerMissedEnd(one) : isTornDown(moment, framework, one)
  })
  const ended = new Set(missedEnds.map(({ task }) => task))
  const agents = [...new Set(all.map(({ agent }) => agent))]
  const cutOff = new Set(agents.filter((agent) => unreachableSince(moment, agent) !== null))
  const dead = all.filter((one) => isServing(one) && !cutOff.has(one.agent) && isDeadUnnoticed(moment, framework, one))
  const isOutOfService = (one: PlacedInstance): boolean =>
    ended.has(one.task) || cutOff.has(one.agent) || dead.includes(one)
  const overcounted = all.filter((one) => isServing(one) && isOutOfService(one)).length
  const runs = all.filter(({ stage, isKilled }) => stage === 'running' && !isKilled)
  const running = Math.max(0, point.running - runs.filter(({ task }) => ended.has(task)).length)
  const alive = runs.filter(({ task }) => !ended.has(task))
  const old = alive.filter(({ leaves }) => leaves).length
  const unreached = alive.filter((one) => !one.leaves && (cutOff.has(one.agent) || dead.includes(one))).length
  return {
    wanted: point.wanted,
    serving: Math.max(0, (point.serving ?? point.running) - overcounted),
    running,
    current: Math.max(0, running - old - unreached),
    old,
    isStuck: moment.at >= (point.stopSinceMs ?? Infinity) + STUCK_MS,
    // A connected scheduler places further instances by what it believes.
    placed: isSchedulerCutOff ? all.filter(({ task }) => !ended.has(task)) : all,
    ...(!isSchedulerCutOff && missedEnds[0] && { missedEnd: missedEnds[0] }),
    ...(dead[0] && { unnoticedEnd: dead[0] }),
  }
}

/** Whether too few instances serve, a deployment hangs, or the scheduler is gone. A framework that is done may leave. */
export function isWaiting(moment: TraceMoment, framework: string, instances: InstanceSummary): boolean {
  const { serving, wanted, isDone = false, isStuck = false } = instances
  return serving < wanted || isStuck || (!isDone && isSchedulerGone(moment, framework))
}

function dueTasks({ scenario, at }: TraceMoment, spec: BatchSpec): readonly TaskSpec[] {
  const later = scenario.actions.flatMap((action) =>
    action.do === 'submitTasks' && action.framework === spec.id && action.atMs <= at ? submittedTasks(action) : [],
  )
  return [...spec.tasks, ...later].filter(({ atMs }) => atMs <= at)
}

function idsOf({ id, count }: TaskSpec): readonly string[] {
  return count === null ? [id] : Array.from({ length: count }, (_, n) => `${id}-${n}`)
}

function placedTask({ task, agent, state }: TaskPoint): PlacedInstance {
  const isLost = state === 'TASK_UNREACHABLE' || state === 'TASK_UNKNOWN'
  const isRunning = state === 'TASK_RUNNING' || state === 'TASK_KILLING'
  return { task, agent, leaves: false, stage: isLost ? 'lost' : isRunning ? 'running' : 'launching' }
}

export interface BatchTaskSummary extends InstanceSummary {
  /** Tasks that are not launched, by kind. */
  readonly missing: readonly { readonly task: TaskSpec; readonly count: number }[]
}

/** Tasks of a batch framework that are due and have not ended; with `job`, only those with this id. */
export function summarizeBatchTasks(moment: TraceMoment, spec: BatchSpec, job?: string): BatchTaskSummary {
  const taskInMaster = masterTaskLookup(moment, spec.id)
  const due = dueTasks(moment, spec)
    .filter(({ id }) => id === (job ?? id))
    .map((task) => ({ task, points: idsOf(task).map(taskInMaster) }))
  const missing = due.flatMap(({ task, points }) => {
    const count = points.filter((point) => point === null).length
    return count === 0 ? [] : [{ task, count }]
  })
  // The history also has the tasks that ran on agents before the scenario began.
  const launched = job === undefined ? historyOf(moment).workloads.filter(({ framework }) => framework === spec.id) : []
  const dueIds = new Set(launched.length === 0 ? [] : due.flatMap(({ task }) => idsOf(task)))
  const before = launched.flatMap(({ tasks }) =>
    tasks.flatMap(({ id }) => (dueIds.has(id) ? [] : (taskInMaster(id) ?? []))),
  )
  const known = [...due.flatMap(({ points }) => points), ...before]
  const placed = known.flatMap((point) => (point && !isTerminal(point.state) ? [placedTask(point)] : []))
  const running = placed.filter(({ stage }) => stage === 'running')
  const waiting = missing.reduce((sum, { count }) => sum + count, 0)
  const reached = running.filter(({ agent }) => unreachableSince(moment, agent) === null)
  const dead = reached.filter((one) => isDeadUnnoticed(moment, spec.id, one))
  const serving = reached.length - dead.length
  return {
    wanted: waiting + placed.length,
    serving,
    running: running.length,
    current: serving,
    old: 0,
    placed,
    missing,
    ...(dead[0] && { unnoticedEnd: dead[0] }),
    isDone: known.length > 0 && known.every((point) => point?.state === 'TASK_FINISHED'),
  }
}
