/**
 * Computes the status that the tracks' heads and the app cards show for an app at the `moment` of playback. There are two
 * sources: `app.point` is what the scheduler knows of the app, and the `Workload` is the app's history in the whole
 * run. A history is a list of changes (steps); `stepAt` finds the one in force at a trace index (ordinal).
 */
import { fieldOf, listOf } from '#base/json.ts'
import { embeddedPod } from '#model/marathon/podDocument.ts'
import { historyOf } from '../history/history.ts'
import { stepAt } from '../history/steps.ts'
import { STUCK_MS } from '../history/thresholds.ts'
import type { InstanceCounts, LiveStep, Workload } from '../history/types.ts'
import type { AppSnapshot } from '../trace/seriesIndex.ts'
import { isCrashLooping } from './failures.ts'
import type { TraceMoment } from '../trace/moment.ts'

/** Order of the list: waiting apps, apps in trouble, all others. */
export const APP_STATUSES = ['waits', 'unhealthy', 'starts', 'runs', 'stopped'] as const
export type AppStatus = (typeof APP_STATUSES)[number]

/** A task that has not ended. `discrepancy` says how its real state differs from the master's view, if it does. */
export interface LiveTask extends Pick<LiveStep, 'state' | 'discrepancy'> {
  readonly agent: string
  readonly instance: string
  /** Whether the task has the app's newest version. */
  readonly isCurrent: boolean
}

export interface AppState {
  readonly workload: Workload
  readonly ordinal: number
  readonly counts: InstanceCounts
  /** What an instance must become before its scheduler counts it. */
  readonly goal: 'ready' | 'healthy' | 'running'
  readonly tasks: readonly LiveTask[]
  readonly schedulerOutage: SchedulerOutage | null
  /** Whether the app is in a crash loop, even if an instance happens to run right now. */
  readonly isCrashLooping: boolean
  /** Whether the app's deployment hangs because an old instance does not stop. */
  readonly isHanging: boolean
}

export type SchedulerOutage = 'down' | 'removed' | 'cutOff'

export function schedulerOutageAt(moment: TraceMoment, framework: string): SchedulerOutage | null {
  const { states = [] } = stepAt(historyOf(moment).component(framework)?.steps ?? [], moment.ordinal) ?? {}
  return (['down', 'removed', 'cutOff'] as const).find((state) => states.includes(state)) ?? null
}

/** Returns the app's tasks that have not ended. We start from the scheduler's list, which omits the many ended ones. */
function liveTasks(moment: TraceMoment, workload: Workload, { point }: AppSnapshot): readonly LiveTask[] {
  const history = historyOf(moment)
  const newestVersion = stepAt(workload.versions, moment.ordinal)?.number
  const tasks = point.tasks.map(({ id }) => history.task(id, workload.framework))
  return tasks.flatMap((task) => {
    const step = task && stepAt(task.steps, moment.ordinal)
    if (!task || !step || step.state === 'ended') return []
    const { agent, instance } = task
    const isCurrent = task.version === newestVersion
    return [{ agent, instance, state: step.state, discrepancy: step.discrepancy, isCurrent }]
  })
}

function goalOf(definition: unknown): AppState['goal'] {
  if (listOf(definition, 'readinessChecks').length > 0) return 'ready'
  const containers = listOf(embeddedPod(definition), 'containers')
  const isChecked = containers.some((container) => fieldOf(container, 'healthCheck') !== undefined)
  return isChecked || listOf(definition, 'healthChecks').length > 0 ? 'healthy' : 'running'
}

/** Null if the app does not exist, or was deleted and has no task left. */
export function appStateAt(moment: TraceMoment, app: AppSnapshot): AppState | null {
  const workload = historyOf(moment).workload(app.point.id, app.framework)
  const counts = workload && stepAt(workload.counts, moment.ordinal)
  // A 'deleted' app may still be stopping its tasks, while one that is 'gone' has been removed completely.
  if (!workload || !counts || counts.presence === 'gone') return null
  const tasks = liveTasks(moment, workload, app)
  if (counts.presence === 'deleted' && tasks.length === 0) return null
  return {
    workload,
    ordinal: moment.ordinal,
    counts,
    goal: goalOf(app.point.app),
    tasks,
    schedulerOutage: schedulerOutageAt(moment, app.framework),
    isHanging: moment.at >= (app.point.stopSinceMs ?? Infinity) + STUCK_MS,
    isCrashLooping: counts.wanted > 0 && isCrashLooping(moment, app),
  }
}

/** Number of instances of the newest version with a task in this state. */
export function countInstancesInState({ tasks }: AppState, state: LiveTask['state']): number {
  return new Set(tasks.filter((task) => task.isCurrent && task.state === state).map(({ instance }) => instance)).size
}

/** An app is also unhealthy with `unconfirmed` instances, which run in the master's view but are dead or cut off. */
export function classifyAppStatus(app: AppState): AppStatus {
  const { wanted, running, unconfirmed } = app.counts
  const hasInstanceIn = (state: LiveTask['state']): boolean => countInstancesInState(app, state) > 0
  if (wanted === 0) return app.isHanging ? 'waits' : 'stopped'
  if (app.schedulerOutage !== null || app.isCrashLooping) return 'unhealthy'
  if (unconfirmed > 0 || hasInstanceIn('unhealthy')) return 'unhealthy'
  if (running >= wanted) return app.isHanging ? 'waits' : 'runs'
  if (hasInstanceIn('launching') || hasInstanceIn('checking')) return 'starts'
  return hasInstanceIn('unreachable') ? 'unhealthy' : 'waits'
}
