/** Builds the rows of several open chapters, so that they read as one sequence. */
import { getOrAdd } from '#base/collections.ts'
import { max, sum } from 'd3'
import { diagramModelOf } from '../diagram/diagram.ts'
import { labelledPause } from '../diagram/rows.ts'
import type { DiagramRow } from '../diagram/types.ts'
import { countStepsUntil } from '#facts/history/steps.ts'
import type { Chapter } from '#narration/chapters/chapter.ts'
import { LAUNCH_STEP } from '#facts/trace/launchStep.ts'
import { lastValueCache } from '#base/once.ts'
import { roundedTime } from '#narration/text/phrases.ts'
import type { ChapterLog } from '#narration/chapters/scan/types.ts'
import { rowsAndStopsOf } from '#narration/chapters/stops.ts'
import { componentName } from '#narration/text/names.ts'
import { memoizePerTrace } from '#facts/trace/perTrace.ts'
import { annotateRows, causeDuring } from './annotations.ts'
import { pastOutages } from './outages.ts'
import { downloadsIn, hasKind, LONG_PAUSE_MS, pauseLabel, withSlopesKept } from './rowFacts.ts'
import type { IncidentContext, OpenChapter } from './types.ts'

const MAX_CACHED_CHAPTERS = 30
const cacheOf = memoizePerTrace(() => new Map<string, ReturnType<typeof lastValueCache<OpenChapter>>>())

/** What a chapter's rows depend on. Those of a cause rarely change while playback is in a later chapter. */
function progressOf({ scan, now, current }: IncidentContext, { id }: Chapter): readonly number[] {
  const log = scan.chaptersById.get(id)
  if (!log || id === current.id) return [now.ordinal, now.trace.count]
  const count = countStepsUntil(log.events, now.ordinal)
  const isSettled = now.at - scan.timeOf(log.events[count - 1]?.ordinal ?? 0) > LONG_PAUSE_MS
  const completeCount = sum(rowsAndStopsOf(scan, log).rows, (row) => Number(row.completeOrdinal <= now.ordinal))
  return [count, completeCount, Number(isSettled)]
}

export function ownRows(context: IncidentContext, chapter: Chapter): OpenChapter {
  const { now, view, words, blocking } = context
  const cache = cacheOf(now.trace)
  if (cache.size > MAX_CACHED_CHAPTERS) cache.clear()
  const inputs = [
    chapter,
    words.lang,
    view.dialect,
    view.revealed?.join(),
    blocking?.wait,
    ...progressOf(context, chapter),
  ]
  return getOrAdd(
    cache,
    chapter.id,
    lastValueCache<OpenChapter>,
  )(inputs, () => {
    const plain = diagramModelOf(now.trace, now.scenario, view, words).bodyAt(chapter.id, now.ordinal)
    return { chapter, plain, rows: annotateRows(context, chapter, plain.slice(0, plain.count)) }
  })
}

/** Leaves out the rows that a lower chapter shows too. A fault's copy may also cover other apps, which have their own chapters. */
function withoutShared(rows: readonly DiagramRow[], lower: readonly DiagramRow[]): readonly DiagramRow[] {
  const keyOf = ({ events }: DiagramRow, record: number): string => `${events?.kind} ${record}`
  const shown = new Set(lower.flatMap((row) => row.records.map((record) => keyOf(row, record))))
  const own = rows.filter((row) => !row.records.some((record) => shown.has(keyOf(row, record))))
  const ids = new Set(own.map(({ id }) => `pause-${id}`))
  return withSlopesKept(
    rows,
    own.filter(({ id, shape, events }) => shape !== 'pause' || events || ids.has(id)),
  )
}

