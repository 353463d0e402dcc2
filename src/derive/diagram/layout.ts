/**
 * Positions of the lanes, the gutter beside the master and the margins, in px. Computed from the lanes and the
 * width.
 */
import type { Lane, LaneRegistry } from './lanes.ts'

/** `wide`: labels on the arrows; `narrow`: for phones, with labels in the right margin. */
export type Form = 'wide' | 'narrow'

export interface Column {
  /** Agent of the column, or null for all agents without their own column. */
  readonly agent: string | null
  readonly x: number
}

export interface Layout {
  readonly form: Form
  /** Whether the lanes do not fit at their usual distance and are as close as their names allow. */
  readonly isTight: boolean
  readonly width: number
  /** Centre of each lane by its number; NaN for a hidden lane. */
  readonly x: Float64Array
  /** Width available for each lane's name without overlaps, by lane number. */
  readonly room: Float64Array
  /** Shown lanes from left to right. */
  readonly shown: readonly Lane[]
  /** Area of offers and filters, or null without a master. */
  readonly gutter: {
    readonly left: number
    readonly right: number
    readonly columns: readonly Column[]
    readonly pitch: number
  } | null
  /** Right edge of the time labels. */
  readonly timeRight: number
  /** Left edge of the labels in the margin; equal to the width if there is no margin. */
  readonly marginLeft: number
}

interface Measures {
  readonly left: number
  readonly right: number
  /** Minimum distance to the previous lane: on the control side, and on the execution side. */
  readonly leastLane: number
  readonly leastRight: number
  readonly column: number
  readonly gutterPad: number
}

const MEASURES: Readonly<Record<Form | 'tight', Measures>> = {
  wide: { left: 98, right: 46, leastLane: 90, leastRight: 81, column: 46, gutterPad: 48 },
  tight: { left: 92, right: 40, leastLane: 74, leastRight: 66, column: 34, gutterPad: 44 },
  narrow: { left: 24, right: 100, leastLane: 30, leastRight: 30, column: 15, gutterPad: 14 },
}

/** Right margin if the last lane has a long name from the source, such as `process-daemon`. */
const NAMED_RIGHT_PX = 68

/** Width below which the diagram has the narrow form. */
export const NARROW_BELOW = 600

export function formOf(widthPx: number): Form {
  return widthPx < NARROW_BELOW ? 'narrow' : 'wide'
}

const KNOWN = new WeakMap<
  LaneRegistry,
  { readonly layout: Layout; readonly version: number; readonly widthPx: number }
>()

/**
 * Layout with a width of at least `widthPx`; wider if the lanes need more, and then scrolled horizontally. Memoized.
 */
export function layoutOf(entry: LaneRegistry, widthPx: number): Layout {
  const known = KNOWN.get(entry)
  if (known?.version === entry.version && known.widthPx === widthPx) return known.layout
  const layout = madeLayout(entry, widthPx)
  KNOWN.set(entry, { layout, version: entry.version, widthPx })
  return layout
}

/** Whether two layouts have the same lanes at the same positions, so that nothing has to move. */
export function lanesStandAlike(a: Layout, b: Layout): boolean {
  if (a === b) return true
  if (a.width !== b.width || a.form !== b.form || a.shown.length !== b.shown.length) return false
  return a.shown.every(({ id, n }, k) => {
    const other = b.shown[k]
    return other?.id === id && a.x[n] === b.x[other.n]
  })
}

function madeLayout(entry: LaneRegistry, widthPx: number): Layout {
  const form = formOf(widthPx)
  const usual = layoutWith(entry, widthPx, form, form)
  return form === 'wide' && usual.width > widthPx ? layoutWith(entry, widthPx, form, 'tight') : usual
}

function layoutWith(entry: LaneRegistry, widthPx: number, form: Form, measured: Form | 'tight'): Layout {
  const { column: widest, ...rest } = MEASURES[measured]
  const shown = entry.lanes.filter((lane) => !lane.hidden)
  const columns = columnsOf(entry, shown)
  // Columns of many agents are narrower, so that the lanes keep their width.
  const column = columns.length <= 2 ? widest : Math.min(widest, Math.max(15, (widthPx * 0.13) / columns.length))
  const isLastNamed = form === 'wide' && (shown.at(-1)?.name ?? null) !== null
  const measures = { ...rest, column, right: isLastNamed ? NAMED_RIGHT_PX : rest.right }
  const gutter = columns.length === 0 ? 0 : 2 * measures.gutterPad + Math.max(0, columns.length - 1) * measures.column
  const room = widthPx - measures.left - measures.right - gutter
  const step = Math.max(measures.leastLane * 0.8, stepOf(shown, room, measures))
  const isTight = measured === 'tight'
  return placed({ entry, shown, columns, measures, form, isTight, step, widthPx, gutter })
}

