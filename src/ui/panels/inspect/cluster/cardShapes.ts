/**
 * The shapes of an agent's card, and where its bars lie. Lengths are in px.
 *
 *     agent-1             on offer        agent-1  [/web][/db ]///  powered off
 *     4 CPUs  [/web][/db ]////////                 ==-==----------
 *     4 GB    ==-==---------------
 */
import type { Amounts, Measure } from '#derive/cluster/amounts.ts'
import { amountText } from '#derive/text/amounts.ts'
import { max } from 'd3'
import { textWidth } from '../../../widgets/textWidth.ts'
import { type Bar, barScale } from './bars.ts'
import { type ClusterView, resourcesToDraw } from './model.ts'
import { TEXT_LINE_HEIGHT } from './scene.ts'

export interface CardShape {
  /** Above and below the contents. */
  readonly padding: number
  /** The line with the name and a note. If it is 0, they stand on either side of the bars. */
  readonly title: number
  /** The CPU bar, which is tall enough for the names of tasks. */
  readonly cpus: number
  /** The row of each other resource. If it has room for a text, every bar has its amount on its left. */
  readonly thin: number
  /** Between two cards. */
  readonly gap: number
}

export const LOWEST_CARD: CardShape = { padding: 2, title: 0, cpus: 18, thin: 4, gap: 1 }
export const CARD_SHAPES: readonly CardShape[] = [
  { padding: 6, title: 21, cpus: 26, thin: 16, gap: 6 },
  { padding: 5, title: 19, cpus: 20, thin: 15, gap: 4 },
  { padding: 4, title: 17, cpus: 18, thin: 6, gap: 3 },
  { padding: 4, title: 0, cpus: 20, thin: 6, gap: 3 },
  LOWEST_CARD,
]

/** From the top of a card without notes to that of the next. */
export function cardPitch({ padding, title, cpus, thin, gap }: CardShape, thinBars = 1): number {
  return 2 * padding + title + cpus + thinBars * thin + gap
}

export const SIDE_PADDING = 10
export const LABEL_GAP = 6
/** Width of a title relative to the normal text that `truncate` measures. */
export const TITLE_WIDTH_FACTOR = 1.17
/** Beside the bars, a name or a note takes at most this part of the card's width. */
const MAX_SIDE_FRACTION = 0.32
const MIN_AMOUNT_WIDTH = 44
const THIN_BAR_HEIGHT = 6
/** The full width of a bar stands for at most this many times the largest agent. */
const MAX_NEED_TO_AGENT_RATIO = 3

export interface CardLayout extends CardShape {
  readonly hasAmounts: boolean
  /** Where the bars begin and end. */
  readonly left: number
  readonly right: number
  /** One scale for each resource, shared by all agents and the waiting instances. */
  readonly scales: ReadonlyMap<Measure, Bar['scale']>
}

/** `sideNotes`: the texts that need room on the right of the bars, if the shape has no title. */
export function cardLayout(view: ClusterView, shape: CardShape, sideNotes: readonly string[]): CardLayout {
  const { width, words, agents, waiting } = view
  const measures = resourcesToDraw(view)
  const hasAmounts = shape.thin >= TEXT_LINE_HEIGHT - 1
  const column = (textPx = 0) => (textPx > 0 ? Math.ceil(Math.min(textPx, width * MAX_SIDE_FRACTION)) + LABEL_GAP : 0)
  const sizes = [...new Set(agents.map(({ total }) => total)), ...waiting.map(({ need }) => need)]
  const amountWidth = (size: Amounts) =>
    max(measures, (measure) => textWidth(amountText(words, measure, size[measure])))
  const amountsPx = hasAmounts ? Math.max(MIN_AMOUNT_WIDTH, max(sizes, amountWidth) ?? 0) : 0
  const leftPx = shape.title > 0 ? amountsPx : max(agents, ({ id }) => textWidth(id) * TITLE_WIDTH_FACTOR)
  const left = SIDE_PADDING + column(leftPx)
  const right = width - SIDE_PADDING - (shape.title > 0 ? 0 : column(max(sideNotes, textWidth)))
  const scaleOf = (measure: Measure): Bar['scale'] => {
    const largestAgent = max(agents, ({ total }) => total[measure]) ?? 0
    const largestNeed = max(waiting, ({ need }) => need[measure]) ?? 0
    // An instance that fits no agent should be seen to be larger, but must not shrink the agents to slivers.
    const shownNeed = largestAgent > 0 ? Math.min(largestNeed, largestAgent * MAX_NEED_TO_AGENT_RATIO) : largestNeed
    // An instance has no note, so its bar may reach into their column.
    const reach = (width - SIDE_PADDING - left) / Math.max(1, right - left)
    return barScale(Math.max(largestAgent * reach, shownNeed), [left, width - SIDE_PADDING])
  }
  return { ...shape, hasAmounts, left, right, scales: new Map(measures.map((measure) => [measure, scaleOf(measure)])) }
}

/** Empty bars for CPUs, memory and any other resource in `size`, each with the height of its row. */
export function barsFor({ scales, cpus, thin, hasAmounts }: CardLayout, key: string, size: Amounts) {
  const height = hasAmounts ? THIN_BAR_HEIGHT : thin - Math.ceil(thin / 4)
  const thinBar = { y: hasAmounts ? (thin - height) / 2 + 1 : thin - height, height, rowHeight: thin }
  return [...scales]
    .filter(([measure]) => measure === 'cpus' || measure === 'mem' || size[measure] > 0)
    .map(([measure, scale]): Bar & { readonly rowHeight: number } => ({
      key: `${key} ${measure}`,
      measure,
      scale,
      ...(measure === 'cpus' ? { y: 0, height: cpus, rowHeight: cpus } : thinBar),
    }))
}
