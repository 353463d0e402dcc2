/**
 * Counts the instances of an app, or the tasks of a batch framework, that really serve (run, healthy and ready). It
 * starts from what the scheduler recorded (an `AppPoint`), and corrects that by the run's history, which has the steps
 * of each task. If Marathon counts 3 serving instances and the agent of one has just crashed, 2 serve.
 */
import { getOrAdd } from '#base/collections.ts'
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

/** An instance that has an agent. `hold` is the scheduler's reason for not replacing it, if it is unreachable. */
export interface PlacedInstance extends Pick<AppTask, 'hold' | 'holdUntilMs'> {
  readonly task: string
  /** Id of the instance that the task belongs to; the executor of a task group has the same id. */
  readonly instance?: string
  readonly agent: string
  /** `stopping`: BCS stops its process, and keeps the state until a restarted one is up. */
  readonly stage: 'launching' | 'running' | 'stopping' | 'lost'
  /** The check that a running instance has not passed yet. */
  readonly lacks?: 'health' | 'readiness'
  /** Set if a health check failed; absent if it passed or has no result. */
  readonly failedHealthCheck?: true
  /** Set if the scheduler knows that the task is ending. */
  readonly isKilled?: true
  /** Whether the instance has an older version or is being stopped, and so does not count as a wanted one. */
  readonly isOutgoing: boolean
}

export interface InstanceSummary {
  readonly wanted: number
  /** Number of instances that are running, healthy and ready on reachable agents. */
  readonly serving: number
  /** Number of running instances of any version, including those on unreachable agents. */
  readonly running: number
  /** Number of running instances of the newest version on reachable agents. */
  readonly runningNewest: number
  /** Number of running instances that have an older version or are no longer wanted. */
  readonly runningOld: number
  readonly placed: readonly PlacedInstance[]
  /** Whether all wanted instances serve, but the deployment hangs because another one does not stop. */
  readonly isStuck?: boolean
  /** Whether all tasks of a batch framework have finished successfully. */
  readonly isDone?: boolean
  /** An instance that the scheduler counts as serving, because the news of its end did not reach the scheduler. */
  readonly endMissedByScheduler?: PlacedInstance | undefined
  /** The same, where the master has missed the news too. */
  readonly endMissedByMaster?: PlacedInstance | undefined
}

/** A deployment that has waited this long for nothing but a stop counts as a wait. */
export const STUCK_MS = 10_000

/** The stage for each condition of a task; a task in any other condition is not placed. */
const STAGES: Readonly<Record<string, PlacedInstance['stage']>> = {
  // Marathon. A task runs on during the grace period of a kill.
  Provisioned: 'launching',
  Staging: 'launching',
  Starting: 'launching',
  Running: 'running',
  Killing: 'running',
  Unreachable: 'lost',
  UnreachableInactive: 'lost',
  // BCS
  staging: 'launching',
  starting: 'launching',
  running: 'running',
  killing: 'stopping',
  lost: 'lost',
}

