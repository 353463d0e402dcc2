/** Sorts names as people do. `Intl.Collator` does the same, but takes a tenth of a second to start on a phone. */

/** Longer numbers are sorted by their first digits. */
const DIGITS = 20

const keyOf = (name: string): string => name.toLowerCase().replace(/\d+/g, (digits) => digits.padStart(DIGITS, '0'))

/** Numbers are compared by value (`agent-2` before `agent-10`), and case decides last. */
export function naturalOrder(a: string, b: string): number {
  return compareText(keyOf(a), keyOf(b)) || compareText(b, a)
}

/** Order by UTF-16 code units, which is the same in every locale. */
export function compareText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0
}
