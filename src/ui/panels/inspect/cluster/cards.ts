/**
 * Lays out a small cluster as a `Scene` (boxes, labels and a height): a card per agent, then the waiting instances.
 *
 *     agent-1  [/web][/db ]  2 CPUs free     a bar per resource (`measure`), at the same scale in all cards
 *     4 CPUs   4 GB memory  [==][=]_____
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
import type { Note } from './fitNote.ts'
import { resourcesToDraw, type ClusterView } from './model.ts'
import { activityInBar, agentCardNotes, statusTone } from './notes.ts'
import { type Box, type Label, type Rect, type Scene, stackVertically, onCard, paragraph, shifted } from './scene.ts'

const CARD_GAP = 3
const PADDING = { x: 8, top: 4, bottom: 2 }
const WAITING_SECTION = { headHeight: 17, headTextY: 9, gap: 1 }
/** The CPU bar is tall enough for task names. The others are thin, in the middle of a line of text. */
const CPU_BAR = { y: 0, height: 20 }
const THIN_BAR = { y: 5, height: 7 }
const THIN_ROW_HEIGHT = 16
const LABEL_GAP = 6
const NAME_WIDTH = { min: 48, max: 104 }
/** Width of a title relative to the normal text that `truncate` measures. */
const TITLE_WIDTH_FACTOR = 1.15
/** The full width of a bar stands for at most this many times the largest agent. */
const MAX_NEED_TO_AGENT_RATIO = 3

type Scales = ReadonlyMap<Measure, Bar['scale']>

/** All agents of the view determine the scale, even those that get no card. */
export function cardsScene(view: ClusterView, agentsWithCard = view.agents): Scene {
  const scales = scalesOf(view)
  const cards = agentsWithCard.map((agent) => agentCardScene(view, scales, agent))
  return stackVertically(view.waiting.length > 0 ? [...cards, waitingSectionScene(view, scales)] : cards, CARD_GAP)
}

/** One scale for each resource, shared by all agents and the waiting instances. */
function scalesOf(view: ClusterView): Scales {
  const { width } = view
  const measures = resourcesToDraw(view)
  const sizes = [...new Set(view.agents.map(({ total }) => total)), ...view.waiting.map(({ need }) => need)]
  const widestLabel = (measure: Measure) => max(sizes, (size) => textWidth(sizeText(view, measure, size))) ?? 0
  const widestName = (max(view.agents, ({ id }) => textWidth(id)) ?? 0) * TITLE_WIDTH_FACTOR
  const nameWidth = Math.max(NAME_WIDTH.min, widestLabel('cpus'), Math.min(widestName, NAME_WIDTH.max))
  const cpuLeft = Math.ceil(PADDING.x + nameWidth + LABEL_GAP)
  const thinLeft =
    cpuLeft +
    (max(
      measures.filter((measure) => measure !== 'cpus'),
      widestLabel,
    ) ?? 0) +
    LABEL_GAP
  const scaleOf = (measure: Measure): Bar['scale'] => {
    const largestAgent = max(view.agents, ({ total }) => total[measure]) ?? 0
    const largestNeed = max(view.waiting, (waiting) => waiting.need[measure]) ?? 0
    // An instance that fits no agent should be seen to be larger, but must not shrink the agents to slivers.
    const shownNeed = largestAgent > 0 ? Math.min(largestNeed, largestAgent * MAX_NEED_TO_AGENT_RATIO) : largestNeed
    return barScale(Math.max(largestAgent, shownNeed), [measure === 'cpus' ? cpuLeft : thinLeft, width - PADDING.x])
  }
  return new Map(measures.map((measure) => [measure, scaleOf(measure)]))
}

/** Empty bars for CPUs, memory and any other resource in `size`. */
function barsFor(scales: Scales, key: string, size: Amounts): Bar[] {
  return [...scales]
    .filter(([measure]) => measure === 'cpus' || measure === 'mem' || size[measure] > 0)
    .map(([measure, scale]) => ({
      key: `${key} ${measure}`,
      measure,
      scale,
      ...(measure === 'cpus' ? CPU_BAR : THIN_BAR),
    }))
}

