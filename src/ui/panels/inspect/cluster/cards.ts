/**
 * Lays out a small cluster as a `Scene` (boxes, labels and a height): a card per agent, then the waiting instances.
 *
 *     agent-1            1 CPU, 2 GB free     head: title and summary
 *     4 CPUs [/web][/web][/db ][         ]    a bar per resource (`measure`), at the same scale in all cards
 *
 * A waiting instance is drawn as bars at the same scale, so that one sees where it would fit. Its `owner` is its app,
 * or its framework for a batch task. Lengths are in px.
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
import { amountsText, nonZeroAmountsText, ownerName, CPUS_AND_MEM } from './clusterText.ts'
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
const WAITING_SECTION = { headHeight: 20, headTextY: 14, gap: 8 }
const BAR_GAP = 3
const HEAD_HEIGHT = 28
const HEAD_TEXT_Y = 15
const LABEL_GAP = 6
const MIN_LABEL_WIDTH = 44
const BOTTOM_PADDING = 5
/** Width of a title relative to the normal text that `truncate` measures. */
const TITLE_WIDTH_FACTOR = 1.15
/** The full width of a bar stands for at most this many times the largest agent. */
const MAX_NEED_TO_AGENT_RATIO = 3

/** The CPU bar is tall enough for task names. */
const barHeight = (measure: Measure): number => (measure === 'cpus' ? 28 : 14)

type Scales = ReadonlyMap<Measure, Bar['scale']>

/** All agents of the view determine the scale, even those that get no card. */
export function cardsScene(view: ClusterView, agentsWithCard = view.agents): Scene {
  const scales = scalesOf(view)
  const cards = agentsWithCard.map((agent) => agentCardScene(view, scales, agent))
  return stackVertically(view.waiting.length > 0 ? [...cards, waitingSectionScene(view, scales)] : cards, CARD_GAP)
}

/** One scale for each resource, shared by all agents and the waiting instances. */
function scalesOf(view: ClusterView): Scales {
  const { words, width } = view
  const measures = resourcesToDraw(view)
  const sizes = [...new Set(view.agents.map(({ total }) => total)), ...view.waiting.map(({ need }) => need)]
  // All bars begin after the widest of their labels, such as "4 CPUs".
  const labels = measures.flatMap((measure) => sizes.map((size) => amountText(words, measure, size[measure])))
  const left = CARD_PADDING + Math.max(MIN_LABEL_WIDTH, max(labels, textWidth) ?? 0) + LABEL_GAP
  const scaleOf = (measure: Measure): Bar['scale'] => {
    const largestAgent = max(view.agents, ({ total }) => total[measure]) ?? 0
    const largestNeed = max(view.waiting, (waiting) => waiting.need[measure]) ?? 0
    // An instance that fits no agent should be seen to be larger, but must not shrink the agents to slivers.
    const shownNeed = largestAgent > 0 ? Math.min(largestNeed, largestAgent * MAX_NEED_TO_AGENT_RATIO) : largestNeed
    return barScale(Math.max(largestAgent, shownNeed), [left, width - CARD_PADDING])
  }
  return new Map(measures.map((measure) => [measure, scaleOf(measure)]))
}

/** Empty bars for CPUs, memory and any other resource in `size`. Their `y` is 0 until the rows are stacked. */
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
  return words.t('free', { amount: amountsText(words, unused, CPUS_AND_MEM) })
}

/** The properties that turn a box into a button that selects an agent. Screen readers read out `facts`. */
export function agentButtonProps({ words, highlight }: ClusterView, agent: string, facts: readonly string[]) {
  const ariaLabel = agent + words.colon + facts.join('; ')
  return { ariaLabel, target: { kind: 'agent', agent }, isSelected: highlight.agent === agent } as const
}

/** The head of a card: the agent's name on the left, and its summary on the right. */
function headLabels(key: string, { id, status }: AgentView, summary: string, width: number): Label[] {
  const titleRoom = width - textWidth(summary) - 3 * CARD_PADDING // At both edges, and before the summary.
  const tone = statusTone(status)
  return [
    { key, x: CARD_PADDING, y: HEAD_TEXT_Y, text: truncate(id, titleRoom / TITLE_WIDTH_FACTOR), tone: 'title' },
    { key: `${key} free`, x: width - CARD_PADDING, y: HEAD_TEXT_Y, text: summary, anchor: 'end', tone },
  ]
}

