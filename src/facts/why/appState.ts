/** The state that the tracks' heads and the import plan show for an app at the `moment` of playback, from its census. */
import { type CensusRow, censusAt } from '../history/census.ts'
import { historyOf } from '../history/history.ts'
import { serviceAt } from '../history/service.ts'
import { statesAt, stepAt } from '../history/steps.ts'
import { STUCK_MS } from '../history/thresholds.ts'
import type { InstanceCounts, Workload } from '../history/types.ts'
import { hasUnreportedInstance } from '../history/unreported.ts'
import type { AppSnapshot } from '../trace/seriesIndex.ts'
import { isCrashLooping } from './failures.ts'
import type { TraceMoment } from '../trace/moment.ts'

/** Order of the list: waiting apps, apps in trouble, all others. */
export const APP_STATUSES = ['waits', 'unhealthy', 'starts', 'runs', 'stopped'] as const
export type AppStatus = (typeof APP_STATUSES)[number]

export interface AppState {
  readonly workload: Workload
  readonly atMs: number
  /** How far its scheduler has got. `serving` has the fact. */
  readonly counts: InstanceCounts
  readonly serving: number
  /** Whether one of those has started, but its scheduler has yet to hear that it is running. */
  readonly hasUnreported: boolean
  readonly instances: readonly CensusRow[]
  readonly schedulerOutage: SchedulerOutage | null
  /** Whether the app is in a crash loop, even if an instance happens to run right now. */
  readonly isCrashLooping: boolean
  /** Whether its last instance to end by itself has exited with 0. Marathon relaunches it as after a failure. */
  readonly hasFinished: boolean
  /** Whether the app's deployment hangs because an old instance does not stop. */
  readonly isHanging: boolean
}

export type SchedulerOutage = 'down' | 'removed' | 'cutOff'

export function schedulerOutageAt(moment: TraceMoment, framework: string): SchedulerOutage | null {
  const states = statesAt(historyOf(moment), framework, moment.ordinal)
  return (['down', 'removed', 'cutOff'] as const).find((state) => states.includes(state)) ?? null
}

/** Null if the app does not exist, or was deleted and has no instance left. */
export function appStateAt(moment: TraceMoment, app: AppSnapshot): AppState | null {
  const workload = historyOf(moment).workload(app.point.id, app.framework)
  const counts = workload && stepAt(workload.counts, moment.ordinal)
  // A 'deleted' app may still be stopping its tasks, while one that is 'gone' has been removed completely.
  if (!workload || !counts || counts.presence === 'gone') return null
  const instances = censusAt(moment, workload)
  if (counts.presence === 'deleted' && instances.length === 0) return null
  return {
    workload,
    atMs: moment.at,
    counts,
    serving: serviceAt(workload, moment.ordinal),
    hasUnreported: hasUnreportedInstance(moment.trace, workload, moment.ordinal),
    instances,
    schedulerOutage: schedulerOutageAt(moment, app.framework),
    isHanging: moment.at >= (app.point.stopSinceMs ?? Infinity) + STUCK_MS,
    isCrashLooping: counts.wanted > 0 && isCrashLooping(moment, app),
    hasFinished: app.point.failures?.kind === 'finished',
  }
}

/** The instances that an app's line names, by what is special about them. */
const INSTANCE_KINDS = {
  serving: ({ state }) => state === 'serving',
  old: ({ state, isOld }) => state === 'serving' && isOld,
  cutOff: ({ state, reach }) => state === 'serving' && reach !== null,
  leaving: ({ state, mustStop }) => state === 'serving' && mustStop,
  dead: ({ end, mustStop, belief }) => end !== null && end !== 'finished' && !mustStop && belief === 'serving',
  unhealthy: ({ state, mustStop }) => state === 'sick' && !mustStop,
  checking: ({ state, mustStop }) => state === 'unready' && !mustStop,
  starting: ({ state, belief }) => state === 'starting' && belief === 'pending',
  unreachable: ({ state, belief }) => state !== 'serving' && belief === 'unreachable',
} satisfies Record<string, (row: CensusRow) => boolean>

export type InstanceKind = keyof typeof INSTANCE_KINDS

export function instancesOfKind({ instances }: Pick<AppState, 'instances'>, kind: InstanceKind): readonly CensusRow[] {
  return instances.filter(INSTANCE_KINDS[kind])
}

/** Whether a deployment is replacing instances of an older version. */
export function isUpgrading({ counts, instances }: AppState): boolean {
  return counts.deploying && instances.some(({ isOld, hasProcess }) => isOld && hasProcess)
}

/** An app is `unhealthy` only while fewer instances serve than it should have. */
export function classifyAppStatus(app: AppState): AppStatus {
  const { wanted, running } = app.counts
  const has = (...kinds: readonly InstanceKind[]) => kinds.some((kind) => app.instances.some(INSTANCE_KINDS[kind]))
  if (wanted === 0) return app.isHanging ? 'waits' : 'stopped'
  if (app.serving < wanted) {
    if (app.schedulerOutage !== null || app.isCrashLooping || has('dead', 'unhealthy')) return 'unhealthy'
    if (has('starting', 'checking')) return 'starts'
    return has('unreachable') ? 'unhealthy' : 'waits'
  }
  if (app.isHanging || app.isCrashLooping) return 'waits'
  if (running >= wanted || !isUpgrading(app)) return 'runs'
  return has('starting', 'checking') ? 'starts' : 'waits'
}

/** Whether an upgrade cannot go on, as opposed to waiting a moment for its next offer. */
export function isUpgradeStuck(app: AppState): boolean {
  if (!isUpgrading(app)) return false
  const isStarting = app.instances.some((row) => INSTANCE_KINDS.starting(row) || INSTANCE_KINDS.checking(row))
  return app.isHanging || app.isCrashLooping || (!isStarting && app.atMs - app.counts.atMs >= STUCK_MS)
}
