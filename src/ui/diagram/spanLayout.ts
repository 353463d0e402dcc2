/**
 * Adds to a row's layout the names of the bars that begin in it, and the crosses of the lifelines that end there. A
 * name shares the line of the arrow if its side is free. Otherwise it gets a line below, as each cross does.
 */
import { MAX_TRACKS } from '#views/diagram/spans.ts'
import type { DiagramRow, RowSpan } from '#views/diagram/types.ts'
import { type Column, type Columns, lifelineLeft } from './columns.ts'
import type { LayoutContext } from './markLayout.ts'
import {
  bottomOf,
  EDGE_PX,
  type Label,
  layoutRow,
  LINE_PX,
  placeBeside,
  roomBeside,
  type RowParts,
  withSmallFont,
} from './rowLayout.ts'

/** How far the lifeline of a pod's container is from its lane. There is room for three at the right. */
const trackPx = (track: number): number => 9 * (track > 3 ? 3 - track : track)

export interface SpanParts {
  readonly spanLabels?: readonly Label[]
  readonly crosses?: readonly {
    readonly id: string
    readonly x: number
    readonly y: number
    readonly isUnplanned: boolean
  }[]
  /** Where the bars begin that do so below the row's arrow. */
  readonly belowY?: number
}

export const isTransient = ({ lanes }: Column): boolean => lanes.every((lane) => lane.isTransient)

export const isInColumn = ({ lane }: RowSpan, { lanes }: Column): boolean =>
  lanes.some(({ id }) => id === lane || (id === 'execdriver' && lane === 'executor'))

export const lifelineX = ({ track = 0 }: RowSpan, column: Column): number =>
  lifelineLeft(column) + 0.5 + (column.lanes.length === 1 ? trackPx(track) : 0)

/** Moves the processes' lane to the lifeline of one container. */
function onTrack(columns: Columns, track: number): Columns {
  const x = columns.x('task')
  if (x === undefined || x === columns.x('executor')) return columns
  return { ...columns, x: (lane) => (lane === 'task' ? x + trackPx(track) : columns.x(lane)) }
}

/** In a collapsed program, the lifeline is the executor's or the daemon's, so a process has no cross. */
function crossXsOf(span: RowSpan, columns: Columns): readonly number[] {
  const hasCross = (column: Column): boolean =>
    isTransient(column) && isInColumn(span, column) && (span.lane === 'executor' || column.lanes.length === 1)
  return columns.all.filter(hasCross).map((column) => lifelineX(span, column))
}

function fitsBesideArrow({ left, width, lines }: Label, { hops, marks, box }: RowParts): boolean {
  const isClear = (a: number, b: number): boolean => Math.max(a, b) < left || Math.min(a, b) > left + width
  const isClearOfArrows = hops.length > 0 && hops.every(({ senderX, receiverX }) => isClear(senderX, receiverX))
  return (
    lines.length === 1 && !box && isClearOfArrows && marks.every((mark) => isClear(mark.left, mark.left + mark.width))
  )
}

export function layoutWithSpans(row: DiagramRow, time: string, ctx: LayoutContext): RowParts & SpanParts {
  const { columns } = ctx
  const parts = layoutRow(row, time, row.track ? { ...ctx, columns: onTrack(columns, row.track) } : ctx)
  const named = row.spans?.filter(({ label, exit }) => label || exit)
  if (!named?.length) return parts
  const range = [columns.gutter + EDGE_PX, columns.right - EDGE_PX] as const
  const labels = new Map<string, Label>()
  const crosses = []
  let { height } = parts
  // A host's failure ends many lifelines at once. Their crosses share one line, without names.
  const namesExit = named.filter(({ exit }) => exit).length === 1
  for (const span of named) {
    const { id, exit } = span
    const text = exit && !namesExit ? '' : span.label
    const xs = exit ? crossXsOf(span, columns) : [columns.x(span.lane) ?? []].flat()
    const key = `${xs[0]} ${text}`
    if (xs[0] === undefined) continue
    if (text && !labels.has(key) && labels.size < MAX_TRACKS) {
      const room = roomBeside(row, range, xs[0], ctx)
      const right = placeBeside(room, xs.at(-1) as number, { text }, withSmallFont(ctx))
      // Below a process's cross, a bar's name would seem to be about that process.
      const isRight = right.left > (xs.at(-1) as number) && (exit || !namesExit || xs[0] - room[0] < right.width)
      const label = isRight ? right : placeBeside([room[0], xs[0]], xs[0], { text }, withSmallFont(ctx))
      const isInline = !exit && span.begins !== 'below' && labels.size === 0 && fitsBesideArrow(label, parts)
      const placed = { ...label, top: isInline ? Math.max(parts.y - LINE_PX / 2, bottomOf(parts.label)) : height }
      labels.set(key, placed)
      height = Math.max(height, bottomOf(placed))
    } else if (exit && crosses.length === 0) height += LINE_PX
    if (exit) crosses.push(...xs.map((x) => ({ id, x, y: height - LINE_PX / 2, isUnplanned: exit === 'unplanned' })))
  }
  return { ...parts, height, belowY: parts.height, spanLabels: [...labels.values()], crosses }
}
