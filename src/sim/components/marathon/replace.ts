/**
 * The deployment action RestartApplication replaces old instances with new ones, within the limits of the upgrade
 * strategy. Each new instance that becomes ready has one old instance killed, and each old instance that ends makes
 * room for a new one. With 4 instances, minimumHealthCapacity 0.5 and maximumOverCapacity 0, two old instances are
 * killed at once, and the other two as their first replacements become ready.
 *
 * The progress is kept in `action`. Old instances are in `killQueue` until they are killed, and in `awaitingEnd` until
 * they have ended. `started` counts the new instances, and `ready` holds those that have passed their checks.
 *
 * Source: TaskReplaceActor.scala; docs/reference/marathon.md#rolling-upgrade.
 */
import type { App } from '#model/marathon/shape.ts'
import type { UpgradeTrigger } from '#model/trace/causes.ts'
import type { SimEvent } from '../../kernel/definition.ts'
import { setupMachine } from '../define.ts'
import { dropBackoff } from './backoff.ts'
import { instancesOf, type MarathonApi } from './data.ts'
import { trackReadiness, isHealthyAndReady, startReadinessCheck } from './readiness.ts'
import type { InstanceRecord } from './store.ts'
import { countsAsHealthy, isEndedOrUnreachable } from './conditions.ts'
import { endAction } from './deployment.ts'
import { retire, schedule } from './instances.ts'
import { noteKillReason } from './kills.ts'
import { refreshLauncher } from './launcher.ts'
import { type ActionOnSpec, FIRST_CHECK, runningAction } from './progress.ts'
import { isResident } from './resident.ts'

export const replaceMachine = setupMachine<typeof REPLACE_EFFECTS>().createMachine({
  id: 'replace',
  initial: 'planned',
  states: {
    planned: { on: { begin: 'replacing' } },
    replacing: {
      entry: 'beginReplacing',
      on: { instanceChanged: { actions: 'advance' }, [FIRST_CHECK]: { actions: 'advance' }, allReplaced: 'replaced' },
    },
    replaced: { type: 'final', entry: 'endAction' },
    cancelled: { type: 'final' },
  },
  on: { cancel: '.cancelled' },
})

/** How many old instances to kill at the start, and how many old and new instances may exist together. */
export function computeRestartStrategy(app: App, healthyCount: number, currentCount: number) {
  const { minimumHealthCapacity, maximumOverCapacity } = app.upgradeStrategy
  const target = app.instances
  const minHealthy = Math.ceil(target * minimumHealthCapacity)
  let maxCapacity = Math.trunc(target * (1 + maximumOverCapacity))
  let killNow = Math.max(0, healthyCount - minHealthy)
  // With minimumHealthCapacity 1 and maximumOverCapacity 0, for example, no instance may be killed and none started.
  // Marathon then allows one extra instance. A resident app kills one instead, because the new one needs its volumes.
  const isDeadlocked = minHealthy === maxCapacity && maxCapacity <= healthyCount
  if (isDeadlocked) {
    if (isResident(app)) killNow = healthyCount - minHealthy + 1
    else maxCapacity += 1
  }
  if (target < currentCount) killNow = Math.max(currentCount - target, killNow)
  return { maxCapacity, killNow }
}

/** Number of new instances that may be started now. */
export function startableCount(app: App, maxCapacity: number, oldLeft: number, started: number): number {
  return Math.max(0, Math.min(app.instances - started, maxCapacity - oldLeft - started))
}

function newInstances(api: MarathonApi, { spec }: ActionOnSpec): readonly InstanceRecord[] {
  return instancesOf(api.data, spec.app.id).filter((instance) => instance.spec.version === spec.version)
}

