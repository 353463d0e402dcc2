/**
 * Caches the summary line of each Overview chapter. The page asks for all lines at every playback position (`cursor`,
 * the index of a trace record), so a line is computed again only if something that it shows has changed.
 */
import { lastAtMost } from '#base/search.ts'
import { isNetworkFault } from '#model/actions/traits.ts'
import type { Chapter } from '../chapter.ts'
import type { Owner } from '../../trace/owners.ts'
import { topicOwner, type Phrases } from '../phrases.ts'
import type { Scan } from '../scan/scan.ts'
import type { ChapterLog } from '../scan/types.ts'
import { actionLine, refusedLine } from './actionLine.ts'
import type { ChapterLine } from './line.ts'
import { offerLine } from './offerLine.ts'
import { startLine } from './startLine.ts'
import { workloadLine } from './workloadLine.ts'

/**
 * Above this product of agents and chapters, `explain` is too slow for every step. Lines are then computed when they
 * are read, and time alone changes them once a virtual second.
 */
const MAX_AGENTS_TIMES_CHAPTERS = 400

interface Memo {
  /** The newest record that changed what the line shows. */
  readonly changed: number
  /** The record for which the line is computed. */
  readonly at: number
  line: ChapterLine | null
  chapter: Chapter | null
}

export function ownerOfChapter({ topic, kind, subject, origin, action }: ChapterLog): Owner | null {
  if (topic) return topicOwner(topic)
  const framework = kind === 'offer' && origin === 'contest' ? subject : action?.['framework']
  return typeof framework === 'string' ? { framework, app: null } : null
}

const CHANGING_FIELDS = ['label', 'result', 'title', 'toMs', 'remark', 'outcome', 'why', 'isTrouble'] as const

function isSame(a: Chapter, b: Chapter): boolean {
  return CHANGING_FIELDS.every((field) => a[field] === b[field])
}

export class ChapterLineCache {
  private readonly scan: Scan
  private readonly phrases: Phrases
  private readonly memos = new Map<ChapterLog, Memo>()

  constructor(scan: Scan, phrases: Phrases) {
    this.scan = scan
    this.phrases = phrases
  }

  private isLarge(cursor: number): boolean {
    const { scenario, chapters } = this.scan
    const maxChapters = Math.floor(MAX_AGENTS_TIMES_CHAPTERS / Math.max(1, scenario.agents.length))
    return (chapters[maxChapters]?.listed ?? Infinity) <= cursor
  }

  private compute(chapter: ChapterLog, { at: cursor }: Memo): ChapterLine {
    const context = { scan: this.scan, phrases: this.phrases, cursor }
    if (chapter.origin === 'start') return startLine(context, chapter)
    if (chapter.kind === 'offer') return offerLine(context, chapter)
    const refused = chapter.action && refusedLine(context, chapter)
    if (refused) return refused
    if (chapter.topic) return workloadLine(context, chapter)
    const line = actionLine(context, chapter, (child) => this.lineAt(child, cursor))
    // In a challenge the user must find the cause, which may be this network fault. Only the line hides it.
    const isWithheld = this.phrases.words.hidesCauses && chapter.action && isNetworkFault(chapter.action)
    return isWithheld ? { ...line, label: this.phrases.t('fault.hidden'), result: this.phrases.t('fault.open') } : line
  }

  private memoAt(chapter: ChapterLog, cursor: number): Memo {
    const { trace } = this.scan
    const changed = chapter.marks[lastAtMost(chapter.marks, cursor)] ?? chapter.listed
    const last = this.memos.get(chapter)
    const cached = last?.changed === changed ? last : undefined
    // `marks` are the records that change the chapter. A line that `isMoving` may also change between them.
    if (cached?.line && !cached.line.isMoving && cached.at <= cursor) return cached
    const isCoarse = this.isLarge(cursor) && trace.typeOf(cursor) !== 'halted'
    const lastWholeSecond = (): number => trace.ordinalAt(Math.floor(this.scan.timeOf(cursor) / 1000) * 1000 - 1)
    const at = isCoarse ? Math.max(changed, lastWholeSecond()) : cursor
    if (cached?.at === at) return cached
    const memo: Memo = { changed, at, line: null, chapter: null }
    this.memos.set(chapter, memo)
    return memo
  }

  lineAt(chapter: ChapterLog, cursor: number): ChapterLine {
    const memo = this.memoAt(chapter, cursor)
    return (memo.line ??= this.compute(chapter, memo))
  }

  /** Returns the previous object if nothing has changed, so that React can skip the chapter. */
  chapterAt(log: ChapterLog, cursor: number): Chapter {
    const before = this.memos.get(log)?.chapter
    const memo = this.memoAt(log, cursor)
    if (memo.chapter) return memo.chapter
    const chapter = this.lazyChapter(log, () => (memo.line ??= this.compute(log, memo)))
    return (memo.chapter = before && !this.isLarge(cursor) && isSame(before, chapter) ? before : chapter)
  }

  private lazyChapter(log: ChapterLog, line: () => ChapterLine): Chapter {
    const { id, kind, first, subject } = log
    const fromMs = this.scan.timeOf(first)
    let label: string | undefined
    const chapter = {
      id,
      kind,
      first,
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
