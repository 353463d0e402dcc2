/**
 * Lays out a card in px, with the boxes and labels of the cluster's picture. The bars of a card share three columns:
 *
 *     agent-1  [////////////////]  4 CPUs, 4 GB
 *     name     bar                 note
 */
import type { Card, Line } from '#views/contents/card.ts'
import type { Owner } from '#facts/trace/owners.ts'
import { max } from 'd3'
import {
  type Bar,
  barScale,
  barSegment,
  cellsOf,
  firstTextThatFits,
  labelWidth,
  MAX_CPU_CELLS,
  withCpuCells,
} from '../../panels/inspect/cluster/bars.ts'
import type { Box, Label, Rect, Scene } from '../../panels/inspect/cluster/scene.ts'
import { textWidth, truncate, widthOf } from '../../widgets/textWidth.ts'

export interface CardScene extends Scene {
  readonly width: number
}

export interface CardRoom {
  readonly maxWidth: number
  readonly isOneLine: boolean
  readonly colorOf: (owner: Owner | null) => string
}

const PADDING_PX = { x: 12, y: 8, oneLine: 4 }
const HEIGHT_PX = { text: 17, detail: 14, bar: 19, onlyBar: 24, gap: 3 }
const BAR_PX = { alone: 250, named: 190, least: 56 }
const BLOCK_PX = { least: 46, most: 76, padding: 10 }
/** The width of one CPU, if the bar has room for it. */
const CELL_PX = 48
const GAP_PX = 9
/** Text that is cut short keeps at most this part of the card, so that the bar has room. */
const MAX_NAME_PART = 0.34
const TITLE_TO_PLAIN = 1.16

const isTitle = ({ style }: Line): boolean => style === undefined || style === 'strong'
const nameWidth = (line: Line): number =>
  isTitle(line) ? widthOf(line.name ?? '', '600 13px') : textWidth(line.name ?? '')
const noteWidth = ({ note = '', noteColor }: Line): number => (noteColor ? widthOf(note, '600 13px') : textWidth(note))
const withGap = (px: number): number => (px > 0 ? Math.ceil(px) + GAP_PX : 0)

/** The number of cells that give a bar its length, or 0. A bar with labels needs its full width for them. */
function cellCount({ cpus = 0, pieces = [] }: Line): number {
  return cpus <= MAX_CPU_CELLS && pieces.length > 0 && pieces.every(({ labels }) => !labels) ? cpus : 0
}

function naturalBarWidth(line: Line): number {
  const { pieces = [], isCounted, name, note } = line
  if (pieces.length === 0) return 0
  if (cellCount(line) > 0) return Math.min(BAR_PX.alone, cellCount(line) * CELL_PX)
  if (!isCounted) return name || note ? BAR_PX.named : BAR_PX.alone
  const label = max(pieces, ({ labels = [] }) => labelWidth(labels[0] ?? '')) ?? 0
  return pieces.length * Math.min(BLOCK_PX.most, Math.max(BLOCK_PX.least, label + BLOCK_PX.padding))
}

/** The bar gives way first, then the name, then the note. */
function columnsOf(lines: readonly Line[], room: number) {
  const bars = lines.filter(({ pieces }) => pieces)
  const [wantedName, wantedNote] = [withGap(max(bars, nameWidth) ?? 0), withGap(max(bars, noteWidth) ?? 0)]
  const wantedBar = max(bars, naturalBarWidth) ?? 0
  const leastBar = Math.min(wantedBar, BAR_PX.least)
  const name = Math.min(wantedName, Math.max(room * MAX_NAME_PART, room - wantedNote - wantedBar))
  const note = Math.min(wantedNote, room - name - leastBar)
  const bar = Math.min(wantedBar, room - name - note)
  const texts = lines.filter(({ pieces }) => !pieces)
  const textWidths = texts.map(
    (line) =>
      (line.style === 'detail' ? name : 0) +
      withGap(nameWidth(line)) +
      withGap(noteWidth(line)) +
      (line.name && line.note ? 0 : -GAP_PX),
  )
  const width = Math.min(room, Math.max(name + bar + note, ...textWidths))
  // Other amounts use all the width that a longer text gives them.
  const isFixed = bar === 0 || bars.some((line) => line.isCounted || cellCount(line) > 0)
  const cell = Math.min(CELL_PX, bar / (max(bars, cellCount) || 1))
  return { name, width, bar: isFixed ? bar : width - name - note, note, cell }
}

/** Outlines need more of a gap than the cluster's bars leave. */
const withOutlineGap = <T extends Rect>(rect: T): T =>
  rect.width > BLOCK_PX.padding ? { ...rect, width: rect.width - 1.5 } : rect

