/**
 * Launch queue: one launcher per app. Offers are matched with an app only while one of its instances waits and may be
 * launched. Source: LaunchQueueActor.scala, TaskLauncherActor.scala; docs/reference/marathon.md#launch-queue.
 */
import { cancel } from 'xstate'
import { chartWith } from '../define.ts'
import { delayedUntil, isDelayed } from './backoff.ts'
import {
  endMachine,
  LauncherEntry,
  launcherMachine,
  type MarathonApi,
  type MarathonData,
  ownName,
  touch,
} from './data.ts'
import type { InstanceRecord } from './store.ts'
import { isScheduled } from './conditions.ts'
import { makeFunnel } from './funnel.ts'
import { noteChange, noteElement } from './revive.ts'

const launcher = chartWith<typeof LAUNCHER_EFFECTS>().extend({
  guards: {
    nothingScheduled: ({ event }) => event['scheduled'] === 0,
    nothingLaunchable: ({ event }) => event['launchable'] === 0,
  },
})

/** `count` carries the number of waiting instances and the number of those that may be launched. */
export const launcherChart = launcher.createMachine({
  id: 'launcher',
  context: {},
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

function launcherOf(api: MarathonApi, app: string): LauncherEntry {
  const { data } = api
  const known = data.launchers.get(app)
  if (known) return known
  const entry = new LauncherEntry(app, (data.launchersMade += 1))
  data.launchers.set(app, entry)
  api.spawn('marathon/launcher', launcherMachine(data, app), null)
  return entry
}

/**
 * Adds an instance to the launch queue or removes it, depending on its goal and condition. `gone`: the instance was
 * expunged.
 */
export function requeue(api: MarathonApi, instance: InstanceRecord, gone = false): void {
  const { data } = api
  const entry = launcherOf(api, instance.spec.app.id)
  const waits = !gone && isScheduled(instance)
  if (!waits || entry.scheduled.get(instance.id) !== instance.spec.version) dequeue(data, entry, instance.id)
  if (waits) enqueue(api, entry, instance)
  recount(api, instance.spec.app.id)
  noteChange(api, instance)
}

function enqueue({ data, now }: MarathonApi, entry: LauncherEntry, { id, spec }: InstanceRecord): void {
  if (entry.scheduled.has(id)) return
  const known = entry.versions.get(spec.version)
  const version = known ?? { spec, count: 0, isLaunchable: !isDelayed(data, spec, now), requestNumber: 0 }
  if (!known) entry.versions.set(spec.version, version)
  version.count += 1
  version.requestNumber = data.revive.requestCount += 1
  entry.scheduled.set(id, spec.version)
  noteWanted(data, entry, id, version.isLaunchable)
}

function dequeue(data: MarathonData, entry: LauncherEntry, id: string): void {
  const key = entry.scheduled.get(id)
  if (key === undefined) return
  const version = entry.versions.get(key)
  if (version && --version.count === 0) entry.versions.delete(key)
  entry.scheduled.delete(id)
  noteWanted(data, entry, id, false)
}

/** Counts the launchable instances again: after a change of the delay, or of the instances that wait. */
export function recount(api: MarathonApi, app: string): void {
  const { data } = api
  const entry = data.launchers.get(app)
  if (!entry) return
  let isChanged = false
  for (const [key, version] of entry.versions) {
    const isLaunchable = !isDelayed(data, version.spec, api.now)
    if (isLaunchable === version.isLaunchable) continue
    isChanged = true
    version.isLaunchable = isLaunchable
    if (isLaunchable) version.requestNumber = data.revive.requestCount += 1
    for (const [id, waitsWith] of entry.scheduled) if (waitsWith === key) noteWanted(data, entry, id, isLaunchable)
  }
  const event = { type: 'count', scheduled: entry.scheduled.size, launchable: entry.launchable.size }
  api.step(launcherMachine(data, app), event)
  if (isChanged) noteElement(api)
  touch(data, app)
}

/** Removes the launcher of a deleted app without instances. */
export function dropLauncher(api: MarathonApi, app: string): void {
  const { data } = api
  if (!data.launchers.delete(app)) return
  data.byApp.delete(app)
  endMachine(api, launcherMachine(data, app), 'remove')
}

function noteWanted(data: MarathonData, entry: LauncherEntry, id: string, wants: boolean): void {
  if (entry.launchable.has(id) === wants) return
  data.pending += wants ? 1 : -1
  if (wants) entry.launchable.add(id)
  else entry.launchable.delete(id)
  if (entry.launchable.size > 0) data.launchableApps.add(entry.app)
  else data.launchableApps.delete(entry.app)
}

/**
 * Called when an instance makes progress. In Marathon's last release, this requests offers again for all waiting
 * instances with the same configuration, unless they have a delay. Source: NotifyRateLimiterStepImpl.scala;
 * RateLimiterActor.scala, AdvanceDelay; ReviveOffersState.scala, withoutDelay.
 */
export function askAgain(api: MarathonApi, { spec }: InstanceRecord): void {
  const { data } = api
  if (!data.spec.asImplemented || isDelayed(data, spec, api.now)) return
  for (const version of data.launchers.get(spec.app.id)?.versions.values() ?? [])
    if (version.spec.configVersion === spec.configVersion) version.requestNumber = data.revive.requestCount += 1
  noteElement(api)
}

function entryOf(api: MarathonApi): LauncherEntry | undefined {
  return api.data.launchers.get(ownName(api.id))
}

/** Arms the timer for the end of the shortest delay. */
function awaitBackoff(api: MarathonApi): void {
  const { data, now } = api
  const ends = [...(entryOf(api)?.versions.values() ?? [])].map(({ spec }) => delayedUntil(data, spec) ?? now)
  api.arm('backoff', Math.max(0, Math.min(...ends) - now), { type: 'backoff' })
}

export const LAUNCHER_EFFECTS = {
  awaitBackoff,
  backoffOver: (api: MarathonApi) => recount(api, ownName(api.id)),
  /**
   * Clears the statistics when no instance waits any more: the next launch starts with an empty funnel. Source:
   * OfferMatchStatisticsActor, LaunchFinished.
   */
  forgetStatistics: (api: MarathonApi) => {
    const entry = entryOf(api)
    if (!entry) return
    entry.funnel = makeFunnel()
    entry.unused.clear()
  },
}
