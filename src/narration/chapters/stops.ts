/**
 * Finds where the Back and Next buttons stop in the Overview, which shows a run as chapters (one cause and its outcome
 * each) made of diagram rows. They stop at each trace record that completes a row. An ordinal is the index of a trace
 * record, and `playbackOrdinal` is -1 before the first record. `scan` has the chapters, in the order of their start.
 */
import { memoizePerTrace } from '#facts/trace/perTrace.ts'
import type { PlaybackStop } from './chapter.ts'
import { completionsOf, isComplete, type RowCompletion } from './rows/completion.ts'
import { planRows, type RowPlan } from './rows/plan.ts'
import { PARALLEL_MS } from './rows/sharingRules.ts'
import { rowTopic } from './rowTopic.ts'
import { isKind } from './scan/eventKinds.ts'
import type { Scan } from './scan/scan.ts'
import type { ChapterEvent, ChapterLog } from './scan/types.ts'

/** A chapter is dormant if it has not changed for this long, which is far longer than any message takes. */
const DORMANT_AFTER_MS = 70_000
/** Time for a large round's offers, answers and launches. They make more records than the worker usually is ahead. */
const LARGE_ROUND_MS = 200

export type PlannedRow = RowCompletion & Pick<PlaybackStop, 'topic'> & { readonly plan: RowPlan }

interface ChapterStops {
  readonly rows: readonly PlannedRow[]
  /** Ascending. The Next button skips rows that are routine or copied from another chapter (`isSkippedByNext`). */
  readonly stops: readonly PlaybackStop[]
  /** The length of the trace and the number of changes to the chapter when the stops were computed. */
  readonly recordCount: number
  readonly changeCount: number
  /** Whether the stops stay valid as the trace grows, until the chapter changes again. */
  readonly isStable: boolean
}

const cacheOf = memoizePerTrace(() => new WeakMap<ChapterLog, ChapterStops>())

/** If several rows stop at the same record, the last row of the latest chapter wins. */
export function nextStop(
  scan: Scan,
  playbackOrdinal: number,
  chapters: readonly ChapterLog[] = scan.chapters,
): PlaybackStop | null {
  let nearest: PlaybackStop | null = null
  for (const chapter of chapters) {
    if (nearest && chapter.firstOrdinal > nearest.ordinal) break
    if (playbackOrdinal >= 0 && cannotStopAfter(scan, chapter, playbackOrdinal)) continue
    for (const stop of rowsAndStopsOf(scan, chapter).stops)
      if (stop.ordinal > playbackOrdinal && (!nearest || stop.ordinal <= nearest.ordinal)) nearest = stop
  }
  return nearest
}

export function previousStop(
  scan: Scan,
  playbackOrdinal: number,
  chapters: readonly ChapterLog[] = scan.chapters,
): PlaybackStop | null {
  let nearest: PlaybackStop | null = null
  for (const chapter of chapters.toReversed()) {
    if (chapter.firstOrdinal >= playbackOrdinal || (nearest && cannotStopAfter(scan, chapter, nearest.ordinal)))
      continue
    const stop = rowsAndStopsOf(scan, chapter).stops.findLast(({ ordinal }) => ordinal < playbackOrdinal)
    if (stop && (!nearest || stop.ordinal > nearest.ordinal)) nearest = stop
  }
  return nearest
}

/** A cheap test that spares building rows. A dormant chapter has no later stop, unless an offer may yet be answered. */
export function cannotStopAfter(scan: Scan, chapter: ChapterLog, ordinal: number): boolean {
  const endsWithOffer = chapter.events.at(-1)?.round !== undefined // A round is an offers message and its answers.
  return isDormant(scan, chapter, ordinal) && !endsWithOffer
}

function isDormant(scan: Scan, chapter: ChapterLog, ordinal: number): boolean {
  const lastChangeOrdinal = chapter.changeOrdinals.at(-1) ?? chapter.visibleFromOrdinal
  return scan.timeOf(ordinal) - scan.timeOf(lastChangeOrdinal) > DORMANT_AFTER_MS
}

