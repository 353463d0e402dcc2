/** The worker's answers in a sweep, which runs a scenario with many seeds to find runs that match a predicate. */
import type { LinkPosition } from '#model/link/types.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { TraceRecord } from '#model/trace/records.ts'

/** Maximum number of seeds in one question to a worker. */
export const MAX_SEEDS_ASKED = 64

/** A run that matches the predicate, without its trace. */
export interface HitFound {
  readonly seed: number
  readonly position: LinkPosition
  /** Equal for runs with the same sequence of events up to the hit. */
  readonly likeness: string
  /** The record that satisfies the predicate; for an arrival, the `sent` record of the message. */
  readonly record: TraceRecord
  readonly body: unknown
  readonly records: number
}

/** Result of running a batch of seeds. `impossible` counts seeds whose varied parameters gave an invalid scenario. */
export interface TrialsAnswer {
  readonly tried: number
  readonly impossible: number
  readonly hits: readonly HitFound[]
  /** The names in the predicate that occur in none of these runs. */
  readonly unseen: readonly string[]
}

/** Result of minimising a scenario while its run still matches the predicate. */
export interface ShrinkAnswer {
  readonly document: ScenarioDocument
  readonly hit: HitFound
}
