/**
 * The Overview tells a run in chapters, each one cause and its outcome. This file caches their summaries, such as
 * "Submit /api: running after 7.1 s". A chapter passes through three types:
 *
 *     ChapterLog    the events that the scan of the trace has collected for a chapter
 *     ChapterLine   the texts that summarize a log at a playback position (`cursor`); costly to write
 *     Chapter       what the page gets: fixed fields from the log, and getters for the fields of the line
 *
 * The page asks for all chapters at every cursor, so we write a line only on demand, and keep it until its log changes.
 * A line that `dependsOnTime`, such as "waiting for 12 s", is written again whenever the cursor moves. A large run does
 * that only once per simulated second. A cursor and an ordinal are both indexes of trace records.
 */
import { lastAtMost } from '#base/search.ts'
import { targetFrameworkOf } from '#model/actions/traits.ts'
import { affordableDiagnoses } from '#facts/history/thresholds.ts'
import type { Owner } from '#facts/trace/owners.ts'
import type { Chapter } from '../chapter.ts'
import { eventsUntil } from '#facts/history/steps.ts'
import { ownerOfWorkload } from '../context.ts'
import type { Phrases } from '../../text/phrases.ts'
import { forgetRowTexts } from '../rows/describeRow.ts'
import type { Scan } from '../scan/scan.ts'
import type { ChapterLog } from '../scan/types.ts'
import { haveSameLine, lazyChapter } from './lazyChapter.ts'
import type { ChapterLine } from './line.ts'
import { writeLine } from './writeLine.ts'

interface CacheEntry {
  /** The cursor that the line describes. */
  readonly cursor: number
  /** The last record up to that cursor at which the log changed. It serves as the log's version. */
  readonly lastChangeOrdinal: number
  /** Each of these is null until it is asked for. */
  line: ChapterLine | null
  chapter: Chapter | null
}

export class ChapterLineCache {
  private readonly scan: Scan
  readonly phrases: Phrases
  private readonly entries = new Map<ChapterLog, CacheEntry>()

  constructor(scan: Scan, phrases: Phrases) {
    this.scan = scan
    this.phrases = phrases
  }

  /** After an edit that has kept `keptCount` records, keeps the lines that were final within the `scannedCount`. */
  resume(keptCount: number, scannedCount: number): void {
    forgetRowTexts(this.phrases, keptCount)
    for (const [log, { cursor, lastChangeOrdinal, line }] of this.entries)
      if (!line || line.dependsOnTime || cursor >= keptCount || lastChangeOrdinal >= scannedCount)
        this.entries.delete(log)
  }

  lineAt(log: ChapterLog, cursor: number): ChapterLine {
    return this.lineOf(log, this.ensureEntry(log, cursor))
  }

  /** Returns the previous object if nothing has changed, so that React can skip the chapter. */
  chapterAt(log: ChapterLog, cursor: number): Chapter {
    const previous = this.entries.get(log)?.chapter // Read first, because `ensureEntry` may replace the entry.
    const entry = this.ensureEntry(log, cursor)
    if (entry.chapter) return entry.chapter
    const { id, kind, firstOrdinal, subject } = log
    const fromMs = this.scan.timeOf(firstOrdinal)
    const isScriptedJob = log.workload?.kind === 'job' && log.root.origin === 'demand'
    const part = log.isSequel ? ('later' as const) : ('first' as const)
    const fixedFields = {
      id,
      kind,
      jobPart: isScriptedJob ? part : undefined,
      firstOrdinal,
      fromMs,
      subject,
      owner: ownerOfChapter(log),
    }
    const chapter = lazyChapter(fixedFields, () => this.lineOf(log, entry))
    // The comparison forces the line to be written, which a large run cannot afford for every chapter.
    const isUnchanged = previous && !this.isLargeRunAt(cursor) && haveSameLine(previous, chapter)
    entry.chapter = isUnchanged ? previous : chapter
    return entry.chapter
  }

  private lineOf(log: ChapterLog, entry: CacheEntry): ChapterLine {
    if (entry.line) return entry.line
    const { scan, phrases } = this
    const { cursor } = entry
    const context = { scan, phrases, cursor, chapter: log, events: eventsUntil(log.events, cursor) }
    // A line may draw on the lines of other chapters, which are cached here too.
    entry.line = writeLine(context, (otherLog) => this.lineAt(otherLog, cursor))
    return entry.line
  }

  /** Returns the chapter's entry if it is valid at the cursor, and otherwise replaces it with an empty one. */
  private ensureEntry(log: ChapterLog, cursor: number): CacheEntry {
    const lastChangeOrdinal = log.changeOrdinals[lastAtMost(log.changeOrdinals, cursor)] ?? log.visibleFromOrdinal
    const cached = this.entries.get(log)
    if (cached?.lastChangeOrdinal === lastChangeOrdinal && this.coversCursor(cached, cursor)) return cached
    const entry = { cursor: this.roundCursor(cursor, lastChangeOrdinal), lastChangeOrdinal, line: null, chapter: null }
    this.entries.set(log, entry)
    return entry
  }

  /** An entry covers its own cursor, and all later ones if its line has turned out not to depend on time. */
  private coversCursor(entry: CacheEntry, cursor: number): boolean {
    if (entry.line && !entry.line.dependsOnTime && cursor >= entry.cursor) return true
    return entry.cursor === this.roundCursor(cursor, entry.lastChangeOrdinal)
  }

  /** In a large run, a cursor at 12.7 s becomes the last record before 12 s, or the log's last change if later. */
  private roundCursor(cursor: number, lastChangeOrdinal: number): number {
    const { scan } = this
    if (!this.isLargeRunAt(cursor) || scan.isEndOfRun(cursor)) return cursor
    const wholeSecondMs = Math.floor(scan.timeOf(cursor) / 1000) * 1000
    // A change takes several records of one millisecond: the master sends an update before it changes its own state.
    const roundedMs = Math.max(scan.timeOf(lastChangeOrdinal), wholeSecondMs - 1)
    return roundedMs < scan.timeOf(cursor) ? scan.trace.ordinalAt(roundedMs) : lastChangeOrdinal
  }

  /** With 100 agents, for example, 4 chapters are allowed, so the run is large once the fifth has appeared. */
  private isLargeRunAt(cursor: number): boolean {
    const { scenario, chapters } = this.scan
    const maxChapters = Math.floor(affordableDiagnoses(scenario, 'cursor'))
    return cursor >= (chapters[maxChapters]?.visibleFromOrdinal ?? Infinity)
  }
}

/** The app or framework that a chapter is about, if any. */
export function ownerOfChapter({ workload, subject, origin, action }: ChapterLog): Owner | null {
  if (workload) return ownerOfWorkload(workload)
  // In a contest, frameworks compete for offers, and the subject is the one that wins.
  const framework = origin === 'contest' ? subject : action && targetFrameworkOf(action)
  return typeof framework === 'string' ? { framework, app: null } : null
}
