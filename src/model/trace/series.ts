/**
 * Names and types of the time series from which the UI draws the cluster. While the simulator writes a run's trace
 * (its list of records), it adds a point to a series whenever something changes. A point has a numeric value and a JSON
 * body, which hold until the next point of the series. Times are virtual ms. BCS is Tencent's Mesos framework.
 *
 * | series | value | body |
 * |---|---|---|
 * | `share/ROLE` | weighted dominant share of the role, 0..1 | `{ resource, weight }` |
 * | `share/ROLE/FRAMEWORK` | dominant share of the framework in that role | `FrameworkSharePoint` |
 * | `sorters` | number of the allocation run | `SortersPoint`: after each run with grants, if frameworks compete |
 * | `sorters/changed` | 1 | `Sorters`: after a change of the frameworks, the agents or a weight |
 * | `offer/OFFER` | 1 outstanding, 0 ended | `OfferPoint` |
 * | `filter/FRAMEWORK/ROLE/AGENT/N` | time at which the decline filter expires; 0 once it is gone | `FilterPoint` |
 * | `agent/AGENT` | 1 registered and active, 0 not | `AgentPoint` |
 * | `task/FRAMEWORK/TASK` | 1 live, 0 ended | `TaskPoint`: the master's view |
 * | `app/FRAMEWORK/APP` | instances wanted | `AppPoint`: the scheduler's view |
 * | `instances/SCHEDULER/APP` | position in the list | an entry of a large app's `tasks`, whenever it changes (`instanceLog.ts`) |
 * | `unused/SCHEDULER/APP` | 1 | `UnusedOffer`: a log, from which a large app's `AppPoint`s get their `offers` |
 * | `declines/FRAMEWORK` | 1 | `DeclinePoint`: a log of the offers that Marathon declines while an app is waiting |
 * | `updates/AGENT/TASK` | status updates waiting in the agent's stream | |
 * | `suppressed/FRAMEWORK/ROLE` | 1 suppressed, 0 not | |
 * | `revive/FRAMEWORK/ROLE` | virtual ms at which Marathon will ask for offers again; 0 if it has no such plan | |
 * | `quota/ROLE` | 1 | `QuotaPoint`: after each allocation run and each change of use |
 * | `causes` | 1 | `CausePoint` (`causes.ts`): a log, in which a point does not replace the previous one |
 * | `failedChecks` | counted failures in a row; 0 in the grace period | `FailedCheckPoint`: a log, like `causes` |
 */
import type { FailureKind } from '../failureKind.ts'
import type { Grant, TaskRecord } from './records.ts'

export const shareSeries = (role: string, framework?: string): string =>
  framework === undefined ? `share/${role}` : `share/${role}/${framework}`
export const sortersSeries = (): string => 'sorters'
export const changedSortersSeries = (): string => 'sorters/changed'
export const offerSeries = (offer: string): string => `offer/${offer}`
export const filterSeries = (framework: string, role: string, agent: string, n: number): string =>
  `filter/${framework}/${role}/${agent}/${n}`
export const agentSeries = (agent: string): string => `agent/${agent}`
/** If a framework has registered again under a new id, `framework` has a suffix from that id: `marathon~0003`. */
export const taskSeries = (framework: string, task: string): string => `task/${framework}/${task}`
export const appSeries = (framework: string, app: string): string => `app/${framework}/${app}`
export const declinesSeries = (framework: string): string => `declines/${framework}`
export const updatesSeries = (agent: string, task: string): string => `updates/${agent}/${task}`
export const suppressedSeries = (framework: string, role: string): string => `suppressed/${framework}/${role}`
export const reviveSeries = (framework: string, role: string): string => `revive/${framework}/${role}`
export const causesSeries = (): string => 'causes'
export const failedChecksSeries = (): string => 'failedChecks'
export const quotaSeries = (role: string): string => `quota/${role}`

/** Amounts of scalars in thousandths, by name. */
type Amounts = Readonly<Record<string, number>>

/**
 * Quota of a role. A resource missing from `limits` has no limit. `consumed`: resources that are reserved for the
 * role, used or offered.
 */
export interface QuotaPoint {
  readonly guarantees: Amounts
  readonly limits: Amounts
  readonly consumed: Amounts
  /** `consumed` without outstanding offers. */
  readonly allocated: Amounts
  /** Of each guaranteed resource, what the whole cluster has neither reserved nor in use. */
  readonly headroom: Amounts
}

/** A node in the tree of the allocator's DRF sorters: a role, a subtree of roles, or a framework in a role. */
export interface SorterEntry {
  /** A role's path or a framework's id. If the role `a` has subroles, `a` is the subtree and `a/.` the role itself. */
  readonly name: string
  readonly weight: number
  /** Number of allocations. */
  readonly count: number
  /** Used and offered thousandths, in the order of `SortersPoint.resources`. */
  readonly held: readonly number[]
  /** Sorted by path or Mesos id, as DRF orders entries with equal shares and counts. Absent for a framework. */
  readonly children?: readonly SorterEntry[]
  /** Set if the sorter skips this framework, which then gets no offers. */
  readonly idle?: 'Suppressed' | 'Inactive'
}

