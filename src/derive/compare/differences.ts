/**
 * The rows that differ between two runs, chapter by chapter. Rows are compared as the user sees them, so generated ids
 * and the jitter of the network make no difference:
 *
 *     A                          B
 *     11.006  ACCEPT             11.006  ACCEPT
 *     15.008  RunTaskMessage     11.008  RunTaskMessage     moved
 *     15.037  TASK_STARTING      11.039  TASK_STARTING      the same: as late as the row before it
 *     15.040  update: lost       11.041  update             changed
 *     25.037  retry                                         only in A
 */
import type { DiagramModel, DiagramRow } from '../diagram/types.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { type Both, both, type ChapterPair, isSameOutcome } from './chapters.ts'

/** A run up to the end of the comparison, in the user's view. */
export interface ComparedRun extends TraceMoment {
  readonly diagram: DiagramModel
}

export interface ComparedRow {
  readonly label: string
  readonly isLost: boolean
  /** Such as "delayed by 4 s". */
  readonly remark: string | undefined
  /** A record by which the diagram finds the row. */
  readonly record: number
  /** The record at which the row is complete, and its virtual time. */
  readonly stop: number
  readonly atMs: number
  /** Equal for rows that look the same. */
  readonly key: string
}

/** A side is null if only the other run has the row. */
export interface Difference extends Both<ComparedRow | null> {
  readonly pair: ChapterPair
  /** Whether the rows differ in their time alone. */
  readonly isMoved: boolean
  /** The earlier of the rows' times. */
  readonly atMs: number
}

export interface Differences {
  /** Sorted by time. */
  readonly list: readonly Difference[]
  /** False if the runs have more rows than are compared. */
  readonly isComplete: boolean
}

/** Limits of the compared rows on each side, which keep a large run from blocking the page. */
const MAX_ROWS = { chapter: 2000, run: 10_000 }
/** Number of differing rows after which the search for the next equal pair gives up. */
const MAX_SKIPPED = 40
/** A row is moved if it has gained or lost so much time since the last equal row. */
const MOVED_MS = 250

/** The short uuid of a task, and the number of an offer. */
const GENERATED = /(?<=\.)[0-9a-f]{4,}\b|\bO\d+\b/g

function comparedRow({ trace, ordinal }: ComparedRun, row: DiagramRow): ComparedRow[] {
  const [record] = row.records
  if (record === undefined || row.shape === 'pause') return []
  const stop = Math.min(row.stop, ordinal)
  const { label, remark } = row
  const hops = row.hops.map(({ from, to, fate }) => `${from}>${to}${fate === 'lost' ? ' lost' : ''}`)
  const key = [label.replace(GENERATED, '#'), remark, row.lane, ...hops].join(' ')
  return [{ label, remark, isLost: row.hops.some(({ fate }) => fate === 'lost'), record, stop, atMs: trace.at[stop] as number, key }]
}

/** The fewest rows to skip on each side until the rows are equal again; null if no equal rows are near. */
function skipsAt(rows: Both<readonly ComparedRow[]>, at: Both<number>): Both<number> | null {
  for (let total = 0; total <= MAX_SKIPPED; total += 1)
    for (let left = 0; left <= total; left += 1) {
      const row = rows.left[at.left + left]
      if (row && row.key === rows.right[at.right + total - left]?.key) return { left, right: total - left }
    }
  return null
}

function differencesIn(pair: ChapterPair, rows: Both<readonly ComparedRow[]>): readonly Difference[] {
  const found: Difference[] = []
  const add = (left: ComparedRow | null, right: ComparedRow | null, isMoved: boolean): void =>
    void found.push({ left, right, pair, isMoved, atMs: Math.min(left?.atMs ?? Infinity, right?.atMs ?? Infinity) })
  let at = { left: 0, right: 0 }
  let lagMs = 0
  while (at.left < rows.left.length || at.right < rows.right.length) {
    const skips = skipsAt(rows, at) ?? { left: 1, right: 1 }
    const isEqual = skips.left + skips.right === 0
    const taken = both((side) => rows[side].slice(at[side], at[side] + (isEqual ? 1 : skips[side])))
    const [left, right] = [taken.left[0], taken.right[0]]
    if (isEqual && left && right) {
      if (Math.abs(left.atMs - right.atMs - lagMs) >= MOVED_MS) add(left, right, true)
      lagMs = left.atMs - right.atMs
    } else
      for (let k = 0; k < Math.max(taken.left.length, taken.right.length); k += 1)
        add(taken.left[k] ?? null, taken.right[k] ?? null, false)
    at = { left: at.left + taken.left.length, right: at.right + taken.right.length }
  }
  return found
}

/**
 * Chapters whose outcomes differ are compared first, so that they are within the limit. `sameUntilMs`: up to this time
 * the runs are equal, although later events can fold their rows differently.
 */
export function differencesOf(
  runs: Both<ComparedRun>,
  pairs: readonly ChapterPair[],
  sameUntilMs: number,
): Differences {
  const list: Difference[] = []
  // One run may end earlier, which makes no difference.
  const untilMs = Math.min(runs.left.at, runs.right.at)
  let budget = MAX_ROWS.run
  let isComplete = true
  for (const pair of pairs.toSorted((a, b) => Number(isSameOutcome(a)) - Number(isSameOutcome(b)))) {
    if (budget <= 0) {
      isComplete = false
      break
    }
    const bodies = both((side) => pair[side] && runs[side].diagram.bodyAt(pair[side].id, runs[side].ordinal))
    const count = Math.max(bodies.left?.count ?? 0, bodies.right?.count ?? 0)
    const rows = both((side) => {
      const first = bodies[side]?.slice(0, Math.min(bodies[side].count, MAX_ROWS.chapter)) ?? []
      return first.flatMap((row) => comparedRow(runs[side], row))
    })
    isComplete &&= count <= MAX_ROWS.chapter
    budget -= Math.min(count, MAX_ROWS.chapter) + 1
    list.push(...differencesIn(pair, rows).filter(({ atMs }) => atMs >= sameUntilMs && atMs <= untilMs))
  }
  return { list: list.sort((a, b) => a.atMs - b.atMs), isComplete }
}
