/**
 * Describes a workload in one form, so that the same code can diagnose why it waits. A workload is a Marathon app, a
 * process (app) of Tencent's BCS, or a batch framework's tasks. An `AppPoint` is an app's state at one moment.
 */
import { fieldOf } from '#base/json.ts'
import type { BatchSpec, FrameworkSpec, MarathonSpec } from '#model/scenario/types.ts'
import type { AppPoint, AppTask } from '#model/trace/series.ts'
import { type AppSnapshot, appsAt } from '../trace/seriesIndex.ts'
import { type Demand, demandOfApp, demandOfTask } from '#model/demand.ts'
import { type InstanceSummary, summarizeInstances, isWaiting } from './instances.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { demandOfProcess } from './processDemand.ts'
import { summarizeBatchTasks } from './batchTasks.ts'

export interface PendingWorkload extends InstanceSummary {
  readonly framework: string
  readonly spec: FrameworkSpec | undefined
  readonly kind: FrameworkSpec['kind']
  readonly roles: readonly string[]
  /** Number of instances that wait for an offer; `demand` is what each needs from it. */
  readonly awaitingOfferCount: number
  readonly demand: Demand | null
  /** For a batch framework: the id of its first job (a set of equal tasks) that waits. `demand` is that job's. */
  readonly firstJobId: string | null
  /** For a batch framework that wants no offer, because its ACCEPT was lost: the agent of that offer. */
  readonly lostAcceptOn?: string | undefined
  /** The first waiting instance, if all of them need an offer of their own reservation and not just any room. */
  readonly instanceWithReservation?: AppTask | undefined
  /** The agents that constraints such as UNIQUE count as taken, once for each instance on them. */
  readonly placedOn?: readonly string[] | undefined
  readonly appState: AppPoint | null // Null for a batch framework.
}

/** Whether the app's deletion waits for an instance to stop. */
export const isBeingDeleted = ({ appState }: PendingWorkload): boolean => appState?.deleting === true

export function emptyWorkloadOf(spec: FrameworkSpec): PendingWorkload {
  return {
    framework: spec.id,
    spec,
    kind: spec.kind,
    roles: spec.roles,
    appState: null,
    wanted: 0,
    serving: 0,
    running: 0,
    runningNewest: 0,
    runningOld: 0,
    placed: [],
    awaitingOfferCount: 0,
    demand: null,
    firstJobId: null,
  }
}

/** What an app's definition asks for, and in which roles. */
export function marathonNeeds({ flags, roles }: MarathonSpec, definition: unknown) {
  const role = fieldOf(definition, 'role')
  return { roles: typeof role === 'string' ? [role] : roles, demand: demandOfApp(definition, flags) }
}

function countAwaitingOffer({ unmatched, queued, gaveUp, wanted, tasks }: AppPoint): number {
  // A scheduler may record how many of its queued instances are not matched with an offer yet.
  if (unmatched !== undefined) return unmatched
  // BCS gives up a launch after a while. Those instances count too, because what they lacked may still be the cause.
  const givenUpCount = gaveUp ? wanted - new Set(tasks.map(({ instance }) => instance)).size : 0
  return queued + givenUpCount
}

/** An app or a pod of Marathon, or a process of BCS. */
export function appPendingWorkload(moment: TraceMoment, app: AppSnapshot): PendingWorkload {
  const { framework, point: appState } = app
  const spec = moment.scenario.frameworks.find(({ id }) => id === framework)
  // Instances that were queued before an update of the app still ask for what its outdated definition says.
  const { roles, demand } =
    spec?.kind === 'marathon'
      ? marathonNeeds(spec, appState.outdated?.document ?? appState.app)
      : { roles: spec?.roles ?? ['*'], demand: demandOfProcess(moment, framework, appState.id) }
  const instances = summarizeInstances(moment, app)
  // Such an instance delays nothing once all wanted instances of the newest version have an agent.
  const newest = instances.placed.filter(({ isOutgoing, stage }) => !isOutgoing && stage !== 'lost')
  const isSuperseded = appState.outdated !== undefined && newest.length >= appState.wanted
  const awaitingOfferCount = isSuperseded ? 0 : countAwaitingOffer(appState)
  const awaitingReservation = appState.tasks.filter(({ hold }) => hold === 'reservation')
  return {
    framework,
    spec,
    kind: spec?.kind ?? 'marathon',
    roles,
    awaitingOfferCount,
    instanceWithReservation: awaitingReservation.length >= awaitingOfferCount ? awaitingReservation[0] : undefined,
    demand,
    firstJobId: null,
    placedOn: appState.placedOn,
    appState,
    ...instances,
  }
}

/** A batch framework. Its `missing` tasks, which have not ended and are unknown to the master, await offers. */
export function batchPendingWorkload(moment: TraceMoment, spec: BatchSpec, jobs?: readonly string[]): PendingWorkload {
  const { missing, lostAcceptOn, instances } = summarizeBatchTasks(moment, spec, jobs)
  const [firstJob] = missing
  return Object.assign(emptyWorkloadOf(spec), instances, {
    lostAcceptOn,
    awaitingOfferCount: missing.reduce((sum, { count }) => sum + count, 0),
    demand: firstJob ? demandOfTask(firstJob.task, firstJob.count) : null,
    firstJobId: firstJob?.task.id ?? null,
  })
}

/** A framework with apps: its first waiting or failing app, but with the instance counts of all apps. */
export function allAppsPendingWorkload(moment: TraceMoment, spec: FrameworkSpec): PendingWorkload {
  const apps = appsAt(moment.trace, moment.ordinal)
    .filter((app) => app.framework === spec.id && app.point.gone !== true)
    .map((app) => appPendingWorkload(moment, app))
  const total = (countOf: (app: PendingWorkload) => number): number => apps.reduce((sum, app) => sum + countOf(app), 0)
  const representative =
    apps.find((app) => isWaiting(moment, spec.id, app)) ?? apps.find(({ appState }) => appState?.failures) ?? apps[0]
  return {
    ...(representative ?? emptyWorkloadOf(spec)),
    wanted: total(({ wanted }) => wanted),
    serving: total(({ serving }) => serving),
    running: total(({ running }) => running),
    runningNewest: total(({ runningNewest }) => runningNewest),
    runningOld: total(({ runningOld }) => runningOld),
  }
}
