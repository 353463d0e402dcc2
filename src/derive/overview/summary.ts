/** Exports the chapters of a run (one cause and its outcome each) as the command's text summary and as JSON. */
import type { Chapter, OrderEntry, Outcome, Overview, OverviewRow } from './chapter.ts'

/** A chapter that tells a longer period prints both its times. */
const PERIOD_MS = 2500

export interface RowRecord {
  readonly label: string
  /** Ordinals of the trace, with the `sent` record of each merged or repeated message. */
  readonly records: readonly number[]
  readonly shape: OverviewRow['shape']
  readonly agents: readonly string[]
  readonly tasks: readonly string[]
  /** Only for a repeated exchange. */
  readonly repeats?: number
  /** Only for an offer among competing frameworks. */
  readonly order?: readonly OrderEntry[]
  readonly stage?: 1 | 2
}

export interface ChapterRecord {
  readonly fromMs: number
  /** The moment that the line describes. */
  readonly toMs: number
  readonly title: string
  readonly subject: string | null
  readonly outcome: Outcome | null
  readonly why: string | null
  readonly kind: Chapter['kind']
  readonly remark: string
  /** The short line of the page. */
  readonly label: string
  readonly result: string
  readonly details: readonly string[]
  readonly rows: readonly RowRecord[]
  readonly order?: readonly OrderEntry[]
}

function rowRecord({ label, records, shape, agents, tasks, repeat, order, stage }: OverviewRow): RowRecord {
  const offer = order && stage ? { order, stage } : {}
  return { label, records, shape, agents, tasks, ...(repeat ? { repeats: repeat.count } : {}), ...offer }
}

/** The chapters at a record as plain data: the format `chapters`. */
export function chapterRecords(overview: Overview, cursor: number): readonly ChapterRecord[] {
  return overview.chaptersAt(cursor).map((chapter) => {
    const { id, fromMs, toMs, title, subject, outcome, why, kind, remark, label, result, order } = chapter
    const head = { fromMs, toMs, title, subject, outcome, why, kind, remark, label, result }
    const rows = overview.bodyAt(id, cursor).rows.map(rowRecord)
    return { ...head, details: overview.detailsAt(id, cursor), rows, ...(order ? { order } : {}) }
  })
}

/** A chapter's title with its remark in parentheses, which are full-width if the remark is Chinese. */
export function chapterHeading({ title, remark }: Chapter): string {
  if (remark === '') return title
  return /[\u3400-\u9fff]/.test(remark)
    ? `${title.replace(/。$/, '')}（${remark}）`
    : `${title.replace(/\.$/, '')} (${remark})`
}

function seconds(ms: number): string {
  return (Math.floor(ms / 100) / 10).toFixed(1)
}

/** Virtual time in seconds with one decimal. */
export function startTimeText({ fromMs }: Chapter): string {
  return `${seconds(fromMs)} s`
}

/** ` [5.0–90.0 s]`: the line is dated by its start, but its facts are those of its end. */
function periodOf({ fromMs, toMs, outcome }: Chapter): string {
  // The end of a launch is rounded like the time that it took. A wait's cause still holds at the printed end.
  const endMs = outcome === 'running' ? toMs + 50 : toMs
  return toMs - fromMs < PERIOD_MS ? '' : ` [${seconds(fromMs)}–${seconds(endMs)} s]`
}

/** One line for each chapter, and a second one with its cause or explanation; `gap` separates sentences. */
export function summaryLines(overview: Overview, cursor: number, gap: string): readonly string[] {
  const chapters = overview.chaptersAt(cursor)
  const width = chapters.reduce((widest, chapter) => Math.max(widest, startTimeText(chapter).length), 0)
  const explained = new Set<string>()
  return chapters.flatMap((chapter) => {
    const details = overview.detailsAt(chapter.id, cursor).filter((sentence) => {
      // A general rule is explained once.
      const isRule = chapter.why === null && chapter.kind !== 'launch' && !/\d/.test(sentence)
      const isKnown = isRule && explained.has(sentence)
      explained.add(sentence)
      return !isKnown
    })
    const heading = `${startTimeText(chapter).padStart(width)}  ${chapterHeading(chapter)}${periodOf(chapter)}`
    return details.length === 0 ? [heading] : [heading, ' '.repeat(width + 4) + details.join(gap)]
  })
}
