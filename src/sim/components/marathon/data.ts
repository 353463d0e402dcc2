/** Marathon's data: its store, and data that a crash deletes. Source: docs/reference/marathon.md#launch-path, #deployments. */
import type { HealthCheck } from '#model/marathon/shape.ts'
import type { SentBy } from '#model/messages/channels.ts'
import type { SimTime } from '#base/units.ts'
import type { MarathonSpec } from '#model/scenario/types.ts'
import type { UnusedOffer } from '#model/trace/series.ts'
import type { Api } from '../../kernel/definition.ts'
import type { OfferAnswers } from '../offerAnswers.ts'
import { makeFunnel } from './funnel.ts'
import type { RunSpec, InstanceRecord, MarathonStore } from './store.ts'

/** Backoff of one configuration of an app. Source: RateLimiter.scala; docs/reference/marathon.md#backoff. */
export interface Delay {
  readonly app: string
  readonly maxMs: number
  /** Exact: multiplications use fractions of a millisecond. */
  delayNs: number
  /** Time from which the delay counts. */
  reference: SimTime
}

/** Statistics of the offers matched with an app, as in `GET /v2/queue`. */
export interface Funnel {
  processed: number
  /** Number of declined offers by their first reason. */
  readonly declined: Record<string, number>
}

/** The waiting instances of one version of an app. */
export interface WaitingVersion {
  readonly spec: RunSpec
  count: number
  /** Whether the version had no backoff at the last count. */
  isLaunchable: boolean
  /** Number of the newest request for offers for one of these instances. */
  requestNumber: number
}

/** An app's launcher. Source: TaskLauncherActor.scala, OfferMatchStatistics.scala. */
export class LauncherEntry {
  /** Launchers are numbered as they are created. */
  readonly order: number
  readonly app: string
  /** Waiting instances, oldest first, with the version of their run spec. */
  readonly scheduled = new Map<string, SimTime>()
  /** The versions in `scheduled`. All instances of a version have the same delay. */
  readonly versions = new Map<SimTime, WaitingVersion>()
  /** Instances in `scheduled` that have no backoff. */
  readonly launchable = new Set<string>()
  funnel: Funnel = makeFunnel()
  lastUsedAt: SimTime | null = null
  lastUnusedAt: SimTime | null = null
  /** Newest unmatched offer of each agent, oldest first. */
  readonly unused = new Map<string, UnusedOffer>()

  constructor(app: string, order: number) {
    this.app = app
    this.order = order
  }
}

/** Newest request for offers by role; null if none is needed. Source: ReviveOffersState.scala, roleReviveVersions. */
export type OffersWanted = ReadonlyMap<string, number | null>

/**
 * State of suppress and revive: the roles for which offers are needed, and those that Mesos was notified of. Source:
 * ReviveOffersStreamLogic.scala; docs/reference/marathon.md#revive-and-suppress.
 */
export class ReviveEntry {
  /** Time at which the instance snapshot was loaded; null before. Directives are sent only afterwards. */
  loadedAt: SimTime | null = null
  /** Earliest time at which the rate limiter (`min_revive_offers_interval`) passes the next change of demand. */
  limiterOpensAt: SimTime = 0
  /** Whether a change waits for the limiter. */
  isWaiting = false
  /** Changes taken by the limiter that are not yet compared with `announced`. */
  readonly passedLimiter: OffersWanted[] = []
  announced: OffersWanted = new Map()
  /** All roles that any instance ever had. */
  readonly roles: Set<string>
  /** Number of requests for offers so far. */
  requestCount = 0
  /** Number of the newest request to release a reservation, by role. */
  readonly releases = new Map<string, number>()
  /** Ticks until a revive is repeated, by role. */
  readonly repeatIn = new Map<string, number>()
  /** Last point of each role's timeline `revive`. */
  readonly planned = new Map<string, number>()

  constructor(roles: readonly string[]) {
    this.roles = new Set(roles)
  }
}

/** Results of one health check of one task. Source: Health.scala. */
export class CheckHealth {
  firstSuccess: SimTime | null = null
  lastSuccess: SimTime | null = null
  lastFailure: SimTime | null = null
  lastFailureCause: string | null = null
  /** Consecutive failures. */
  failures = 0
}

/** A health check of one version of an app. */
export interface CheckEntry {
  readonly app: string
  readonly version: SimTime
  /** Index of the check in the app's document. */
  readonly index: number
  readonly check: HealthCheck
  rounds: number
}

/** Newest response to a readiness check. */
export interface ReadinessResult {
  readonly name: string
  readonly taskId: string
  readonly ready: boolean
  /** Status of the response, only with `preserveLastResponse`. */
  readonly status: number | null
}

/** State of a running deployment action for one app. */
export interface ActionEntry {
  readonly deployment: string
  readonly spec: RunSpec | null
  /** Ids of instances that the request named as victims. */
  readonly sentenced: readonly string[]
  /** Ids of old instances that must end: those of older versions in a replacement, the victims in scaling. */
  readonly old: Set<string>
  /** Ids of old instances in kill order; only in a replacement. */
  readonly toKill: string[]
  /** Number of instances to start (in a replacement: the maximum capacity); `started`: number started so far. */
  toStart: number
  started: number
  /** Ids of new instances that are healthy and ready. */
  readonly ready: Set<string>
  /** Ids of new instances that were counted as ready already, or were ready before the action began. */
  readonly seen: Set<string>
}

/** The newest point of an app's series. */
interface WrittenPoint {
  readonly text: string
  readonly version: SimTime | null
  readonly stopSinceMs: SimTime | undefined
}

/** Progress of a running deployment. */
export interface Progress {
  /** Index of the current step. */
  step: number
  /** Apps whose action in the current step is not done. */
  readonly open: Set<string>
}

