/** The allocator's choice of one framework for one agent. `drfOrderForGrant` gives the order that led to it. */
export interface Decision {
  /** Ordinal of the `allocation` record. */
  readonly allocation: number
  /** Index into that record's `grants`. */
  readonly grant: number
}
