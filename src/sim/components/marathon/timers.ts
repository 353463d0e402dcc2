/**
 * The leading Marathon's periodic jobs. The two "standing" timers, for reconciliation and scaling, always run; the
 * others only while they have work. Source: docs/reference/marathon.md#launch-tokens, #backoff.
 */
import { type Effects } from '../../kernel/definition.ts'
import { cleanDelays as removeExpiredDelays, DELAY_CLEANUP_MS } from './backoff.ts'
import { isInDeployment, type MarathonApi } from './data.ts'
import { isTerminalCondition } from './conditions.ts'
import { nextPeriodicTick } from './grid.ts'
import { forceExpunge, isUnreachableTooLong, killForReplacement } from './instances.ts'
import { refreshLauncher } from './launcher.ts'
import { isReservationOverdue } from './resident.ts'
import { noteOverdueKill } from './failures.ts'
import { killSurplusInstances, scheduleMissingInstances } from './scale.ts'
import { unfinishedTaskIds } from './podState.ts'
import { reconcileHealthChecks } from './healthRegistry.ts'

/** First run and interval of the check for tasks that did not start. Source: OverdueTasksActor.scala. */
const OVERDUE_FIRST_MS = 30_000
const OVERDUE_MS = 5000

/** Arms a timer for its next tick (Marathon's start + `firstMs` + n × `everyMs`), unless it is armed already. */
function armPeriodic(api: MarathonApi, name: string, firstMs: number, everyMs: number): void {
  if (api.timerDueAt(name) !== null) return
  const due = nextPeriodicTick(api.now, api.data.startedAt + firstMs, everyMs)
  api.startTimer(name, due - api.now, { type: name }, { isBackground: true })
}

export function armStandingTimers(api: MarathonApi): void {
  const { flags } = api.data.spec
  armPeriodic(api, 'reconciliation', flags.reconciliationInitialDelayMs, flags.reconciliationIntervalMs)
  armPeriodic(api, 'scaleApps', flags.scaleAppsInitialDelayMs, flags.scaleAppsIntervalMs)
}

/** Called after every event: arms the timers that have something to do. */
export function armTimersWithWork(api: MarathonApi): void {
  const { data } = api
  const { flags } = data.spec
  const refreshMs = flags.launchTokenRefreshIntervalMs
  if (data.launchTokens !== flags.launchTokens) armPeriodic(api, 'launchTokenRefresh', refreshMs, refreshMs)
  if (data.delays.size > 0) armPeriodic(api, 'delayCleanup', DELAY_CLEANUP_MS, DELAY_CLEANUP_MS)
  if (data.launchingInstances.size > 0 || data.unusedReservations.size > 0)
    armPeriodic(api, 'overdueTasks', OVERDUE_FIRST_MS, OVERDUE_MS)
  if (data.inactiveInstances.size > 0)
    armPeriodic(api, 'taskLostExpunge', flags.taskLostExpungeInitialDelayMs, flags.taskLostExpungeIntervalMs)
}

/** Scales an app to its target, unless a deployment affects it. Source: SchedulerActions, scale. */
function scaleApp(api: MarathonApi, app: string): void {
  const { data } = api
  const spec = data.store.apps.get(app)
  if (!spec || isInDeployment(data, app)) return
  killSurplusInstances(api, spec, 'surplus')
  scheduleMissingInstances(api, spec)
}

/** Scales the apps marked during the current event. Scaling may mark an app again, and the loop then revisits it. */
export function runRequestedScaleChecks(api: MarathonApi): void {
  const { appsToScale } = api.data
  for (const app of appsToScale) {
    appsToScale.delete(app)
    scaleApp(api, app)
  }
}

export const TIMER_EFFECTS = {
  refreshTokens: (api) => {
    api.data.launchTokens = api.data.spec.flags.launchTokens
  },
  cleanDelays: (api) => {
    for (const app of removeExpiredDelays(api.data, api.now)) refreshLauncher(api, app)
  },
  /**
   * Explicit reconciliation, then implicit. A task that never had a status is left out; `killOverdue` ends it in time.
   * Source: MarathonSchedulerActor.scala, reconcileTasks, TaskStatusCollector.
   */
  reconcile: (api) => {
    const { data } = api
    const { apps, instances } = data.store
    const known = [...instances.values()].flatMap(({ task, condition, spec }) =>
      task && task.state !== null && !isTerminalCondition(condition) && apps.has(spec.app.id)
        ? unfinishedTaskIds(task).map((taskId) => ({ taskId, slaveId: task.placement.slaveId }))
        : [],
    )
    if (known.length > 0) api.send(data.driver, 'reconcileTasks', { statuses: known })
    api.send(data.driver, 'reconcileTasks', { statuses: [] })
    reconcileHealthChecks(api)
    armStandingTimers(api)
  },
  scaleApps: (api) => {
    for (const app of api.data.store.apps.keys()) scaleApp(api, app)
    armStandingTimers(api)
  },
  killOverdue: (api) => {
    const { data } = api
    for (const id of data.launchingInstances) {
      const instance = data.store.instances.get(id)
      // A provisioned task must get its first status from Mesos in time, and any other must begin to run.
      const { taskLaunchConfirmTimeoutMs, taskLaunchTimeoutMs } = data.spec.flags
      const timeoutMs = instance?.condition === 'Provisioned' ? taskLaunchConfirmTimeoutMs : taskLaunchTimeoutMs
      if (!instance?.task || api.now - instance.task.stagedAt <= timeoutMs) continue
      noteOverdueKill(api, instance, timeoutMs)
      killForReplacement(api, instance, 'overdue')
    }
    for (const id of data.unusedReservations) {
      const instance = data.store.instances.get(id)
      if (instance && isReservationOverdue(instance, api.now)) forceExpunge(api, instance)
    }
  },
  /** Expunges only instances that are UnreachableInactive already. Source: ExpungeOverdueLostTasksActor.scala. */
  expungeLost: (api) => {
    const { data, now } = api
    for (const id of data.inactiveInstances) {
      const instance = data.store.instances.get(id)
      if (instance && isUnreachableTooLong(instance, now)) forceExpunge(api, instance)
    }
  },
} satisfies Effects<MarathonApi>
