/**
 * Lays out a small cluster as SVG boxes and labels: a card per agent, then the waiting instances at the same scale. A
 * `ScenePart` is a function of its top y, which `stackVertically` calls once the parts above it are laid out.
 */
import type { AgentView } from '#derive/cluster/agents.ts'
import type { Amounts, Measure } from '#derive/cluster/amounts.ts'
import type { Waiting } from '#derive/cluster/waiting.ts'
import { ownerKey } from '#derive/trace/owners.ts'
import { amountText } from '#derive/text/amounts.ts'
import { max } from 'd3'
import { barScale, agentBar, type Bar, firstTextThatFits, isDimmed, barSegment, waitingKey } from './bars.ts'
import { amountsText, nonZeroAmountsText, ownerName } from './clusterText.ts'
import { type ClusterModel, resourcesToDraw, type SceneLayoutContext } from './model.ts'
import { isAgentInTrouble, agentCardNotes } from './notes.ts'
import {
  type Box,
  type Label,
  type Rect,
  TEXT_LINE_HEIGHT,
  type ScenePart,
  type Scene,
  stackVertically,
} from './scene.ts'
import { paragraph } from './paragraph.ts'
import { textWidth, truncate } from '../../../widgets/textWidth.ts'

export const CARD_PADDING = 10
const CARD_GAP = 6
const WAITING = { headHeight: 20, headTextY: 14, gap: 8 }
const BAR_GAP = 3
const HEAD_HEIGHT = 28
const HEAD_TEXT_Y = 15
const CPU_BAR_HEIGHT = 28
const BAR_HEIGHT = 14
const LABEL_GAP = 6
const MIN_LABEL_WIDTH = 44
const BOTTOM_PADDING = 5
/** Width of a title relative to the normal text that `truncate` measures. */
const TITLE_WIDTH_FACTOR = 1.15
/** An instance that is larger than every agent shrinks the scale by at most this factor. */
const MAX_OVERSIZE = 3

interface Scales {
  readonly measures: readonly Measure[]
  readonly of: (measure: Measure) => Bar['scale']
}

/** One scale for each resource, shared by all agents and the waiting instances. */
export function scalesOf(model: ClusterModel, { words, width }: SceneLayoutContext): Scales {
  const measures = resourcesToDraw(model)
  const sizes = [...new Set(model.agents.map(({ total }) => total)), ...model.waiting.map(({ need }) => need)]
  const widest = max(measures, (measure) => max(sizes, (size) => textWidth(amountText(words, measure, size[measure]))))
  const left = CARD_PADDING + Math.max(MIN_LABEL_WIDTH, widest ?? 0) + LABEL_GAP
  const of = (measure: Measure): Bar['scale'] => {
    const largest = max(model.agents, ({ total }) => total[measure]) ?? 0
    const need = max(model.waiting, (one) => one.need[measure]) ?? 0
    const end = largest === 0 ? need : Math.min(Math.max(largest, need), largest * MAX_OVERSIZE)
    return barScale(end, [left, width - CARD_PADDING])
  }
  return { measures, of }
}

interface BarContent {
  readonly boxes: readonly Box[]
  readonly labels?: readonly Label[]
}

/** Returns a labelled bar for each resource (`measure`). The first, for CPUs, is tall enough for task names. */
function resourceRows(
  { words }: SceneLayoutContext,
  scales: Scales,
  key: string,
  size: Amounts,
  draw: (bar: Bar) => BarContent,
): ScenePart[] {
  const row = (measure: Measure, y: number): Scene => {
    const height = measure === 'cpus' ? CPU_BAR_HEIGHT : BAR_HEIGHT
    const bar = { key: `${key} ${measure}`, measure, scale: scales.of(measure), y, height }
    const amount = { key: bar.key, x: CARD_PADDING, y: y + height / 2, text: amountText(words, measure, size[measure]) }
    const { boxes, labels = [] } = draw(bar)
    return { height, boxes, labels: [amount, ...labels] }
  }
  const shown = scales.measures.filter((measure) => measure === 'cpus' || measure === 'mem' || size[measure] > 0)
  return shown.map((measure) => (y) => row(measure, y))
}

export function agentSummary({ words }: SceneLayoutContext, { status, unused }: AgentView): string {
  if (status !== 'active') return words.t(`status.${status}`)
  return words.t('free', { amount: amountsText(words, unused, ['cpus', 'mem']) })
}