/** Distance between lanes in px, so that they share the room. On the execution side it is at least `leastRight`. */
function stepOf(shown: readonly Lane[], room: number, { leastRight }: Measures): number {
  const weights = weightsOf(shown)
  const sum = (of: readonly number[]): number => of.reduce((whole, weight) => whole + weight, 0)
  const step = room / Math.max(1, sum(weights))
  const free = weights.filter((weight) => weight * step >= leastRight)
  if (free.length === 0 || free.length === weights.length) return step
  return (room - (weights.length - free.length) * leastRight) / sum(free)
}

/** Relative distance from each lane to the next: lanes on the execution side, after the master, are closer. */
function weightsOf(shown: readonly Lane[]): number[] {
  return shown.slice(1).map((lane) => (isRight(lane) ? 0.68 : 1))
}

function isRight({ tone }: Lane): boolean {
  return tone === 'agent' || tone === 'executor'
}

interface Placing {
  readonly entry: LaneRegistry
  readonly shown: readonly Lane[]
  readonly columns: readonly (string | null)[]
  readonly measures: Measures
  readonly form: Form
  readonly isTight: boolean
  readonly step: number
  readonly widthPx: number
  readonly gutter: number
}

function placed({ entry, shown, columns, measures, form, isTight, step, widthPx, gutter }: Placing): Layout {
  const x = new Float64Array(entry.size).fill(Number.NaN)
  const weights = [0, ...weightsOf(shown)]
  const last = lastOfMaster(shown)
  let at = measures.left
  let stripe: Layout['gutter'] = null
  shown.forEach((lane, i) => {
    const least = isRight(lane) ? measures.leastRight : measures.leastLane
    if (i > 0) at += Math.max(least, (weights[i] as number) * step)
    x[lane.n] = at
    if (i !== last || columns.length === 0) return
    const left = at + measures.gutterPad * 0.4
    const first = at + measures.gutterPad * 1.3
    stripe = {
      left,
      right: at + gutter * 0.98 + measures.gutterPad * 0.3,
      columns: columns.map((agent, c) => ({ agent, x: first + c * measures.column })),
      pitch: measures.column,
    }
    at += gutter
  })
  const width = Math.max(widthPx, Math.ceil(at + measures.right))
  const marginLeft = form === 'narrow' ? width - measures.right + 24 : width
  return {
    form,
    isTight,
    width,
    x,
    // The narrow form has no label above the columns.
    room: roomsOf(shown, x, form === 'narrow' ? null : stripe),
    shown,
    gutter: stripe,
    timeRight: form === 'narrow' ? 0 : 58,
    marginLeft,
  }
}

/** Half the width of the label above the columns of offers, with padding. */
const OFFERS_PX = 21

function roomsOf(shown: readonly Lane[], x: Float64Array, gutter: Layout['gutter']): Float64Array {
  const rooms = new Float64Array(x.length)
  const taken = shown.map(({ n }) => x[n] as number)
  for (const { n } of shown) {
    const own = x[n] as number
    const nearest = taken.reduce(
      (least, other) => (other === own ? least : Math.min(least, Math.abs(other - own))),
      240,
    )
    // If lanes are far apart, names can use part of their neighbours' room.
    const room = nearest > 120 ? nearest + 10 : nearest - 4
    const column = gutter?.columns[0]?.x ?? Infinity
    rooms[n] = Math.max(40, column > own ? Math.min(room, 2 * (column - own - OFFERS_PX)) : room)
  }
  return rooms
}

function lastOfMaster(shown: readonly Lane[]): number {
  return shown.findLastIndex((lane) => lane.group === 'master')
}

/** Agents with a column in the gutter, in the order of lanes; a final null stands for the rest. */
function columnsOf(entry: LaneRegistry, shown: readonly Lane[]): (string | null)[] {
  if (lastOfMaster(shown) < 0) return []
  const own: (string | null)[] = entry.components.agents.filter((id) => entry.hasOwnLane(id))
  return own.length < entry.components.agents.length ? [...own, null] : own
}
