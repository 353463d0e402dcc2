/** Lays out a small cluster as SVG boxes and labels: a card per agent, then the waiting instances at the same scale. */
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
import { type Box, type Label, TEXT_LINE_HEIGHT, type ScenePart, type Scene, stackVertically } from './scene.ts'
import { paragraph } from './paragraph.ts'
import { textWidth, truncate } from '../../../widgets/textWidth.ts'

export const CARD_PADDING = 10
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

/** Returns a labelled bar for each resource (`measure`). The first, for CPUs, is tall enough for task names. */
function resourceRows(
  { words }: SceneLayoutContext,
  scales: Scales,
  key: string,
  size: Amounts,
  draw: (bar: Bar) => Box[],
): ScenePart[] {
  return scales.measures
    .filter((measure) => measure === 'cpus' || measure === 'mem' || size[measure] > 0)
    .map((measure, n) => (y) => {
      const bar = {
        key: `${key} ${measure}`,
        measure,
        scale: scales.of(measure),
        y,
        height: n === 0 ? CPU_BAR_HEIGHT : BAR_HEIGHT,
      }
      const label = {
        key: bar.key,
        x: CARD_PADDING,
        y: y + bar.height / 2,
        text: amountText(words, measure, size[measure]),
      }
      return { height: bar.height, boxes: draw(bar), labels: [label] }
    })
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
  const bars = resourceRows(context, scales, key, agent.total, (bar) => agentBar(model, context, bar, agent))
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
  const frame: Box[] = [
    { key, ...rect, variant: 'card', isTrouble: trouble },
    {
      key,
      ...rect,
      variant: 'area',
      name: `${name}${words.colon}${described.join('; ')}`,
      target: { kind: 'agent', agent: agent.id },
      isSelected: context.highlight.agent === agent.id,
    },
  ]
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
  return { height: rect.height, boxes: [...frame, ...body.boxes], labels: [...head, ...body.labels] }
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
  // `block` adds the title here if it does not fit into the CPU bar.
  const titlesBesideBar: Label[] = []
  const block = (bar: Bar): Box[] => {
    const rect = barSegment(bar, 0, need[bar.measure])
    const [isCpuBar, label] = [bar.measure === 'cpus', firstTextThatFits([title], rect)]
    const x = rect.x + rect.width + LABEL_GAP
    if (isCpuBar && !label) {
      const text = truncate(textWidth(title) <= width - x ? title : nameWithCount, width - x)
      titlesBesideBar.push({ key, x, y: bar.y + bar.height / 2, text, tone: 'strong' })
    }
    const appearance = { variant: 'pending', color: context.color(owner), isDimmed: isDimmed(context, owner) } as const
    const texts = { label, tip, name: isCpuBar ? tip : undefined }
    return [{ key: waitingKey(owner, bar.measure), ...rect, ...appearance, ...texts, target: { kind: 'owner', owner } }]
  }
  const scene = stackVertically(
    resourceRows(context, scales, key, need, block).slice(0, isFrameworkQueue ? 1 : undefined),
    BAR_GAP,
    top,
  )
  return { ...scene, labels: [...scene.labels, ...titlesBesideBar] }
}

export function waitingScene(model: ClusterModel, context: SceneLayoutContext, scales: Scales, top: number): Scene {
  const { waiting, moreWaiting } = model
  if (waiting.length === 0) return { height: 0, boxes: [], labels: [] }
  const { t } = context.words
  const head = (y: number): Scene => {
    const title: Label = { key: 'waiting', x: 0, y: y + 14, text: t('waiting.title'), tone: 'title' }
    const text = moreWaiting > 0 ? t('waiting.more', { count: moreWaiting }) : t('waiting.size')
    const size: Label = { key: 'waiting size', x: context.width, y: y + 14, text, anchor: 'end' }
    return { height: 20, boxes: [], labels: [title, size] }
  }
  return stackVertically([head, ...waiting.map((one) => (y: number) => waitingRows(context, scales, one, y))], 8, top)
}

export function cardsScene(model: ClusterModel, context: SceneLayoutContext): Scene {
  const scales = scalesOf(model, context)
  const cards = model.agents.map((agent) => (top: number) => agentCardScene(model, context, scales, agent, top))
  return stackVertically([...cards, (top) => waitingScene(model, context, scales, top)], 6)
}
