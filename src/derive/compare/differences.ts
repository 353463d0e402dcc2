/** Differences of two aligned runs, ordered by time: one entry for each message. */
import type { Steps } from '#base/steps.ts'
import { RECORD } from '#model/trace/records.ts'
import type { DiagramModel } from '../diagram/model.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { CHANGED, MOVED, ONLY, SAME, type Alignment, type Side } from './alignment.ts'
import { sayTheSame } from './content.ts'

/** `left`, `right`: only that run has the record. */
export type DifferenceKind = 'left' | 'right' | 'moved' | 'changed'

export interface Difference {
  readonly kind: DifferenceKind
  /** Ordinal of the `sent` record, or of a record that is not a message; -1 if that run has none. */
  readonly left: number
  readonly right: number
  /** Virtual ms of the first difference; for a message that both runs sent equally, its earlier arrival or loss. */
  readonly at: number
  /** Number of equal records since the previous difference, at every depth. */
  readonly equalBefore: number
}

export interface Differences {
  readonly list: readonly Difference[]
  /** Number of equal records after the last difference. */
  readonly equalAfter: number
  readonly counts: Readonly<Record<DifferenceKind, number>>
  /** Number of differing records of both runs that this view does not show. */
  readonly hidden: number
}

/** Number of records processed per step. */
const STEP_SIZE = 8000

/** The differences that the two diagrams show. Cost: O(records). */
export function* shownDifferencesInSteps(
  alignment: Alignment,
  one: DiagramModel,
  two: DiagramModel,
): Steps<Differences> {
  const { left, right } = alignment
  const shows = ({ marks }: DiagramModel, ordinal: number): boolean => ordinal >= 0 && marks.markOf(ordinal) >= 0
  const ours = yield* changedHeads(left, (l) => entryOf(alignment, l))
  const theirs = yield* changedHeads(right, (r) =>
    (right.mate[r] as number) >= 0 ? null : { kind: 'right', left: -1, right: r, at: right.trace.at[r] as number },
  )
  const entries = yield* mergedInTime(ours, theirs)
  const sums = yield* samesBefore(left)
  const list: Difference[] = []
  const counts = { left: 0, right: 0, moved: 0, changed: 0 }
  let before = 0
  for (const [n, entry] of entries.entries()) {
    if (n % STEP_SIZE === STEP_SIZE - 1) yield
    if (!shows(one, entry.left) && !shows(two, entry.right)) continue
    const passed = Math.max(before, sums[placeOf(left, entry)] as number)
    list.push({ ...entry, equalBefore: passed - before })
    counts[entry.kind] += 1
    before = passed
  }
  const equalAfter = (sums[left.count] as number) - before
  return { list, equalAfter, counts, hidden: entries.length - list.length }
}

type Entry = Omit<Difference, 'equalBefore'>

function orderIn({ left, right }: Entry): number {
  return left >= 0 ? left : right
}

function inTime(a: Entry, b: Entry): number {
  return a.at - b.at || orderIn(a) - orderIn(b)
}

/** Merges both lists by time. Each is nearly sorted, so sorting them separately is fast. */
function* mergedInTime(ours: Entry[], theirs: Entry[]): Steps<Entry[]> {
  ours.sort(inTime)
  yield
  theirs.sort(inTime)
  yield
  const both: Entry[] = []
  let k = 0
  for (const entry of ours) {
    while (k < theirs.length && inTime(theirs[k] as Entry, entry) < 0) both.push(theirs[k++] as Entry)
    both.push(entry)
    if (both.length % STEP_SIZE === 0) yield
  }
  while (k < theirs.length) both.push(theirs[k++] as Entry)
  return both
}

/**
 * Entries for the differing records of a side, without deliveries and losses. Records of halts are skipped, because
 * the length of a run is not a difference.
 */
function* changedHeads({ trace, verdict, count }: Side, entry: (i: number) => Entry | null): Steps<Entry[]> {
  const heads: Entry[] = []
  for (let i = 0; i < count; i += 1) {
    if (i % STEP_SIZE === STEP_SIZE - 1) yield
    const type = trace.type[i]
    const isHead = type !== RECORD.delivered && type !== RECORD.lost && type !== RECORD.halted
    const made = (verdict[i] as number) >= MOVED && isHead ? entry(i) : null
    if (made) heads.push(made)
  }
  return heads
}

function entryOf({ left, right }: Alignment, l: number): Entry {
  const r = left.mate[l] as number
  const at = left.trace.at[l] as number
  if (left.verdict[l] === ONLY || r < 0) return { kind: 'left', left: l, right: -1, at }
  const kind = left.verdict[l] === CHANGED ? 'changed' : 'moved'
  const first = Math.min(at, right.trace.at[r] as number)
  return { kind, left: l, right: r, at: partsAtEnd({ left, right }, l, r) ?? first }
}

/** Time from which a message differs that both runs sent equally: the earlier of its two arrivals or losses. */
function partsAtEnd({ left, right }: Pick<Alignment, 'left' | 'right'>, l: number, r: number): number | null {
  const [one, two] = [left.trace, right.trace]
  if (one.type[l] !== RECORD.sent || one.at[l] !== two.at[r] || !sayTheSame(one, l, two, r)) return null
  const ends = [endOf(one, l), endOf(two, r)].filter((at) => at !== null)
  return ends.length === 0 ? null : Math.min(...ends)
}

function endOf(trace: TraceStore, sent: number): number | null {
  const fate = trace.fate[sent] as number
  return fate < 0 ? null : (trace.at[fate] as number)
}

/** Position of an entry among the records of the left side. */
function placeOf({ trace, count }: Side, { left, at }: Entry): number {
  return left >= 0 ? left : Math.min(count, trace.ordinalAt(at - 1) + 1)
}

/** For every n, the number of equal records among the first n. */
export function* samesBefore({ verdict, count }: Side): Steps<Int32Array> {
  const sums = new Int32Array(count + 1)
  for (let i = 0; i < count; i += 1) {
    if (i % (4 * STEP_SIZE) === 0) yield
    sums[i + 1] = (sums[i] as number) + (verdict[i] === SAME ? 1 : 0)
  }
  return sums
}

/** The next difference (`by` 1) or the previous one (-1) from a moment; null if there is none. */
export function nextDifference(list: readonly Difference[], now: number, by: 1 | -1): number | null {
  const k = by === 1 ? list.findIndex(({ at }) => at > now) : list.findLastIndex(({ at }) => at < now)
  return k < 0 ? null : k
}
