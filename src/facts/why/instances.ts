/**
 * Counts the instances of an app that really serve (run, healthy and ready). It corrects what the scheduler recorded
 * (an `AppPoint`): if Marathon counts 3 serving instances and the agent of one has just crashed, 2 serve.
 * The other supported scheduler is Tencent's BCS, whose instances are called taskgroups.
 */
import { getOrAdd } from '#base/collections.ts'
import type { AppPoint, AppTask } from '#model/trace/series.ts'
import { STUCK_MS } from '../history/thresholds.ts'
import type { AppSnapshot } from '../trace/seriesIndex.ts'
import { isSchedulerGone, schedulerDisconnectionCause } from './connections.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { isServing, makeRealityCheck, type Reality } from './taskReality.ts'

/** An instance that has an agent. `hold` is the scheduler's reason for not replacing it, if it is unreachable. */
export interface PlacedInstance extends Pick<AppTask, 'hold' | 'holdUntilMs'> {
  readonly task: string
  /** Id of the instance that the task belongs to; the executor of a task group has the same id. */
  readonly instance?: string
  readonly agent: string
  /** Only BCS has the stage `stopping`. It lasts while a process is being stopped or restarted. */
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
  /** Instances that the scheduler counts as serving, because the news of their end did not reach the scheduler. */
  readonly endsMissedByScheduler?: readonly PlacedInstance[]
  /** Instances that the scheduler counts as serving, because not even the master has heard of their end. */
  readonly endsMissedByMaster?: readonly PlacedInstance[]
}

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

/** A trial run may list no instances, so we do not count anew. We subtract the wrong ones from the totals. */
export function summarizeInstances(moment: TraceMoment, app: AppSnapshot): InstanceSummary {
  const { framework, point: recorded } = app
  const listed = getOrAdd(instancesByPoint, recorded, () => listedInstances(recorded))
  const isSchedulerConnected = schedulerDisconnectionCause(moment, framework) === null
  const realityOf = makeRealityCheck(moment, framework, isSchedulerConnected)
  const realities = listed.map(realityOf)
  const withReality = (...kinds: Reality[]) => listed.filter((_, i) => kinds.includes(realities[i] as Reality))
  // The scheduler can be wrong in two ways: the master knows that an instance has ended, or the master lists it too,
  // although it is dead or cut off. Neither kind serves, but the second kind still counts in `running`.
  const endedInMaster = withReality('endKnownToMaster')
  const deadOrCutOff = withReality('endUnknownToMaster', 'agentUnreachable')
  const liveInMaster = withReality('asListed', 'endUnknownToMaster', 'agentUnreachable')

  const running = Math.max(0, recorded.running - endedInMaster.filter(isRunning).length)
  const runningOld = liveInMaster.filter((instance) => isRunning(instance) && instance.isOutgoing).length
  const newestDeadOrCutOff = deadOrCutOff.filter((instance) => isRunning(instance) && !instance.isOutgoing).length
  const wronglyServing = [...endedInMaster, ...deadOrCutOff].filter(isServing).length
  return {
    wanted: recorded.wanted,
    serving: Math.max(0, (recorded.serving ?? recorded.running) - wronglyServing),
    running,
    runningNewest: Math.max(0, running - runningOld - newestDeadOrCutOff),
    runningOld,
    isStuck: recorded.stopSinceMs !== undefined && moment.at >= recorded.stopSinceMs + STUCK_MS,
    // A connected scheduler applies its constraints to the instances that it believes in, so ended ones stay listed.
    placed: isSchedulerConnected ? listed : liveInMaster,
    // A disconnected scheduler misses all news, so its disconnection is reported instead.
    endsMissedByScheduler: isSchedulerConnected ? endedInMaster : [],
    endsMissedByMaster: withReality('endUnknownToMaster'),
  }
}

/** Whether too few instances serve, a deployment hangs, or the scheduler is gone. A finished framework may leave. */
export function isWaiting(moment: TraceMoment, framework: string, instances: InstanceSummary): boolean {
  const { serving, wanted, isDone = false, isStuck = false } = instances
  return serving < wanted || isStuck || (!isDone && isSchedulerGone(moment, framework))
}

/** A wait is diagnosed many times between two points of its app. */
const instancesByPoint = new WeakMap<AppPoint, readonly PlacedInstance[]>()

/** One entry per instance. BCS lists each task of a taskgroup, which counts as running only if all of them run. */
function listedInstances({ tasks }: AppPoint): readonly PlacedInstance[] {
  const placed = new Map<string, PlacedInstance>()
  for (const task of tasks) {
    const found = placedInstanceOf(task)
    if (found && !(found.stage === 'running' && placed.has(task.instance))) placed.set(task.instance, found)
  }
  return [...placed.values()]
}

function placedInstanceOf(task: AppTask): PlacedInstance | null {
  const { id, instance, agent, condition, healthy, lacks, hold, holdUntilMs } = task
  const stage = STAGES[condition]
  if (!stage || agent === null) return null
  return {
    task: id,
    instance,
    agent,
    stage,
    isOutgoing: task.leaves === true,
    ...(lacks && { lacks }),
    ...(hold && { hold }),
    ...(holdUntilMs !== undefined && { holdUntilMs }),
    ...(healthy === false && { failedHealthCheck: true }),
    ...(condition === 'Killing' && { isKilled: true }),
  }
}

/** Whether the scheduler includes an instance in its total `running`. */
export const isRunning = ({ stage, isKilled }: PlacedInstance): boolean => stage === 'running' && !isKilled