function pieceBoxes({ pieces = [], cpus }: Line, bar: Bar, room: CardRoom): Box[] {
  const total = cpus || 1
  return pieces.flatMap(({ from, size, look, color, labels = [], isStruck, isTrouble = false }, index): Box[] => {
    const key = `${bar.key} ${index} ${look}`
    const paint = color === 'trouble' ? 'var(--trouble)' : room.colorOf(color)
    const style = { variant: look, color: paint, isTrouble }
    if (bar.hasCells && (look === 'hatched' || color === 'trouble'))
      return cellsOf(bar, key, from * total, (from + size) * total).map((cell) => ({
        ...withOutlineGap(cell),
        ...style,
      }))
    const segment = barSegment(bar, from * total, size * total)
    const rect = look !== 'solid' && pieces.length > 1 ? withOutlineGap(segment) : segment
    const box = { key, ...rect, ...style }
    const label = firstTextThatFits(labels, rect)
    if (!isStruck) return [{ ...box, label }]
    const stroke = { x: rect.x + 3, y: rect.y + rect.height / 2, width: Math.max(1, rect.width - 6), height: 1.25 }
    return [
      { ...box, label },
      { key: `${box.key} struck`, ...stroke, variant: 'solid', color: 'var(--text-1)' },
    ]
  })
}

function layoutLines(lines: readonly Line[], room: CardRoom): CardScene {
  const paddingY = room.isOneLine ? PADDING_PX.oneLine : PADDING_PX.y
  const columns = columnsOf(lines, room.maxWidth - 2 * PADDING_PX.x)
  const [left, right] = [PADDING_PX.x, PADDING_PX.x + columns.width]
  const barLeft = left + columns.name
  const hasOneBar = !room.isOneLine && lines.filter(({ pieces }) => pieces).length === 1
  const [boxes, labels]: [Box[], Label[]] = [[], []]
  let top = paddingY
  for (const [index, line] of lines.entries()) {
    const { name = '', note = '', pieces, style, noteColor } = line
    const isDetail = style === 'detail'
    const barHeight = hasOneBar ? HEIGHT_PX.onlyBar : HEIGHT_PX.bar
    const height = pieces ? barHeight : isDetail ? HEIGHT_PX.detail : HEIGHT_PX.text
    if (index > 0) top += isDetail ? 1 : HEIGHT_PX.gap
    const y = top + height / 2
    const scale = barScale(line.cpus, [barLeft, barLeft + (cellCount(line) * columns.cell || columns.bar)])
    const bar: Bar = { key: String(index), measure: 'cpus', scale, y: top, height }
    if (pieces) boxes.push(...pieceBoxes(line, line.cpus ? withCpuCells(bar, line.cpus) : bar, room))

    const noteRoom = pieces ? columns.note - GAP_PX : columns.width
    // A note in colour is the card's verdict. It is strong if it has the room.
    const isNoteStrong = noteColor !== undefined && noteWidth(line) <= noteRoom + 1
    const shortNote = isNoteStrong ? note : truncate(note, noteRoom + 1)
    const nameRoom = pieces ? columns.name - GAP_PX : columns.width - withGap(textWidth(shortNote))
    const shortName =
      nameWidth(line) <= nameRoom + 1 ? name : truncate(name, nameRoom / (isTitle(line) ? TITLE_TO_PLAIN : 1))
    const x = isDetail && nameWidth(line) <= nameRoom - columns.name ? barLeft : left
    if (name) labels.push({ key: `${index} name`, x, y, text: shortName, tone: isTitle(line) ? 'title' : undefined })
    const place = pieces
      ? { x: barLeft + columns.bar + GAP_PX }
      : name
        ? ({ x: right, anchor: 'end' } as const)
        : { x: left }
    // Only the bar shows trouble in red.
    const color = noteColor && noteColor !== 'trouble' && { color: room.colorOf(noteColor) }
    if (note)
      labels.push({
        key: `${index} note`,
        ...place,
        y,
        text: shortNote,
        tone: isNoteStrong ? 'title' : undefined,
        ...color,
      })
    top += height
  }
  return { width: Math.ceil(right + PADDING_PX.x), height: top + paddingY, boxes, labels }
}

export function layoutCard({ lines, brief, legend }: Card, room: CardRoom): CardScene {
  if (room.isOneLine && brief) return layoutLines([brief], room)
  const scene = layoutLines(lines, room)
  const labelledCount = lines.flatMap(({ pieces = [] }) => pieces).filter(({ labels }) => labels).length
  if (!legend || scene.boxes.filter(({ label }) => label).length === labelledCount) return scene
  // The legend shares the line of a total, so that the card stays within its room.
  const last = lines.at(-1)
  const isShared = last && !last.pieces && !last.note
  const legendLine: Line = isShared ? { ...last, note: legend } : { name: legend, style: 'detail' }
  return layoutLines([...(isShared ? lines.slice(0, -1) : lines), legendLine], room)
}
