/**
 * Notifies Mesos whether offers are needed: with UPDATE_FRAMEWORK when the suppressed roles change, with REVIVE when
 * more offers are needed for a role that is not suppressed. Each revive is repeated once. The demand for offers
 * (`OffersWanted`) is a request number per role, null for none; a new number triggers a REVIVE. A rate limiter passes
 * only the newest demand per interval, though two can pass at once after a pause. Source:
 * ReviveOffersStreamLogic.scala, RateLimiterFlow.scala; docs/reference/marathon.md#revive-and-suppress, #timelines.
 */
import type { FrameworkInfo } from '#model/messages/objects.ts'
import type { MarathonApi, MarathonData, OffersWanted } from './data.ts'
import type { InstanceRecord } from './store.ts'
import { nextOnGrid } from './grid.ts'
import { marathonInfo } from './info.ts'
import { reviveSeries } from '#model/trace/series.ts'

/**
 * Time from the start until the instance snapshot is loaded. Marathon neither suppresses nor revives before then. The
 * real wait is 5 s; ours is shorter, but lets agents that start together with Marathon be offered and declined before
 * it suppresses its role.
 */
export const SNAPSHOT_MS = 1200

/** Ticks of the timer `reviveRepeat` between a revive and its repetition. */
const REPEAT_TICKS = 2

/**
 * Marathon's FrameworkInfo. At first it contains only Marathon's own role; the roles of instances follow with the first
 * directive. Source: MarathonSchedulerDriver.scala.
 */
export function frameworkInfo(data: MarathonData, roles = data.spec.roles): FrameworkInfo {
  return marathonInfo(data.spec, data.store.frameworkId, [...roles].sort())
}

/** Roles that need offers: those of launchable instances and of reservations to be released. */
function offersWanted({ launchers, leftovers, revive }: MarathonData): OffersWanted {
  const wanted = new Map<string, number | null>([...revive.roles].map((role) => [role, null]))
  const raiseDemand = (role: string, requestNumber: number): void => {
    wanted.set(role, Math.max(wanted.get(role) ?? 0, requestNumber))
  }
  for (const { versions } of launchers.values())
    for (const { spec, isLaunchable, requestNumber } of versions.values())
      if (isLaunchable) raiseDemand(spec.app.role, requestNumber)
  for (const role of leftovers.values()) raiseDemand(role, revive.releases.get(role) ?? 0)
  return wanted
}

function passLimiter({ data, now }: MarathonApi, next: OffersWanted): void {
  const { revive, spec } = data
  revive.isWaiting = false
  revive.passedLimiter.push(next)
  revive.limiterOpensAt = Math.max(now, revive.limiterOpensAt + spec.flags.minReviveOffersIntervalMs)
}

function isSame(a: OffersWanted, b: OffersWanted): boolean {
  return a.size === b.size && [...a].every(([role, requestNumber]) => b.get(role) === requestNumber)
}

/**
 * Called when an instance or a delay changed. Passes the demand to the rate limiter if it differs. Marathon's last
 * release (`asImplemented`) also passes an equal one, so an app may wait 5 s longer while others start.
 */
export function updateOfferDemand(api: MarathonApi): void {
  const { data } = api
  const { revive } = data
  if (revive.loadedAt === null || revive.isWaiting) return
  const next = offersWanted(data)
  if (!data.spec.asImplemented && isSame(next, revive.passedLimiter.at(-1) ?? revive.announced)) return
  if (api.now >= revive.limiterOpensAt) passLimiter(api, next)
  else revive.isWaiting = true
}

export function updateOfferDemandFor(api: MarathonApi, { spec }: InstanceRecord): void {
  api.data.revive.roles.add(spec.app.role)
  updateOfferDemand(api)
}

interface Directives {
  readonly update: boolean
  readonly suppressed: readonly string[]
  readonly revive: readonly string[]
  /** Roles whose revive is repeated. */
  readonly repeat: readonly string[]
}

/** Calls to Mesos that follow from a change. Source: ReviveDirectiveFlowLogic. */
function directives(announced: OffersWanted, next: OffersWanted, suppresses: boolean): Directives {
  const roles = [...next.keys()].sort()
  const haveRolesChanged = roles.length !== announced.size || roles.some((role) => !announced.has(role))
  const isWanted = (role: string): boolean => (next.get(role) ?? null) !== null
  const wasWanted = (role: string): boolean => (announced.get(role) ?? null) !== null
  const wantsMore = (role: string): boolean =>
    isWanted(role) && wasWanted(role) && next.get(role) !== announced.get(role)
  if (!suppresses) {
    const revive = roles.filter((role) => wantsMore(role) || (isWanted(role) && !wasWanted(role)))
    const added = roles.filter((role) => !announced.has(role))
    return { update: haveRolesChanged, suppressed: [], revive, repeat: [...revive, ...added] }
  }
  const update = haveRolesChanged || roles.some((role) => isWanted(role) !== wasWanted(role))
  const revive = roles.filter(wantsMore)
  const newlyWanted = roles.filter((role) => isWanted(role) && !wasWanted(role))
  return { update, suppressed: roles.filter((role) => !isWanted(role)), revive, repeat: [...newlyWanted, ...revive] }
}

