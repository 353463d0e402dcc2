/** What a row of the diagram carries, as facts without words. Times are virtual ms. */
import type { Amounts } from '#narration/cluster/amounts.ts'
import type { DeclineReason } from '#narration/refusals/declineReason.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'
import type { History } from '#facts/history/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { Owner } from '#facts/trace/owners.ts'

export interface ContentsContext extends TraceMoment {
  readonly run: RunIndex
  readonly history: History
  /** What the row's chapter is about. */
  readonly owner: Owner | null
  /** Set in an exercise in which the user must find the cause of a wait. */
  readonly hidesCauses: boolean
}

/** Equal instances: of an app, a pod with all its containers, a BCS process, or tasks of a job. */
export interface Instances {
  readonly owner: Owner
  readonly name: string
  /** Null while its app has had only one version. */
  readonly version: number | null
  readonly count: number
}

export interface SizedInstances extends Instances {
  /** What one of them takes from an offer. */
  readonly each: Amounts
}

export interface RequestContents {
  readonly kind: 'request'
  readonly groups: readonly (SizedInstances & { readonly change: 'kept' | 'added' | 'removed' })[]
}

export interface Offered {
  readonly agent: string
  readonly amounts: Amounts
}

export interface OfferContents {
  readonly kind: 'offer'
  readonly framework: string
  readonly offers: readonly Offered[]
}

/** A role or a framework in the allocator's order for one agent. */
export interface Rival {
  readonly framework: string
  /** Set if the share is that of a role with further frameworks. */
  readonly role: string | null
  /** The dominant share, 0 to 1, before it is divided by the weight. */
  readonly share: number
  readonly weight: number
  readonly dominant: string | null
  /** The part of `share` that is only on offer; null if that is not known. */
  readonly offeredShare: number | null
  /** Counts the tasks that hold resources; null if they may be in several roles. */
  readonly taskCount: () => number | null
  /** The quota limit that it has reached, if it is skipped. */
  readonly limit: { readonly resource: string; readonly amount: number; readonly isExceeded: boolean } | null
  readonly isWinner: boolean
  /** Why it is passed over although it is ahead. `UnusedRest` is the filter that an accept has left. */
  readonly skipReason: string | null
}

export interface SharesContents {
  readonly kind: 'shares'
  readonly agent: string
  readonly by: 'share' | 'tie' | 'quota'
  /** First to last. */
  readonly rivals: readonly Rival[]
  /** Number of further rivals. */
  readonly others: number
  /** Set at a result, where no caption states the allocator's rule, so that the card does. */
  readonly statesRule?: true
}

export interface AcceptContents {
  readonly kind: 'accept'
  readonly framework: string
  readonly offers: readonly (Offered & { readonly groups: readonly SizedInstances[]; readonly rest: Amounts })[]
  /** Number of further calls, which were not read. */
  readonly unread: number
}

export interface Declined extends Offered {
  /** Null if it is unknown or hidden. */
  readonly reason: DeclineReason | null
  /** Those of the other waiting apps or jobs, unless the row is about one of them. */
  readonly otherReasons: readonly DeclineReason[]
  /** Set if the reason is the agent's current shortage, which differs from that at the decline. */
  readonly hasChanged?: true
}

export interface DeclineContents {
  readonly kind: 'decline'
  readonly framework: string
  readonly offers: readonly Declined[]
  readonly unread: number
  /** The app or job whose needs most of the offers do not meet. */
  readonly unmet: Owner | null
  /** Set if a reason is about another app than the row's chapter. */
  readonly namesApps: boolean
  /** See `filterDurations`. */
  readonly filterDurationsMs: readonly number[]
  /** Set if the scheduler is about to ask for offers again, which ends the filters early. */
  readonly revivesAtMs?: number | undefined
  /** Set at a result, where no caption says what ends a filter early, so that the card does. */
  readonly statesRule?: true
  /** The offers of the same message that went to other apps than the one with the unmet need. */
  readonly taken: AcceptContents['offers']
}

export interface TaskContents {
  readonly kind: 'launch' | 'kill'
  readonly groups: readonly Instances[]
  readonly agents: readonly string[]
}

export interface StatusContents extends Omit<TaskContents, 'kind'> {
  readonly kind: 'status'
  readonly state: string
  /** `unchecked`: they run, but have yet to pass a check. */
  readonly health: 'healthy' | 'unhealthy' | 'unchecked' | null
}

/** The tasks that agents list when they register again, each in the state that its agent knows. */
export interface ReportContents {
  readonly kind: 'report'
  readonly groups: readonly (Instances & { readonly state: string })[]
  readonly agents: readonly string[]
}

export interface WaitContents {
  readonly kind: 'wait'
  readonly timer: 'pings' | 'launchTimeout' | 'registrationTimeout' | 'backoff' | 'gracePeriod' | 'filter'
  readonly fromMs: number
  readonly dueMs: number
  /** The number of pings; 1 for any other timer. */
  readonly parts: number
  /** Null for pings. */
  readonly owner: Owner | null
}

export interface CheckFailure {
  readonly atMs: number
  /** False in the grace period. */
  readonly isCounted: boolean
}

/** The failures in a row of one instance's health check. */
export interface CheckContents {
  readonly kind: 'check'
  readonly instance: Instances
  readonly failures: readonly CheckFailure[]
  /** So many counted failures kill the task; null if none do. */
  readonly limit: number | null
}

export type Contents =
  | RequestContents
  | OfferContents
  | SharesContents
  | AcceptContents
  | DeclineContents
  | TaskContents
  | StatusContents
  | ReportContents
  | WaitContents
  | CheckContents
