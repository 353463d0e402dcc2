/** Finds and words the first difference between what a conformance case expects and what happens. */

/** Performs the steps of a case until one has a difference. Returns it with the step's number and name, or null. */
export function firstDifference(
  steps: unknown,
  perform: (step: unknown) => { readonly name: string; readonly difference: string | null },
): string | null {
  if (!Array.isArray(steps)) return `'steps' is not a list`
  for (const [index, step] of steps.entries()) {
    const { name, difference } = perform(step)
    if (difference !== null) return `step ${index + 1} (${name}): ${difference}`
  }
  return null
}

/** Sorted list as text, for comparisons and messages. */
export function sortedListText(items: readonly string[]): string {
  return items.length === 0 ? 'none' : [...items].sort().join(', ')
}

export function isNear(actual: number, wanted: number, tolerance: number): boolean {
  return Math.abs(actual - wanted) <= tolerance
}