/** Sends the calls for a change and stores it as `announced`. */
function sendDirectives(api: MarathonApi, next: OffersWanted): void {
  const { data } = api
  const { revive: entry, driver, spec } = data
  const { update, suppressed, revive, repeat } = directives(entry.announced, next, !spec.flags.disableSuppressOffers)
  entry.announced = next
  const info = frameworkInfo(data, [...next.keys()])
  if (update) api.send(driver, 'updateFramework', { frameworkInfo: info, suppressedRoles: suppressed })
  if (revive.length > 0) api.send(driver, 'reviveOffers', { roles: revive })
  for (const role of repeat) entry.repeatIn.set(role, REPEAT_TICKS)
}

/**
 * Called after every event, for the scheduler's own machine: sends the changes that the limiter took, or starts its
 * timer.
 */
export function sendReviveOrSuppress(api: MarathonApi): void {
  const { revive } = api.data
  if (revive.isWaiting && api.now >= revive.limiterOpensAt) passLimiter(api, offersWanted(api.data))
  for (const next of revive.passedLimiter.splice(0)) sendDirectives(api, next)
  if (revive.isWaiting && api.timerDueAt('reviveInterval') === null)
    api.startTimer('reviveInterval', revive.limiterOpensAt - api.now, { type: 'reviveInterval' })
  armRepeat(api)
  if (api.recordsSeries) recordNextRevives(api)
}

/**
 * Time of the next call that ends the role's filters, or 0: the limiter passes a new request, or a revive is repeated.
 * A first request finds the role not suppressed, so that only its repetition counts.
 */
function nextRevive(api: MarathonApi, role: string): number {
  const { revive, spec, startedAt } = api.data
  const interval = Math.max(1, spec.flags.minReviveOffersIntervalMs)
  const suppresses = !spec.flags.disableSuppressOffers
  if (revive.loadedAt === null) return startedAt + SNAPSHOT_MS + (suppresses ? REPEAT_TICKS * interval : 0)
  const announced = revive.announced.get(role) ?? null
  const ticks = announced === null && suppresses ? undefined : revive.repeatIn.get(role)
  const repeatAt =
    ticks === undefined ? Infinity : (api.timerDueAt('reviveRepeat') ?? Infinity) + (ticks - 1) * interval
  const isAsking = revive.isWaiting && (announced === null || revive.requestCount > announced)
  const at = Math.min(repeatAt, isAsking ? revive.limiterOpensAt : Infinity)
  return at === Infinity ? 0 : at
}

/** Records in the trace when each role will next be revived. */
function recordNextRevives(api: MarathonApi): void {
  const { revive, framework } = api.data
  for (const role of revive.roles) {
    const at = nextRevive(api, role)
    if (at === (revive.planned.get(role) ?? -1)) continue
    revive.planned.set(role, at)
    api.recordPoint(reviveSeries(framework, role), at)
  }
}

/**
 * Arms the repetition timer on the grid that starts with the snapshot. The timer runs only while a revive is to be
 * repeated.
 */
function armRepeat(api: MarathonApi): void {
  const { revive, spec } = api.data
  if (revive.repeatIn.size === 0 || revive.loadedAt === null || api.timerDueAt('reviveRepeat') !== null) return
  const interval = Math.max(1, spec.flags.minReviveOffersIntervalMs)
  const due = nextOnGrid(api.now, revive.loadedAt, interval)
  api.startTimer('reviveRepeat', due - api.now, { type: 'reviveRepeat' })
}

/** Repeats due revives, except for roles that were suppressed meanwhile. */
export function reviveRepeat(api: MarathonApi): void {
  const { data } = api
  const { repeatIn, announced } = data.revive
  const due: string[] = []
  for (const [role, ticks] of repeatIn) {
    const isSuppressed = (announced.get(role) ?? null) === null && !data.spec.flags.disableSuppressOffers
    if (isSuppressed) repeatIn.delete(role)
    else if (ticks > 1) repeatIn.set(role, ticks - 1)
    else {
      repeatIn.delete(role)
      due.push(role)
    }
  }
  if (due.length > 0) api.send(data.driver, 'reviveOffers', { roles: due })
}

export function snapshotLoaded(api: MarathonApi): void {
  const { revive } = api.data
  revive.loadedAt = api.now
  revive.limiterOpensAt = api.now
  passLimiter(api, offersWanted(api.data))
  revive.limiterOpensAt = api.now + api.data.spec.flags.minReviveOffersIntervalMs
}
