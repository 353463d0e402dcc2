/**
 * Launch queue: one launcher per app. Offers are matched with an app only while one of its instances waits and may be
 * launched. Source: LaunchQueueActor.scala, TaskLauncherActor.scala; docs/reference/marathon.md#launch-queue.
 */
import { cancel } from 'xstate'
import { chartWith } from '../define.ts'
import { delayedUntil, isDelayed } from './backoff.ts'
import {
  endMachine,
  LauncherBook,
  launcherMachine,
  type MarathonApi,
  type MarathonBooks,
  ownName,
  touch,
} from './books.ts'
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

function launcherOf(api: MarathonApi, app: string): LauncherBook {
  const { books } = api
  const known = books.launchers.get(app)
  if (known) return known
  const book = new LauncherBook(app, (books.launchersMade += 1))
  books.launchers.set(app, book)
  api.spawn('marathon/launcher', launcherMachine(books, app), null)
  return book
}

/**
 * Adds an instance to the launch queue or removes it, depending on its goal and condition. `gone`: the instance was
 * expunged.
 */
export function requeue(api: MarathonApi, instance: InstanceRecord, gone = false): void {
  const { books } = api
  const book = launcherOf(api, instance.spec.app.id)
  const waits = !gone && isScheduled(instance)
  if (!waits || book.scheduled.get(instance.id) !== instance.spec.version) dequeue(books, book, instance.id)
  if (waits) enqueue(api, book, instance)
  recount(api, instance.spec.app.id)
  noteChange(api, instance)
}

function enqueue({ books, now }: MarathonApi, book: LauncherBook, { id, spec }: InstanceRecord): void {
  if (book.scheduled.has(id)) return
  const known = book.versions.get(spec.version)
  const version = known ?? { spec, count: 0, isLaunchable: !isDelayed(books, spec, now), requestNumber: 0 }
  if (!known) book.versions.set(spec.version, version)
  version.count += 1
  version.requestNumber = books.revive.requestCount += 1
  book.scheduled.set(id, spec.version)
  noteWanted(books, book, id, version.isLaunchable)
}

function dequeue(books: MarathonBooks, book: LauncherBook, id: string): void {
  const key = book.scheduled.get(id)
  if (key === undefined) return
  const version = book.versions.get(key)
  if (version && --version.count === 0) book.versions.delete(key)
  book.scheduled.delete(id)
  noteWanted(books, book, id, false)
}

/** Counts the launchable instances again: after a change of the delay, or of the instances that wait. */
export function recount(api: MarathonApi, app: string): void {
  const { books } = api
  const book = books.launchers.get(app)
  if (!book) return
  let isChanged = false
  for (const [key, version] of book.versions) {
    const isLaunchable = !isDelayed(books, version.spec, api.now)
    if (isLaunchable === version.isLaunchable) continue
    isChanged = true
    version.isLaunchable = isLaunchable
    if (isLaunchable) version.requestNumber = books.revive.requestCount += 1
    for (const [id, waitsWith] of book.scheduled) if (waitsWith === key) noteWanted(books, book, id, isLaunchable)
  }
  const event = { type: 'count', scheduled: book.scheduled.size, launchable: book.launchable.size }
  api.step(launcherMachine(books, app), event)
  if (isChanged) noteElement(api)
  touch(books, app)
}

/** Removes the launcher of a deleted app without instances. */
export function dropLauncher(api: MarathonApi, app: string): void {
  const { books } = api
  if (!books.launchers.delete(app)) return
  books.byApp.delete(app)
  endMachine(api, launcherMachine(books, app), 'remove')
}

function noteWanted(books: MarathonBooks, book: LauncherBook, id: string, wants: boolean): void {
  if (book.launchable.has(id) === wants) return
  books.pending += wants ? 1 : -1
  if (wants) book.launchable.add(id)
  else book.launchable.delete(id)
  if (book.launchable.size > 0) books.launchableApps.add(book.app)
  else books.launchableApps.delete(book.app)
}

/**
 * Called when an instance makes progress. In Marathon's last release, this requests offers again for all waiting
 * instances with the same configuration, unless they have a delay. Source: NotifyRateLimiterStepImpl.scala;
 * RateLimiterActor.scala, AdvanceDelay; ReviveOffersState.scala, withoutDelay.
 */
export function askAgain(api: MarathonApi, { spec }: InstanceRecord): void {
  const { books } = api
  if (!books.spec.asImplemented || isDelayed(books, spec, api.now)) return
  for (const version of books.launchers.get(spec.app.id)?.versions.values() ?? [])
    if (version.spec.configVersion === spec.configVersion) version.requestNumber = books.revive.requestCount += 1
  noteElement(api)
}

function bookOf(api: MarathonApi): LauncherBook | undefined {
  return api.books.launchers.get(ownName(api.id))
}

/** Arms the timer for the end of the shortest delay. */
function awaitBackoff(api: MarathonApi): void {
  const { books, now } = api
  const ends = [...(bookOf(api)?.versions.values() ?? [])].map(({ spec }) => delayedUntil(books, spec) ?? now)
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
    const book = bookOf(api)
    if (!book) return
    book.funnel = makeFunnel()
    book.unused.clear()
  },
}