export interface FrameworkSharePoint {
  /** The dominant resource. */
  readonly resource: string | null
  /** Used and offered. */
  readonly held: Amounts
}

export interface Sorters {
  /** Scalars that count in shares, with the cluster's totals in thousandths. */
  readonly resources: readonly { readonly name: string; readonly total: number }[]
  readonly roles: readonly SorterEntry[]
}

/**
 * The sorters after an allocation run. The run's `allocation` record in the trace lists its grants (resources given to
 * a framework) and refusals. The UI undoes the grants, last first, to show the sorters at each decision.
 */
export interface SortersPoint extends Sorters {
  /** The order in which the grants were made: `[1, 0]` means that the record's second grant was made first. */
  readonly turns: readonly number[]
  /** The record lists this many refusals of stage 1 (quota guarantees), then those of stage 2 (fair shares). */
  readonly firstStageRefusals: number
}

export type OfferEnd = 'accepted' | 'declined' | 'rescinded' | 'discarded'

export interface OfferPoint extends Omit<Grant, 'stage'> {
  readonly offer: string
  /** Present once the offer has ended. */
  readonly end?: OfferEnd
  /** Resources that an ACCEPT used; the rest returned to the allocator. */
  readonly used?: string
}

export interface FilterPoint extends Omit<Grant, 'stage'> {
  readonly untilMs: number
}

export interface AgentPoint {
  readonly total: string
  /** Used and offered resources per framework, as the master counts them. */
  readonly used: Readonly<Record<string, string>>
  readonly offered: Readonly<Record<string, string>>
}

export interface TaskPoint extends Pick<TaskRecord, 'task' | 'framework' | 'agent' | 'state' | 'reason'> {
  readonly resources: string
}

/** One failure of a health check, as its executor or scheduler counts it. No record shows one in the grace period. */
export interface FailedCheckPoint {
  readonly taskId: string
  /** So many counted failures in a row kill the task; null if none do. */
  readonly limit: number | null
}

/** Marathon's reasons for leaving an offer unused, in the order of its statistics. Source: NoOfferMatchReason.scala. */
export const NO_MATCH_REASONS = [
  'UnfulfilledRole',
  'UnfulfilledConstraint',
  'NoCorrespondingReservationFound',
  'AgentMaintenance',
  'InsufficientCpus',
  'InsufficientMemory',
  'InsufficientDisk',
  'InsufficientGpus',
  'InsufficientPorts',
  'DeclinedScarceResources',
] as const
export type NoMatchReason = (typeof NO_MATCH_REASONS)[number]

/** One check in Marathon's offer statistics (the "funnel"): how many offers reached it, and how many it declined. */
export interface FunnelStep {
  readonly reason: NoMatchReason
  readonly processed: number
  readonly declined: number
}

/** Why an offer did not fit. Amounts as Mesos prints them, where the reason has any: `1.5`, `[31000-31005]`. */
export interface NoMatch {
  readonly reason: NoMatchReason
  readonly needed?: string
  readonly offered?: string
}

/** The newest offer of an agent that was not used for an app. */
export interface UnusedOffer {
  readonly offer: string
  readonly agent: string
  readonly at: number
  readonly resources: string
  /** Reasons in the funnel's order; empty if Marathon records none (an agent of a foreign region). */
  readonly reasons: readonly NoMatch[]
}

/** What Marathon's matching has found for an app that was waiting when an offer was declined. */
export interface WaitingApp {
  readonly id: string
  /** Absent if the app was not matched with the offer, as during backoff or without launch tokens. */
  readonly reasons?: readonly NoMatch[]
  /** Set if the matched instance was queued before the app was updated. */
  readonly isOldVersion?: true
  readonly isDelayed?: true
}

export interface DeclinePoint {
  readonly offer: string
  readonly apps: readonly WaitingApp[]
  /** The number of further waiting apps, if there were too many to record. */
  readonly omittedApps?: number
}