/** The pause between a chapter's last record and the next open chapter, if its cause is known. */
function pauseBetween(context: IncidentContext, { chapter, rows }: OpenChapter, next: Chapter): readonly DiagramRow[] {
  const { scan, now, words, phrases } = context
  const last = rows.at(-1)
  if (last?.atMs === undefined) return []
  const downloadEndMs = max(downloadsIn(rows), ({ toMs }) => toMs) ?? 0
  const fromMs = Math.max(last.atMs, downloadEndMs, scan.timeOf(max(rows, ({ records }) => records.at(-1)) ?? 0))
  const span = { fromMs, toMs: next.fromMs }
  if (span.toMs - fromMs < LONG_PAUSE_MS) return []
  const pause = (label: string): DiagramRow => ({
    ...labelledPause(`pause-after-${chapter.id}`, label, last.completeOrdinal),
    phase: last.phase ?? 'other',
    span,
  })
  const outage = pastOutages(scan, now).find((one) => one.fromMs === chapter.fromMs && one.toMs >= span.toMs)
  if (outage) {
    const [name, time] = [componentName(words, outage.component), roundedTime(phrases, span.toMs - outage.fromMs)]
    return [{ ...pause(words.t('pause.down', { name, time })), isTrouble: true }]
  }
  const isBetween = ({ firstOrdinal }: ChapterLog): boolean =>
    firstOrdinal > chapter.firstOrdinal && firstOrdinal < next.firstOrdinal
  const wait = scan.chapters.some(isBetween) ? null : causeDuring(context, next, span)
  return wait ? [{ ...pause(pauseLabel(context, span, wait.cause)), ...wait }] : []
}

/** Leaves out a pull that began in an upper chapter, and that a launch has only joined. */
function withoutJoinedPulls(open: OpenChapter, upper: readonly OpenChapter[], markedId?: string): OpenChapter {
  const startsMs = new Map(upper.flatMap(({ rows }) => downloadsIn(rows)).map(({ id, joinedMs }) => [id, joinedMs]))
  if (startsMs.size === 0) return open
  const isJoined = (row: DiagramRow) =>
    row.id !== markedId && row.downloads?.every(({ id, joinedMs }) => (startsMs.get(id) ?? joinedMs) < joinedMs)
  return {
    ...open,
    rows: withSlopesKept(
      open.rows,
      open.rows.filter((row) => !isJoined(row)),
    ),
  }
}

/** While the chapter of a group's request is closed, an app's note on that request draws its arrow. */
function withGroupRequest(context: IncidentContext, open: OpenChapter, upper: readonly OpenChapter[]): OpenChapter {
  const { chapter, rows } = open
  const [note] = rows
  if (!note?.lane || !hasKind(note, 'member') || chapter.kind !== 'launch') return open
  const requestOrdinal = context.scan.chaptersById.get(chapter.id)?.events[0]?.sinceOrdinal
  if (upper.some((one) => one.chapter.firstOrdinal === requestOrdinal)) return open
  const hops = [{ from: 'client', to: note.lane, step: LAUNCH_STEP.request, fate: 'arrived' } as const]
  return {
    ...open,
    rows: rows.with(0, { ...note, shape: 'message', lane: null, hops, block: 'task', colorOwner: note.owner }),
  }
}

/** `chapters` are the open ones, from top to bottom. `markedId` is a row that keeps its place even if it is shared. */
export function openRows(context: IncidentContext, chapters: readonly Chapter[], markedId?: string): OpenChapter[] {
  const later = { ...context, now: context.reached }
  const all = chapters.map((chapter) => ownRows(chapter.firstOrdinal > context.now.ordinal ? later : context, chapter))
  return all.map((own, index) => {
    const [upper, lower] = [all.slice(0, index), all.slice(index + 1)]
    const open = withGroupRequest(context, withoutJoinedPulls(own, upper, markedId), upper)
    if (!lower[0] || open.rows.some(({ id }) => id === markedId)) return open
    const rows = withoutShared(
      open.rows,
      lower.flatMap((one) => one.rows),
    )
    return { ...open, rows: [...rows, ...pauseBetween(context, open, lower[0].chapter)] }
  })
}
