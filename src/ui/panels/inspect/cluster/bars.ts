/**
 * The geometry of a bar in the cluster panel, which shows one resource (`measure`), such as the CPUs of an agent:
 *
 *     [used][offered]      [reserved]
 *
 * A `Box` is any drawn rectangle, and a block is a box in the used part. `taskBlocks.ts` makes the blocks of single
 * tasks. An `owner` is an app or a framework. `from` and `to` are amounts of the resource, not px.
 */
import type { NamedAmounts, Usage } from '#narration/cluster/agents.ts'
import type { Measure } from '#narration/cluster/amounts.ts'
import type { TaskView } from '#narration/cluster/tasks.ts'
import { ownerKey, type Owner } from '#facts/trace/owners.ts'
import { amountText } from '#narration/text/amounts.ts'
import { isHighlighted } from '#store/session/highlight.ts'
import { range, sum } from 'd3'
import { frameworkName } from '../../../widgets/names.ts'
import { textWidth } from '../../../widgets/textWidth.ts'
import type { ClusterView } from './model.ts'
import type { Box, Rect } from './scene.ts'

export interface Bar {
  readonly key: string
  readonly measure: Measure
  /** From an amount to x. */
  readonly scale: (amount: number) => number
  readonly y: number
  readonly height: number
  /** Whether the unused part is divided into one cell per unit. */
  readonly hasCells?: boolean
}

/** Bars thinner than this, in px, have no labels, and their blocks are not buttons. */
export const MIN_LABELLED_HEIGHT = 18
/** Narrower tasks of one owner are drawn as one block. */
export const MIN_BLOCK_PX = 4
/** Width of a label, which has medium weight, relative to a normal text. */
const LABEL_WIDTH_FACTOR = 1.05
const BLOCK_GAP_PX = 2
export const ROUNDING_ERROR = 0.0005
const LABEL_PADDING_PX = 4
/** The offers to more frameworks than this are too narrow to tell apart, and share one box. */
const MAX_SEPARATE_OFFERS = 12

export const MAX_CPU_CELLS = 16
const MIN_CELL_PX = 6

/** Gives an agent's CPU bar a cell for each CPU, if there are few enough to count. */
export function withCpuCells(bar: Bar, total: number): Bar {
  const isCountable = total <= MAX_CPU_CELLS && bar.scale(1) - bar.scale(0) >= MIN_CELL_PX
  return { ...bar, hasCells: bar.measure === 'cpus' && isCountable }
}

/** Splits a range at the bar's cell borders: 0.5 to 2 becomes 0.5 to 1 and 1 to 2. */
export function cellsOf(bar: Bar, key: string, from: number, to: number): (Rect & Pick<Box, 'key'>)[] {
  if (to <= from) return []
  if (!bar.hasCells) return [{ key, ...barSegment(bar, from, to - from) }]
  return range(Math.floor(from + ROUNDING_ERROR), to - ROUNDING_ERROR).map((cell) => {
    const start = Math.max(from, cell)
    return { key: `${key} ${cell}`, ...barSegment(bar, start, Math.min(to, cell + 1) - start) }
  })
}

/** A bar of many agents together: one block for each framework. */
export function summedBar(view: ClusterView, bar: Bar, usage: Usage): Box[] {
  const blocks = stackParts(usage.usedBy, bar.measure).map(({ name: framework, amount, from }): Box => {
    const tip = `${frameworkName(framework)}${view.words.colon}${amountText(view.words, bar.measure, amount)}`
    const color = view.color({ framework, app: null })
    return { key: `${bar.key} ${framework}`, ...barSegment(bar, from, amount), variant: 'solid', color, tip }
  })
  const unused =
    usage.offeredTo.length > MAX_SEPARATE_OFFERS
      ? [allOffersBox(view, bar, usage), ...unusedBoxes(view, bar, { ...usage, offeredTo: [] })]
      : unusedBoxes(view, bar, usage)
  return [...backgroundTrack(bar, usage), ...blocks, ...unused]
}

/** It has the colour of an offer in the field of agents. */
function allOffersBox({ words }: ClusterView, bar: Bar, { used, offeredTo }: Usage): Box {
  const amount = sum(offeredTo, ([, amounts]) => amounts[bar.measure])
  const tip = words.t('offeredToMany', { amount: amountText(words, bar.measure, amount), frameworks: offeredTo.length })
  const rect = barSegment(bar, used[bar.measure], amount)
  return { key: `${bar.key} all offers`, ...rect, variant: 'hatched', color: 'var(--owner-7)', tip }
}

