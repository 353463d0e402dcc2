/**
 * Arranges the marks of two runs in common rows: corresponding marks share a row, others have their own; equal rows
 * are folded.
 */
import type { Steps } from '#base/steps.ts'
import { ENDED, START, type Marks } from '../diagram/marks.ts'
import type { DiagramModel } from '../diagram/model.ts'
import { QUIET_MS } from '../diagram/stretches.ts'
import { SAME, type Alignment, type Side } from './alignment.ts'
import { samesBefore } from './differences.ts'

export interface Row {
  /** Virtual ms. */
  readonly at: number
  /** Marks of both sides; -1 if a side has none in this row. */
  readonly left: number
  readonly right: number
  readonly isEqual: boolean
}

export interface EqualFold {
  /** First row of the fold; `end` is the row after the last. */
  readonly first: number
  readonly end: number
  /** Number of equal records inside, at every depth. */
  readonly equal: number
  readonly isOpen: boolean
}

export interface Rows {
  readonly rows: readonly Row[]
  readonly folds: readonly EqualFold[]
}

/** Minimum number of rows in a fold. */
const MIN_FOLDED = 4

/** Number of rows processed per step. */
const STEP_SIZE = 3000

/** `open`: first ordinals (of the left run) of the folds that the user opened. Cost: O(marks). */
export function* commonRowsInSteps(
  alignment: Alignment,
  left: DiagramModel,
  right: DiagramModel,
  open: readonly number[],
): Steps<Rows> {
  const rows = yield* merged(alignment, left.marks, right.marks)
  return { rows, folds: yield* foldsOf(alignment.left, rows, left.marks, open) }
}

function* merged(alignment: Alignment, left: Marks, right: Marks): Steps<Row[]> {
  const rows: Row[] = []
  let l = 0
  let r = 0
  let nextYield = STEP_SIZE
  while (l < left.length || r < right.length) {
    if (rows.length > nextYield) {
      nextYield = rows.length + STEP_SIZE
      yield
    }
    const at = Math.min(l < left.length ? left.at(l) : Infinity, r < right.length ? right.at(r) : Infinity)
    const endL = endOfInstant(left, l, at)
    const endR = endOfInstant(right, r, at)
    pairInstant(alignment, left, right, { at, l, endL, r, endR }, rows)
    l = endL
    r = endR
  }
  return rows
}

function endOfInstant(marks: Marks, from: number, at: number): number {
  let k = from
  while (k < marks.length && marks.at(k) === at) k += 1
  return k
}

interface Instant {
  readonly at: number
  readonly l: number
  readonly endL: number
  readonly r: number
  readonly endR: number
}

/**
 * Arranges the marks of one millisecond. Corresponding marks share a row; if two pairs cross, the left mark waits
 * for its counterpart.
 */
function pairInstant({ left: side }: Alignment, left: Marks, right: Marks, instant: Instant, rows: Row[]): void {
  const { at, endL, endR } = instant
  let { l, r } = instant
  const mates = new Map<number, number>()
  for (let k = r; k < endR; k += 1) mates.set(right.ord.at(k), k)
  while (l < endL || r < endR) {
    const mate = l < endL ? (mates.get(mateOf(side, left, l)) ?? -1) : Infinity
    if (mate < r) rows.push({ at, left: l++, right: -1, isEqual: false })
    else if (mate > r) rows.push({ at, left: -1, right: r++, isEqual: false })
    else rows.push({ at, left: l, right: r++, isEqual: isEqual(side, left, l++) })
  }
}

function mateOf({ mate }: Side, marks: Marks, k: number): number {
  const ordinal = marks.ord.at(k)
  if (marks.kind.at(k) === START) return -1
  return ordinal < mate.length ? (mate[ordinal] as number) : -2
}

function isEqual({ verdict, count }: Side, marks: Marks, k: number): boolean {
  const kind = marks.kind.at(k)
  if (kind === START) return true
  const ordinal = marks.ord.at(k)
  return kind !== ENDED && ordinal < count && verdict[ordinal] === SAME
}

/**
 * Folds sequences of equal rows, in whole busy stretches. The stretches next to a difference stay unfolded, so that
 * its context is visible.
 */
function* foldsOf(side: Side, rows: readonly Row[], left: Marks, open: readonly number[]): Steps<EqualFold[]> {
  const stretches = stretchesOf(rows)
  yield
  const plain = stretches.map(({ first, end }) => allEqual(rows, first, end))
  yield
  const sums = yield* samesBefore(side)
  const folds: EqualFold[] = []
  const keeps = (s: number): boolean => plain[s] === true && plain[s - 1] !== false && plain[s + 1] !== false
  for (let s = 0; s < stretches.length; s += 1) {
    if (!keeps(s)) continue
    let last = s
    while (last + 1 < stretches.length && keeps(last + 1)) last += 1
    // The start mark has no record and is never folded.
    const first = Math.max(1, (stretches[s] as Stretch).first)
    const { end } = stretches[last] as Stretch
    s = last
    if (end - first < MIN_FOLDED) continue
    const from = left.ord.at((rows[first] as Row).left)
    const to = left.ord.at((rows[end - 1] as Row).left)
    folds.push({ first, end, equal: (sums[to + 1] as number) - (sums[from] as number), isOpen: open.includes(from) })
  }
  return folds
}

interface Stretch {
  readonly first: number
  readonly end: number
}

function stretchesOf(rows: readonly Row[]): Stretch[] {
  const stretches: Stretch[] = []
  let first = 0
  for (let r = 1; r <= rows.length; r += 1) {
    if (r < rows.length && (rows[r] as Row).at - (rows[r - 1] as Row).at <= QUIET_MS) continue
    stretches.push({ first, end: r })
    first = r
  }
  return stretches
}

function allEqual(rows: readonly Row[], first: number, end: number): boolean {
  for (let r = first; r < end; r += 1) if (!(rows[r] as Row).isEqual) return false
  return true
}
