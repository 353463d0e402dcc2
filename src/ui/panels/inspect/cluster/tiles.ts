/**
 * Lays out the picture of a large cluster as SVG boxes and labels. Each agent is a small tile with bars for CPU and
 * memory. With hundreds of agents, similar ones share a card, which a click opens into tiles. Lengths are in px.
 * A `Scene` is a piece of the picture: boxes, labels and a height. A task's `owner` is its app, or else its framework.
 */
import type { AgentView } from '#narration/cluster/agents.ts'
import { groupAgents } from '#narration/cluster/groups.ts'
import { agentsByPlace } from '#narration/cluster/places.ts'
import { ownerKey } from '#facts/trace/owners.ts'
import { taskMarksAt, type TaskView } from '#narration/cluster/tasks.ts'
import { groups, max } from 'd3'
import { textWidth, truncate } from '../../../widgets/textWidth.ts'
import {
  barScale,
  endToEnd,
  sumOfTaskAmounts,
  type Bar,
  isDimmed,
  barSegment,
  backgroundTrack,
  unusedBoxes,
} from './bars.ts'
import { agentSummary, agentButtonProps, cardsScene } from './cards.ts'
import { ownerName, CPUS_AND_MEM } from './clusterText.ts'
import { groupCard } from './groupCard.ts'
import { MIN_AGENTS_FOR_GROUPS, type ClusterView } from './model.ts'
import { statusSign, statusTexts, statusTone } from './notes.ts'
import { placesScene } from './places.ts'
import { type Box, type Label, type Scene, stackVertically, combined, onCard, paragraph, shifted } from './scene.ts'
import { BAR_GAP, columnsOf, fitTiles, TILE_GAP, tileForCount, tileHeight, type TileShape } from './tileShapes.ts'

const SCALE_SAMPLE_SIZE = 48
const MAX_TILES_PER_GROUP = 96
const SECTION_GAP = 6
const MAX_TOOLTIP_OWNERS = 6
/** Width of a small label relative to the normal text. */
const SMALL_WIDTH_FACTOR = 11 / 12
const MIN_STATUS_MARGIN = 2

/** `largest`: the amounts that fill a bar. All tiles share them, so a smaller agent has shorter bars. */
type TileLayout = TileShape & { readonly largest: Readonly<Record<'cpus' | 'mem', number | undefined>> }

function tileLayout(agents: readonly AgentView[], shape: TileShape): TileLayout {
  return {
    ...shape,
    largest: { cpus: max(agents, ({ total }) => total.cpus), mem: max(agents, ({ total }) => total.mem) },
  }
}

/** From top to bottom: the tiles or group cards, a detailed card of the selected agent, and the waiting instances. */
export function tilesScene(view: ClusterView, openGroupKey: string | null): Scene {
  const { agents } = view
  const allAgents = agents.length < MIN_AGENTS_FOR_GROUPS ? [tilesByPlace(view)] : groupScenes(view, openGroupKey)
  const selected = agents.filter(({ id }) => id === view.highlight.agent)
  // `cardsScene` draws the selected agent and the waiting instances, scaled to the largest of `agentsForScale`.
  const agentsForScale = selected.length > 0 ? selected : agents.slice(0, SCALE_SAMPLE_SIZE)
  const details = cardsScene({ ...view, agents: agentsForScale, room: undefined }, selected)
  return stackVertically([...allAgents, details], SECTION_GAP)
}

function tilesByPlace(view: ClusterView): Scene {
  const places = agentsByPlace(view.moment, view.agents)
  const layout = tileLayout(view.agents, fitTiles(view))
  return placesScene(view, places, TILE_GAP, (agents) => tileGrid(view, agents, layout))
}

function groupScenes(view: ClusterView, openGroupKey: string | null): Scene[] {
  return groupAgents(view.agents).flatMap((group) => {
    const card = groupCard(view, group, group.key === openGroupKey)
    if (group.key !== openGroupKey) return [card]
    const shown = group.agents.slice(0, MAX_TILES_PER_GROUP)
    const tiles = tileGrid(view, shown, tileLayout(shown, tileForCount(shown.length)))
    if (group.agents.length <= MAX_TILES_PER_GROUP) return [card, tiles]
    const text = view.words.t('moreAgents', { count: group.agents.length - MAX_TILES_PER_GROUP })
    return [card, tiles, paragraph({ key: 'more', x: 0, text }, view.width)]
  })
}

function tileGrid(view: ClusterView, agents: readonly AgentView[], layout: TileLayout): Scene {
  const columns = columnsOf(layout, view.width)
  const columnWidth = (view.width + TILE_GAP) / columns
  const stretched = { ...layout, width: columnWidth - TILE_GAP }
  const tiles = agents.map((agent, i) => {
    const [column, row] = [i % columns, Math.floor(i / columns)]
    return shifted(tile(view, agent, stretched), column * columnWidth, row * (tileHeight(layout) + TILE_GAP))
  })
  return combined(tiles)
}

