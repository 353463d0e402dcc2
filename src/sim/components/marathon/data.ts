/**
 * The in-memory state of the simulated Marathon: first `MarathonData`, then the types of its members, then accessors.
 * What survives a restart is in `store.ts`. As in Marathon, an app's version is the time at which it was changed.
 * Source: docs/reference/marathon.md#launch-path, #deployments.
 */
import type { HealthCheck } from '#model/marathon/shape.ts'
import type { SentBy } from '#model/messages/channels.ts'
import type { SimTime } from '#base/units.ts'
import type { MarathonSpec } from '#model/scenario/types.ts'
import type { UnusedOffer } from '#model/trace/series.ts'
import type { Api } from '../../kernel/definition.ts'
import type { OfferAnswers } from '../offerAnswers.ts'
import { emptyFunnel } from './funnel.ts'
import type { InstanceCounts } from './instanceCounts.ts'
import type { ActionEntry } from './progress.ts'
import type { RunSpec, InstanceRecord, MarathonStore } from './store.ts'

export class MarathonData {
  /** Id of the component: the framework's id, with the suffix `~2` for a second Marathon that takes over. */
  id = ''
  readonly framework: string
  readonly spec: MarathonSpec
  /** Address of the scheduler driver. */
  driver = ''
  store: MarathonStore
  startedAt: SimTime = 0
  /** Whether this process has reached a master since its start. */
  hasRegistered = false
  /** Clients with an open event stream. */
  readonly streams = new Set<string>()

  // The launch queue and offers.
  /** Launchers by app. */
  readonly launchers = new Map<string, LauncherEntry>()
  launchersCreated = 0
  /** Number of launchable instances: those that wait for an offer and have no backoff. The kernel reads it by name. */
  pending = 0
  /** Ids of the apps with a launchable instance, so that an offer need not look at all apps. */
  readonly launchableApps = new Set<string>()
  /** The user's decisions on the next offer (action `answerOffer`), by agent. */
  readonly manualAnswers: OfferAnswers = new Map()
  /** Backoffs by app and version of its configuration. */
  readonly delays = new Map<string, Delay>()
  readonly revive: ReviveState
  /** Launch tokens left (`--launch_tokens`). */
  launchTokens: number

  // Instances.
  /** Instances by app and id, in order of creation. */
  readonly instancesByApp = new Map<string, Map<string, InstanceRecord>>()
  /** Ids of launched instances that do not run yet. */
  readonly launchingInstances = new Set<string>()
  /** Ids of instances in the condition UnreachableInactive. */
  readonly inactiveInstances = new Set<string>()
  /** Ids of instances whose reservation has not led to a launch. */
  readonly unusedReservations = new Set<string>()
  /** Role of each reservation that is still to be released, by the id of its ended instance. */
  readonly reservationsToFree = new Map<string, string>()
  /** Ids of tasks whose kill was sent, and of those whose kill waits because too many are in flight. */
  readonly killsInFlight = new Set<string>()
  readonly queuedKills = new Set<string>()

  // Health and readiness.
  /** Health checks by the id of their state machine. */
  readonly healthChecks = new Map<string, CheckEntry>()
  /** Results by task and index of the check. */
  readonly healthByTask = new Map<string, Map<number, CheckHealth>>()
  readonly readyTasks = new Set<string>()
  readonly readinessByTask = new Map<string, ReadinessResult>()

  // Deployments.
  /** Progress by deployment. */
  readonly progress = new Map<string, Progress>()
  /** Running actions, by the id of their state machine. */
  readonly deploymentActions = new Map<string, ActionEntry>()

  // Work that `settle.ts` does once the current event is fully handled.
  /** How many event handlers (effects) are on the call stack. At 0, the event is fully handled. */
  effectDepth = 0
  readonly appsToScale = new Set<string>()
  /** Apps whose new state is yet to be recorded. */
  readonly changedApps = new Set<string>()

  // The trace (the simulation's recording) gets only changes, so we remember what was last written to it.
  /** By app: the last point (sample) of its time series. */
  readonly writtenPoints = new Map<string, WrittenPoint>()
  readonly instanceCounts = new Map<string, InstanceCounts>()
  /** By app: its target count and deployment status, joined into one string for comparison. */
  readonly writtenNotes = new Map<string, string>()
  /** Whether the trace last said that the launch tokens are used up. */
  wereTokensExhausted = false

  constructor(spec: MarathonSpec, store: MarathonStore) {
    this.framework = spec.id
    this.spec = spec
    this.store = store
    this.revive = new ReviveState(spec.roles)
    this.launchTokens = spec.flags.launchTokens
  }
}

/** What Marathon's code gets from the simulator: its `data`, the clock, timers and the sending of messages. */
export type MarathonApi = Api<MarathonData, SentBy['scheduler']>

