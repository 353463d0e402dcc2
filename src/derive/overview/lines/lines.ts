/** The lines of all chapters at a record, memoized: a line is computed again only if something that it shows has changed. */
import { lastAtMost } from '#base/search.ts'
import type { Chapter, Owner } from '../chapter.ts'
import { horizonOf, seriesOf } from '../context.ts'
import { ownerOf, type Phrases } from '../phrases.ts'
import type { Ledger } from '../scan/ledger.ts'
import type { Thread } from '../scan/types.ts'
import { actionLine, refusedLine } from './actionLine.ts'
import type { Line } from './line.ts'
import { offerLine } from './offerLine.ts'
import { startLine } from './startLine.ts'
import { workloadLine } from './workloadLine.ts'

/**
 * Above this product of agents and chapters, `explain` is too slow for every step. Lines are then computed when they
 * are read, and time alone changes them once a virtual second.
 */
const MAX_EAGER = 400

interface Memo {
  /** The newest record that changed what the line shows, and the record for which it is computed. */
  readonly changed: number
  readonly at: number
  readonly isClosed: boolean
  line: Line | null
  chapter: Chapter | null
}

function ownerOfThread({ workload, kind, subject, origin, action }: Thread): Owner | null {
  if (workload) return ownerOf(workload)
  const framework = kind === 'offer' && origin === 'contest' ? subject : action?.['framework']
  return typeof framework === 'string' ? { framework, app: null } : null
}

function isSame(a: Chapter, b: Chapter): boolean {
  return (
    a.title === b.title &&
    a.remark === b.remark &&
    a.outcome === b.outcome &&
    a.why === b.why &&
    a.isTrouble === b.isTrouble
  )
}

export class Lines {
  private readonly ledger: Ledger
  private readonly phrases: Phrases
  private readonly memos = new Map<Thread, Memo>()

  constructor(ledger: Ledger, phrases: Phrases) {
    this.ledger = ledger
    this.phrases = phrases
  }

  private isLarge(cursor: number): boolean {
    const { scenario, threads } = this.ledger
    return (threads[Math.floor(MAX_EAGER / Math.max(1, scenario.agents.length))]?.born ?? Infinity) <= cursor
  }

  private compute(thread: Thread, { at: cursor, isClosed }: Memo): Line {
    const context = { ledger: this.ledger, phrases: this.phrases, cursor }
    if (thread.origin === 'start') return startLine(context, thread)
    if (thread.kind === 'offer') return offerLine(context, thread)
    const refused = thread.action && refusedLine(context, thread)
    if (refused) return refused
    return thread.workload
      ? workloadLine(context, thread, isClosed)
      : actionLine(context, thread, (child) => this.lineAt(child, cursor))
  }

  private memoAt(thread: Thread, cursor: number): Memo {
    const { trace } = this.ledger
    const horizon = Math.max(thread.born, horizonOf(thread, cursor))
    const series = horizon >= thread.opened ? seriesOf(this.ledger, thread.workload) : undefined
    const point = series?.ordinals[trace.pointAt(series, horizon)] ?? -1
    const changed = Math.max(thread.marks[lastAtMost(thread.marks, horizon)] as number, point)
    const isClosed = cursor >= thread.followed
    const last = this.memos.get(thread)
    const known = last?.changed === changed && last.isClosed === isClosed ? last : undefined
    if (known?.line && !known.line.isMoving && known.at <= horizon) return known
    const isCoarse = horizon === cursor && this.isLarge(cursor) && trace.typeOf(cursor) !== 'halted'
    const at = isCoarse
      ? Math.max(changed, trace.ordinalAt(Math.floor(this.ledger.ms(cursor) / 1000) * 1000 - 1))
      : horizon
    if (known?.at === at) return known
    const memo: Memo = { changed, at, isClosed, line: null, chapter: null }
    this.memos.set(thread, memo)
    return memo
  }

  lineAt(thread: Thread, cursor: number): Line {
    const memo = this.memoAt(thread, cursor)
    return (memo.line ??= this.compute(thread, memo))
  }

  chapterAt(thread: Thread, cursor: number): Chapter {
    const before = this.memos.get(thread)?.chapter
    const memo = this.memoAt(thread, cursor)
    if (memo.chapter) return memo.chapter
    const chapter = this.chapterOf(thread, () => (memo.line ??= this.compute(thread, memo)))
    return (memo.chapter = before && !this.isLarge(cursor) && isSame(before, chapter) ? before : chapter)
  }

  private chapterOf(thread: Thread, line: () => Line): Chapter {
    const { id, kind, first, subject } = thread
    const chapter = {
      id,
      kind,
      first,
      fromMs: this.ledger.ms(first),
      subject,
      owner: ownerOfThread(thread),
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
