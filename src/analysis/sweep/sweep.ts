/**
 * A sweep runs one scenario with many seeds. Each run is a trial, and a trial whose trace matches the search predicate
 * is a hit. The seeds can be split into shards that run on different machines.
 */
import { positionOf } from '#model/link/moment.ts'
import type { LinkPosition } from '#model/link/types.ts'
import { DEFAULT_END_MS } from '#model/scenario/edit.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { TraceStore } from '#model/trace/store.ts'
import { startRun } from '#sim/simulate.ts'
import { shrinkInSteps } from '../shrink/shrink.ts'
import type { Predicate } from './predicate.ts'

export interface Hit {
  /** The scenario of the run, with its seed and the values of its parameters. */
  readonly document: ScenarioDocument
  readonly seed: number
  /** Index of the trace record that satisfies the predicate. */
  readonly ordinal: number
  /** Virtual ms of that record. */
  readonly at: number
  readonly trace: TraceStore
  /** Equal for runs with the same sequence of events up to the hit. */
  readonly groupKey: string
}

export interface Shard {
  readonly size: number
  /** Computed one by one: a shard can have four billion. */
  readonly seeds: Iterable<number>
}

/** Seeds of shard `index` (from 1) of `count`: every count-th seed, so that shards take equally long. */
export function shardOf(from: number, to: number, index = 1, count = 1): Shard {
  const first = from + index - 1
  function* seeds(): Generator<number> {
    for (let seed = first; seed <= to; seed += count) yield seed
  }
  return { size: Math.max(0, Math.floor((to - first) / count) + 1), seeds: seeds() }
}

/**
 * Returns the key that groups similar hits: the names of the main messages (depth 1) up to the hit, without immediate
 * repetitions. Internal messages are ignored, because latencies change their order.
 */
function groupKeyOf(trace: TraceStore, ordinal: number): string {
  const names: string[] = []
  for (let i = 0; i <= ordinal; i += 1) {
    if (trace.typeOf(i) !== 'sent' || trace.depthOf(i) !== 1) continue
    const name = trace.nameAt(i)
    if (names.at(-1) !== name) names.push(name)
  }
  return names.join(' ')
}

const EVENTS_PER_STEP = 2000

/** `none`: the predicate does not hold. `impossible`: a varied parameter has made the scenario invalid. */
export type TrialOutcome = Hit | 'none' | 'impossible'

const isHit = (outcome: TrialOutcome): outcome is Hit => typeof outcome === 'object'

/** Runs a document and evaluates the predicate. Yields now and then, so that the caller stays responsive. */
export function* runTrial(document: ScenarioDocument, predicate: Predicate): Generator<void, TrialOutcome> {
  const parsed = parseScenario(document)
  if (!parsed.ok) return 'impossible'
  const run = startRun({ ...parsed.value, untilMs: parsed.value.untilMs ?? DEFAULT_END_MS })
  while (run.advance({ events: EVENTS_PER_STEP })) yield
  const trace = new TraceStore()
  trace.append(run.takeChunk())
  const { holds, ordinal } = predicate(trace)
  if (!holds) return 'none'
  const { seed } = parsed.value
  return { document, seed, ordinal, at: trace.at[ordinal] as number, trace, groupKey: groupKeyOf(trace, ordinal) }
}

/** The smallest document that still matches with the same seed, as a new hit. */
export function* shrinkHit(hit: Hit, predicate: Predicate): Generator<void, Hit> {
  const small = yield* shrinkInSteps(hit.document, function* (smaller) {
    return isHit(yield* runTrial(smaller, predicate))
  })
  const rerun = yield* runTrial(small, predicate)
  return isHit(rerun) ? rerun : hit
}

/** Position of a hit, for the link that opens it. */
export function positionOfHit({ trace, ordinal }: Hit): LinkPosition {
  return positionOf(trace, ordinal)
}
