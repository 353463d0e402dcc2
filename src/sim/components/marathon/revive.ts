/**
 * Notifies Mesos whether offers are needed: with UPDATE_FRAMEWORK when the suppressed roles change, with REVIVE when
 * more offers are needed for a role that is not suppressed.
 * 1. `updateOfferDemand` computes the demand: a request number per role, null for none. A new number means a REVIVE.
 * 2. A rate limiter passes it to `toAnnounce`, or sets `isThrottled` and passes the newest demand at `limiterOpensAt`.
 * 3. `sendReviveOrSuppress` announces the passed demands to Mesos, and `reviveRepeat` later repeats each revive once.
 * Source: ReviveOffersStreamLogic.scala, RateLimiterFlow.scala; docs/reference/marathon.md#revive-and-suppress,
 * #timelines.
 */
import type { FrameworkInfo } from '#model/messages/objects.ts'
import type { MarathonApi, MarathonData, OfferDemand } from './data.ts'
import type { InstanceRecord } from './store.ts'
import { nextPeriodicTick } from './grid.ts'
import { marathonInfo } from './info.ts'

/**
 * Time from the start until the instance snapshot is loaded. Marathon neither suppresses nor revives before then. The
 * real wait is 5 s; ours is shorter, but lets agents that start together with Marathon be offered and declined before
 * it suppresses its role.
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
 * Called when an instance or a delay changed. Passes the demand to the rate limiter if it differs. Marathon's last
 * release (`asImplemented`) also passes an equal one, so an app may wait 5 s longer while others start.
 */
export function updateOfferDemand(api: MarathonApi): void {
  const { data } = api
  const { revive } = data
  if (revive.snapshotLoadedAt === null || revive.isThrottled) return
  const demand = currentDemand(data)
  if (!data.spec.asImplemented && isSameDemand(demand, revive.toAnnounce.at(-1) ?? revive.announced)) return
  if (api.now >= revive.limiterOpensAt) passLimiter(api, demand)
  else revive.isThrottled = true
}

export function updateOfferDemandFor(api: MarathonApi, { spec }: InstanceRecord): void {
  api.data.revive.roles.add(spec.app.role)
  updateOfferDemand(api)
}

/** Roles that need offers: those of launchable instances and of reservations to be released. */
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

/** Queues a demand for its announcement. The limiter opens again an interval after it last opened, or at once. */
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

/** Repeats due revives, except for roles that were suppressed meanwhile. */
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