/** A scheduler's snapshot of an app, a pod or a BCS process. */
export interface AppPoint {
  readonly id: string
  readonly wanted: number
  readonly staged: number
  readonly running: number
  readonly healthy: number
  readonly unhealthy: number
  /** Status on Marathon's own page: Deploying, Running, Waiting, Delayed, Suspended, or nothing. */
  readonly status: string
  /** Number of running, healthy and ready instances of the newest configuration, if the scheduler counts them. */
  readonly serving?: number
  /** Instances scheduled or provisioned. */
  readonly queued: number
  /** Number of queued instances that wait for an offer; absent if equal to `queued`. */
  readonly unmatched?: number
  /** Virtual time at which the oldest queued instance was queued, or null. */
  readonly since: number | null
  readonly delayUntilMs: number | null
  /** Launch tokens left for all apps. */
  readonly tokens: number
  /** Ids of running deployments that change the app. */
  readonly deployments: readonly string[]
  /** Marathon: when the deployment had all its new instances `serving`, and began to wait only for old ones to stop. */
  readonly stopSinceMs?: number
  /** With `stopSinceMs`: the deployment deletes the app. */
  readonly deleting?: true
  /** The agents whose offers failed a constraint at the last attempt, with that constraint. */
  readonly excluded?: Readonly<Record<string, string>>
  /** Normalised document of the app; present only if it changed. */
  readonly app?: unknown
  /** Statistics of all offers since the launch began. */
  readonly funnel?: readonly FunnelStep[]
  /** The same statistics, but only of the newest unused offer of each agent. */
  readonly funnelLastOffers?: readonly FunnelStep[]
  /** Newest unused offers by agent, at most `MAX_OFFERS_SHOWN`. */
  readonly offers?: readonly UnusedOffer[]
  /** In order of creation. */
  readonly tasks: readonly AppTask[]
  /** Number of instances missing from `tasks`. Only a trial run of a fix leaves them out. */
  readonly tasksOmitted: number
  /** Absent if no task of the current configuration has failed. */
  readonly failures?: AppFailures
  /** The older definition of the app, if all waiting instances still have it. */
  readonly outdated?: { readonly document: unknown }
  /** Marathon, while instances wait: the agent of each instance that counts for their constraints. */
  readonly placedOn?: readonly string[]
  /** Whether the app was deleted and no task of it runs. Instances with a reservation may be left. */
  readonly gone?: boolean

  /** BCS: what one taskgroup takes from an offer, with its executor. */
  readonly needs?: Readonly<Record<'cpus' | 'mem' | 'disk' | 'ports', number>>
  /** BCS: the restart policy, as the document has it. */
  readonly restartPolicy?: { readonly policy: string; readonly maxtimes: number }
  /** BCS: set if the launch found no fitting offer in time, and is not tried again. */
  readonly gaveUp?: true
  /** BCS: the agents that the scheduler skipped at the last attempt, because they were lost a short while ago. */
  readonly avoided?: readonly string[]
}

/** Number of failed tasks, and the last failure. */
export interface AppFailures {
  readonly count: number
  readonly state: string
  readonly reason: string | null
  readonly message: string
  readonly kind: FailureKind
  readonly agent: string
  readonly atMs: number
  /** Time for which the task had been running; 0 if it never ran. */
  readonly ranMs: number
  /** Set if the task was killed for its health checks after it had passed them. */
  readonly wasHealthy?: true
  /** For a pod: the container that failed. Absent if the instance failed as a whole. */
  readonly container?: string
  /** For a pod: how many relaunches since then collided with the old executor. `count` includes them. */
  readonly rejectedRelaunches?: number
  /** For an overdue launch: the timeout after which Marathon gave it up. */
  readonly timeoutMs?: number
  /** Set if a real Marathon reported the failure, and it did not happen in the run. */
  readonly reported?: true
}

export const MAX_OFFERS_SHOWN = 200

/**
 * Why a scheduler holds back the launch or replacement of an instance:
 * - `reservation`: the instance waits for an offer of the resources that are reserved for it.
 * - `volume`: it is unreachable, and is tied to its agent by a volume.
 * - `forever`: it is unreachable, and its `unreachableStrategy` is disabled.
 * - `strategy`: it is unreachable, and `inactiveAfterSeconds` run until `holdUntilMs`.
 * - `expunge`: it is unreachable, and `expungeAfterSeconds` run until `holdUntilMs`.
 * - `policy`: BCS' restart policy does not apply to the way in which it ended.
 * - `maxtimes`: BCS has restarted it as often as the policy allows.
 */
export type Hold = 'reservation' | 'volume' | 'forever' | 'strategy' | 'expunge' | 'policy' | 'maxtimes'

/** An instance as the scheduler sees it. */
export interface AppTask {
  readonly instance: string
  /** Id of the task, or of the instance if it was never launched. */
  readonly id: string
  readonly agent: string | null
  /** Scheduled, Provisioned, Running, … */
  readonly condition: string
  readonly healthy: boolean | null
  readonly ports: readonly number[]
  /** Disk in MB on the agent that the volumes of a resident app occupy, also while no task runs. */
  readonly keptMb?: number
  /** Set if the instance does not count towards `wanted`, because it has an older configuration or is being stopped. */
  readonly leaves?: true
  /** Check that a running task has not passed yet. */
  readonly lacks?: 'health' | 'readiness'
  readonly hold?: Hold
  readonly holdUntilMs?: number
}
