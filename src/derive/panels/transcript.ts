/** The run as a table with a row for each event that the view shows, in order. Extended with the diagram's marks. */
import { getOrAdd } from '#base/collections.ts'
import { RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { IntColumn } from '../trace/columns.ts'
import { ACTION, ALLOCATION, ENDED, EXITED, SENT, STUB, type Marks } from '../diagram/marks.ts'
import type { DiagramModel } from '../diagram/model.ts'

export interface TranscriptRow {
  readonly ordinal: number
  /** Virtual ms. */
  readonly at: number
  readonly isMessage: boolean
  /** 1 to 12, or 0. */
  readonly step: number
  /** Components of the sender's and receiver's lanes; empty if the lane represents several. */
  readonly from: string
  readonly to: string
  /** Virtual ms of the arrival or loss; null if it is unknown. */
  readonly endedAt: number | null
  readonly isLost: boolean
}

const ROW_KINDS: ReadonlySet<number> = new Set([SENT, STUB, ALLOCATION, EXITED, ACTION, ENDED])

/** Ordinals of the rows of one view, ascending. */
export class Transcript {
  readonly ordinals = new IntColumn()
  private read = 0
  private readonly model: DiagramModel

  constructor(model: DiagramModel) {
    this.model = model
  }

  get length(): number {
    return this.ordinals.length
  }

  /** Reads the new marks. */
  grow(): void {
    const { marks } = this.model
    for (let k = this.read; k < marks.length; k += 1) {
      if (ROW_KINDS.has(marks.kind.at(k))) this.ordinals.push(marks.ord.at(k))
    }
    this.read = marks.length
  }

  /** Index of the last row at or before a record, or -1. */
  rowAt(ordinal: number): number {
    return this.ordinals.lastAtMost(ordinal)
  }

  row(k: number): TranscriptRow {
    const { trace, lanes } = this.model
    const ordinal = this.ordinals.at(k)
    const type = trace.typeOf(ordinal)
    const isMessage = type === 'sent'
    const end = isMessage ? endOf(trace, ordinal) : null
    const stands = (number: number): string =>
      number < 0 ? '' : (lanes.laneOfNumber(trace, number).component ?? trace.text(number))
    const hasEnds = isMessage || type === 'exited'
    return {
      ordinal,
      at: trace.at[ordinal] as number,
      isMessage,
      step: isMessage ? trace.stepOf(ordinal) : 0,
      from: hasEnds ? stands(trace.from[ordinal] as number) : '',
      to: hasEnds ? stands(trace.to[ordinal] as number) : '',
      endedAt: end?.at ?? null,
      isLost: end?.isLost ?? false,
    }
  }
}

function endOf(trace: TraceStore, sent: number): { at: number; isLost: boolean } | null {
  const fate = trace.fate[sent] as number
  if (fate >= 0) return { at: trace.at[fate] as number, isLost: trace.type[fate] === RECORD.lost }
  const due = trace.due[sent] as number
  return Number.isNaN(due) ? null : { at: due, isLost: false }
}

const KNOWN = new WeakMap<Marks, Transcript>()

/** Memoized transcript of a model, extended with new records. */
export function transcriptOf(model: DiagramModel): Transcript {
  const known = getOrAdd(KNOWN, model.marks, () => new Transcript(model))
  known.grow()
  return known
}

/**
 * Maximum height of the scrolled element: browsers limit the height of elements. Above it, one pixel of scrolling
 * moves the rows by more than a pixel.
 */
const MAX_PX = 8_000_000

export interface RowWindow {
  /** Height of the scrolled element, px. */
  readonly height: number
  /** First row to draw; `end` is the row after the last. */
  readonly first: number
  readonly end: number
  /** Position of the first row, px. */
  readonly top: number
}

/** Rows that are visible in a view of `viewPx` scrolled by `scrollPx`. Every row can be reached. */
export function rowWindow(count: number, rowPx: number, viewPx: number, scrollPx: number): RowWindow {
  const height = Math.min(count * rowPx, MAX_PX)
  const exact = count * rowPx
  const room = Math.max(1, height - viewPx)
  const scroll = Math.max(0, Math.min(scrollPx, room))
  const offset = exact <= height ? scroll : (scroll / room) * (exact - viewPx)
  const first = Math.max(0, Math.floor(offset / rowPx))
  const end = Math.min(count, Math.ceil((offset + viewPx) / rowPx))
  return { height, first, end, top: scroll - (offset - first * rowPx) }
}

/** Scroll position nearest to the current one at which a row is completely visible. */
export function scrollTo(row: number, count: number, rowPx: number, viewPx: number, scrollPx: number): number {
  const exact = count * rowPx
  const height = Math.min(exact, MAX_PX)
  const factor = exact <= height ? 1 : (exact - viewPx) / Math.max(1, height - viewPx)
  const offset = scrollPx * factor
  if (row * rowPx < offset) return (row * rowPx) / factor
  if ((row + 1) * rowPx > offset + viewPx) return ((row + 1) * rowPx - viewPx) / factor
  return scrollPx
}

/** Markdown table for documents and tickets. Bars and line ends in cells are escaped. */
export function markdownTable(head: readonly string[], rows: Iterable<readonly string[]>): string {
  const line = (cells: readonly string[]): string =>
    `| ${cells.map((cell) => cell.replaceAll('|', '\\|').replace(/\s*\n\s*/g, ' ')).join(' | ')} |`
  const lines = [line(head), line(head.map(() => '---'))]
  for (const row of rows) lines.push(line(row))
  return `${lines.join('\n')}\n`
}
