/**
 * The cluster in a small window: one row with a CPU bar for each agent, below its name. If they would be too narrow, the
 * row has the cluster's totals. While an app fits nowhere, the bars show the resource that it lacks.
 */
import { type AgentView, reachableAgents, sumUsage } from '#narration/cluster/agents.ts'
import type { Measure } from '#narration/cluster/amounts.ts'
import { agentsByPlace } from '#narration/cluster/places.ts'
import { amountText } from '#narration/text/amounts.ts'
import { max } from 'd3'
import { textWidth, truncate } from '../../../widgets/textWidth.ts'
import { type ClusterView, MIN_AGENTS_FOR_TILES } from './model.ts'
import { type Box, type Label, type Scene, combined, shifted, TEXT_LINE_HEIGHT } from './scene.ts'
import {
  type Bar,
  barScale,
  barSegment,
  firstTextThatFits,
  MIN_LABELLED_HEIGHT,
  summedBar,
  sumOfTaskAmounts,
} from './bars.ts'
import { agentBar, tasksBar } from './taskBlocks.ts'
import { agentSummary, noteForms, sizeTexts } from './cards.ts'
import { CPUS_AND_MEM } from './clusterText.ts'
import { shortagesOn } from './fitNote.ts'
import { agentCardNotes, statusSign, statusTone } from './notes.ts'

const GAP = 8
const MIN_CELL_WIDTH = 44
const BAR = { y: TEXT_LINE_HEIGHT + 1, height: MIN_LABELLED_HEIGHT }
const HEIGHT = BAR.y + BAR.height
const TEXT_Y = TEXT_LINE_HEIGHT / 2

/** The resource that this agent lacks, or else that the others lack, so that the bars can be compared. */
function measureOf({ fit, agents }: ClusterView, agent: AgentView): Measure {
  return [agent, ...agents].flatMap((one) => shortagesOn(fit, one))[0]?.measure ?? 'cpus'
}

/** A note, or else the agent's size, stands beside the name if it fits. If not, an agent in trouble has a red name. */
function agentCell(view: ClusterView, agent: AgentView): Scene {
  const { words, width } = view
  const key = `agent ${agent.id}`
  const measure = measureOf(view, agent)
  const scale = barScale(
    max(view.agents, ({ total }) => total[measure]),
    [0, width],
  )
  const name = truncate(agent.id, width)
  const notes = agentCardNotes(words, view, agent).filter(
    ({ isMinor, offeredTo }) => !isMinor || offeredTo !== undefined,
  )
  const [note] = notes
  const sizes = measure === 'cpus' ? sizeTexts(view, agent) : [amountText(words, measure, agent.total[measure])]
  const forms = note ? noteForms(notes) : sizes
  // At the end of the cell, the text would seem to belong to the next agent's name.
  const x = textWidth(name) + GAP
  const text = forms?.find((form) => x + textWidth(form) <= width)
  const tone = (text ? undefined : statusTone(agent.status)) ?? 'strong'
  const labels: Label[] = [{ key, x: 0, y: TEXT_Y, text: name, tone }]
  if (text) labels.push({ key: `${key} state`, x, y: TEXT_Y, text, tone: note?.tone })
  const ariaLabel = `${agent.id}${words.colon}${agentSummary(view, agent)}`
  const target = { kind: 'agent', agent: agent.id } as const
  const area: Box = { key, x: 0, y: 0, width, height: HEIGHT, variant: 'area', ariaLabel, target }
  const bar: Bar = { key, measure, scale, ...BAR }
  const statusTexts = text ? [] : [...(note?.short ?? []), statusSign(agent.status)]
  const unusable = agent.status === 'active' ? [] : unusableBox(view, bar, agent, statusTexts)
  return {
    height: HEIGHT,
    boxes: [area, ...agentBar(view, bar, unusable.length > 0 ? { ...agent, reservedFor: [] } : agent), ...unusable],
    labels,
  }
}

/** Covers the unused part of an agent that is not offered, which would otherwise look like free room. */
function unusableBox(view: ClusterView, bar: Bar, agent: AgentView, texts: readonly string[]): Box[] {
  const taken = Math.max(agent.used[bar.measure], sumOfTaskAmounts(view.tasksOf(agent), bar))
  const total = agent.total[bar.measure]
  if (taken >= total) return []
  const rect = barSegment(bar, taken, total - taken)
  const label = firstTextThatFits(texts, rect)
  return [{ key: `${bar.key} unusable`, ...rect, variant: 'faded', color: view.color(null), label, isOverlay: true }]
}

function totalCell(view: ClusterView, measure: (typeof CPUS_AND_MEM)[number]): Scene {
  const { agents, words, width } = view
  const reachable = reachableAgents(agents)
  const usage = sumUsage(reachable)
  // Memory needs both of its units, which may differ.
  const used = measure === 'cpus' ? words.number(usage.used.cpus, 1) : amountText(words, measure, usage.used[measure])
  const text = words.t('strip.used', { used, total: amountText(words, measure, usage.total[measure]) })
  const area: Box = { key: measure, x: 0, y: 0, width, height: HEIGHT, variant: 'area', ariaLabel: text }
  const bar = { key: measure, measure, scale: barScale(usage.total[measure], [0, width]), ...BAR }
  const label: Label = { key: measure, x: 0, y: TEXT_Y, text: truncate(text, width) }
  const isSmall = agents.length < MIN_AGENTS_FOR_TILES
  const blocks = isSmall ? tasksBar(view, bar, usage, reachable.flatMap(view.tasksOf)) : summedBar(view, bar, usage)
  return { height: HEIGHT, boxes: [area, ...blocks], labels: [label] }
}

export function stripScene(view: ClusterView): Scene {
  const { agents, moment } = view
  const cellWidth = (count: number): number => (view.width + GAP) / count - GAP
  function row<T>(items: readonly T[], cell: (view: ClusterView, item: T) => Scene): Scene {
    const width = cellWidth(items.length)
    return combined(items.map((item, n) => shifted(cell({ ...view, width }, item), n * (width + GAP), 0)))
  }
  const hasCells = agents.length > 0 && agents.length < MIN_AGENTS_FOR_TILES
  if (!hasCells || cellWidth(agents.length) < MIN_CELL_WIDTH) return row(CPUS_AND_MEM, totalCell)
  return row(
    agentsByPlace(moment, agents).flatMap((place) => place.agents),
    agentCell,
  )
}
