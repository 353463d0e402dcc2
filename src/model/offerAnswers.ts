/** The worker's answers about one offer: why the allocator chose its framework and its agent, and questions for the quiz. */
import type { Grant } from './trace/records.ts'

export interface SorterPosition {
  readonly role: string
  readonly framework: string
  /** Dominant share of the framework within the role, 0..1. */
  readonly share: number
  /** Number of allocations so far. With equal shares, the client with fewer allocations comes first. */
  readonly count: number
}

export interface WhyOffer extends Grant {
  readonly offer: string
  /** The allocation that made the offer: its position in the trace, its number among allocations, and its trigger. */
  readonly ordinal: number
  readonly run: number
  readonly trigger: string
}

export interface WhyFramework extends WhyOffer {
  /** Order of the sorters before the grant, empty for a single framework: the frameworks before `framework` were considered first. */
  readonly order: readonly SorterPosition[]
  /** Frameworks that were skipped on this agent, with the check that refused them. */
  readonly passedOver: readonly { readonly framework: string; readonly role: string; readonly reason: string }[]
}

export interface WhyAgent extends WhyOffer {
  /**
   * Other agents in the same run: resources granted to the framework, or the check that refused; both null if the
   * agent was not considered for it.
   */
  readonly others: readonly {
    readonly agent: string
    readonly granted: string | null
    readonly reason: string | null
  }[]
}

/** A moment at which the allocator chooses a framework for an agent, or a framework answers an offer. */
export interface Decision {
  readonly kind: 'framework' | 'answer'
  /** Record before which the run stops for the question. */
  readonly ordinal: number
  /** Virtual ms. */
  readonly at: number
  /** The framework that gets the offer. */
  readonly framework: string
  readonly agent: string
  /** Short id of the offer to answer, and its resources. */
  readonly offer?: string
  readonly resources?: string
}