export function rowsAndStopsOf(scan: Scan, chapter: ChapterLog): ChapterStops {
  const recordCount = scan.trace.count
  const changeCount = chapter.changeOrdinals.length
  const cached = cacheOf(scan.trace).get(chapter)
  if (cached?.recordCount === recordCount) return cached
  if (cached?.isStable && cached.changeCount === changeCount) return cached
  const rows = allRowsOf(scan, chapter)
  const isStable = isDormant(scan, chapter, recordCount - 1) && rows.every(isComplete)
  const fresh = { rows, stops: stopsOfRows(scan, chapter, rows), recordCount, changeCount, isStable }
  cacheOf(scan.trace).set(chapter, fresh)
  return fresh
}

/** All rows that a chapter shows in the trace so far. */
function allRowsOf(scan: Scan, chapter: ChapterLog): readonly PlannedRow[] {
  const rowsAt = (ordinal: number): readonly PlannedRow[] => {
    const plans = planRows(scan, chapter, ordinal)
    return completionsOf(scan, chapter, plans).map((row, index) => {
      const plan = plans[index] as RowPlan
      return { ...row, plan, topic: rowTopic(scan, chapter, plan) }
    })
  }
  const rows = rowsAt(scan.trace.count - 1)
  const { next } = chapter
  if (!next?.isBackdated) return rows
  // The app's next chapter was recognized late (a long wait, for example), and was dated back over our last rows.
  // Playback shows those rows here until that chapter becomes visible, so they still need stops.
  const keptIds = new Set(rows.map(({ id }) => id))
  const takenOver = rowsAt(next.visibleFromOrdinal - 1).filter(
    ({ id, completeOrdinal }) => completeOrdinal < next.visibleFromOrdinal && !keptIds.has(id),
  )
  return [...rows, ...takenOver]
}

/** A batch job waits between its turns as a matter of course. Next stays with the offers, which show why. */
function isWaitAmongOffers(scan: Scan, chapter: ChapterLog, { kind, completeOrdinal }: RowCompletion): boolean {
  if (chapter.root.origin !== 'demand' || !isKind(kind, 'offerWait', 'longWait')) return false
  const newest = scan.chapters.findLast(({ visibleFromOrdinal }) => visibleFromOrdinal <= completeOrdinal)
  return newest?.kind === 'offer'
}

/** Parallel offers share a row until only some of them are accepted. A row that splits off then is too late for a stop. */
function splitsOffLater(scan: Scan, chapter: ChapterLog, row: PlannedRow, rows: readonly PlannedRow[]): boolean {
  const { ordinal, round } = row.plan.events[0]
  if (row.kind !== 'offer' || !chapter.workload || round?.allocation.isContested) return false
  const isJustBefore = (event: ChapterEvent): boolean =>
    event.ordinal < ordinal && scan.timeOf(ordinal) - scan.timeOf(event.ordinal) <= PARALLEL_MS
  return (
    rows.some(({ kind, plan }) => kind === 'offer' && plan.events.some(isJustBefore)) &&
    planRows(scan, chapter, row.completeOrdinal).every(({ id }) => id !== row.id)
  )
}

function stopsOfRows(scan: Scan, chapter: ChapterLog, rows: readonly PlannedRow[]): readonly PlaybackStop[] {
  return rows
    .filter((row) => isComplete(row) && row.completeOrdinal >= chapter.visibleFromOrdinal && !row.isSkippedByNext)
    .filter((row) => !isWaitAmongOffers(scan, chapter, row) && !splitsOffLater(scan, chapter, row, rows))
    .sort((a, b) => a.completeOrdinal - b.completeOrdinal || (a.stoppedOrdinal ?? 0) - (b.stoppedOrdinal ?? 0))
    .map(({ completeOrdinal: ordinal, id, topic }) => ({
      ordinal,
      chapterId: chapter.id,
      rowId: `${chapter.id}/${id}`,
      topic,
      ...(chapter.isLargeRound &&
        chapter.origin === 'contest' && { growsUntilMs: scan.timeOf(chapter.firstOrdinal) + LARGE_ROUND_MS }),
    }))
}
