/**
 * Tells Mesos for which roles Marathon needs offers.
 *
 * Each new need for offers, such as a newly scheduled instance, takes the next serial number: its request number. The
 * demand maps each role to its newest request number, or to null if it needs no offers. A change of the demand is
 * announced to Mesos like this:
 *   null → 7   UPDATE_FRAMEWORK ends the role's suppression
 *   7 → 8      REVIVE clears the filters, because offers that were declined earlier may fit the new instance
 *   8 → null   UPDATE_FRAMEWORK suppresses the role
 *
 * A change goes through three stages:
 * 1. Rate limiter: `updateOfferDemand` queues the demand in `toAnnounce`. While the limiter is closed, it only sets
 *    `isThrottled`, and the demand is computed anew when the limiter opens.
 * 2. Announcement: `sendReviveOrSuppress` sends the calls for the queued demands.
 * 3. Repetition: `reviveRepeat` repeats each revive once, on the second tick of a periodic timer.
 *
 * Source: ReviveOffersStreamLogic.scala, RateLimiterFlow.scala; docs/reference/marathon.md#revive-and-suppress,
 * #timelines.
 */
import type { FrameworkInfo } from '#model/messages/objects.ts'
import type { MarathonApi, MarathonData, OfferDemand } from './data.ts'
import type { InstanceRecord } from './store.ts'
import { nextPeriodicTick } from './grid.ts'
import { marathonInfo } from './info.ts'

/**
 * How long Marathon takes at its start to load its instances (the snapshot). Until then it neither suppresses nor
 * revives. Simplified: the real wait is 5 s; ours is just long enough for a first round of offers to be declined.
 */
export const SNAPSHOT_MS = 1200

/** Ticks of the timer `reviveRepeat` between a revive and its repetition. */
export const REPEAT_TICKS = 2

export const tickMs = ({ spec }: MarathonData): number => Math.max(1, spec.flags.minReviveOffersIntervalMs)

const wantsOffers = (demand: OfferDemand, role: string): boolean => (demand.get(role) ?? null) !== null

export function isSuppressed({ revive, spec }: MarathonData, role: string): boolean {
  return !spec.flags.disableSuppressOffers && !wantsOffers(revive.announced, role)
}

/**
 * Marathon's FrameworkInfo. At first it contains only Marathon's own role; the roles of instances follow with the first
 * UPDATE_FRAMEWORK. Source: MarathonSchedulerDriver.scala.
 */
export function frameworkInfo(data: MarathonData, roles = data.spec.roles): FrameworkInfo {
  return marathonInfo(data.spec, data.store.frameworkId, [...roles].sort())
}

/**
 * Called when an instance or a backoff has changed. An unchanged demand is ignored, unless the scenario reproduces
 * Marathon's bugs (`asImplemented`): it then uses up a turn of the limiter, which can delay the next real change.
 */
export function updateOfferDemand(api: MarathonApi): void {
  const { data } = api
  const { revive } = data
  if (revive.snapshotLoadedAt === null || revive.isThrottled) return
  const demand = currentDemand(data)
  const previous = revive.toAnnounce.at(-1) ?? revive.announced
  if (!data.spec.asImplemented && isSameDemand(demand, previous)) return
  if (api.now >= revive.limiterOpensAt) passLimiter(api, demand)
  else revive.isThrottled = true
}

/** Like `updateOfferDemand`, for an instance whose role may be new to Marathon. */
export function updateOfferDemandFor(api: MarathonApi, { spec }: InstanceRecord): void {
  api.data.revive.roles.add(spec.app.role)
  updateOfferDemand(api)
}

/** A role needs offers to launch instances, and also to release reservations, because UNRESERVE needs an offer. */
function currentDemand({ launchers, reservationsToFree, revive }: MarathonData): OfferDemand {
  const wanted = new Map<string, number | null>([...revive.roles].map((role) => [role, null]))
  const raiseDemand = (role: string, requestNumber: number): void => {
    wanted.set(role, Math.max(wanted.get(role) ?? 0, requestNumber))
  }
  for (const { versions } of launchers.values())
    for (const { spec, isLaunchable, requestNumber } of versions.values())
      if (isLaunchable) raiseDemand(spec.app.role, requestNumber)
  for (const role of reservationsToFree.values()) raiseDemand(role, revive.releaseRequests.get(role) ?? 0)
  return wanted
}

/**
 * Queues a demand for its announcement, and closes the limiter. As in Marathon, the interval counts from when the
 * limiter last opened, not from now. So after a long pause it stays open, and a second change passes at once.
 */
