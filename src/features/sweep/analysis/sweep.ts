/**
 * A sweep runs one scenario (`document`) with many seeds, and may vary its parameters. Each run is a trial, and a
 * trial whose trace matches the search predicate is a hit. The seeds can be split into shards for different machines.
 */
import { shrinkInSteps } from '#analysis/shrink/shrink.ts'
import { Replay } from '#analysis/why/replay.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { positionOf } from '#model/link/moment.ts'
import type { LinkPosition } from '#model/link/types.ts'
import { DEFAULT_END_MS } from '#model/scenario/edit.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { Predicate } from './predicate.ts'
import { waitCauses } from './waitCauses.ts'

export interface Hit {
  /** The scenario of the run, with its seed and the values of its parameters. */
  readonly document: ScenarioDocument
  readonly seed: number
  /** Index of the trace record that satisfies the predicate. */
  readonly ordinal: number
  /** Virtual ms of that record. */
  readonly at: number
  readonly trace: TraceStore
  /** The moment of that record. */
  readonly moment: TraceMoment
  /** Equal for runs with the same sequence of events up to the hit. */
  readonly groupKey: string
}

export interface Shard {
  readonly size: number
  /** Computed one by one: a shard can have four billion. */
  readonly seeds: Iterable<number>
}

/** Deals the seeds out in turn, so that shards take equally long: of seeds 1 to 9, shard 2 of 3 gets 2, 5 and 8. */
export function shardOf(minSeed: number, maxSeed: number, shardNumber = 1, shardCount = 1): Shard {
  const first = minSeed + shardNumber - 1
  function* seeds(): Generator<number> {
    for (let seed = first; seed <= maxSeed; seed += shardCount) yield seed
  }
  return { size: Math.max(0, Math.floor((maxSeed - first) / shardCount) + 1), seeds: seeds() }
}

/** The level of detail of the main messages between programs. */
const MAIN_MESSAGE_DEPTH = 1

/**
 * Returns the key that groups similar hits: the names of the main messages up to the hit, without immediate
 * repetitions. Internal messages are ignored, because latencies change their order.
 */
function groupKeyOf(trace: TraceStore, ordinal: number): string {
  const names: string[] = []
  for (let i = 0; i <= ordinal; i += 1) {
    if (trace.typeOf(i) !== 'sent' || trace.depthOf(i) !== MAIN_MESSAGE_DEPTH) continue
    const name = trace.nameAt(i)
    if (names.at(-1) !== name) names.push(name)
  }
  return names.join(' ')
}

/** `none`: the predicate does not hold. `impossible`: a varied parameter has made the scenario invalid. */
export type TrialOutcome = Hit | 'none' | 'impossible'

const isHit = (outcome: TrialOutcome): outcome is Hit => typeof outcome === 'object'

/** Runs a document and evaluates the predicate. Yields now and then, so that the caller stays responsive. */
export function* runTrial(document: ScenarioDocument, predicate: Predicate): Generator<void, TrialOutcome> {
  const parsed = parseScenario(document)
  if (!parsed.ok) return 'impossible'
  const replay = Replay.start({ ...parsed.value, untilMs: parsed.value.untilMs ?? DEFAULT_END_MS }, { bodies: true })
  yield* replay.advance(Infinity)
  const { trace } = replay
  const { holds, ordinal } = predicate(trace)
  if (!holds) return 'none'
  const { seed } = parsed.value
  const at = trace.at[ordinal] as number
  const moment = { trace, scenario: parsed.value, ordinal, at }
  return { document, seed, ordinal, at, trace, moment, groupKey: groupKeyOf(trace, ordinal) }
}

/**
 * The smallest document that still matches with the same seed, as a new hit. `find` is the text of the predicate. An app
 * that it names must wait for the same causes as before: without any agents, every app waits.
 */
export function* shrinkHit(hit: Hit, predicate: Predicate, find: string): Generator<void, Hit> {
  const causes = waitCauses(hit.moment, find)
  const smallest = yield* shrinkInSteps(hit.document, function* (smaller) {
    const outcome = yield* runTrial(smaller, predicate)
    if (!isHit(outcome)) return false
    const kept = waitCauses(outcome.moment, find)
    return [...causes].every((cause) => kept.has(cause))
  })
  const rerun = yield* runTrial(smallest, predicate)
  return isHit(rerun) ? rerun : hit
}

/** Position of a hit, for the link that opens it. */
export function positionOfHit({ trace, ordinal }: Hit): LinkPosition {
  return positionOf(trace, ordinal)
}
