/** Finds how the scenario documents of two compared runs differ: in their timed actions, and in other keys. */
import { sameJson } from '#base/json.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'

export interface Edits {
  /** Actions that only the left document has, sorted by time. */
  readonly left: readonly Action[]
  readonly right: readonly Action[]
  /** Other differing keys, such as `seed` or `agents`; `untilMs` and `title` do not affect the events. */
  readonly keys: readonly string[]
}

const SKIPPED_KEYS = new Set(['title', 'untilMs', 'actions'])

/** Multiset difference: each of `others` cancels one equal action. */
function without(all: readonly Action[], others: readonly Action[]): readonly Action[] {
  const remaining = [...all]
  for (const other of others) {
    const k = remaining.findIndex((action) => sameJson(other, action))
    if (k >= 0) remaining.splice(k, 1)
  }
  return remaining.sort((a, b) => (a.atMs ?? 0) - (b.atMs ?? 0))
}

export function editsBetween(left: ScenarioDocument, right: ScenarioDocument): Edits {
  const [ours, theirs] = [left.actions ?? [], right.actions ?? []]
  const keys = [...new Set([...Object.keys(left), ...Object.keys(right)])] as (keyof ScenarioDocument)[]
  return {
    left: without(ours, theirs),
    right: without(theirs, ours),
    keys: keys.filter((key) => !SKIPPED_KEYS.has(key) && !sameJson(left[key], right[key])),
  }
}
