/**
 * Caches the summaries of the Overview's chapters, such as "Submit /api: running after 7.1 s". There are three types:
 *
 *     ChapterLog    the events that the scan of the trace has collected for a chapter
 *     ChapterLine   the texts that summarize a log at a playback position (`cursor`); costly to write
 *     Chapter       what the page gets: fixed fields from the log, and getters for the fields of the line
 *
 * The page asks for all chapters at every cursor. So we write a line only when one of its fields is read, and keep it
 * until the log changes. A line that `dependsOnTime`, such as "waiting for 12 s", is valid for one cursor only.
 * A cursor and an ordinal are both indexes of trace records.
 */
import { lastAtMost } from '#base/search.ts'
import { isNetworkFault } from '#model/actions/traits.ts'
import type { Owner } from '../../trace/owners.ts'
import type { Chapter } from '../chapter.ts'
import { eventsUntil, type LineContext, ownerOfWorkload } from '../context.ts'
import type { Phrases } from '../phrases.ts'
import type { Scan } from '../scan/scan.ts'
import type { ChapterLog } from '../scan/types.ts'
import { actionLine } from './actionLine.ts'
import { groupLine } from './groupLine.ts'
import type { ChapterLine } from './line.ts'
import { offerLine } from './offerLine.ts'
import { refusedLine } from './refusedLine.ts'
import { startLine } from './startLine.ts'
import { workloadLine } from './workloadLine.ts'

/**
 * Above this product of agents and chapters, diagnosing waits is too slow at every cursor. In such a large run, lines
 * are written only when they are read, and refreshed once per simulated second.
 */
const MAX_AGENTS_TIMES_CHAPTERS = 400

/** The cache entry of one chapter. */
interface Memo {
  /** The last record up to the cursor at which the log changed. */
  readonly lastChangeOrdinal: number
  /** The cursor for which the line is computed. */
  readonly cursor: number
  /** Both are null until they are read. */
  line: ChapterLine | null
  chapter: Chapter | null
}

/** How to read the fields of a `Chapter` that come from its line. The others are fixed when the chapter begins. */
const LINE_FIELDS = {
  toMs: (line, fromMs) => Math.max(fromMs, line.toMs ?? fromMs),
  label: (line) => line.label,
  result: (line) => line.result ?? '',
  isResultTrouble: (line) => line.isResultTrouble ?? false,
  title: (line) => line.title,
  remark: (line) => line.remark ?? '',
  outcome: (line) => line.outcome ?? null,
  why: (line) => line.why?.() ?? null,
  isTrouble: (line) => line.isTrouble ?? false,
} satisfies { [Field in keyof Chapter]?: (line: ChapterLine, fromMs: number) => Chapter[Field] }
const LINE_FIELD_NAMES = Object.keys(LINE_FIELDS) as (keyof typeof LINE_FIELDS)[]

export class ChapterLineCache {
  private readonly scan: Scan
  readonly phrases: Phrases
  private readonly memos = new Map<ChapterLog, Memo>()

  constructor(scan: Scan, phrases: Phrases) {
    this.scan = scan
    this.phrases = phrases
  }

  lineAt(log: ChapterLog, cursor: number): ChapterLine {
    return this.lineOfMemo(log, this.memoAt(log, cursor))
  }

  /** Returns the previous object if nothing has changed, so that React can skip the chapter. */
  chapterAt(log: ChapterLog, cursor: number): Chapter {
    const previous = this.memos.get(log)?.chapter // Read first, because `memoAt` may replace the entry.
    const memo = this.memoAt(log, cursor)
    if (memo.chapter) return memo.chapter
    const chapter = this.lazyChapter(log, () => this.lineOfMemo(log, memo))
    // The comparison calls the getters and thus computes the line, so a large run does without it.
    const isSame =
      previous && !this.isLargeRunAt(cursor) && LINE_FIELD_NAMES.every((field) => previous[field] === chapter[field])
    memo.chapter = isSame ? previous : chapter
    return memo.chapter
  }

  private isLargeRunAt(cursor: number): boolean {
    const { scenario, chapters } = this.scan
    const maxChapters = Math.floor(MAX_AGENTS_TIMES_CHAPTERS / Math.max(1, scenario.agents.length))
    const firstExcessChapter = chapters[maxChapters]
    return firstExcessChapter !== undefined && firstExcessChapter.visibleFromOrdinal <= cursor
  }

