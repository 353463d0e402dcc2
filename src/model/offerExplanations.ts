/** Results from the simulation worker: why the allocator made an offer, and decisions for the user to predict. */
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
  /** The DRF order just before this offer; empty if there is only one framework. */
  readonly order: readonly SorterPosition[]
  /** Frameworks that were skipped on this agent, with the check that refused them. */
  readonly passedOver: readonly { readonly framework: string; readonly role: string; readonly reason: string }[]
}

export interface WhyAgent extends WhyOffer {
  /**
   * Other agents in this allocation: resources granted to the framework, or the check that refused; both null if the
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
  /** Index of the trace record before which playback stops to ask the user. */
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
