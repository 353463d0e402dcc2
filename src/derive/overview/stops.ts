/**
 * Finds where the Back and Next buttons stop in the Overview, which shows a run as chapters (one cause and its outcome
 * each) made of diagram rows. A row's stop is the trace record that completes it, or Infinity while its messages are in
 * flight. Stops and `cursor` (the playback position) are ordinals: indexes of trace records.
 *
 * A chapter begins at `firstOrdinal`, and appears on the page at `listedOrdinal`. It is backdated if the two differ:
 * a launch at record 207 shows that a wait is over, but the new chapter begins with the offer at record 200.
 */
import type { PlaybackStop } from './chapter.ts'
import { isBackdated } from './context.ts'
import { NEGLIGIBLE_WAIT_MS } from './rows/derivedEvents.ts'
import { planRows, type RowPlan } from './rows/plan.ts'
import { isKind } from './scan/eventKinds.ts'
import type { Scan } from './scan/scan.ts'
import type { ChapterLog } from './scan/types.ts'

/** A message that takes longer is drawn under way, and Next does not wait for it. */
const LATE_MS = 1000
/** A chapter that has not changed for this long, far longer than a message takes, has only complete rows. */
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

/** The last of the records that a component writes while it handles one message, action or change of state. */
function lastImmediateEffect(scan: Scan, ordinal: number): number {
  const { trace } = scan
  const type = trace.typeOf(ordinal)
  if (type !== 'delivered' && type !== 'action' && type !== 'state') return ordinal
  // A change of state is itself one of the effects, so the others have the same cause as it has.
  const cause = type === 'state' ? trace.cause[ordinal] : ordinal
  const atMs = scan.timeOf(ordinal)
  let last = ordinal
  while (last + 1 < trace.count && trace.cause[last + 1] === cause && scan.timeOf(last + 1) === atMs) last += 1
  return last
}

/** The record at which the last message of a row has had its effect, or is lost; Infinity if the trace ends before. */
function completionOf(scan: Scan, { events }: RowPlan): number {
  let last = 0
  for (const { ordinal, messages } of events) {
    last = Math.max(last, ordinal)
    for (const sent of messages) {
      const arrival = scan.arrivalOrLoss(sent)
      const isDroppedAtOnce = arrival < Infinity && scan.timeOf(arrival) === scan.timeOf(sent)
      const isTimely = isDroppedAtOnce || scan.delayMs(sent) <= LATE_MS
      last = Math.max(last, isTimely ? arrival : sent)
    }
  }
  return last === Infinity ? last : lastImmediateEffect(scan, last)
}

/**
 * Pairs each row with its stop. A scheduler reacts to a status update, with a backoff or by waiting for the next
 * `round` of offers, before the update reaches the client. We move such a reaction behind the update, so that the cause
 * comes first.
 */
export function withStops(scan: Scan, plans: readonly RowPlan[]): { readonly plan: RowPlan; readonly stop: number }[] {
  let lastUpdateStop = -Infinity
  return plans.map((plan) => {
    const stop = completionOf(scan, plan)
    if (plan.kind === 'status') lastUpdateStop = stop
    const reactsBeforeUpdateArrives =
      isKind(plan.kind, 'backoff', 'round') &&
      stop <= lastUpdateStop &&
      scan.timeOf(lastUpdateStop) - scan.timeOf(stop) < NEGLIGIBLE_WAIT_MS
    if (!reactsBeforeUpdateArrives) return { plan, stop }
    return { plan, stop: lastUpdateStop + 1 < scan.trace.count ? lastUpdateStop + 1 : Infinity }
  })
}

/** All rows that a chapter shows in the trace so far. */
function rowsWithStops(scan: Scan, chapter: ChapterLog) {
  const rowsAt = (cursor: number) => withStops(scan, planRows(scan, chapter, cursor))
  const rows = rowsAt(scan.trace.count - 1)
  const { next } = chapter
  if (!next || !isBackdated(next)) return rows
  // A backdated next chapter takes over this chapter's last rows. Until it appears, playback shows those rows here.
  const keptIds = new Set(rows.map(({ plan }) => plan.id))
  const takenOver = rowsAt(next.chapter.listedOrdinal - 1).filter(
    ({ plan, stop }) => stop < next.chapter.listedOrdinal && !keptIds.has(plan.id),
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

const CACHE = new WeakMap<ChapterLog, CachedStops>()

export function stopsOfChapter(scan: Scan, chapter: ChapterLog): ChapterStops {
  const recordCount = scan.trace.count
  const changeCount = chapter.changeOrdinals.length
  const cached = CACHE.get(chapter)
  if (cached?.recordCount === recordCount || (cached?.isStable && cached.changeCount === changeCount)) return cached
  const stops = findStops(scan, chapter)
  const isStable = isDormant(scan, chapter, recordCount - 1) && ![...stops.byRow.values()].includes(Infinity)
  CACHE.set(chapter, { ...stops, recordCount, changeCount, isStable })
  return stops
}

/** If several rows stop at the same record, the last row of the latest chapter wins. */
export function nextStop(scan: Scan, cursor: number): PlaybackStop | null {
  let nearest: PlaybackStop | null = null
  for (const chapter of scan.chapters) {
    if (nearest && chapter.firstOrdinal > nearest.ordinal) break
    if (cursor >= 0 && cannotStopAfter(scan, chapter, cursor)) continue
    for (const stop of stopsOfChapter(scan, chapter).forButtons)
      if (stop.ordinal > cursor && (!nearest || stop.ordinal <= nearest.ordinal)) nearest = stop
  }
  return nearest
}

export function previousStop(scan: Scan, cursor: number): PlaybackStop | null {
  let nearest: PlaybackStop | null = null
  for (const chapter of scan.chapters.toReversed()) {
    if (chapter.firstOrdinal >= cursor || (nearest && cannotStopAfter(scan, chapter, nearest.ordinal))) continue
    const stop = stopsOfChapter(scan, chapter).forButtons.findLast(({ ordinal }) => ordinal < cursor)
    if (stop && (!nearest || stop.ordinal > nearest.ordinal)) nearest = stop
  }
  return nearest
}

function isDormant(scan: Scan, chapter: ChapterLog, ordinal: number): boolean {
  const lastChange = chapter.changeOrdinals.at(-1) ?? chapter.listedOrdinal
  return scan.timeOf(ordinal) - scan.timeOf(lastChange) > DORMANT_AFTER_MS
}

/** A cheap test that saves building the rows of old chapters. An offer may be answered any time later. */
function cannotStopAfter(scan: Scan, chapter: ChapterLog, ordinal: number): boolean {
  const endsWithOffer = chapter.events.at(-1)?.round !== undefined
  return isDormant(scan, chapter, ordinal) && !endsWithOffer
}
