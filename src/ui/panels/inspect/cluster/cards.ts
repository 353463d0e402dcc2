/**
 * Lays out a small cluster as a `Scene` (boxes, labels and a height): a card per agent, then the waiting instances.
 *
 *     agent-1            1 CPU, 2 GB free     head: title and summary
 *     4 CPUs [/web][/web][/db ][         ]    a bar per resource (`measure`), at the same scale in all cards
 */
import type { AgentView } from '#derive/cluster/agents.ts'
import type { Amounts, Measure } from '#derive/cluster/amounts.ts'
import type { Waiting } from '#derive/cluster/waiting.ts'
import { ownerKey } from '#derive/trace/owners.ts'
import { amountText } from '#derive/text/amounts.ts'
import { max } from 'd3'
import { textWidth, truncate } from '../../../widgets/textWidth.ts'
import { barScale, type Bar, firstTextThatFits, isDimmed, barSegment, waitingKey } from './bars.ts'
import { agentBar } from './taskBlocks.ts'
import { amountsText, nonZeroAmountsText, ownerName } from './clusterText.ts'
import { resourcesToDraw, type ClusterView } from './model.ts'
import { agentCardNotes, statusTone } from './notes.ts'
import {
  type Box,
  type Label,
  type Rect,
  TEXT_LINE_HEIGHT,
  type Scene,
  stackVertically,
  CARD_PADDING,
  onCard,
  paragraph,
  shifted,
} from './scene.ts'

const CARD_GAP = 6
const WAITING = { headHeight: 20, headTextY: 14, gap: 8 }
const BAR_GAP = 3
const HEAD_HEIGHT = 28
const HEAD_TEXT_Y = 15
const LABEL_GAP = 6
const MIN_LABEL_WIDTH = 44
const BOTTOM_PADDING = 5
/** Width of a title relative to the normal text that `truncate` measures. */
const TITLE_WIDTH_FACTOR = 1.15
/** An instance that is larger than every agent shrinks the scale by at most this factor. */
const MAX_OVERSIZE = 3

const barHeight = (measure: Measure): number => (measure === 'cpus' ? 28 : 14)

type Scales = ReadonlyMap<Measure, Bar['scale']>

/** All agents of the view determine the scale, even those that get no card. */
export function cardsScene(view: ClusterView, agentsWithCard = view.agents): Scene {
  const scales = scalesOf(view)
  const cards = agentsWithCard.map((agent) => agentCardScene(view, scales, agent))
  return stackVertically(view.waiting.length > 0 ? [...cards, waitingScene(view, scales)] : cards, CARD_GAP)
}

/** One scale for each resource, shared by all agents and the waiting instances. */
function scalesOf(view: ClusterView): Scales {
  const { words, width } = view
  const measures = resourcesToDraw(view)
  const sizes = [...new Set(view.agents.map(({ total }) => total)), ...view.waiting.map(({ need }) => need)]
  const widest = max(measures, (measure) => max(sizes, (size) => textWidth(amountText(words, measure, size[measure]))))
  const left = CARD_PADDING + Math.max(MIN_LABEL_WIDTH, widest ?? 0) + LABEL_GAP
  const scaleOf = (measure: Measure): Bar['scale'] => {
    const largestAgent = max(view.agents, ({ total }) => total[measure]) ?? 0
    const largestNeed = max(view.waiting, (waiting) => waiting.need[measure]) ?? 0
    const fullScale =
      largestAgent === 0 ? largestNeed : Math.min(Math.max(largestAgent, largestNeed), largestAgent * MAX_OVERSIZE)
    return barScale(fullScale, [left, width - CARD_PADDING])
  }
  return new Map(measures.map((measure) => [measure, scaleOf(measure)]))
}

/** A bar for each resource (`measure`) in `size`. The first, for CPUs, is tall enough for task names. */
function barsFor(scales: Scales, key: string, size: Amounts): Bar[] {
  return [...scales]
    .filter(([measure]) => measure === 'cpus' || measure === 'mem' || size[measure] > 0)
    .map(([measure, scale]) => ({ key: `${key} ${measure}`, measure, scale, y: 0, height: barHeight(measure) }))
}

/** A bar's boxes, with its amount in `size` on their left. */
function labelledRow({ words }: ClusterView, { key, measure, height }: Bar, size: Amounts, boxes: Box[]): Scene {
  const label = { key, x: CARD_PADDING, y: height / 2, text: amountText(words, measure, size[measure]) }
  return { height, boxes, labels: [label] }
}

export function agentSummary({ words }: ClusterView, { status, unused }: AgentView): string {
  if (status !== 'active') return words.t(`status.${status}`)
  return words.t('free', { amount: amountsText(words, unused, ['cpus', 'mem']) })
}

