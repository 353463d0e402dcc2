/**
 * Marathon's launch queue has one launcher per app. Backoff applies to a version of an app, so a launcher keeps:
 * - `scheduled`: the instances that wait for an offer, as a map from instance id to the app's version (a timestamp).
 * - `versions`: for each of these versions, how many instances wait, and whether it is free of backoff.
 * - `launchable`: the scheduled instances that are not in backoff. Only these are matched with offers.
 *
 * A version that needs offers takes the next `requestNumber` from a counter. `updateOfferDemand` sends a REVIVE when it
 * sees a new number. Source: LaunchQueueActor.scala, TaskLauncherActor.scala; docs/reference/marathon.md#launch-queue.
 */
import { must } from '#base/assert.ts'
import { getOrAdd } from '#base/collections.ts'
import { cancel } from 'xstate'
import { setupMachine } from '../define.ts'
import { delayedUntil, isDelayed } from './backoff.ts'
import {
  endMachine,
  LauncherEntry,
  launcherMachineId,
  type MarathonApi,
  type MarathonData,
  subjectIdOf,
  markAppChanged,
  nextOfferRequestNumber,
} from './data.ts'
import { markInstanceChanged } from './instanceCounts.ts'
import type { InstanceRecord, RunSpec } from './store.ts'
import { isScheduled } from './conditions.ts'
import { emptyFunnel } from './funnel.ts'
import { addRoleAndUpdateDemand, updateOfferDemand } from './revive.ts'

const launcherSetup = setupMachine<typeof LAUNCHER_EFFECTS>().extend({
  guards: {
    nothingScheduled: ({ event }) => event['scheduled'] === 0,
    nothingLaunchable: ({ event }) => event['launchable'] === 0,
  },
})

/** The state follows the event `count`, which carries the numbers of scheduled and of launchable instances. */
export const launcherMachine = launcherSetup.createMachine({
  id: 'launcher',
  initial: 'idle',
  states: {
    idle: { entry: 'forgetStatistics' },
    backingOff: { entry: 'armBackoff', exit: cancel('backoff'), on: { backoff: { actions: 'refreshLauncher' } } },
    matching: {},
    removed: { type: 'final' },
  },
  on: {
    remove: '.removed',
    count: [
      { guard: 'nothingScheduled', target: '.idle' },
      { guard: 'nothingLaunchable', target: '.backingOff', reenter: true },
      { target: '.matching' },
    ],
  },
})

function ensureLauncher(api: MarathonApi, app: string): LauncherEntry {
  const { data } = api
  const known = data.launchers.get(app)
  if (known) return known
  data.launchersCreated += 1
  const launcher = new LauncherEntry(app, data.launchersCreated)
  data.launchers.set(app, launcher)
  api.spawn('marathon/launcher', launcherMachineId(data, app), null)
  return launcher
}

/** Adds an instance to the launch queue or removes it, depending on its goal and condition. */
export function syncLaunchQueue(api: MarathonApi, instance: InstanceRecord, isExpunged = false): void {
  const { data } = api
  const launcher = ensureLauncher(api, instance.spec.app.id)
  const waits = !isExpunged && isScheduled(instance)
  const isQueuedWithThisVersion = launcher.scheduled.get(instance.id) === instance.spec.version
  if (!waits || !isQueuedWithThisVersion) dequeue(data, launcher, instance.id)
  if (waits) enqueue(api, launcher, instance)
  markInstanceChanged(data, instance)
  refreshLauncher(api, instance.spec.app.id)
  addRoleAndUpdateDemand(api, instance)
}

function enqueue({ data, now }: MarathonApi, launcher: LauncherEntry, { id, spec }: InstanceRecord): void {
  if (launcher.scheduled.has(id)) return
  const newEntry = () => ({ spec, count: 0, isLaunchable: !isDelayed(data, spec, now), requestNumber: 0 })
  const waiting = getOrAdd(launcher.versions, spec.version, newEntry)
  waiting.count += 1
  waiting.requestNumber = nextOfferRequestNumber(data)
  launcher.scheduled.set(id, spec.version)
  setLaunchable(data, launcher, id, waiting.isLaunchable)
}

