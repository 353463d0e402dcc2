/**
 * Reduces a scenario that the fuzzer or a sweep has found to a small one that still matches the same condition. It
 * greedily removes actions, frameworks and agents, and then bisects for the earliest end of the run.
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
  let best = document
  const entryCount = (): number => best[key]?.length ?? 0
  for (let size = Math.max(1, Math.floor(entryCount() / 2)); size >= 1; size = Math.floor(size / 2))
    for (let from = entryCount() - size; from >= 0; from -= size) {
      const smaller = { ...best, [key]: best[key]?.toSpliced(from, size) } as ScenarioDocument
      if (yield* stillMatches(smaller)) best = smaller
    }
  return best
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
  const matchesWithinBudget: Trial = function* (smaller) {
    return (trials += 1) <= MAX_TRIALS && (yield* stillMatches(smaller))
  }
  let best = document
  for (let round = 0; round < MAX_ROUNDS; round += 1) {
    const before = JSON.stringify(best)
    for (const key of LISTS) best = yield* removeEntries(best, key, matchesWithinBudget)
    best = yield* bisectEnd(best, matchesWithinBudget)
    if (JSON.stringify(best) === before || trials >= MAX_TRIALS) break
  }
  return best
}

/** Like `shrinkInSteps`, without pauses. */
export function shrink(
  document: ScenarioDocument,
  stillMatches: (document: ScenarioDocument) => boolean,
): ScenarioDocument {
  const steps = shrinkInSteps(document, function* (smaller) {
    yield
    return stillMatches(smaller)
  })
  return runToCompletion(steps)
}
