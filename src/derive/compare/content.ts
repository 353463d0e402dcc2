/**
 * Compares the content of records without generated numbers. In another run the same offer has another number, the
 * same task another uuid and the same event another date; these do not count as differences.
 */
import { RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'

const UUID = /[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}/g
const OFFER = /(#-|\boffer:)O\d+/g
const DATE = /\d{4}-\d\d-\d\dT[\d:.]+Z/g
const CLOCK = /"(timestamp|run)":[\d.]+/g
/** Filter timers, whose names end in a counter per agent. */
const COUNTED = /^(filter\/.*)\/\d+$/

/** Text without uuids, numbers of offers and dates. */
export function unlabelled(text: string): string {
  return text.replace(UUID, '#').replace(OFFER, '$1O').replace(DATE, 'T').replace(CLOCK, '"$1":T')
}

/** Returns the names of components and timers without generated numbers, cached by string index. */
export function plainNames(trace: TraceStore): (number: number) => string {
  const known: string[] = []
  return (number) => (number < 0 ? '' : (known[number] ??= unlabelled(trace.text(number)).replace(COUNTED, '$1')))
}

/** Text of an allocation with sorted grants and refusals, because their order is random. */
function allocationText(trace: TraceStore, i: number): string {
  const { grants, refusals } = trace.body(i) as {
    readonly grants: readonly object[]
    readonly refusals: readonly object[]
  }
  return [...grants, ...refusals]
    .map((entry) => JSON.stringify(entry))
    .toSorted()
    .join()
}

/** Whether two records of one type are equal apart from generated numbers. */
export function sayTheSame(left: TraceStore, i: number, right: TraceStore, j: number): boolean {
  if (left.hasBodyOf(i, right, j)) return true
  if (left.type[i] === RECORD.allocation) return allocationText(left, i) === allocationText(right, j)
  return unlabelled(left.bodyText(i)) === unlabelled(right.bodyText(j))
}
