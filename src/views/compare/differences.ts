/**
 * Diffs the sequence diagrams of two runs, chapter by chapter (a chapter is an episode, such as a launch). Rows are
 * compared as the user sees them, so generated ids and the jitter of the network make no difference:
 *
 *     left                       right
 *     11.006  ACCEPT             11.006  ACCEPT
 *     15.008  RunTaskMessage     11.008  RunTaskMessage     moved
 *     15.037  TASK_STARTING      11.039  TASK_STARTING      not reported: the lag of 4 s is unchanged
 *     15.040  update: lost       11.041  update             changed
 *     25.037  retry                                         only on the left
 */
import type { DiagramModel, DiagramRow } from '../diagram/types.ts'
import type { Chapter } from '#narration/chapters/chapter.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { type Both, forBothSides, type ChapterPair, isSameOutcome, SIDES } from './chapters.ts'

/** A run up to the end of the comparison, with its diagram at the user's level of detail. */
export interface ComparedRun extends TraceMoment {
  readonly diagram: DiagramModel
}

export interface ComparedRow {
  /** Id of the chapter that has the row. */
  readonly chapter: string
  readonly label: string
  readonly isLost: boolean
  /** Such as "delayed by 4 s". */
  readonly remark: string | undefined
  /** The index of the row's first trace record, by which the diagram finds the row. */
  readonly record: number
  /** The index of the trace record at which the row is complete, and its virtual time. */
  readonly completeOrdinal: number
  readonly completeMs: number
  /** The virtual time that the diagram shows beside the row. */
  readonly atMs: number
  /** Equal for rows of the same message, even if it is late or lost in one run. */
  readonly key: string
}

