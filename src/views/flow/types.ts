import type { DeclineReason } from '#narration/refusals/declineReason.ts'
import type { Decision } from '#facts/drf/decision.ts'
import type { GrantOrder } from '#facts/drf/order.ts'
import type { AnsweredOffer } from '#facts/records/offers.ts'
import type { Owner } from '#facts/trace/owners.ts'

/** Changes of a component that no arrow shows. Each but `restarted` is the key of the Overview's texts for it. */
export type NoteKind =
  | 'agentDisconnected'
  | 'agentUnreachable'
  | 'agentRemoved'
  | 'frameworkDisconnected'
  | 'frameworkRemoved'
  | 'abdicates'
  | 'masterLeads'
  | 'restarted'

export type MessageKind =
  | 'register'
  | 'reregister'
  | 'subscribe'
  | 'revive'
  | 'offer'
  | 'rescind'
  | 'accept'
  | 'decline'
  | 'launch'
  | 'status'
  | 'kill'

/** The results of a task's checks, named like the Overview's texts. `checkFails` is in the grace period. */
export type CheckKind = 'checkFails' | 'unhealthy' | 'healthy'

/**
 * `repeat` counts declined rounds of offers that tell nothing new, and `crashLoop` an app's failed attempts, until it
 * has `recovered`. `filtered`: new work waits for a decline filter. `noOffers`: the master has nothing to offer for it.
 */
export type FlowRowKind =
  | MessageKind
  | NoteKind
  | CheckKind
  | 'action'
  | 'ping'
  | 'repeat'
  | 'pull'
  | 'fetch'
  | 'filtered'
  | 'noOffers'
  | 'crashLoop'
  | 'recovered'

/** A lane is `client`, `master`, or the id of a framework or an agent. */
export interface FlowArrow {
  readonly from: string
  readonly to: string
  readonly isLost: boolean
  /** The id of the task that the message is about, if any. */
  readonly task: string | null
}

export type AcceptReason =
  | { readonly kind: 'firstFit' | 'nextFit' | 'volume' }
  | { readonly kind: 'constraint'; readonly field: string; readonly operator: string }

/**
 * A scheduler's answer to the offer of one host. An accept has a verdict for each app or job that it launches, and
 * a decline for each that is waiting. `reason` is null if the run does not show it.
 */
export type Verdict = AnsweredOffer &
  (
    | { readonly isAccepted: true; readonly reason: AcceptReason | null; readonly tasks: readonly string[] }
    | { readonly isAccepted: false; readonly reason: DeclineReason | null }
  )

/** The allocator's decision between schedulers. `position` is its place among the decisions of its allocation. */
export interface Turn extends Decision {
  readonly position: number
  readonly order: GrantOrder
}

/** What a record adds to the sheet. Parts with the same `key` share a row if they are close in time. */
export interface RowPart {
  readonly kind: FlowRowKind
  readonly key: string
  readonly record: number
  /** The record at which its message arrives or is lost; otherwise `record`. */
  readonly last: number
  readonly framework: string | null
  readonly owner: Owner | null
  /** Routine and background jobs get lower rows, thinner lines and a faster pace. */
  readonly isMinor: boolean
  readonly arrow?: FlowArrow
  /** The hosts that it is about, or the lane on which a note stands. */
  readonly lanes?: readonly string[]
  readonly tasks?: readonly string[]
  readonly offers?: readonly AnsweredOffer[]
  /** While schedulers compete: the decision behind an offer, or behind the launch of a background job. */
  readonly turn?: Turn | undefined
}

export interface FlowRow extends Pick<RowPart, 'kind' | 'key' | 'framework' | 'isMinor' | 'turn'> {
  owner: Owner | null
  /** Ascending, and never empty. Only the offers of one message share a record. */
  readonly records: number[]
  readonly arrows: FlowArrow[]
  readonly lanes: string[]
  readonly tasks: string[]
  readonly offers: AnsweredOffer[]
  readonly verdicts: Verdict[]
  /** The tasks whose start it is the first row to show. */
  readonly started: string[]
  /** For a `repeat`: the last record of each round that it counts. For a `crashLoop`: of each part that it replaces. */
  readonly rounds: number[]
  readonly fromMs: number
  last: number
  /** The record from which the row is shown. It never comes before that of the row above. */
  stop: number
  /** In px from the top of the sheet. */
  top: number
  height: number
}
