/**
 * Launch queue: one launcher per app. An instance is `scheduled` while it waits for an offer, and `launchable` if its
 * version of the app is also not in backoff. Offers are matched only with apps that have a launchable instance. Raising
 * a version's `requestNumber` makes `revive.ts` ask Mesos for offers again. Source: LaunchQueueActor.scala,
 * TaskLauncherActor.scala; docs/reference/marathon.md#launch-queue.
 */
import { must } from '#base/assert.ts'
import { cancel } from 'xstate'
import { setupMachine } from '../define.ts'
import { delayedUntil, isDelayed } from './backoff.ts'
import {
  endMachine,
  LauncherEntry,
  launcherMachineId,
  type MarathonApi,
  type MarathonData,
  machineSubject,
  markAppChanged,
  nextOfferRequest,
} from './data.ts'
import type { InstanceRecord } from './store.ts'
import { isScheduled } from './conditions.ts'
import { makeFunnel } from './funnel.ts'
import { updateOfferDemandFor, updateOfferDemand } from './revive.ts'

const launcher = setupMachine<typeof LAUNCHER_EFFECTS>().extend({
  guards: {
    nothingScheduled: ({ event }) => event['scheduled'] === 0,
    nothingLaunchable: ({ event }) => event['launchable'] === 0,
  },
})

/** The state follows the event `count`, which carries the numbers of scheduled and of launchable instances. */
export const launcherMachine = launcher.createMachine({
  id: 'launcher',
  initial: 'idle',
  states: {
    idle: { entry: 'forgetStatistics' },
    backingOff: { entry: 'awaitBackoff', exit: cancel('backoff'), on: { backoff: { actions: 'backoffOver' } } },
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
  data.launchersMade += 1
  const entry = new LauncherEntry(app, data.launchersMade)
  data.launchers.set(app, entry)
  api.spawn('marathon/launcher', launcherMachineId(data, app), null)
  return entry
}

/** Adds an instance to the launch queue or removes it, depending on its goal and condition. */
export function syncLaunchQueue(api: MarathonApi, instance: InstanceRecord, isExpunged = false): void {
  const { data } = api
  const entry = ensureLauncher(api, instance.spec.app.id)
  const waits = !isExpunged && isScheduled(instance)
  if (!waits || entry.scheduled.get(instance.id) !== instance.spec.version) dequeue(data, entry, instance.id)
  if (waits) enqueue(api, entry, instance)
  refreshLauncher(api, instance.spec.app.id)
  updateOfferDemandFor(api, instance)
}

function enqueue({ data, now }: MarathonApi, entry: LauncherEntry, { id, spec }: InstanceRecord): void {
  if (entry.scheduled.has(id)) return
  const known = entry.versions.get(spec.version)
  const version = known ?? { spec, count: 0, isLaunchable: !isDelayed(data, spec, now), requestNumber: 0 }
  if (!known) entry.versions.set(spec.version, version)
  version.count += 1
  version.requestNumber = nextOfferRequest(data)
  entry.scheduled.set(id, spec.version)
  setLaunchable(data, entry, id, version.isLaunchable)
}

function dequeue(data: MarathonData, entry: LauncherEntry, id: string): void {
  const versionKey = entry.scheduled.get(id)
  if (versionKey === undefined) return
  const version = entry.versions.get(versionKey)
  if (version && --version.count === 0) entry.versions.delete(versionKey)
  entry.scheduled.delete(id)
  setLaunchable(data, entry, id, /* isLaunchable */ false)
}

/** Recomputes which instances are launchable, and the launcher's state, after the backoff or the queue changed. */
export function refreshLauncher(api: MarathonApi, app: string): void {
  const { data } = api
  const entry = data.launchers.get(app)
  if (!entry) return
  let isChanged = false
  for (const [versionKey, version] of entry.versions) {
    const isLaunchable = !isDelayed(data, version.spec, api.now)
    if (isLaunchable === version.isLaunchable) continue
    isChanged = true
    version.isLaunchable = isLaunchable
    if (isLaunchable) version.requestNumber = nextOfferRequest(data)
    for (const [id, instanceVersion] of entry.scheduled)
      if (instanceVersion === versionKey) setLaunchable(data, entry, id, isLaunchable)
  }
  const event = { type: 'count', scheduled: entry.scheduled.size, launchable: entry.launchable.size }
  api.sendEvent(launcherMachineId(data, app), event)
  if (isChanged) updateOfferDemand(api)
  markAppChanged(data, app)
}

/** Removes the launcher of a deleted app without instances. */
export function dropLauncher(api: MarathonApi, app: string): void {
  const { data } = api
  if (!data.launchers.delete(app)) return
  data.byApp.delete(app)
  endMachine(api, launcherMachineId(data, app), 'remove')
}

/** Updates the app's launchable instances, and Marathon's totals over all apps (`pending`, `launchableApps`). */
function setLaunchable(data: MarathonData, entry: LauncherEntry, id: string, isLaunchable: boolean): void {
  if (entry.launchable.has(id) === isLaunchable) return
  data.pending += isLaunchable ? 1 : -1
  if (isLaunchable) entry.launchable.add(id)
  else entry.launchable.delete(id)
  if (entry.launchable.size > 0) data.launchableApps.add(entry.app)
  else data.launchableApps.delete(entry.app)
}

/**
 * Called when an instance makes progress. Only with `asImplemented` (the bugs of Marathon's last release), this
 * requests offers again for all waiting instances with the same configuration, unless they have a delay. Source:
 * NotifyRateLimiterStepImpl.scala; RateLimiterActor.scala, AdvanceDelay; ReviveOffersState.scala, withoutDelay.
 */
export function requestOffersAgain(api: MarathonApi, { spec }: InstanceRecord): void {
  const { data } = api
  if (!data.spec.asImplemented || isDelayed(data, spec, api.now)) return
  for (const version of data.launchers.get(spec.app.id)?.versions.values() ?? [])
    if (version.spec.configVersion === spec.configVersion) version.requestNumber = nextOfferRequest(data)
  updateOfferDemand(api)
}

function ownLauncher(api: MarathonApi): LauncherEntry {
  return must(api.data.launchers.get(machineSubject(api.id)), 'a launcher has an entry')
}

/** Arms the timer for the end of the shortest delay. */
function awaitBackoff(api: MarathonApi): void {
  const { data, now } = api
  const backoffEnds = [...ownLauncher(api).versions.values()].map(({ spec }) => delayedUntil(data, spec) ?? now)
  api.startTimer('backoff', Math.max(0, Math.min(...backoffEnds) - now))
}

export const LAUNCHER_EFFECTS = {
  awaitBackoff,
  backoffOver: (api: MarathonApi) => refreshLauncher(api, machineSubject(api.id)),
  /** Clears the offer statistics when no instance waits any more. Source: OfferMatchStatisticsActor, LaunchFinished. */
  forgetStatistics: (api: MarathonApi) => {
    const entry = ownLauncher(api)
    entry.funnel = makeFunnel()
    entry.lastUnusedOffers.clear()
  },
}
