/**
 * Finds where the Back and Next buttons stop in the Overview, which shows a run as chapters (one cause and its outcome
 * each) made of diagram rows. A row's stop is the trace record that completes it, or Infinity while its messages are in
 * flight. Stops and `cursor` (the playback position) are ordinals: indexes of trace records.
 */
import type { PlaybackStop } from './chapter.ts'
import { isBackdated } from './context.ts'
import { withStops } from './rows/arrivals.ts'
import { planRows } from './rows/plan.ts'
import type { Scan } from './scan/scan.ts'
import type { ChapterLog } from './scan/types.ts'

/** After this time without a change to a chapter, all its rows are taken to be complete. */
const DORMANT_AFTER_MS = 70_000

interface ChapterStops {
  /** The stop of every row, by the row's id. */
  readonly byRow: ReadonlyMap<string, number>
  /** The stops that the buttons use, in ascending order. */
  readonly forButtons: readonly PlaybackStop[]
}

interface CachedStops extends ChapterStops {
  /** The length of the trace and the number of changes to the chapter when the stops were computed. */
  readonly recordCount: number
  readonly changeCount: number
  /** Whether the stops stay valid as the trace grows, until the chapter changes again. */
  readonly isStable: boolean
}

/** All rows that a chapter shows in the trace so far. */
function rowsWithStops(scan: Scan, chapter: ChapterLog) {
  const rowsAt = (cursor: number) => withStops(scan, planRows(scan, chapter, cursor))
  const rows = rowsAt(scan.trace.count - 1)
  const { next } = chapter
  if (!next || !isBackdated(next)) return rows
  // A backdated next chapter takes over this chapter's last rows. Until it appears, playback shows those rows here.
  const keptIds = new Set(rows.map(({ plan }) => plan.id))
  const takenOver = rowsAt(next.decidedOrdinal - 1).filter(
    ({ plan, stop }) => stop < next.decidedOrdinal && !keptIds.has(plan.id),
  )
  return [...rows, ...takenOver]
}

function findStops(scan: Scan, chapter: ChapterLog): ChapterStops {
  const rows = rowsWithStops(scan, chapter)
  const forButtons = rows.flatMap(({ plan, stop }) => {
    const isChapterVisible = stop >= chapter.listedOrdinal
    if (stop === Infinity || !isChapterVisible || plan.events.every(({ isSkippedByNext }) => isSkippedByNext)) return []
    return { ordinal: stop, chapter: chapter.id, row: `${chapter.id}/${plan.id}` }
  })
  forButtons.sort((a, b) => a.ordinal - b.ordinal)
  return { byRow: new Map(rows.map(({ plan, stop }) => [plan.id, stop])), forButtons }
}

export class PlaybackStops {
  private readonly scan: Scan
  private readonly cache = new Map<ChapterLog, CachedStops>()

  constructor(scan: Scan) {
    this.scan = scan
  }

  ofChapter(chapter: ChapterLog): ChapterStops {
    const recordCount = this.scan.trace.count
    const changeCount = chapter.changeOrdinals.length
    const cached = this.cache.get(chapter)
    if (cached?.recordCount === recordCount || (cached?.isStable && cached.changeCount === changeCount)) return cached
    const stops = findStops(this.scan, chapter)
    const isStable = this.isDormant(chapter, recordCount - 1) && ![...stops.byRow.values()].includes(Infinity)
    this.cache.set(chapter, { ...stops, recordCount, changeCount, isStable })
    return stops
  }

  /** If several rows stop at the same record, the last row of the latest chapter wins. */
  next(cursor: number): PlaybackStop | null {
    let nearest: PlaybackStop | null = null
    for (const chapter of this.scan.chapters) {
      if (nearest && chapter.firstOrdinal > nearest.ordinal) break
      if (cursor >= 0 && this.cannotStopAfter(chapter, cursor)) continue
      for (const stop of this.ofChapter(chapter).forButtons)
        if (stop.ordinal > cursor && (!nearest || stop.ordinal <= nearest.ordinal)) nearest = stop
    }
    return nearest
  }

  previous(cursor: number): PlaybackStop | null {
    let nearest: PlaybackStop | null = null
    for (const chapter of this.scan.chapters.toReversed()) {
      if (chapter.firstOrdinal >= cursor || (nearest && this.cannotStopAfter(chapter, nearest.ordinal))) continue
      const stop = this.ofChapter(chapter).forButtons.findLast(({ ordinal }) => ordinal < cursor)
      if (stop && (!nearest || stop.ordinal > nearest.ordinal)) nearest = stop
    }
    return nearest
  }

  private isDormant(chapter: ChapterLog, ordinal: number): boolean {
    const lastChange = chapter.changeOrdinals.at(-1) ?? chapter.listedOrdinal
    return this.scan.timeOf(ordinal) - this.scan.timeOf(lastChange) > DORMANT_AFTER_MS
  }

  /** A cheap test that saves building the rows of old chapters. An offer may be answered any time later. */
  private cannotStopAfter(chapter: ChapterLog, ordinal: number): boolean {
    const endsWithOffer = chapter.events.at(-1)?.round !== undefined
    return this.isDormant(chapter, ordinal) && !endsWithOffer
  }
}
