/**
 * Reduces a scenario that matches a condition, such as a failure found by the fuzzer, to a small one that does too.
 * It greedily removes actions, frameworks and agents, and then bisects for the earliest end of the run.
 */
import { runToCompletion } from '#base/steps.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { DEFAULT_END_MS } from '#model/scenario/edit.ts'

/** Maximum number of trials, each of which is a run. */
export const MAX_TRIALS = 400
const MAX_ROUNDS = 3
const END_PRECISION_MS = 500

const LISTS = ['actions', 'frameworks', 'agents'] as const

/** Returns whether a document still matches; it may yield, so that the caller can pause a long run. */
export type Trial = (document: ScenarioDocument) => Generator<void, boolean>

type Shrinking = Generator<void, ScenarioDocument>

/** Removes halves, then quarters, … then single entries, as long as the document still matches. */
function* removeEntries(document: ScenarioDocument, key: (typeof LISTS)[number], stillMatches: Trial): Shrinking {
  let smallest = document
  const entryCount = (): number => smallest[key]?.length ?? 0
  for (let size = Math.max(1, Math.floor(entryCount() / 2)); size >= 1; size = Math.floor(size / 2))
    for (let from = entryCount() - size; from >= 0; from -= size) {
      const candidate = { ...smallest, [key]: smallest[key]?.toSpliced(from, size) } as ScenarioDocument
      if (yield* stillMatches(candidate)) smallest = candidate
    }
  return smallest
}

function* bisectEnd(document: ScenarioDocument, stillMatches: Trial): Shrinking {
  let tooEarlyMs = 0
  let matchingMs = document.untilMs ?? DEFAULT_END_MS
  while (matchingMs - tooEarlyMs > END_PRECISION_MS) {
    const middleMs = Math.floor((tooEarlyMs + matchingMs) / 2)
    if (yield* stillMatches({ ...document, untilMs: middleMs })) matchingMs = middleMs
    else tooEarlyMs = middleMs
  }
  return { ...document, untilMs: matchingMs }
}

/** Shrinks in steps. The given document must match, and so does the result. */
export function* shrinkInSteps(document: ScenarioDocument, stillMatches: Trial): Shrinking {
  let trials = 0
  const matchesWithinBudget: Trial = function* (candidate) {
    return (trials += 1) <= MAX_TRIALS && (yield* stillMatches(candidate))
  }
  let smallest = document
  for (let round = 0; round < MAX_ROUNDS; round += 1) {
    const before = JSON.stringify(smallest)
    for (const key of LISTS) smallest = yield* removeEntries(smallest, key, matchesWithinBudget)
    smallest = yield* bisectEnd(smallest, matchesWithinBudget)
    if (JSON.stringify(smallest) === before || trials >= MAX_TRIALS) break
  }
  return smallest
}

/** Like `shrinkInSteps`, without pauses. */
export function shrink(
  document: ScenarioDocument,
  stillMatches: (document: ScenarioDocument) => boolean,
): ScenarioDocument {
  const steps = shrinkInSteps(document, function* (candidate) {
    yield // A `Trial` must be a generator, although this one has no need to pause.
    return stillMatches(candidate)
  })
  return runToCompletion(steps)
}