  private lineOfMemo(log: ChapterLog, memo: Memo): ChapterLine {
    if (memo.line) return memo.line
    const { scan, phrases } = this
    const { cursor } = memo
    const context = { scan, phrases, cursor, chapter: log, events: eventsUntil(log.events, cursor) }
    return (memo.line = writeLine(context, (child) => this.lineAt(child, cursor)))
  }

  /** In a large run, moves the cursor back to the last whole second, but not before the chapter's last change. */
  private coarseCursor(cursor: number, lastChangeOrdinal: number): number {
    const { scan } = this
    if (!this.isLargeRunAt(cursor) || scan.isEndOfRun(cursor)) return cursor
    const wholeSecondMs = Math.floor(scan.timeOf(cursor) / 1000) * 1000
    return Math.max(lastChangeOrdinal, scan.trace.ordinalAt(wholeSecondMs - 1))
  }

  /** Returns the chapter's cache entry if it is valid at the cursor, and otherwise replaces it by an empty one. */
  private memoAt(log: ChapterLog, cursor: number): Memo {
    const lastChangeOrdinal = log.changeOrdinals[lastAtMost(log.changeOrdinals, cursor)] ?? log.visibleFromOrdinal
    const cached = this.memos.get(log)
    const isLogUnchanged = cached?.lastChangeOrdinal === lastChangeOrdinal
    const holdsAtLaterCursors = cached?.line && !cached.line.dependsOnTime
    if (isLogUnchanged && holdsAtLaterCursors && cached.cursor <= cursor) return cached
    // Any other entry is valid only for its own cursor, which in a large run stands for a whole second.
    const lineCursor = this.coarseCursor(cursor, lastChangeOrdinal)
    if (isLogUnchanged && cached.cursor === lineCursor) return cached
    const memo = { lastChangeOrdinal, cursor: lineCursor, line: null, chapter: null }
    this.memos.set(log, memo)
    return memo
  }

  /** Defines each of `LINE_FIELDS` as a getter, so that the line is written only if somebody reads such a field. */
  private lazyChapter(log: ChapterLog, line: () => ChapterLine): Chapter {
    const { id, kind, firstOrdinal, subject } = log
    const fromMs = this.scan.timeOf(firstOrdinal)
    const chapter = { id, kind, firstOrdinal, fromMs, subject, owner: ownerOfChapter(log) }
    for (const field of LINE_FIELD_NAMES)
      Object.defineProperty(chapter, field, { enumerable: true, get: () => LINE_FIELDS[field](line(), fromMs) })
    // Only a chapter about offers has the frameworks' DRF order.
    if (kind === 'offer') Object.defineProperty(chapter, 'order', { enumerable: true, get: () => line().order })
    return chapter as typeof chapter & Pick<Chapter, keyof typeof LINE_FIELDS>
  }
}

/** Picks the writer for the kind of chapter. The line of a group of apps is made from those of its apps (children). */
function writeLine(context: LineContext, lineOfChild: (child: ChapterLog) => ChapterLine): ChapterLine {
  const { phrases, chapter } = context
  if (chapter.origin === 'start') return startLine(context)
  if (chapter.kind === 'offer') return offerLine(context)
  const refused = refusedLine(context)
  if (refused) return refused
  if (chapter.workload) return workloadLine(context)
  const line = groupLine(context, lineOfChild) ?? actionLine(context)
  // A challenge asks the user to find a cause, so the line hides a network fault and says "open it to find out".
  const isFaultHidden = phrases.words.hidesCauses && chapter.action && isNetworkFault(chapter.action)
  return isFaultHidden ? { ...line, label: phrases.t('fault.hidden'), result: phrases.t('fault.open') } : line
}

export function ownerOfChapter({ workload, subject, origin, action }: ChapterLog): Owner | null {
  if (workload) return ownerOfWorkload(workload)
  // In a contest, frameworks compete for offers, and the subject is the one that wins.
  const framework = origin === 'contest' ? subject : action?.['framework']
  return typeof framework === 'string' ? { framework, app: null } : null
}