function tile(view: ClusterView, agent: AgentView, layout: TileLayout): Scene {
  const owners = [...new Set(view.tasksOf(agent).map(({ owner }) => ownerName(owner)))]
  const { id, status } = agent
  const summary =
    status === 'active' ? agentSummary(view, agent) : statusTexts(view.words, view.moment, id, status).label
  const button = agentButtonProps(view, agent.id, [summary, ...owners.slice(0, MAX_TOOLTIP_OWNERS)])
  const color = agent.status === 'active' ? undefined : 'var(--text-2)'
  const background = { color, isTrouble: statusTone(agent.status) === 'trouble' }
  const content = tileContent(view, agent, layout)
  return onCard(content, `tile ${agent.id}`, layout.width, background, { ...button, tip: button.ariaLabel })
}

/** A small tile has only bars. A named one adds the agent's name; its status replaces the bars if it has no task. */
function tileContent(view: ClusterView, agent: AgentView, layout: TileLayout): Scene {
  const { width, inset } = layout
  const height = tileHeight(layout)
  if (layout.name === 0) return { height, boxes: tileBars(view, agent, layout), labels: [] }
  const [nameY, statusY] = [inset + layout.name / 2 - 2, (height + layout.name) / 2]
  const line = { x: inset, tone: statusTone(agent.status) }
  const name = { ...line, key: `tile ${agent.id}`, y: nameY, text: truncate(agent.id, width - 2 * inset) }
  if (agent.status === 'active')
    return { height, boxes: tileBars(view, agent, layout), labels: [{ ...name, tone: 'strong' }] }
  if (view.tasksOf(agent).length > 0) {
    const room = width - 2 * inset - textWidth(name.text) - MIN_STATUS_MARGIN
    const forms = [agentSummary(view, agent), statusSign(agent.status)]
    const text = forms.find((form) => statusWidth(view, form) <= room) ?? ''
    const isSmall = !view.isPresenting
    const beside: Label = { ...name, key: `${name.key} status`, x: width - inset, anchor: 'end', text, isSmall }
    return { height, boxes: tileBars(view, agent, layout), labels: [name, beside] }
  }
  const status = { ...line, key: `tile ${agent.id} status`, y: statusY, ...tileStatus(view, agent, layout) }
  return { height, boxes: [], labels: [name, status] }
}

const statusWidth = ({ isPresenting }: ClusterView, text: string): number =>
  textWidth(text) * (isPresenting ? 1 : SMALL_WIDTH_FACTOR)

/** The whole status, in smaller type if necessary, or else a sign. The tooltip always has the words. */
function tileStatus(
  view: ClusterView,
  agent: AgentView,
  { width, inset }: TileLayout,
): Pick<Label, 'x' | 'text' | 'isSmall'> {
  const text = agentSummary(view, agent)
  if (textWidth(text) <= width - 2 * inset) return { x: inset, text }
  const margin = (width - statusWidth(view, text)) / 2
  if (margin < MIN_STATUS_MARGIN) return { x: inset, text: statusSign(agent.status) }
  return { x: Math.min(inset, margin), text, isSmall: !view.isPresenting }
}

/** The bars for CPU and memory, at the bottom of a tile. */
function tileBars(view: ClusterView, agent: AgentView, layout: TileLayout): Box[] {
  const { width, inset, name, cpus, largest } = layout
  return CPUS_AND_MEM.flatMap((measure) => {
    const scale = barScale(largest[measure], [inset, width - inset + 1])
    const y = inset + name + (measure === 'mem' ? cpus + BAR_GAP : 0)
    const bar = { key: `tile ${agent.id} ${measure}`, measure, scale, y, height: layout[measure] }
    return barByOwner(view, bar, agent)
  })
}

function variantOf({ moment }: ClusterView, { measure }: Bar, tasks: readonly TaskView[]): Box['variant'] {
  if (tasks.some((task) => taskMarksAt(moment, task).isServing)) return 'solid'
  return measure === 'cpus' && tasks.every((task) => taskMarksAt(moment, task).discrepancy === 'dead')
    ? 'dead'
    : 'faded'
}

/** One block for each owner, because a tile has no room for single tasks. Overlays let clicks through to the tile. */
function barByOwner(view: ClusterView, bar: Bar, agent: AgentView): Box[] {
  const byOwner = groups(view.tasksOf(agent), ({ owner }) => ownerKey(owner))
  const placed = endToEnd(byOwner, ([, tasks]) => sumOfTaskAmounts(tasks, bar))
  const blocks = placed.map(({ item: [key, tasks], from, to }): Box => {
    const { owner } = tasks[0] as TaskView
    const variant = variantOf(view, bar, tasks)
    const rect = barSegment(bar, from, to - from)
    return { key: `${bar.key} ${key}`, ...rect, variant, color: view.color(owner), isDimmed: isDimmed(view, owner) }
  })
  const offers = unusedBoxes(view, bar, { ...agent, reservedFor: [] }) // A tile shows no reservations.
  return [...backgroundTrack(bar, agent), ...offers, ...blocks].map((box) => ({ ...box, isOverlay: true }))
}