/** Makes a box the button that selects an agent. Screen readers get the `facts`. */
export function agentArea({ words, highlight }: ClusterView, agent: string, facts: readonly string[]) {
  const ariaLabel = agent + words.colon + facts.join('; ')
  return { ariaLabel, target: { kind: 'agent', agent }, isSelected: highlight.agent === agent } as const
}

/** An agent's card: a head with its name and free resources, a bar for each resource, then its notes. */
function agentCardScene(view: ClusterView, scales: Scales, agent: AgentView): Scene {
  const { words, width } = view
  const { id, total } = agent
  const key = `agent ${id}`
  const [summary, notes] = [agentSummary(view, agent), agentCardNotes(words, view, agent)]
  const rows = barsFor(scales, key, total).map((bar) => labelledRow(view, bar, total, agentBar(view, bar, agent)))
  const lines = notes.map((note, n) => paragraph({ key: `${key} note ${n}`, x: CARD_PADDING, ...note }, width))
  const body = shifted(stackVertically([...rows, stackVertically(lines)], BAR_GAP), 0, HEAD_HEIGHT)
  // Room for one note is always kept, so that the cards do not jump with each offer.
  const height = body.height + (notes.length === 0 ? TEXT_LINE_HEIGHT + BAR_GAP : 0) + BOTTOM_PADDING
  const titleRoom = width - textWidth(summary) - 3 * CARD_PADDING // At both edges, and before the summary.
  const title = truncate(id, titleRoom / TITLE_WIDTH_FACTOR)
  const tone = statusTone(agent.status)
  const labels: Label[] = [
    { key, x: CARD_PADDING, y: HEAD_TEXT_Y, text: title, tone: 'title' },
    { key: `${key} free`, x: width - CARD_PADDING, y: HEAD_TEXT_Y, text: summary, anchor: 'end', tone },
    ...body.labels,
  ]
  const facts = [amountsText(words, total, [...scales.keys()]), summary, ...notes.map(({ text }) => text)]
  return onCard({ ...body, height, labels }, key, width, { isTrouble: tone === 'trouble' }, agentArea(view, id, facts))
}

/** A label between a box and the picture's right edge: `text` if it fits, else `shortText`. */
function labelBeside(key: string, rect: Rect, text: string, shortText: string, rightEdge: number): Label {
  const x = rect.x + rect.width + LABEL_GAP
  const fitted = truncate(textWidth(text) <= rightEdge - x ? text : shortText, rightEdge - x)
  return { key, x, y: rect.y + rect.height / 2, text: fitted, tone: 'strong' }
}

/** What one waiting instance of an app or framework needs, as bars. A title that does not fit goes beside its bar. */
function waitingRows(view: ClusterView, scales: Scales, { owner, count, need }: Waiting): Scene {
  const { words, width } = view
  const key = `waiting ${ownerKey(owner)}`
  const nameWithCount = count > 1 ? `${ownerName(owner)} × ${words.number(count)}` : ownerName(owner)
  // A batch framework's queue is no sign of trouble, so it gets only the CPU bar.
  const isFrameworkQueue = owner.app === null
  const title = isFrameworkQueue
    ? words.t('waiting.each', { name: nameWithCount, amount: amountText(words, 'mem', need.mem) })
    : nameWithCount
  const tip = words.t('waiting.described', { name: ownerName(owner), count, need: nonZeroAmountsText(words, need) })
  const appearance = { variant: 'pending', color: view.color(owner), isDimmed: isDimmed(view, owner) } as const
  const target = { kind: 'owner', owner } as const
  const rows = barsFor(scales, key, need).map((bar) => {
    const rect = barSegment(bar, 0, need[bar.measure])
    const label = firstTextThatFits([title], rect)
    const box = { key: waitingKey(owner, bar.measure), ...rect, ...appearance, label, tip, target }
    if (bar.measure !== 'cpus') return labelledRow(view, bar, need, [box])
    // Only the CPU bar has the title and an accessible name.
    const row = labelledRow(view, bar, need, [{ ...box, ariaLabel: tip }])
    return label ? row : { ...row, labels: [...row.labels, labelBeside(key, rect, title, nameWithCount, width)] }
  })
  return stackVertically(isFrameworkQueue ? rows.slice(0, 1) : rows, BAR_GAP)
}

function waitingScene(view: ClusterView, scales: Scales): Scene {
  const { t } = view.words
  const text = view.moreWaiting > 0 ? t('waiting.more', { count: view.moreWaiting }) : t('waiting.size')
  const title: Label = { key: 'waiting', x: 0, y: WAITING.headTextY, text: t('waiting.title'), tone: 'title' }
  const caption: Label = { key: 'waiting size', x: view.width, y: WAITING.headTextY, text, anchor: 'end' }
  const rows = view.waiting.map((waiting) => waitingRows(view, scales, waiting))
  return stackVertically([{ height: WAITING.headHeight, boxes: [], labels: [title, caption] }, ...rows], WAITING.gap)
}
