/**
 * Shrinks a scenario while it still matches a condition: removes actions, frameworks, agents and tasks, and moves
 * the end forward. Greedy, with a limited number of trials; the result is a readable document.
 */
import { atOnce } from '#base/steps.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'

/** Maximum number of trials, each of which is a run. */
export const MAX_TRIALS = 400

const LISTS = ['actions', 'frameworks', 'agents'] as const

/** Returns whether a document still matches; the trial may run in steps. */
export type Trial = (document: ScenarioDocument) => Generator<void, boolean>

type Shrinking = Generator<void, ScenarioDocument>

/** Removes halves, then quarters, … then single entries, as long as the document still matches. */
function* thinned(document: ScenarioDocument, key: (typeof LISTS)[number], shows: Trial): Shrinking {
  let best = document
  let size = Math.max(1, (best[key]?.length ?? 0) >> 1)
  for (;;) {
    for (let from = (best[key]?.length ?? 0) - size; from >= 0; from -= size) {
      const smaller = { ...best, [key]: best[key]?.toSpliced(from, size) } as ScenarioDocument
      if (yield* shows(smaller)) best = smaller
    }
    if (size === 1) return best
    size >>= 1
  }
}

function* nearerEnd(document: ScenarioDocument, shows: Trial): Shrinking {
  let low = 0
  let high = document.untilMs ?? 60_000
  while (high - low > 500) {
    const middle = Math.floor((low + high) / 2)
    if (yield* shows({ ...document, untilMs: middle })) high = middle
    else low = middle
  }
  return { ...document, untilMs: high }
}

/** Shrinks in steps. The given document must match, and so does the result. */
export function* shrinking(document: ScenarioDocument, shows: Trial): Shrinking {
  let trials = 0
  const limited: Trial = function* (smaller) {
    return (trials += 1) <= MAX_TRIALS && (yield* shows(smaller))
  }
  let best = document
  for (let round = 0; round < 3; round += 1) {
    const before = JSON.stringify(best)
    for (const key of LISTS) best = yield* thinned(best, key, limited)
    best = yield* nearerEnd(best, limited)
    if (JSON.stringify(best) === before || trials >= MAX_TRIALS) break
  }
  return best
}

/** Shrinks at once. */
export function shrink(document: ScenarioDocument, shows: (document: ScenarioDocument) => boolean): ScenarioDocument {
  const steps = shrinking(document, function* (smaller) {
    yield
    return shows(smaller)
  })
  return atOnce(steps)
}
