/**
 * Launch queue: one launcher per app. An instance is `scheduled` while it waits for an offer, and `launchable` if its
 * version of the app is also not in backoff. Offers are matched only with apps that have a launchable instance. Raising
 * a version's `requestNumber` makes `revive.ts` ask Mesos for offers again. Source: LaunchQueueActor.scala,
 * TaskLauncherActor.scala; docs/reference/marathon.md#launch-queue.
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
import type { InstanceRecord } from './store.ts'
import { isScheduled } from './conditions.ts'
import { makeFunnel } from './funnel.ts'
import { updateOfferDemandFor, updateOfferDemand } from './revive.ts'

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
  if (!waits || launcher.scheduled.get(instance.id) !== instance.spec.version) dequeue(data, launcher, instance.id)
  if (waits) enqueue(api, launcher, instance)
  refreshLauncher(api, instance.spec.app.id)
  updateOfferDemandFor(api, instance)
}

function enqueue({ data, now }: MarathonApi, launcher: LauncherEntry, { id, spec }: InstanceRecord): void {
  if (launcher.scheduled.has(id)) return
  const newVersion = () => ({ spec, count: 0, isLaunchable: !isDelayed(data, spec, now), requestNumber: 0 })
  const version = getOrAdd(launcher.versions, spec.version, newVersion)
  version.count += 1
  version.requestNumber = nextOfferRequestNumber(data)
  launcher.scheduled.set(id, spec.version)
  setLaunchable(data, launcher, id, version.isLaunchable)
}

function dequeue(data: MarathonData, launcher: LauncherEntry, id: string): void {
  const versionKey = launcher.scheduled.get(id)
  if (versionKey === undefined) return
  const version = launcher.versions.get(versionKey)
  if (version && --version.count === 0) launcher.versions.delete(versionKey)
  launcher.scheduled.delete(id)
  setLaunchable(data, launcher, id, /* isLaunchable */ false)
}

/** Recomputes which instances are launchable, and the launcher's state, after the backoff or the queue changed. */
export function refreshLauncher(api: MarathonApi, app: string): void {
  const { data } = api
  const launcher = data.launchers.get(app)
  if (!launcher) return
  let isChanged = false
  for (const [versionKey, version] of launcher.versions) {
    const isLaunchable = !isDelayed(data, version.spec, api.now)
    if (isLaunchable === version.isLaunchable) continue
    isChanged = true
    version.isLaunchable = isLaunchable
    if (isLaunchable) version.requestNumber = nextOfferRequestNumber(data)
    for (const [id, instanceVersion] of launcher.scheduled)
      if (instanceVersion === versionKey) setLaunchable(data, launcher, id, isLaunchable)
  }
  const event = { type: 'count', scheduled: launcher.scheduled.size, launchable: launcher.launchable.size }
  api.sendEvent(launcherMachineId(data, app), event)
  if (isChanged) updateOfferDemand(api)
  markAppChanged(data, app)
}

/** Removes the launcher of a deleted app without instances. */
export function dropLauncher(api: MarathonApi, app: string): void {
  const { data } = api
  if (!data.launchers.delete(app)) return
  data.instancesByApp.delete(app)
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
 * Called when an instance makes progress. Only with `asImplemented` (the bugs of Marathon's last release), this
 * requests offers again for all waiting instances with the same configuration, unless they are in backoff. Source:
 * NotifyRateLimiterStepImpl.scala; RateLimiterActor.scala, AdvanceDelay; ReviveOffersState.scala, withoutDelay.
 */
export function requestOffersAgain(api: MarathonApi, { spec }: InstanceRecord): void {
  const { data } = api
  if (!data.spec.asImplemented || isDelayed(data, spec, api.now)) return
  for (const version of data.launchers.get(spec.app.id)?.versions.values() ?? [])
    if (version.spec.configVersion === spec.configVersion) version.requestNumber = nextOfferRequestNumber(data)
  updateOfferDemand(api)
}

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
  /** Clears the offer statistics when no instance waits any more. Source: OfferMatchStatisticsActor, LaunchFinished. */
  forgetStatistics: (api: MarathonApi) => {
    const launcher = ownLauncher(api)
    launcher.funnel = makeFunnel()
    launcher.lastUnusedOffers.clear()
  },
}