function dequeue(data: MarathonData, launcher: LauncherEntry, id: string): void {
  const version = launcher.scheduled.get(id)
  if (version === undefined) return
  const waiting = launcher.versions.get(version)
  if (waiting) waiting.count -= 1
  if (waiting?.count === 0) launcher.versions.delete(version)
  launcher.scheduled.delete(id)
  setLaunchable(data, launcher, id, /* isLaunchable */ false)
}

/** Recomputes which instances are launchable, and the launcher's state, after the backoff or the queue changed. */
export function refreshLauncher(api: MarathonApi, app: string): void {
  const { data } = api
  const launcher = data.launchers.get(app)
  if (!launcher) return
  let hasBackoffChanged = false
  for (const [version, waiting] of launcher.versions) {
    const isLaunchable = !isDelayed(data, waiting.spec, api.now)
    if (isLaunchable === waiting.isLaunchable) continue
    hasBackoffChanged = true
    waiting.isLaunchable = isLaunchable
    if (isLaunchable) waiting.requestNumber = nextOfferRequestNumber(data)
    for (const [id, instanceVersion] of launcher.scheduled)
      if (instanceVersion === version) setLaunchable(data, launcher, id, isLaunchable)
  }
  const event = { type: 'count', scheduled: launcher.scheduled.size, launchable: launcher.launchable.size }
  api.sendEvent(launcherMachineId(data, app), event)
  if (hasBackoffChanged) updateOfferDemand(api)
  markAppChanged(data, app)
}

/** Removes the launcher of a deleted app without instances. */
export function dropLauncher(api: MarathonApi, app: string): void {
  const { data } = api
  if (!data.launchers.delete(app)) return
  data.instancesByApp.delete(app)
  data.instanceCounts.delete(app)
  endMachine(api, launcherMachineId(data, app), 'remove')
}

/** Updates the app's launchable instances, and Marathon's totals over all apps (`pending`, `launchableApps`). */
function setLaunchable(data: MarathonData, launcher: LauncherEntry, id: string, isLaunchable: boolean): void {
  if (launcher.launchable.has(id) === isLaunchable) return
  data.pending += isLaunchable ? 1 : -1
  if (isLaunchable) launcher.launchable.add(id)
  else launcher.launchable.delete(id)
  if (launcher.launchable.size > 0) data.launchableApps.add(launcher.app)
  else data.launchableApps.delete(launcher.app)
}

/**
 * Reproduces a quirk of Marathon's last release, if the scenario asks for its bugs (`asImplemented`): whenever an
 * instance makes progress, all waiting instances with its configuration request offers again, unless in backoff.
 * Source: NotifyRateLimiterStepImpl.scala; RateLimiterActor.scala, AdvanceDelay; ReviveOffersState.scala, withoutDelay.
 */
export function requestOffersAgain(api: MarathonApi, spec: RunSpec): void {
  const { data } = api
  if (!data.spec.asImplemented || isDelayed(data, spec, api.now)) return
  for (const waiting of data.launchers.get(spec.app.id)?.versions.values() ?? [])
    if (waiting.spec.configVersion === spec.configVersion) waiting.requestNumber = nextOfferRequestNumber(data)
  updateOfferDemand(api)
}

/** The launcher whose state machine runs the current action. The machine's id ends in the app's id. */
function ownLauncher(api: MarathonApi): LauncherEntry {
  return must(api.data.launchers.get(subjectIdOf(api.id)), 'a launcher has an entry')
}

/** Arms the timer for the end of the shortest backoff. */
function armBackoff(api: MarathonApi): void {
  const { data, now } = api
  const backoffEnds = [...ownLauncher(api).versions.values()].map(({ spec }) => delayedUntil(data, spec) ?? now)
  api.startTimer('backoff', Math.max(0, Math.min(...backoffEnds) - now))
}

export const LAUNCHER_EFFECTS = {
  armBackoff,
  refreshLauncher: (api: MarathonApi) => refreshLauncher(api, subjectIdOf(api.id)),
  /** Clears the counts of used and declined offers (`funnel`). Source: OfferMatchStatisticsActor, LaunchFinished. */
  forgetStatistics: (api: MarathonApi) => {
    const launcher = ownLauncher(api)
    launcher.funnel = emptyFunnel()
    launcher.lastUnusedOffers.clear()
  },
}