/** The position of an amount in a bar that holds `total`. A larger amount stays at the bar's end. */
export function barScale(total: number | undefined, [left, right]: readonly [number, number]): Bar['scale'] {
  return (amount) => left + (right - left) * Math.max(0, Math.min(1, amount / (total || 1)))
}

/** The rectangle for `amount`, starting at `from`. Unless it is very narrow, it leaves a gap to its right neighbour. */
export function barSegment({ scale, y, height }: Omit<Bar, 'key' | 'measure'>, from: number, amount: number): Rect {
  const width = scale(from + amount) - scale(from)
  return { x: scale(from), y, width: Math.max(1, width - (width > MIN_BLOCK_PX ? BLOCK_GAP_PX : 0)), height }
}

/** Lays items end to end from `start`: the amounts 2 and 3 give the ranges 0 to 2 and 2 to 5. */
export function endToEnd<T>(items: readonly T[], amountOf: (item: T) => number, start = 0) {
  const placed: { item: T; from: number; to: number }[] = []
  for (const item of items) {
    const from = placed.at(-1)?.to ?? start
    placed.push({ item, from, to: from + amountOf(item) })
  }
  return placed
}

export const labelWidth = (text: string): number => textWidth(text) * LABEL_WIDTH_FACTOR + LABEL_PADDING_PX

export function firstTextThatFits(texts: readonly string[], { width, height }: Rect): string | undefined {
  return height < MIN_LABELLED_HEIGHT ? undefined : texts.find((text) => labelWidth(text) <= width)
}

export function isDimmed({ highlight }: ClusterView, owner: Owner): boolean {
  return highlight.owner !== null && !isHighlighted(highlight.owner, owner)
}

/** The key of an owner's waiting instance in the picture. A new task's block is animated from there. */
export function waitingKey(owner: Owner, measure: Measure): string {
  return `waiting ${ownerKey(owner)} ${measure}`
}

export function sumOfTaskAmounts(tasks: readonly TaskView[], { measure }: Bar): number {
  return sum(tasks, ({ amounts }) => amounts[measure])
}

/** Lays the non-zero amounts of frameworks or roles end to end. */
function stackParts(parts: NamedAmounts, measure: Measure, start = 0) {
  const nonZero = parts
    .map(([name, amounts]) => ({ name, amount: amounts[measure] }))
    .filter(({ amount }) => amount > 0)
  return endToEnd(nonZero, ({ amount }) => amount, start).map(({ item, from, to }) => ({ ...item, from, to }))
}

/**
 * Boxes in the unused part of a bar: offers from its left, reservations and headroom from its right. They do not
 * cover the blocks, which reach to `taskAmount`. That exceeds `used` if tasks run that the master no longer counts.
 */
export function unusedBoxes({ words, color }: ClusterView, bar: Bar, usage: Usage, taskAmount = 0): Box[] {
  const { measure } = bar
  const clipped = (from: number, to: number) =>
    barSegment(bar, Math.max(from, taskAmount), to - Math.max(from, taskAmount))
  const [used, total] = [usage.used[measure], usage.total[measure]]
  const offers = stackParts(usage.offeredTo, measure, used).flatMap(({ name: framework, amount, from, to }) => {
    const tip = words.t('offered', { amount: amountText(words, measure, amount), framework: frameworkName(framework) })
    const cells = cellsOf(bar, `${bar.key} offer ${framework}`, Math.max(from, taskAmount), to)
    return cells.map((cell): Box => ({ ...cell, variant: 'hatched', color: color({ framework, app: null }), tip }))
  })
  const keptBoxes = (kind: 'reserved' | 'heldBack', byRole: NamedAmounts, start: number): Box[] =>
    stackParts(byRole, measure, start).map(({ name: role, amount, from, to }) => {
      const rect = clipped(total - to, total - from)
      const tip = words.t(kind, { amount: amountText(words, measure, amount), role })
      const label = firstTextThatFits([words.t(`${kind}For`, { role }), words.t('reservedFor', { role }), role], rect)
      return { key: `${bar.key} ${kind} ${role}`, ...rect, variant: 'outline', label, tip }
    })
  const { reservedFor, heldBackFor = [] } = usage
  const reserved = sum(reservedFor, ([, amounts]) => amounts[measure])
  return [...offers, ...keptBoxes('reserved', reservedFor, 0), ...keptBoxes('heldBack', heldBackFor, reserved)]
}

export function backgroundTrack(bar: Bar, usage: Usage): Box[] {
  return cellsOf(bar, `${bar.key} track`, 0, usage.total[bar.measure]).map((cell) => ({ ...cell, variant: 'track' }))
}