export class MarathonData {
  /** Id of the component: the framework's id, with the suffix `~2` for a second instance. */
  id = ''
  readonly framework: string
  readonly spec: MarathonSpec
  readonly mastersRegion: string | null
  driver = ''
  store: MarathonStore
  /** Number of launchable instances. The trace uses it to tell whether an offer was needed for a launch. */
  pending = 0
  /** Clients with an open event stream. */
  readonly streams: string[] = []
  readonly launchers = new Map<string, LauncherEntry>()
  launchersMade = 0
  /** Ids of the apps with a launchable instance, so that an offer need not look at all apps. */
  readonly launchableApps = new Set<string>()
  /** The user's decisions on the next offer (action `answerOffer`), by agent. */
  readonly answers: OfferAnswers = new Map()
  readonly delays = new Map<string, Delay>()
  readonly revive: ReviveEntry
  /** Whether the kill of a task was issued; it waits while too many are in flight. */
  readonly kills = new Map<string, boolean>()
  tokens: number
  /** Whether launch tokens were exhausted in the last written series of waiting apps. */
  tokensOut = false
  startedAt: SimTime = 0
  /** Ids of launched instances that do not run yet; `lost`: of abandoned ones (UnreachableInactive). */
  readonly launchingInstances = new Set<string>()
  readonly lost = new Set<string>()
  /** Ids of instances whose reservation has not led to a launch. */
  readonly reserving = new Set<string>()
  /** Role of each ended instance whose reservation is still to be released. */
  readonly leftovers = new Map<string, string>()
  /** Results by task and index of the check. */
  readonly health = new Map<string, Map<number, CheckHealth>>()
  /** Health checks by the id of their machine. */
  readonly checks = new Map<string, CheckEntry>()
  /** Tasks whose readiness check succeeded; `readiness`: newest responses by task. */
  readonly ready = new Set<string>()
  readonly readiness = new Map<string, ReadinessResult>()
  /** Instances by app, in order of creation. */
  readonly byApp = new Map<string, Map<string, InstanceRecord>>()
  /** Progress by deployment. */
  readonly progress = new Map<string, Progress>()
  /** Actions of running deployments, by the id of their machine. */
  readonly actions = new Map<string, ActionEntry>()
  /** Apps to scale to their target at the end of the event. */
  readonly toScale = new Set<string>()
  /** Apps whose timeline is written at the end of the event. */
  readonly changedApps = new Set<string>()
  /** Last written timeline of each app, to write only changes. */
  readonly writtenPoints = new Map<string, WrittenPoint>()
  /** Last note of each app in the timeline `causes`, to write only changes. */
  readonly writtenNotes = new Map<string, string>()
  /** Number of nested running effects. */
  depth = 0

  constructor(spec: MarathonSpec, store: MarathonStore, mastersRegion: string | null) {
    this.framework = spec.id
    this.spec = spec
    this.mastersRegion = mastersRegion
    this.store = store
    this.revive = new ReviveEntry(spec.roles)
    this.tokens = spec.flags.launchTokens
  }
}

export type MarathonApi = Api<MarathonData, SentBy['scheduler']>

export function instanceMachine(data: MarathonData, instance: string): string {
  return `${data.id}/instance:${instance}`
}

export function launcherMachine(data: MarathonData, app: string): string {
  return `${data.id}/launcher:${app}`
}

export function deploymentMachine(data: MarathonData, deployment: string): string {
  return `${data.id}/deployment:${deployment}`
}

/** Ends a machine with an event that leads to its final state, then removes it. */
export function endMachine(api: MarathonApi, id: string, event: string): void {
  api.sendEvent(id, { type: event })
  api.removeMachine(id)
}

/** The part after the colon of an id such as `F/instance:ID`. */
export function machineSubject(id: string): string {
  return id.slice(id.indexOf(':', id.indexOf('/')) + 1)
}

export function instancesOf(data: MarathonData, app: string): readonly InstanceRecord[] {
  return [...(data.byApp.get(app)?.values() ?? [])]
}

/** As `instancesOf`, but without a copy: used at each change of an app with thousands of instances. */
export function eachInstanceOf(data: MarathonData, app: string): Iterable<InstanceRecord> {
  return data.byApp.get(app)?.values() ?? []
}

/** zk_max_versions. Source: ZookeeperConf.scala. */
const MAX_VERSIONS = 50

/** Adds the app's current version to its history. For a deleted app, removes its versions and its last failure. */
export function storeAppVersion({ store }: MarathonData, app: string): void {
  const spec = store.apps.get(app)
  if (spec) store.versions.set(app, [...(store.versions.get(app) ?? []), spec].slice(-MAX_VERSIONS))
  else for (const known of [store.versions, store.failures]) known.delete(app)
}

/** Whether a running deployment affects the app. */
export function isInDeployment({ store }: MarathonData, app: string): boolean {
  return store.locks.has(app)
}

/** Marks the app as changed, so that its time series is written at the end of the event. */
export function markAppChanged(data: MarathonData, app: string): void {
  data.changedApps.add(app)
}

/** The next version: the current time, or the last version plus 1 if two changes share a millisecond. */
export function nextVersion(api: MarathonApi): SimTime {
  const { store } = api.data
  store.lastVersion = Math.max(api.now, store.lastVersion + 1)
  return store.lastVersion
}

export type ActionOnSpec = ActionEntry & { readonly spec: RunSpec }

/** The action of the machine whose effect runs, unless it has no run spec. */
export function runningAction(api: MarathonApi): ActionOnSpec | null {
  const action = api.data.actions.get(api.id)
  return action?.spec ? (action as ActionOnSpec) : null // -- the spec was checked
}
