/**
 * Aligns two runs record by record: finds pairs of corresponding records and how each record differs. Everything
 * before the first difference is equal byte for byte; later records are paired by their subject, each kind in its
 * own order.
 */
import { pushTo } from '#base/collections.ts'
import type { Steps } from '#base/steps.ts'
import { subjectOf } from '#model/trace/messageParts.ts'
import { RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { plainNames, sayTheSame, unlabelled } from './content.ts'

/** Not known yet, because the other run is not computed this far. */
export const PENDING = 0
export const SAME = 1
/** Equal record at another time. */
export const MOVED = 2
/** Same message (sender, receiver, subject) with a different body or outcome. */
export const CHANGED = 3
/** Record without a counterpart in the other run. */
export const ONLY = 4

export interface Side {
  readonly trace: TraceStore
  /** Number of compared records; later ones are pending. */
  readonly count: number
  /** By ordinal: the corresponding record of the other side, or -1. */
  readonly mate: Int32Array
  readonly verdict: Uint8Array
}

export interface Alignment {
  readonly left: Side
  readonly right: Side
  /** Number of records at the beginning that are equal byte for byte in both runs. */
  readonly shared: number
  /** Virtual ms up to which both runs were compared. */
  readonly untilMs: number
}

type Sides = Omit<Alignment, 'untilMs'>

export interface Span {
  /** Virtual ms up to which both runs are computed; Infinity if both have ended. */
  readonly untilMs: number
  /** Maximum number of records after the first difference that are compared on each side. */
  readonly most?: number
}

const MAX_ALIGNED_RECORDS = 200_000
const STEP_SIZE = 2000

/**
 * Computes the alignment in small steps; the generator returns it at the end. Cost: O(records), plus the bodies
 * after the first difference.
 */
export function* aligning(left: TraceStore, right: TraceStore, span: Span): Steps<Alignment> {
  const shared = yield* equalBeginning(left, right)
  const most = span.most ?? MAX_ALIGNED_RECORDS
  const ends = [left, right].map((trace) => {
    const reach = span.untilMs === Infinity ? trace.count : trace.ordinalAt(span.untilMs) + 1
    return Math.max(shared, Math.min(reach, shared + most))
  })
  const sides = { left: sideOf(left, ends[0] as number), right: sideOf(right, ends[1] as number), shared }
  yield* pairAll(sides)
  yield* judgeAll(sides)
  return { ...sides, untilMs: lookedUntil([sides.left, sides.right], span.untilMs) }
}

function sideOf(trace: TraceStore, count: number): Side {
  return { trace, count, mate: new Int32Array(trace.count).fill(-1), verdict: new Uint8Array(trace.count) }
}

function lookedUntil(sides: readonly Side[], untilMs: number): number {
  const cut = sides.flatMap(({ trace, count }) => (count < trace.count ? [trace.at[count] as number] : []))
  return Math.min(untilMs, ...cut)
}

function* equalBeginning(left: TraceStore, right: TraceStore): Steps<number> {
  const both = Math.min(left.count, right.count)
  for (let i = 0; i < both; i += 1) {
    if (!alike(left, right, i) || !left.hasBodyOf(i, right, i)) return i
    if (i % STEP_SIZE === STEP_SIZE - 1) yield
  }
  return both
}

function alike(a: TraceStore, b: TraceStore, i: number): boolean {
  return (
    a.at[i] === b.at[i] &&
    a.type[i] === b.type[i] &&
    a.cause[i] === b.cause[i] &&
    a.flags[i] === b.flags[i] &&
    Object.is(a.due[i], b.due[i]) &&
    sameText(a, b, a.from[i] as number, b.from[i] as number) &&
    sameText(a, b, a.to[i] as number, b.to[i] as number) &&
    sameText(a, b, a.name[i] as number, b.name[i] as number)
  )
}

function sameText(a: TraceStore, b: TraceStore, m: number, n: number): boolean {
  return a.text(m) === b.text(n)
}

/** Pairs records with identical task ids first, then the remaining ones by their subject without numbers. */
function* pairAll(sides: Sides): Steps<void> {
  const { left, right, shared } = sides
  for (let i = 0; i < shared; i += 1) pair(sides, i, i)
  for (const exact of [true, false]) {
    const ours = yield* keyed(left, shared, exact)
    const theirs = yield* keyed(right, shared, exact)
    let paired = 0
    for (const [key, ordinals] of ours) {
      pairNearest(sides, ordinals, theirs.get(key) ?? [])
      paired += ordinals.length
      if (paired < STEP_SIZE) continue
      paired = 0
      yield
    }
  }
  yield* pairEnds(sides)
}

/**
 * Pairs two ascending lists of records. A record is skipped if its successor is nearer in time to the other list's
 * record. Periodic events are thus paired by time, and missing ones stay unpaired.
 */
function pairNearest(sides: Sides, ours: readonly number[], theirs: readonly number[]): void {
  const [left, right] = [sides.left.trace.at, sides.right.trace.at]
  const apart = (i: number, j: number): number =>
    Math.abs((left[ours[i] as number] as number) - (right[theirs[j] as number] as number))
  let i = 0
  let j = 0
  while (i < ours.length && j < theirs.length) {
    if (i + 1 < ours.length && apart(i + 1, j) < apart(i, j)) i += 1
    else if (j + 1 < theirs.length && apart(i, j + 1) < apart(i, j)) j += 1
    else pair(sides, ours[i++] as number, theirs[j++] as number)
  }
}

function pair({ left, right }: Sides, l: number, r: number): void {
  left.mate[l] = r
  right.mate[r] = l
}

/** Pairs deliveries and losses by their messages, in order. */
function* pairEnds(sides: Sides): Steps<void> {
  const { left, right, shared } = sides
  const theirs = yield* endsOf(right, shared)
  let count = 0
  for (const [sent, ends] of yield* endsOf(left, shared)) {
    if (++count % STEP_SIZE === 0) yield
    const others = theirs.get(left.mate[sent] as number)
    if (others) ends.slice(0, others.length).forEach((end, k) => pair(sides, end, others[k] as number))
  }
}

function* judgeAll(sides: Sides): Steps<void> {
  const { left, right, shared } = sides
  for (const side of [left, right]) side.verdict.fill(SAME, 0, shared)
  for (let l = 0; l < left.count; l += 1) {
    const r = left.mate[l] as number
    if (l >= shared) settle(sides, l, r, r < 0 ? ONLY : verdictOf(sides, l, r))
    else if (left.trace.type[l] === RECORD.sent) judgeShared(sides, l)
    if (l % STEP_SIZE === STEP_SIZE - 1) yield
  }
  for (let r = shared; r < right.count; r += 1) if ((right.mate[r] as number) < 0) right.verdict[r] = ONLY
  yield* judgeEnds(sides)
}

/** Sets the verdict of a message sent before the first difference, whose delivery may still differ. */
function judgeShared(sides: Sides, l: number): void {
  const fate = sides.left.trace.fate[l] as number
  if (fate >= sides.shared || sides.right.trace.fate[l] !== fate) settle(sides, l, l, fateVerdict(sides, l, l))
}

function settle({ left, right }: Sides, l: number, r: number, verdict: number): void {
  left.verdict[l] = verdict
  if (r >= 0) right.verdict[r] = verdict
}

function verdictOf(sides: Sides, l: number, r: number): number {
  const [a, b] = [sides.left.trace, sides.right.trace]
  if (!sayTheSame(a, l, b, r)) return CHANGED
  const type = a.type[l]
  if (type === RECORD.timer && !Object.is(lasts(a, l), lasts(b, r))) return CHANGED
  const moved = a.at[l] === b.at[r] ? SAME : MOVED
  return type === RECORD.sent ? Math.max(moved, fateVerdict(sides, l, r)) : moved
}

/** Verdict of a message by its end: same, moved or changed. */
function fateVerdict({ left, right }: Sides, l: number, r: number): number {
  const [a, b] = [left.trace, right.trace]
  const [one, two] = [a.fate[l] as number, b.fate[r] as number]
  // A message that is still in flight in one run at the end of the comparison is moved if its planned arrival differs.
  const isInFlight = one < 0 || two < 0 || one >= left.count || two >= right.count
  if (isInFlight) return Object.is(a.due[l], b.due[r]) || a.at[l] !== b.at[r] ? SAME : MOVED
  if ((a.type[one] === RECORD.lost) !== (b.type[two] === RECORD.lost)) return CHANGED
  return a.at[one] === b.at[two] ? SAME : MOVED
}

/** Gives deliveries and losses the verdict of their message; a copy that the other run lacks has no counterpart. */
function* judgeEnds({ left, right, shared }: Sides): Steps<void> {
  let count = 0
  for (const side of [left, right]) {
    for (const [sent, ends] of yield* endsOf(side, shared)) {
      if (++count % STEP_SIZE === 0) yield
      const isPaired = (side.mate[sent] as number) >= 0
      ends.forEach((end, k) => {
        if ((side.mate[end] as number) >= 0 || (isPaired && k === 0)) side.verdict[end] = side.verdict[sent] as number
      })
    }
  }
}

/** Duration for which a timer was armed. */
function lasts(trace: TraceStore, i: number): number {
  return (trace.due[i] as number) - (trace.at[i] as number)
}

/** Deliveries and losses from a record on, by their message. */
function* endsOf({ trace, count }: Side, from: number): Steps<Map<number, number[]>> {
  const ends = new Map<number, number[]>()
  for (let i = from; i < count; i += 1) {
    if (i % STEP_SIZE === 0) yield
    const type = trace.type[i] as number
    if (type === RECORD.sent || type > RECORD.lost) continue
    pushTo(ends, trace.link[i] as number, i)
  }
  return ends
}

/**
 * Groups unpaired records by their subject; ends of messages follow their messages. `exact`: tasks by their full ids.
 */
function* keyed(side: Side, from: number, exact: boolean): Steps<Map<string, number[]>> {
  const { trace, count, mate } = side
  const nameOf = exact ? (number: number) => trace.text(number) : plainNames(trace)
  const found = new Map<string, number[]>()
  for (let i = from; i < count; i += 1) {
    if (i % STEP_SIZE === 0) yield
    const type = trace.type[i] as number
    if ((mate[i] as number) >= 0 || type === RECORD.delivered || type === RECORD.lost) continue
    const [sender, receiver, name] = [trace.from, trace.to, trace.name].map((column) => nameOf(column[i] as number))
    pushTo(found, `${type}|${sender}|${receiver}|${name}|${aboutOf(trace, i, exact)}`, i)
  }
  return found
}

/** Subject of a record apart from its sender, receiver and name. */
function aboutOf(trace: TraceStore, i: number, exact: boolean): string {
  const plain = (text: string): string => (exact ? text : unlabelled(text))
  switch (trace.type[i]) {
    case RECORD.sent:
      return plain(subjectOf(trace, i))
    case RECORD.action:
      return plain(trace.bodyText(i))
    case RECORD.timer:
      return trace.whatOf(i)
    case RECORD.task:
      return trace.bodyText(i)
    default:
      return ''
  }
}