/** Backoff of one configuration of an app. Source: RateLimiter.scala; docs/reference/marathon.md#backoff. */
export interface Delay {
  readonly app: string
  readonly maxMs: number
  /** In nanoseconds, because multiplying by the backoff factor gives fractions of a millisecond. */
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
  /** False while a backoff delays this version. Kept up to date by `launcher.ts`. */
  isLaunchable: boolean
  /** Number of the newest request for offers on behalf of these instances (see `OfferDemand`). */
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
  funnel: Funnel = emptyFunnel()
  /** When an offer last matched the app, and when one last did not. */
  lastUsedAt: SimTime | null = null
  lastUnusedAt: SimTime | null = null
  /** Newest unmatched offer of each agent, oldest first. */
  readonly lastUnusedOffers = new Map<string, UnusedOffer>()

  constructor(app: string, order: number) {
    this.app = app
    this.order = order
  }
}

/**
 * Marathon numbers its requests for offers: each new reason to want them, such as a new instance or an expired backoff,
 * takes the next number. This map has each role's newest number, or null if the role needs no offers. A role is revived
 * when its number changes. Source: ReviveOffersState.scala, roleReviveVersions.
 */
export type OfferDemand = ReadonlyMap<string, number | null>

/**
 * State of suppress and revive: the roles for which offers are needed, and those that Mesos was notified of. Source:
 * ReviveOffersStreamLogic.scala; docs/reference/marathon.md#revive-and-suppress.
 */
export class ReviveState {
  /** When Marathon finished loading its instances at start-up. While null, it neither suppresses nor revives. */
  snapshotLoadedAt: SimTime | null = null
  /** Earliest time at which the rate limiter (`min_revive_offers_interval`) passes the next change of demand. */
  limiterOpensAt: SimTime = 0
  /** Whether a change waits for the limiter. */
  isChangeWaiting = false
  /** Changes that passed the limiter; Mesos is notified of them at the end of the event. */
  readonly toAnnounce: OfferDemand[] = []
  /** The demand that Mesos was last notified of. */
  announced: OfferDemand = new Map()
  /** All roles that any instance ever had. */
  readonly roles: Set<string>
  /** The counter for request numbers. */
  requestCount = 0
  /** Releasing a reservation needs an offer too. This is the newest request number taken for that, by role. */
  readonly unreserveRequestNumbers = new Map<string, number>()
  /** Each revive is repeated once. This counts down the revive intervals until then, by role. */
  readonly ticksUntilRepeat = new Map<string, number>()
  /** Time of each role's next revive, as last written to the trace. */
  readonly writtenForecasts = new Map<string, number>()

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
  /** How often the check has been scheduled. */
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

interface WrittenPoint {
  /** The point as JSON. */
  readonly text: string
  /** What was last written to the app's log of unused offers. */
  readonly newestOffer: UnusedOffer | undefined
  readonly version: SimTime | null
}

/** Progress of a running deployment. */
export interface Progress {
  stepIndex: number
  /** Apps whose action in the current step is not done. */
  readonly unfinishedApps: Set<string>
}

export function instanceMachineId(data: MarathonData, instance: string): string {
  return `${data.id}/instance:${instance}`
}

export function launcherMachineId(data: MarathonData, app: string): string {
  return `${data.id}/launcher:${app}`
}

export function deploymentMachineId(data: MarathonData, deployment: string): string {
  return `${data.id}/deployment:${deployment}`
}

/** Ends a machine with an event that leads to its final state, then removes it. */
export function endMachine(api: MarathonApi, id: string, event: string): void {
  api.sendEvent(id, { type: event })
  api.removeMachine(id)
}

/** The inverse of the `…MachineId` functions above: returns `/web` for `marathon/launcher:/web`. */
export function subjectIdOf(id: string): string {
  return id.slice(id.indexOf(':', id.indexOf('/')) + 1)
}

export function instancesOf(data: MarathonData, app: string): readonly InstanceRecord[] {
  return [...(data.instancesByApp.get(app)?.values() ?? [])]
}

/** As `instancesOf`, but without a copy: used at each change of an app with thousands of instances. */
export function eachInstanceOf(data: MarathonData, app: string): Iterable<InstanceRecord> {
  return data.instancesByApp.get(app)?.values() ?? []
}

/** zk_max_versions. Source: ZookeeperConf.scala. */
const MAX_VERSIONS = 50

/** Adds the app's current version to its history. For a deleted app, removes its versions and its last failure. */
export function storeAppVersion({ store }: MarathonData, app: string): void {
  const spec = store.apps.get(app)
  if (spec) store.versions.set(app, [...(store.versions.get(app) ?? []), spec].slice(-MAX_VERSIONS))
  else {
    store.versions.delete(app)
    store.failures.delete(app)
  }
}

export function deploymentsOf(data: MarathonData, app: string): readonly string[] {
  return data.store.locks.get(app) ?? []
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

export function nextOfferRequestNumber({ revive }: MarathonData): number {
  revive.requestCount += 1
  return revive.requestCount
}