/** Only an agent's memory is named, so that the bars stay in place when a waiting instance appears below them. */
function sizeText({ words, waiting }: ClusterView, measure: Measure, size: Amounts): string {
  const amount = amountText(words, measure, size[measure])
  return measure === 'mem' && !waiting.some(({ need }) => need === size) ? words.t('bar.memory', { amount }) : amount
}

const cpuBarLeft = (scales: Scales): number => scales.get('cpus')?.(0) ?? 0

/** A thin bar's boxes, with its amount in `size` on their left. */
function thinRow(view: ClusterView, scales: Scales, { key, measure }: Bar, size: Amounts, boxes: Box[]): Scene {
  const label = { key, x: cpuBarLeft(scales), y: THIN_ROW_HEIGHT / 2, text: sizeText(view, measure, size) }
  return { height: THIN_ROW_HEIGHT, boxes, labels: [label] }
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

/** An agent's name and CPU bar. The bar's free part says what happens to it, if there is room. */
function cpuRow(view: ClusterView, bar: Bar, agent: AgentView, notes: readonly Note[]): Scene {
  const { key, scale, height } = bar
  const boxes = agentBar(view, bar, agent)
  const y = height / 2
  const name = truncate(agent.id, (scale(0) - PADDING.x - 2) / TITLE_WIDTH_FACTOR)
  const labels: Label[] = [
    { key, x: PADDING.x, y, text: name, tone: 'title' },
    { key: `${key} size`, x: PADDING.x, y: height + THIN_ROW_HEIGHT / 2, text: sizeText(view, 'cpus', agent.total) },
  ]
  const blocks = boxes.filter(({ variant }) => variant !== 'track' && variant !== 'hatched')
  const right = scale(agent.total.cpus) - LABEL_GAP
  const room = right - (max(blocks, ({ x, width }) => x + width) ?? scale(0)) - 2
  const activity = activityInBar(notes)
  const free = view.words.t('strip.free', { amount: amountText(view.words, 'cpus', agent.unused.cpus) })
  const text = (activity ?? [free]).find((candidate) => textWidth(candidate) <= room)
  if (text && agent.status === 'active')
    labels.push({ key: `${key} free`, x: right, y, text, anchor: 'end', tone: 'overBar' })
  return { height, boxes, labels }
}

/** An agent's card: a bar for each resource, then lines of text (notes). */
function agentCardScene(view: ClusterView, scales: Scales, agent: AgentView): Scene {
  const { words, width } = view
  const { id, total } = agent
  const key = `agent ${id}`
  const summary = agentSummary(view, agent)
  const notes = agentCardNotes(words, view, agent)

  const barRows = barsFor(scales, key, total).map((bar) =>
    bar.measure === 'cpus'
      ? cpuRow(view, bar, agent, notes)
      : thinRow(view, scales, bar, total, agentBar(view, bar, agent)),
  )
  const noteRows = notes
    .filter(({ isMinor }) => view.showsAllNotes || !isMinor)
    .map(({ text, tone }, n) => {
      const status = n === 0 && agent.status !== 'active' ? `${summary} · ` : ''
      return paragraph({ key: `${key} note ${n}`, x: PADDING.x, text: status + text, tone }, width)
    })
  const body = shifted(stackVertically([...barRows, ...noteRows]), 0, PADDING.top)
  const content = { ...body, height: body.height + PADDING.bottom }

  const background = { isTrouble: statusTone(agent.status) === 'trouble' }
  const facts = [summary, ...notes.map(({ text }) => text)]
  const button = agentButtonProps(view, id, [amountsText(words, total, [...scales.keys()]), ...facts])
  return onCard(content, key, width, background, { ...button, tip: facts.join(' · ') })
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
    if (bar.measure !== 'cpus') return thinRow(view, scales, bar, need, [box])
    // The CPU bar stands for the instance: screen readers name it, and its title is always shown.
    const size = { key: bar.key, x: PADDING.x, y: bar.height / 2, text: sizeText(view, 'cpus', need) }
    const row = { height: bar.height, boxes: [{ ...box, ariaLabel: tip }], labels: [size] }
    if (innerTitle) return row
    return { ...row, labels: [...row.labels, labelBeside(key, rect, title, nameWithCount, width)] }
  })
  return stackVertically(rows)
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
