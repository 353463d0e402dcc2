/**
 * Turns the events of a chapter, one episode of the run (`ChapterLog`), into its summary (`ChapterLine`), and into
 * the object that the page shows (`Chapter`). The page asks for all chapters at every playback position (`cursor`), so
 * a line is computed again only if something that it shows has changed. An ordinal is the index of a trace record.
 * A chapter begins at `firstOrdinal`. It may be recognized only later, and appears on the page at `listedOrdinal`.
 */
import { lastAtMost } from '#base/search.ts'
import { isNetworkFault } from '#model/actions/traits.ts'
import type { Owner } from '../../trace/owners.ts'
import type { Chapter } from '../chapter.ts'
import { eventsUntil, isEndOfRun } from '../context.ts'
import { type Phrases, topicOwner } from '../phrases.ts'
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
 * Above this product of agents and chapters, diagnosing waits is too slow for every step. Lines are then computed when
 * they are read, and time alone changes them once a virtual second.
 */
const MAX_AGENTS_TIMES_CHAPTERS = 400

interface Memo {
  readonly lastChangeOrdinal: number
  /** The cursor for which the line is computed. */
  readonly cursor: number
  /** Both are null until they are read. */
  line: ChapterLine | null
  chapter: Chapter | null
}

export function ownerOfChapter({ topic, subject, origin, action }: ChapterLog): Owner | null {
  if (topic) return topicOwner(topic)
  // In a contest, frameworks compete for offers, and the subject is the one that wins.
  const framework = origin === 'contest' ? subject : action?.['framework']
  return typeof framework === 'string' ? { framework, app: null } : null
}

/** The other fields, including the allocator's `order`, are fixed when the chapter begins. */
const CHANGING_FIELDS = [
  'label',
  'result',
  'isResultTrouble',
  'title',
  'toMs',
  'remark',
  'outcome',
  'why',
  'isTrouble',
] as const

export class ChapterLineCache {
  private readonly scan: Scan
  readonly phrases: Phrases
  private readonly memos = new Map<ChapterLog, Memo>()

  constructor(scan: Scan, phrases: Phrases) {
    this.scan = scan
    this.phrases = phrases
  }

  private isLargeRunAt(cursor: number): boolean {
    const { scenario, chapters } = this.scan
    const maxChapters = Math.floor(MAX_AGENTS_TIMES_CHAPTERS / Math.max(1, scenario.agents.length))
    const firstExcessChapter = chapters[maxChapters]
    return firstExcessChapter !== undefined && firstExcessChapter.listedOrdinal <= cursor
  }

  private compute(log: ChapterLog, { cursor }: Memo): ChapterLine {
    const { scan, phrases } = this
    const context = { scan, phrases, cursor, chapter: log, events: eventsUntil(log.events, cursor) }
    if (log.origin === 'start') return startLine(context)
    if (log.kind === 'offer') return offerLine(context)
    const refused = refusedLine(context)
    if (refused) return refused
    if (log.topic) return workloadLine(context)
    const line = groupLine(context, (child) => this.lineAt(child, cursor)) ?? actionLine(context)
    // A challenge asks the user to find a cause, so a network fault is named only inside the opened chapter.
    const isWithheld = phrases.words.hidesCauses && log.action && isNetworkFault(log.action)
    return isWithheld ? { ...line, label: phrases.t('fault.hidden'), result: phrases.t('fault.open') } : line
  }

  /** In a large run, moves the cursor back to the last whole second, but not before the chapter's last change. */
  private coarseCursor(cursor: number, lastChangeOrdinal: number): number {
    const { scan } = this
    if (!this.isLargeRunAt(cursor) || isEndOfRun(scan, cursor)) return cursor
    const wholeSecondMs = Math.floor(scan.timeOf(cursor) / 1000) * 1000
    return Math.max(lastChangeOrdinal, scan.trace.ordinalAt(wholeSecondMs - 1))
  }

  private memoAt(log: ChapterLog, cursor: number): Memo {
    const lastChangeOrdinal = log.changeOrdinals[lastAtMost(log.changeOrdinals, cursor)] ?? log.listedOrdinal
    const cached = this.memos.get(log)
    if (cached?.lastChangeOrdinal === lastChangeOrdinal) {
      const holdsUntilNextChange = cached.line !== null && !cached.line.dependsOnTime
      if (holdsUntilNextChange && cached.cursor <= cursor) return cached
      const isForSameCursor = cached.cursor === this.coarseCursor(cursor, lastChangeOrdinal)
      if (isForSameCursor) return cached
    }
    const memo = { lastChangeOrdinal, cursor: this.coarseCursor(cursor, lastChangeOrdinal), line: null, chapter: null }
    this.memos.set(log, memo)
    return memo
  }

  lineAt(log: ChapterLog, cursor: number): ChapterLine {
    const memo = this.memoAt(log, cursor)
    return (memo.line ??= this.compute(log, memo))
  }

  /** Returns the previous object if nothing has changed, so that React can skip the chapter. */
  chapterAt(log: ChapterLog, cursor: number): Chapter {
    const previous = this.memos.get(log)?.chapter
    const memo = this.memoAt(log, cursor)
    if (memo.chapter) return memo.chapter
    const chapter = this.lazyChapter(log, () => (memo.line ??= this.compute(log, memo)))
    // The comparison calls the getters and thus computes the line, so a large run does without it.
    const isSame =
      previous && !this.isLargeRunAt(cursor) && CHANGING_FIELDS.every((field) => previous[field] === chapter[field])
    memo.chapter = isSame ? previous : chapter
    return memo.chapter
  }

  /** The getters compute the line only for the chapters that somebody reads. */
  private lazyChapter(log: ChapterLog, line: () => ChapterLine): Chapter {
    const { id, kind, firstOrdinal, subject } = log
    const fromMs = this.scan.timeOf(firstOrdinal)
    // A workload's line builds its label anew at each access.
    let label: string | undefined
    const chapter = {
      id,
      kind,
      first: firstOrdinal,
      fromMs,
      subject,
      owner: ownerOfChapter(log),
      get toMs() {
        return Math.max(fromMs, line().toMs ?? fromMs)
      },
      get label() {
        return (label ??= line().label)
      },
      get result() {
        return line().result ?? ''
      },
      get isResultTrouble() {
        return line().isResultTrouble ?? false
      },
      get title() {
        return line().title
      },
      get remark() {
        return line().remark ?? ''
      },
      get outcome() {
        return line().outcome ?? null
      },
      get why() {
        return line().why?.() ?? null
      },
      get isTrouble() {
        return line().isTrouble ?? false
      },
    }
    return kind === 'offer'
      ? Object.defineProperty(chapter, 'order', { enumerable: true, get: () => line().order })
      : chapter
  }
}