/** An agent's card: a head, a bar for each resource, then lines of text (notes). */
function agentCardScene(view: ClusterView, scales: Scales, agent: AgentView): Scene {
  const { words, width } = view
  const { id, total } = agent
  const key = `agent ${id}`
  const summary = agentSummary(view, agent)
  const notes = agentCardNotes(words, view, agent)

  const barRows = barsFor(scales, key, total).map((bar) => labelledRow(view, bar, total, agentBar(view, bar, agent)))
  const noteRows = notes.map((note, n) => paragraph({ key: `${key} note ${n}`, x: CARD_PADDING, ...note }, width))
  const body = shifted(stackVertically([...barRows, stackVertically(noteRows)], BAR_GAP), 0, HEAD_HEIGHT)
  // Room for one note is always kept, so that the cards do not jump with each offer.
  const height = body.height + (notes.length === 0 ? TEXT_LINE_HEIGHT + BAR_GAP : 0) + BOTTOM_PADDING
  const content = { ...body, height, labels: [...headLabels(key, agent, summary, width), ...body.labels] }

  const background = { isTrouble: statusTone(agent.status) === 'trouble' }
  const facts = [amountsText(words, total, [...scales.keys()]), summary, ...notes.map(({ text }) => text)]
  return onCard(content, key, width, background, agentButtonProps(view, id, facts))
}

/** A label between a box and the picture's right edge: `text` if it fits, else `shortText`. */
function labelBeside(key: string, rect: Rect, text: string, shortText: string, rightEdge: number): Label {
  const x = rect.x + rect.width + LABEL_GAP
  const fitted = truncate(textWidth(text) <= rightEdge - x ? text : shortText, rightEdge - x)
  return { key, x, y: rect.y + rect.height / 2, text: fitted, tone: 'strong' }
}

/** What one waiting instance of an app or framework needs, as bars. A title that does not fit goes beside its bar. */
function waitingInstanceScene(view: ClusterView, scales: Scales, { owner, count, need }: Waiting): Scene {
  const { words, width } = view
  const key = `waiting ${ownerKey(owner)}`
  const nameWithCount = count > 1 ? `${ownerName(owner)} × ${words.number(count)}` : ownerName(owner)
  // A batch framework's queue is no sign of trouble, so it gets only the CPU bar, with the memory in its title.
  const isFrameworkQueue = owner.app === null
  const title = isFrameworkQueue
    ? words.t('waiting.each', { name: nameWithCount, amount: amountText(words, 'mem', need.mem) })
    : nameWithCount
  const tip = words.t('waiting.described', { name: ownerName(owner), count, need: nonZeroAmountsText(words, need) })
  const appearance = { variant: 'pending', color: view.color(owner), isDimmed: isDimmed(view, owner) } as const
  const target = { kind: 'owner', owner } as const
  const bars = barsFor(scales, key, need)
  const shownBars = isFrameworkQueue ? bars.filter(({ measure }) => measure === 'cpus') : bars
  const rows = shownBars.map((bar) => {
    const rect = barSegment(bar, 0, need[bar.measure])
    const innerTitle = firstTextThatFits([title], rect) // Undefined if the box is too narrow or too low.
    const box = { key: waitingKey(owner, bar.measure), ...rect, ...appearance, label: innerTitle, tip, target }
    if (bar.measure !== 'cpus') return labelledRow(view, bar, need, [box])
    // The CPU bar stands for the instance: screen readers name it, and its title is always shown.
    const row = labelledRow(view, bar, need, [{ ...box, ariaLabel: tip }])
    if (innerTitle) return row
    return { ...row, labels: [...row.labels, labelBeside(key, rect, title, nameWithCount, width)] }
  })
  return stackVertically(rows, BAR_GAP)
}

function waitingSectionScene(view: ClusterView, scales: Scales): Scene {
  const { t } = view.words
  const text = view.moreWaiting > 0 ? t('waiting.more', { count: view.moreWaiting }) : t('waiting.size')
  const title: Label = { key: 'waiting', x: 0, y: WAITING_SECTION.headTextY, text: t('waiting.title'), tone: 'title' }
  const caption: Label = { key: 'waiting size', x: view.width, y: WAITING_SECTION.headTextY, text, anchor: 'end' }
  const rows = view.waiting.map((waiting) => waitingInstanceScene(view, scales, waiting))
  return stackVertically(
    [{ height: WAITING_SECTION.headHeight, boxes: [], labels: [title, caption] }, ...rows],
    WAITING_SECTION.gap,
  )
}
