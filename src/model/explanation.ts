/**
 * The explanation of why an app or a framework waits for instances. The keys and the causes are public:
 * `mesoscope explain` prints them (docs/explain.md). Times are virtual ms.
 */
import type { AppFailures, FunnelStep, NoMatchReason } from './trace/series.ts'
import type { AgentAvailability, WhyFacts } from './whyFacts.ts'

/** Causes of waiting other than Marathon's reasons to decline an offer, in the order in which to remove them. */
export const WAIT_CAUSES = [
  'NotDeployed', // The app was never submitted, or was rejected or deleted.
  'SchedulerGone',
  'MasterGone',
  'MasterUnreachable',
  'DeploymentWaits', // An earlier step of its deployment has not finished.
  'NotRescheduled', // BCS does not replace a taskgroup that has ended.
  'Backoff',
  'LaunchTokens', // Marathon has used up its `launch_tokens`.
  'OffersSuppressed',
  'HeldByOthers', // The free resources are offered to other frameworks.
  'Filtered', // The framework's own decline filter hides them.
  'AgentsUnavailable',
  'OtherRole', // The free resources are reserved for another role.
  'ClusterFull',
  'QuotaLimit',
  'Headroom', // They are held back for the quota guarantees of other roles.
  'Gpus', // They are on an agent with GPUs, which the framework is not offered.
  'Region', // They are in a remote region.
  'OfferConstraints',
  'MinAllocatable', // They are less than `min_allocatable_resources`.
  'AgentCapability', // The agent is too old for the framework's role.
  'Incapable', // The resources are revocable, and the framework lacks that capability.
  'Pulling',
  'Starting',
  'Unhealthy',
  'NotReady',
  'Unreachable', // An instance is on an agent that the master cannot reach.
  'KillUnanswered', // An old instance must stop first.
  'OldVersion',
  'NoOffers', // None of the above.
] as const

export type Why = (typeof WAIT_CAUSES)[number] | NoMatchReason

/** Subject of a question: an app, or a framework with all its tasks. */
export type Subject = { readonly app: string } | { readonly framework: string }

/** Resources of an agent from the view of the framework's role, as Mesos prints them. */
export interface AgentCapacity {
  readonly agent: string
  /** `unlisted`: the agent is not on the master's whitelist. */
  readonly standing: AgentAvailability
  readonly total: string
  /** Unused resources that are not reserved for another role. */
  readonly free: string
  /** Unused resources that are closed to this role, because they are reserved for others. */
  readonly closed: string
  /** Reasons why one more instance does not fit on the agent; empty if it fits. */
  readonly misfits: readonly Misfit[]
  /** Frameworks that hold unanswered offers of the agent. The offered resources count as free. */
  readonly heldBy?: string
}

export interface Misfit {
  readonly reason: Why
  readonly needed?: string
  readonly offered?: string
  /** `path` or `mount`, if a disk of that type is missing. */
  readonly disk?: string
}

/** For example `{ app: '/web', waiting: true, why: 'Backoff', … }`. */
export type Explanation<S extends Subject = Subject> = S & Findings

/** The agent on which one more instance comes closest to fitting. */
export interface Closest extends Pick<AgentCapacity, 'agent' | 'free'> {
  /** If one misfit is a role that the app does not accept, the others are computed as if it accepted the role. */
  readonly misfits: readonly Misfit[]
}

export interface Failures extends AppFailures {
  /** Only for a batch framework: the number of tasks that it has launched. */
  readonly launched?: number
  /** Whether the app failed repeatedly and has not stayed up since. */
  readonly looping: boolean
  /** Whether the program, its image or its files are the cause, so that no setting cures it. */
  readonly broken: boolean
}

export interface Findings {
  readonly at: number
  /** Id of the framework that runs the subject; null if the subject does not exist. */
  readonly scheduler: string | null
  readonly waiting: boolean
  readonly since: number | null // Start of the wait.
  /**
   * `running`: instances of the newest version on reachable agents that are healthy and ready; `unready`: those that
   * have not passed their checks; `old`: instances of older versions. The last two are absent if there are none.
   */
  readonly instances: {
    readonly wanted: number
    readonly running: number
    readonly unready?: number
    readonly old?: number
  }
  /** Cause of waiting, or null if the subject does not wait. */
  readonly why: Why | null
  readonly facts: WhyFacts
  /** All of Marathon's reasons that hold on the agent that fits best. */
  readonly obstacles: readonly NoMatchReason[]
  /** Null if no instance waits for an offer, or there is no agent. */
  readonly closest: Closest | null
  /** Failures of a batch framework's tasks or of the app's current version, even while an instance runs; or null. */
  readonly failures: Failures | null
  /** Offers that pass each of Marathon's checks in turn: of all offers, and of each agent's last unused offer. */
  readonly funnel: readonly FunnelStep[]
  readonly funnelLastOffers: readonly FunnelStep[]
  readonly offers: readonly { readonly agent: string; readonly at: number; readonly reasons: readonly string[] }[]
  /** Newest refusal by the allocator for each agent. */
  readonly refusals: readonly { readonly agent: string; readonly at: number; readonly reason: string }[]
  readonly filters: readonly { readonly agent: string; readonly role: string; readonly untilMs: number }[]
  /** Resources of one more instance, as Mesos prints them; empty if no instance waits for an offer. */
  readonly asks: string
  /** Agents with the best fit for the demand; empty if no instance waits for an offer. */
  readonly agents: readonly AgentCapacity[]
}