/** Resets the app's launch backoff, plans the replacement, and makes the first starts and kills. */
function beginReplacing(api: MarathonApi): void {
  const { data } = api
  const action = runningAction(api)
  const { app, version } = action.spec
  if (dropBackoff(data, action.spec)) refreshLauncher(api, app.id)
  const { asImplemented } = data.spec // Whether the scenario asks for the bugs of Marathon's last release.
  // After a failover there are new instances already. The real Marathon counts an unready one only by a Mesos check.
  const isNewAndUnready = (instance: InstanceRecord): boolean =>
    instance.spec.version === version && app.readinessChecks.length > 0 && !isHealthyAndReady(data, instance)
  const isConsideredHealthy = (instance: InstanceRecord): boolean =>
    countsAsHealthy(instance, asImplemented) && (asImplemented || !isNewAndUnready(instance))
  const all = instancesOf(data, app.id)
  const wanted = all.filter(({ goal }) => goal === 'Running') // The others are being killed, and are not waited for.
  const old = wanted.filter(({ spec }) => spec.version !== version)
  const { maxCapacity, killNow } = computeRestartStrategy(app, wanted.filter(isConsideredHealthy).length, all.length)
  action.maxCapacity = maxCapacity
  action.started = newInstances(api, action).length
  for (const { id } of old) action.awaitingEnd.add(id)
  // Unhealthy instances are killed first, then the newest: Marathon's sort reverses the healthy ones. Above four
  // instances its order is that of a hash map. `killSelection` applies only to scaling down.
  const unhealthy = old.filter((instance) => !isConsideredHealthy(instance))
  for (const { id } of [...unhealthy, ...old.filter(isConsideredHealthy).toReversed()]) action.killQueue.push(id)
  adoptStartedInstances(api, action)
  startMore(api, action)
  for (let n = 0; n < killNow; n += 1) killNext(api, action, n < all.length - app.instances ? 'surplus' : 'capacity')
  api.sendEvent(api.id, { type: FIRST_CHECK }) // There may be nothing to wait for, so that no instance ever changes.
}

/**
 * Counts new instances that were started before a failover. Without checks they count as ready in any condition.
 * Source: ReadinessBehavior.scala, reconcileHealthAndReadinessCheck.
 */
function adoptStartedInstances(api: MarathonApi, action: ActionOnSpec): void {
  const { healthChecks, readinessChecks } = action.spec.app
  const hasNoChecks = healthChecks.length === 0 && readinessChecks.length === 0
  for (const instance of newInstances(api, action)) {
    const isReady = isHealthyAndReady(api.data, instance)
    if (isReady || hasNoChecks) action.ready.add(instance.id)
    // `seenReady` keeps `trackReadiness` from reporting the instance as newly ready, which would kill another old one.
    if (isReady) action.seenReady.add(instance.id)
  }
}

function startMore(api: MarathonApi, action: ActionOnSpec): void {
  const count = startableCount(action.spec.app, action.maxCapacity, action.awaitingEnd.size, action.started)
  action.started += count
  if (count > 0) schedule(api, action.spec, count)
}

function killNext(api: MarathonApi, { killQueue }: ActionOnSpec, trigger: UpgradeTrigger): void {
  const next = api.data.store.instances.get(killQueue.shift() ?? '')
  if (!next) return
  noteKillReason(api, next, 'upgrade', { trigger })
  retire(api, next, 'upgrade')
}

/** Runs once after `beginReplacing` (`FIRST_CHECK`), and then whenever an instance changes. */
function advance(api: MarathonApi, event: SimEvent): void {
  const action = runningAction(api)
  if (event.type === FIRST_CHECK) for (const instance of newInstances(api, action)) startReadinessCheck(api, instance)
  else onInstanceChanged(api, action, String(event['instance']))
  startMore(api, action)
  const isDone = action.awaitingEnd.size === 0 && action.ready.size >= action.spec.app.instances
  if (isDone) api.sendEvent(api.id, { type: 'allReplaced' })
}

function onInstanceChanged(api: MarathonApi, action: ActionOnSpec, id: string): void {
  const instance = api.data.store.instances.get(id)
  if (action.awaitingEnd.has(id)) return onOldChanged(api, action, id, instance)
  if (instance?.goal !== 'Running') return uncountGivenUp(api, action, id)
  const hasBecomeReady = trackReadiness(api, action, instance, /* hasEnded */ isEndedOrUnreachable(instance))
  if (hasBecomeReady) killNext(api, action, 'ready')
}

function mayStillRun(instance: InstanceRecord): boolean {
  const isRetiredBeforeLaunch = instance.goal !== 'Running' && instance.condition === 'Scheduled'
  return !isEndedOrUnreachable(instance) && !isRetiredBeforeLaunch
}

/** Handles a change of an old instance (undefined if expunged). */
function onOldChanged(api: MarathonApi, action: ActionOnSpec, id: string, instance?: InstanceRecord): void {
  if (instance && mayStillRun(instance)) return
  action.awaitingEnd.delete(id)
  if (instance?.goal === 'Running') retire(api, instance, 'upgrade') // It ended by itself: prevent its relaunch.
}

/** Handles a new instance that was given up, for example because its agent is lost: `startMore` then replaces it. */
function uncountGivenUp(api: MarathonApi, action: ActionOnSpec, givenUpId: string): void {
  action.ready.delete(givenUpId)
  action.started = newInstances(api, action).filter(({ goal }) => goal === 'Running').length
}

export const REPLACE_EFFECTS = { beginReplacing, advance, endAction }
