/** Result of a case: passed, or the first difference as a sentence. */
export type CaseResult = { readonly ok: true } | { readonly ok: false; readonly difference: string }

/** The failed result for the step at `index`; the text numbers steps from 1. */
export function failureAtStep(index: number, name: string, difference: string): CaseResult {
  return { ok: false, difference: `step ${index + 1} (${name}): ${difference}` }
}

/** Sorted list as text, for comparisons and messages. */
export function sortedListText(items: readonly string[]): string {
  return items.length === 0 ? 'none' : [...items].sort().join(', ')
}

export function isNear(actual: number, wanted: number, tolerance: number): boolean {
  return Math.abs(actual - wanted) <= tolerance
}