function passLimiter({ data, now }: MarathonApi, demand: OfferDemand): void {
  const { revive, spec } = data
  revive.isThrottled = false
  revive.toAnnounce.push(demand)
  revive.limiterOpensAt = Math.max(now, revive.limiterOpensAt + spec.flags.minReviveOffersIntervalMs)
}

function isSameDemand(a: OfferDemand, b: OfferDemand): boolean {
  return a.size === b.size && [...a].every(([role, requestNumber]) => b.get(role) === requestNumber)
}

/** Called after every event: announces the changes that passed the limiter, and arms a timer for a throttled one. */
export function sendReviveOrSuppress(api: MarathonApi): void {
  const { revive } = api.data
  if (revive.isThrottled && api.now >= revive.limiterOpensAt) passLimiter(api, currentDemand(api.data))
  for (const demand of revive.toAnnounce.splice(0)) announce(api, demand)
  if (revive.isThrottled && api.timerDueAt('reviveInterval') === null)
    api.startTimer('reviveInterval', revive.limiterOpensAt - api.now)
  armRepeat(api)
}

/** Sends the calls that take Mesos from the announced demand to the next one. Source: ReviveDirectiveFlowLogic. */
function announce(api: MarathonApi, demand: OfferDemand): void {
  const { data } = api
  const previous = data.revive.announced
  data.revive.announced = demand
  const roles = [...demand.keys()].sort()
  const addedRoles = roles.filter((role) => !previous.has(role))
  const haveRolesChanged = addedRoles.length > 0 || roles.length !== previous.size
  const hasNewRequest = (role: string) => wantsOffers(demand, role) && demand.get(role) !== previous.get(role)

  if (data.spec.flags.disableSuppressOffers) {
    if (haveRolesChanged) sendUpdateFramework(api, roles)
    sendRevive(api, roles.filter(hasNewRequest))
    return repeatLater(data, [...roles.filter(hasNewRequest), ...addedRoles])
  }

  const isToggled = (role: string) => wantsOffers(demand, role) !== wantsOffers(previous, role)
  if (haveRolesChanged || roles.some(isToggled)) sendUpdateFramework(api, roles)
  // UPDATE_FRAMEWORK has revived the roles whose suppression it ended, so those get only the repeated REVIVE.
  const unsuppressedRoles = roles.filter((role) => hasNewRequest(role) && isToggled(role))
  const rolesToRevive = roles.filter((role) => hasNewRequest(role) && !isToggled(role))
  sendRevive(api, rolesToRevive)
  repeatLater(data, [...unsuppressedRoles, ...rolesToRevive])
}

function sendUpdateFramework(api: MarathonApi, roles: readonly string[]): void {
  const suppressedRoles = roles.filter((role) => isSuppressed(api.data, role))
  api.send(api.data.driver, 'updateFramework', { frameworkInfo: frameworkInfo(api.data, roles), suppressedRoles })
}

function sendRevive(api: MarathonApi, roles: readonly string[]): void {
  if (roles.length > 0) api.send(api.data.driver, 'reviveOffers', { roles })
}

function repeatLater({ revive }: MarathonData, roles: readonly string[]): void {
  for (const role of roles) revive.ticksUntilRepeat.set(role, REPEAT_TICKS)
}

/** Arms the next tick while a revive is to be repeated. Ticks are whole intervals after the snapshot was loaded. */
function armRepeat(api: MarathonApi): void {
  const { revive } = api.data
  if (revive.ticksUntilRepeat.size === 0 || revive.snapshotLoadedAt === null || api.timerDueAt('reviveRepeat') !== null)
    return
  const due = nextPeriodicTick(api.now, revive.snapshotLoadedAt, tickMs(api.data))
  api.startTimer('reviveRepeat', due - api.now)
}

/** Handles a tick: repeats the revives that are due, except for roles that were suppressed meanwhile. */
export function reviveRepeat(api: MarathonApi): void {
  const { data } = api
  const { ticksUntilRepeat } = data.revive
  const due: string[] = []
  for (const [role, ticks] of ticksUntilRepeat) {
    if (isSuppressed(data, role)) ticksUntilRepeat.delete(role)
    else if (ticks > 1) ticksUntilRepeat.set(role, ticks - 1)
    else due.push(role)
  }
  for (const role of due) ticksUntilRepeat.delete(role)
  sendRevive(api, due)
}

/** Queues the first demand, and closes the limiter for one interval. */
export function snapshotLoaded(api: MarathonApi): void {
  const { revive } = api.data
  revive.snapshotLoadedAt = api.now
  revive.toAnnounce.push(currentDemand(api.data))
  revive.limiterOpensAt = api.now + api.data.spec.flags.minReviveOffersIntervalMs
}
