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
 * A change goes through three stages, in the order of this file:
 * 1. A rate limiter passes one change per interval (`--min_revive_offers_interval`). Changes that arrive while it is
 *    closed are merged: we only note that one is waiting, and compute the demand anew when the limiter opens.
 * 2. When Marathon has handled the current event, it announces the demands that have passed.
 * 3. Each revive is repeated once, one to two intervals later.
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

/** Called `SNAPSHOT_MS` after Marathon's start. Queues the first demand, and closes the limiter for one interval. */
export function snapshotLoaded({ data, now }: MarathonApi): void {
  data.revive.snapshotLoadedAt = now
  data.revive.toAnnounce.push(currentDemand(data))
  data.revive.limiterOpensAt = now + data.spec.flags.minReviveOffersIntervalMs
}

/** Stage 1. Called when an instance or a backoff has changed. */
export function updateOfferDemand(api: MarathonApi): void {
  const { data } = api
  const { revive } = data
  if (revive.snapshotLoadedAt === null || revive.isChangeWaiting) return
  const demand = currentDemand(data)
  const previous = revive.toAnnounce.at(-1) ?? revive.announced
  // Real Marathon sends even an unchanged demand through the limiter, which can delay the next change. We copy that
  // flaw only if the scenario sets `asImplemented`.
  if (!data.spec.asImplemented && isSameDemand(demand, previous)) return
  if (api.now >= revive.limiterOpensAt) passLimiter(api, demand)
  else revive.isChangeWaiting = true
}

/** Like `updateOfferDemand`, for an instance whose role may be new to Marathon. */
export function addRoleAndUpdateDemand(api: MarathonApi, { spec }: InstanceRecord): void {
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
  for (const role of reservationsToFree.values()) raiseDemand(role, revive.unreserveRequestNumbers.get(role) ?? 0)
  return wanted
}

/**
 * Queues a demand for its announcement. As in Marathon, the next interval counts from when the limiter last opened.
 * With an interval of 5 s and a limiter that opened at 10 s, a change at 12 s closes it until 15 s. A change at 60 s
 * only moves the opening time to 60 s, so that one more change can pass at once.
 */
function passLimiter({ data, now }: MarathonApi, demand: OfferDemand): void {
  const { revive, spec } = data
  revive.isChangeWaiting = false
  revive.toAnnounce.push(demand)
  revive.limiterOpensAt = Math.max(now, revive.limiterOpensAt + spec.flags.minReviveOffersIntervalMs)
}

function isSameDemand(a: OfferDemand, b: OfferDemand): boolean {
  return a.size === b.size && [...a].every(([role, requestNumber]) => b.get(role) === requestNumber)
}

/** Stage 2. Called after every event. The timer `reviveInterval` only causes an event when the limiter opens. */
export function sendReviveOrSuppress(api: MarathonApi): void {
  const { revive } = api.data
  if (revive.isChangeWaiting && api.now >= revive.limiterOpensAt) passLimiter(api, currentDemand(api.data))
  for (const demand of revive.toAnnounce.splice(0)) announce(api, demand)
  if (revive.isChangeWaiting && api.timerDueAt('reviveInterval') === null)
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
  const requestingRoles = roles.filter((role) => wantsOffers(demand, role) && demand.get(role) !== previous.get(role))

  if (data.spec.flags.disableSuppressOffers) {
    // No role is ever suppressed, so every new request needs a REVIVE.
    if (haveRolesChanged) sendUpdateFramework(api, roles)
    sendRevive(api, requestingRoles)
    return repeatLater(data, [...requestingRoles, ...addedRoles])
  }

  const hasSuppressionChanged = roles.some((role) => wantsOffers(demand, role) !== wantsOffers(previous, role))
  if (haveRolesChanged || hasSuppressionChanged) sendUpdateFramework(api, roles)
  // UPDATE_FRAMEWORK has revived the roles whose suppression it ended, so those get only the repeated REVIVE.
  const unsuppressedRoles = requestingRoles.filter((role) => !wantsOffers(previous, role))
  const rolesToRevive = requestingRoles.filter((role) => wantsOffers(previous, role))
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

/** Stage 3. Starts a countdown for each role, which a timer that ticks once per interval counts down. */
function repeatLater({ revive }: MarathonData, roles: readonly string[]): void {
  for (const role of roles) revive.ticksUntilRepeat.set(role, REPEAT_TICKS)
}

/** Arms the next tick while a revive is to be repeated. Ticks are whole intervals after the snapshot was loaded. */
function armRepeat(api: MarathonApi): void {
  const { revive } = api.data
  const needsTimer = revive.ticksUntilRepeat.size > 0 && api.timerDueAt('reviveRepeat') === null
  if (!needsTimer || revive.snapshotLoadedAt === null) return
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