/** An agent's card: a head with its name and free resources, a bar for each resource, then its notes. */
export function agentCardScene(
  model: ClusterModel,
  context: SceneLayoutContext,
  scales: Scales,
  agent: AgentView,
  top: number,
): Scene {
  const { words, width } = context
  const key = `agent ${agent.id}`
  const [name, summary, notes] = [agent.id, agentSummary(context, agent), agentCardNotes(words, model, agent)]
  const bars = resourceRows(context, scales, key, agent.total, (bar) => ({
    boxes: agentBar(model, context, bar, agent),
  }))
  const lines = notes.map((note, n) => (y: number) => {
    const tone = note.isTrouble ? 'trouble' : undefined
    return paragraph({ key: `${key} note ${n}`, x: CARD_PADDING, text: note.text, tone }, width - 2 * CARD_PADDING, y)
  })
  const body = stackVertically([...bars, (y) => stackVertically(lines, 0, y)], BAR_GAP, top + HEAD_HEIGHT)
  // Room for one note is always kept, so that the cards do not jump with each offer.
  const emptyNoteHeight = notes.length === 0 ? TEXT_LINE_HEIGHT + BAR_GAP : 0
  const rect = { x: 0, y: top, width, height: HEAD_HEIGHT + body.height + emptyNoteHeight + BOTTOM_PADDING }
  const trouble = isAgentInTrouble(agent.status)
  const tone = trouble ? 'trouble' : undefined
  const described = [amountsText(words, agent.total, scales.measures), summary, ...notes.map(({ text }) => text)]
  const accessibleName = `${name}${words.colon}${described.join('; ')}`
  // These two are drawn in different layers, so they can have the same key.
  const background: Box = { key, ...rect, variant: 'card', isTrouble: trouble }
  const clickArea: Box = {
    key,
    ...rect,
    variant: 'area',
    name: accessibleName,
    target: { kind: 'agent', agent: agent.id },
    isSelected: context.highlight.agent === agent.id,
  }
  const head: Label[] = [
    {
      key,
      x: CARD_PADDING,
      y: top + HEAD_TEXT_Y,
      text: truncate(name, (width - 3 * CARD_PADDING - textWidth(summary)) / TITLE_WIDTH_FACTOR),
      tone: 'title',
    },
    { key: `${key} free`, x: width - CARD_PADDING, y: top + HEAD_TEXT_Y, text: summary, anchor: 'end', tone },
  ]
  return { height: rect.height, boxes: [background, clickArea, ...body.boxes], labels: [...head, ...body.labels] }
}

/** What one waiting instance of an app or framework needs, as bars. A title that does not fit goes beside its bar. */
function waitingRows(context: SceneLayoutContext, scales: Scales, { owner, count, need }: Waiting, top: number): Scene {
  const { words, width } = context
  const key = `waiting ${ownerKey(owner)}`
  const nameWithCount = count > 1 ? `${ownerName(owner)} × ${words.number(count)}` : ownerName(owner)
  // A batch framework's queue is the normal case, and gets one row.
  const isFrameworkQueue = owner.app === null
  const title = isFrameworkQueue
    ? words.t('waiting.each', { name: nameWithCount, amount: amountText(words, 'mem', need.mem) })
    : nameWithCount
  const tip = words.t('waiting.described', { name: ownerName(owner), count, need: nonZeroAmountsText(words, need) })
  const titleBeside = (rect: Rect): Label => {
    const x = rect.x + rect.width + LABEL_GAP
    const text = truncate(textWidth(title) <= width - x ? title : nameWithCount, width - x)
    return { key, x, y: rect.y + rect.height / 2, text, tone: 'strong' }
  }
  const appearance = { variant: 'pending', color: context.color(owner), isDimmed: isDimmed(context, owner) } as const
  const target = { kind: 'owner', owner } as const
  const rows = resourceRows(context, scales, key, need, (bar) => {
    const rect = barSegment(bar, 0, need[bar.measure])
    const label = firstTextThatFits([title], rect)
    const box = { key: waitingKey(owner, bar.measure), ...rect, ...appearance, label, tip, target }
    if (bar.measure !== 'cpus') return { boxes: [box] }
    // Only the CPU bar has the title and an accessible name.
    return { boxes: [{ ...box, name: tip }], labels: label ? [] : [titleBeside(rect)] }
  })
  return stackVertically(isFrameworkQueue ? rows.slice(0, 1) : rows, BAR_GAP, top)
}

export function waitingScene(model: ClusterModel, context: SceneLayoutContext, scales: Scales, top: number): Scene {
  const { waiting, moreWaiting } = model
  if (waiting.length === 0) return { height: 0, boxes: [], labels: [] }
  const { t } = context.words
  const head = (y: number): Scene => {
    const title: Label = { key: 'waiting', x: 0, y: y + WAITING.headTextY, text: t('waiting.title'), tone: 'title' }
    const text = moreWaiting > 0 ? t('waiting.more', { count: moreWaiting }) : t('waiting.size')
    const size: Label = { key: 'waiting size', x: context.width, y: y + WAITING.headTextY, text, anchor: 'end' }
    return { height: WAITING.headHeight, boxes: [], labels: [title, size] }
  }
  const rows = waiting.map((one) => (y: number) => waitingRows(context, scales, one, y))
  return stackVertically([head, ...rows], WAITING.gap, top)
}

export function cardsScene(model: ClusterModel, context: SceneLayoutContext): Scene {
  const scales = scalesOf(model, context)
  const cards = model.agents.map((agent) => (top: number) => agentCardScene(model, context, scales, agent, top))
  return stackVertically([...cards, (top) => waitingScene(model, context, scales, top)], CARD_GAP)
}