/** A side is null if only the other run has the row. */
export interface Difference extends Both<ComparedRow | null> {
  /** The rows' chapters. In a detailed view, a chapter that only one run has counts as part of the pair before it. */
  readonly pair: ChapterPair
  /** Where each diagram scrolls to: the differing row, or the nearest row if that run lacks it. */
  readonly scrollTargets: Both<ComparedRow | null>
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

interface Scope {
  /** The Overview is the least detailed level of the diagram. */
  readonly isOverview: boolean
  /** When the runs diverge. Earlier differences are ignored: they only come from later events regrouping the rows. */
  readonly sameUntilMs: number
}

/** Limits of the compared rows on each side, which keep a large run from blocking the page. */
const MAX_ROWS = { perChapterGroup: 2000, perRun: 10_000 }
/** Number of differing rows after which the search for the next equal pair gives up. */
const MAX_SKIPPED_ROWS = 40
/** A row counts as moved if the lag between the runs has changed by this much since the last equal row. */
const MIN_MOVE_MS = 250

/** Matches a task's short uuid (the hex digits after the dot in `web.3fa9`) and an offer's number (`O12`). */
const GENERATED_IDS = /(?<=\.)[0-9a-f]{4,}\b|\bO\d+\b/g

/** Chapters whose outcomes differ are compared first, so that `MAX_ROWS` does not cut them off. */
export function findRowDifferences(runs: Both<ComparedRun>, pairs: readonly ChapterPair[], scope: Scope): Differences {
  // Rows after the end of the shorter run do not count as differences.
  const untilMs = Math.min(runs.left.at, runs.right.at)
  const sortRank = (group: readonly ChapterPair[]): number => (group.every(isSameOutcome) ? 1 : 0)
  const list: Difference[] = []
  let rowBudget = MAX_ROWS.perRun
  let isComplete = true
  for (const group of groupChapters(pairs, scope.isOverview).toSorted((a, b) => sortRank(a) - sortRank(b))) {
    if (rowBudget <= 0) {
      isComplete = false
      break
    }
    const chapters = forBothSides((side) => group.flatMap((pair) => pair[side] ?? []))
    const { left, right } = forBothSides((side) => collectRows(runs[side], chapters[side]))
    isComplete &&= left.isComplete && right.isComplete
    rowBudget -= Math.max(left.rows.length, right.rows.length, 1)
    const found = diffRows(group[0] as ChapterPair, { left: left.rows, right: right.rows })
    list.push(...found.filter(({ atMs }) => atMs >= scope.sameUntilMs && atMs <= untilMs))
  }
  return { list: list.sort((a, b) => a.atMs - b.atMs), isComplete }
}

/**
 * Groups the chapters whose rows are compared together. In the Overview (the least detailed view) each chapter has its
 * own rows. In the other views a chapter is a span of time, so an unpaired chapter joins the group before it.
 */
function groupChapters(pairs: readonly ChapterPair[], isOverview: boolean): readonly (readonly ChapterPair[])[] {
  const groups: ChapterPair[][] = []
  for (const pair of pairs) {
    const groupToJoin = isOverview || (pair.left && pair.right) ? undefined : groups.at(-1)
    if (groupToJoin) groupToJoin.push(pair)
    else groups.push([pair])
  }
  return groups
}

/** The first rows of some chapters, and whether these are all. */
function collectRows(run: ComparedRun, chapters: readonly Chapter[]) {
  const rows: ComparedRow[] = []
  for (const { id } of chapters) {
    const body = run.diagram.bodyAt(id, run.ordinal)
    const rowLimit = MAX_ROWS.perChapterGroup - rows.length
    rows.push(...body.slice(0, Math.min(body.count, rowLimit)).flatMap((row) => comparedRow(run, id, row)))
    if (body.count > rowLimit) return { rows, isComplete: false }
  }
  return { rows, isComplete: true }
}

/** Returns a list of one row, or of none for a row that shows no event, such as a pause. */
function comparedRow({ trace, ordinal }: ComparedRun, chapter: string, row: DiagramRow): ComparedRow[] {
  const [record] = row.records
  if (record === undefined || row.shape === 'pause') return []
  const completeOrdinal = Math.min(row.completeOrdinal, ordinal)
  const completeMs = trace.at[completeOrdinal] as number
  const { label, remark } = row
  const key = keyOf(row)
  const isLost = row.hops.some(({ fate }) => fate === 'lost')
  return [{ chapter, label, remark, isLost, record, completeOrdinal, completeMs, atMs: row.atMs ?? completeMs, key }]
}

function keyOf({ label, lane, hops, creates, fold }: DiagramRow): string {
  // An executor's start takes a random time, and an aside counts messages that arrive long after its row.
  const text = creates ?? (fold?.isAside ? label.replace(/^\d+/, '') : label)
  return [text.replace(GENERATED_IDS, '#'), lane, ...hops.map(({ from, to }) => `${from}>${to}`)].join(' ')
}

/** The rows that show the same message or event in both runs, from top to bottom. */
export function pairRows(rows: Both<readonly DiagramRow[]>): readonly Both<DiagramRow>[] {
  const keyed = forBothSides((side) =>
    rows[side].filter(({ shape }) => shape !== 'pause').map((row) => ({ row, key: keyOf(row) })),
  )
  const pairs: Both<DiagramRow>[] = []
  const nextIndex = { left: 0, right: 0 }
  while (nextIndex.left < keyed.left.length && nextIndex.right < keyed.right.length) {
    const skipCounts = rowsToSkipUntilEqual(keyed, nextIndex)
    for (const side of SIDES) nextIndex[side] += (skipCounts?.[side] ?? 0) + 1
    if (skipCounts) pairs.push(forBothSides((side) => keyed[side][nextIndex[side] - 1]?.row as DiagramRow))
  }
  return pairs
}

/** Walks both lists of rows in step, like a text diff. `nextIndex` holds the index of the next row on each side. */
function diffRows(pair: ChapterPair, rows: Both<readonly ComparedRow[]>): readonly Difference[] {
  const found: Difference[] = []
  let nextIndex = { left: 0, right: 0 }
  const addDifference = (left: ComparedRow | null, right: ComparedRow | null, { isMoved = false } = {}): void => {
    const nearest = forBothSides((side) => rows[side][nextIndex[side]] ?? rows[side].at(-1) ?? null)
    const scrollTargets = { left: left ?? nearest.left, right: right ?? nearest.right }
    const atMs = Math.min(left?.atMs ?? Infinity, right?.atMs ?? Infinity)
    found.push({ scrollTargets, left, right, pair, isMoved, atMs })
  }
  let lagMs = 0 // How much later the left run was at the last equal row.
  while (nextIndex.left < rows.left.length || nextIndex.right < rows.right.length) {
    const [left, right] = [rows.left[nextIndex.left], rows.right[nextIndex.right]]
    if (left && left.key === right?.key) {
      if (left.isLost !== right.isLost || left.remark !== right.remark) addDifference(left, right)
      else if (Math.abs(left.atMs - right.atMs - lagMs) >= MIN_MOVE_MS) addDifference(left, right, { isMoved: true })
      lagMs = left.atMs - right.atMs
      nextIndex = { left: nextIndex.left + 1, right: nextIndex.right + 1 }
    } else {
      // The skipped rows are paired up as changes. Those left over exist on one side only.
      const skipCounts = rowsToSkipUntilEqual(rows, nextIndex) ?? { left: 1, right: 1 }
      const skipped = forBothSides((side) => rows[side].slice(nextIndex[side], nextIndex[side] + skipCounts[side]))
      for (let i = 0; skipped.left[i] || skipped.right[i]; i += 1)
        addDifference(skipped.left[i] ?? null, skipped.right[i] ?? null)
      nextIndex = { left: nextIndex.left + skipped.left.length, right: nextIndex.right + skipped.right.length }
    }
  }
  return found
}

/** The fewest rows to skip on each side until the rows are equal again; null if no equal rows are near. */
function rowsToSkipUntilEqual(
  rows: Both<readonly Pick<ComparedRow, 'key'>[]>,
  nextIndex: Both<number>,
): Both<number> | null {
  for (let total = 0; total <= MAX_SKIPPED_ROWS; total += 1)
    for (let left = 0; left <= total; left += 1) {
      const right = total - left
      const row = rows.left[nextIndex.left + left]
      if (row && row.key === rows.right[nextIndex.right + right]?.key) return { left, right }
    }
  return null
}

/** Whether a row of the difference is in one of two paired chapters. */
export function isInChapter(difference: Difference, pair: ChapterPair): boolean {
  return SIDES.some((side) => pair[side] !== null && difference[side]?.chapter === pair[side].id)
}