/** A BCS taskgroup is listed with each of its tasks; one that does not run stands for the group. */
function placedOf({ tasks }: AppPoint): readonly PlacedInstance[] {
  const placed = new Map<string, PlacedInstance>()
  for (const task of tasks) {
    const { id, instance, agent, condition, healthy, ...rest } = task
    const stage = STAGES[condition]
    if (!stage || agent === null || (stage === 'running' && placed.has(instance))) continue
    placed.set(instance, {
      ...rest,
      task: id,
      instance,
      agent,
      stage,
      isOutgoing: task.leaves === true,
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
    .launchedBy(own.acceptOrdinal)
    .find(({ instance, steps }) => {
      const step = stepAt(steps, moment.ordinal)
      return instance === own.instance && !(step?.state === 'ended' && step.end.cause === 'finished')
    })
  return unfinished?.id ?? task
}

/** Whether the processes of an instance have ended without the master's knowledge (the discrepancy 'dead'). */
function isDeadUnnoticed(moment: TraceMoment, framework: string, { task }: PlacedInstance): boolean {
  const own = historyOf(moment).task(decidingTask(moment, framework, task), framework)
  const [last, before] = stepsUntil(own?.steps ?? [], moment.ordinal).toReversed()
  // The master has just heard of the end, and its update is on the way to the scheduler.
  if (last?.state === 'ended') return before?.discrepancy === 'dead'
  if (!own || last?.discrepancy !== 'dead') return false
  if (own.workload.kind !== 'pod') return true
  // A pod lives as long as one of its containers does.
  const tasks = own.workload.tasks.filter(({ instance }) => instance === own.instance)
  const steps = tasks.flatMap((one) => stepAt(one.steps, moment.ordinal) ?? [])
  return steps.every(({ state, discrepancy }) => state === 'ended' || discrepancy === 'dead')
}

/** A teardown sends no updates, and a restarted master accepts the removed framework again, without its tasks. */
function isTornDown(moment: TraceMoment, framework: string, placed: PlacedInstance): boolean {
  const step = isServing(placed) ? stepOfTask(moment, framework, placed.task) : undefined
  return step?.state === 'ended' && step.end.cause === 'teardown'
}

/** As the scheduler sees an instance. */
const isRunning = ({ stage, isKilled }: PlacedInstance): boolean => stage === 'running' && !isKilled
const isServing = ({ stage, isOutgoing, lacks }: PlacedInstance): boolean =>
  stage === 'running' && !isOutgoing && !lacks

/** Whether the scheduler has missed an end that the master knows: it was disconnected then, or the update is overdue. */
function hasMissedEnd(moment: TraceMoment, framework: string, task: string): boolean {
  const step = stepOfTask(moment, framework, task)
  if (step?.state !== 'ended') return false
  const then = { ...moment, ordinal: step.ordinal, at: step.atMs }
  return moment.at - step.atMs > IN_FLIGHT_MS || schedulerConnectionCause(then, framework) !== null
}

/** The truth about an instance that its scheduler lists. The master knows of an 'ended' one, but not of a 'dead' one. */
type Reality = 'asListed' | 'ended' | 'agentUnreachable' | 'dead'

function makeRealityCheck(moment: TraceMoment, framework: string, isSchedulerConnected: boolean) {
  const taskInMaster = masterTaskLookup(moment, framework)
  const hasEnded = (one: PlacedInstance): boolean => {
    const task = decidingTask(moment, framework, one.task)
    const inMaster = taskInMaster(task)
    if (!inMaster) return isTornDown(moment, framework, one)
    if (!isTerminal(inMaster.state)) return false
    // A connected scheduler is about to get the update, so its count stands unless it has missed that update.
    return !isSchedulerConnected || (isServing(one) && hasMissedEnd(moment, framework, task))
  }
  const isUnreachable = new Map<string, boolean>()
  return (one: PlacedInstance): Reality => {
    if (hasEnded(one)) return 'ended'
    if (getOrAdd(isUnreachable, one.agent, () => unreachableSince(moment, one.agent) !== null))
      return 'agentUnreachable'
    return isServing(one) && isDeadUnnoticed(moment, framework, one) ? 'dead' : 'asListed'
  }
}

/** The scheduler records its totals, but lists at most 100 instances. So this subtracts from the totals. */
export function summarizeInstances(moment: TraceMoment, { framework, point }: AppSnapshot): InstanceSummary {
  const listed = placedOf(point)
  const isSchedulerConnected = schedulerConnectionCause(moment, framework) === null
  const realities = listed.map(makeRealityCheck(moment, framework, isSchedulerConnected))
  const thatAre = (...kinds: Reality[]) => listed.filter((_, k) => kinds.some((kind) => kind === realities[k]))
  const ended = thatAre('ended')
  const notEnded = thatAre('asListed', 'agentUnreachable', 'dead')
  const outOfService = thatAre('agentUnreachable', 'dead')

  const running = Math.max(0, point.running - ended.filter(isRunning).length)
  const runningOld = notEnded.filter((one) => isRunning(one) && one.isOutgoing).length
  const newestOutOfService = outOfService.filter((one) => isRunning(one) && !one.isOutgoing).length
  const wronglyServing = [...ended, ...outOfService].filter(isServing).length
  return {
    wanted: point.wanted,
    serving: Math.max(0, (point.serving ?? point.running) - wronglyServing),
    running,
    runningNewest: Math.max(0, running - runningOld - newestOutOfService),
    runningOld,
    isStuck: point.stopSinceMs !== undefined && moment.at >= point.stopSinceMs + STUCK_MS,
    // A connected scheduler places further instances by what it believes.
    placed: isSchedulerConnected ? listed : notEnded,
    endMissedByScheduler: isSchedulerConnected ? ended[0] : undefined,
    endMissedByMaster: thatAre('dead')[0],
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

export function taskIdsOf({ id, count }: TaskSpec): readonly string[] {
  return count === null ? [id] : Array.from({ length: count }, (_, n) => `${id}-${n}`)
}

function placedTask({ task, agent, state }: TaskPoint): PlacedInstance {
  const isLost = state === 'TASK_UNREACHABLE' || state === 'TASK_UNKNOWN'
  const stageIfReachable = state === 'TASK_RUNNING' || state === 'TASK_KILLING' ? 'running' : 'launching'
  return { task, agent, isOutgoing: false, stage: isLost ? 'lost' : stageIfReachable }
}

/** Tasks of a batch framework that are due and have not ended; with `job`, only those with this id. */
export function summarizeBatchTasks(moment: TraceMoment, spec: BatchSpec, job?: string) {
  const taskInMaster = masterTaskLookup(moment, spec.id)
  const due = dueTasks(moment, spec)
    .filter(({ id }) => job === undefined || id === job)
    .map((task) => ({ task, points: taskIdsOf(task).map(taskInMaster) }))
  // Tasks that are not launched yet, for each entry of the scenario.
  const missing = due.flatMap(({ task, points }) => {
    const count = points.filter((point) => point === null).length
    return count === 0 ? [] : [{ task, count }]
  })
  // The history also has the tasks that ran on agents before the scenario began.
  const launched = job === undefined ? historyOf(moment).workloads.filter(({ framework }) => framework === spec.id) : []
  const dueIds = new Set(launched.length === 0 ? [] : due.flatMap(({ task }) => taskIdsOf(task)))
  const preexisting = launched.flatMap(({ tasks }) =>
    tasks.flatMap(({ id }) => (dueIds.has(id) ? [] : (taskInMaster(id) ?? []))),
  )
  const known = [...due.flatMap(({ points }) => points), ...preexisting]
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
    runningNewest: serving,
    runningOld: 0,
    placed,
    missing,
    endMissedByMaster: dead[0],
    isDone: known.length > 0 && known.every((point) => point?.state === 'TASK_FINISHED'),
  }
}
