/**
 * Lays out the picture of a large cluster as SVG boxes and labels. Each agent is a small tile with bars for CPU and
 * memory. With hundreds of agents, similar ones share a card, which a click opens into tiles. Lengths are in px.
 */
import type { AgentView } from '#derive/cluster/agents.ts'
import { type AgentGroup, groupAgents } from '#derive/cluster/groups.ts'
import { ownerKey } from '#derive/trace/owners.ts'
import type { TaskView } from '#derive/cluster/tasks.ts'
import { isHighlighted } from '#store/session/highlight.ts'
import { groups } from 'd3'
import { truncate } from '../../../widgets/textWidth.ts'
import { barScale, endToEnd, sumOfTaskAmounts, type Bar, isDimmed, barSegment, summedBar } from './bars.ts'
import { agentSummary, agentArea, cardsScene } from './cards.ts'
import { amountsText, ownerName } from './clusterText.ts'
import { MIN_AGENTS_FOR_GROUPS, type ClusterView } from './model.ts'
import { statusTone } from './notes.ts'
import {
  type Box,
  type Label,
  type Scene,
  stackVertically,
  CARD_PADDING,
  combined,
  onCard,
  paragraph,
  shifted,
} from './scene.ts'

const MEASURES = ['cpus', 'mem'] as const
/** Up to this number of tiles, each has its agent's name. */
const MAX_NAMED_TILES = 48
const MAX_TILES_PER_GROUP = 96
const GAP = 4
const SECTION_GAP = 6
const NAMED_TILE = { width: 66, height: 44, inset: 6, nameY: 11, statusY: 29 }
const SMALL_TILE = { width: 34, height: 24, inset: 3 }
const TILE_BARS = { height: 18, cpus: { y: 0, height: 10 }, mem: { y: 12, height: 6 } }
const GROUP_BARS = { cpus: { y: 42, height: 12 }, mem: { y: 57, height: 7 } }
const GROUP_CARD = { height: 86, titleY: 14, sizeY: 30, noteY: 75 }
const MAX_TIP_OWNERS = 6
/** Width of a title relative to the normal text that `truncate` measures. */
const TITLE_WIDTH_FACTOR = 1.2

/** Tiles or groups, then the selected agent's card and the waiting instances. */
export function tilesScene(view: ClusterView, openGroupKey: string | null): Scene {
  const { agents } = view
  const overview = agents.length < MIN_AGENTS_FOR_GROUPS ? [tileGrid(view, agents)] : groupScenes(view, openGroupKey)
  const selected = agents.filter(({ id }) => id === view.highlight.agent)
  // Without a selected agent, the waiting instances are drawn to the scale of the first agents.
  const agentsForScale = selected.length > 0 ? selected : agents.slice(0, MAX_NAMED_TILES)
  return stackVertically([...overview, cardsScene({ ...view, agents: agentsForScale }, selected)], SECTION_GAP)
}

/** One block for each owner (app or framework), because a tile has no room for single tasks. Clicks pass through. */
function tileBar(view: ClusterView, bar: Bar, agent: AgentView): Box[] {
  const byOwner = groups(view.tasksOf(agent), ({ owner }) => ownerKey(owner))
  const placed = endToEnd(byOwner, ([, tasks]) => sumOfTaskAmounts(tasks, bar))
  const blocks = placed.map(({ item: [key, tasks], from, to }): Box => {
    const { owner } = tasks[0] as TaskView
    const variant = tasks.some(({ state }) => state === 'TASK_RUNNING') ? 'solid' : 'faded'
    const rect = barSegment(bar, from, to - from)
    return { key: `${bar.key} ${key}`, ...rect, variant, color: view.color(owner), isDimmed: isDimmed(view, owner) }
  })
  const trackAndOffers = summedBar(view, bar, { ...agent, usedBy: [], reservedFor: [] })
  return [...trackAndOffers, ...blocks].map((box) => ({ ...box, isOverlay: true }))
}

/** The bars for CPU and memory, at the bottom of a tile. */
function tileBars(view: ClusterView, agent: AgentView, { width, height, inset }: typeof SMALL_TILE): Box[] {
  const top = height - inset - TILE_BARS.height
  return MEASURES.flatMap((measure) => {
    const row = TILE_BARS[measure]
    const scale = barScale(agent.total[measure], [inset, width - inset + 1])
    const bar = { key: `tile ${agent.id} ${measure}`, measure, scale, y: top + row.y, height: row.height }
    return tileBar(view, bar, agent)
  })
}

/** A small tile has only bars. A named one adds the agent's name; an inactive agent's status replaces the bars. */
function tileContent(view: ClusterView, agent: AgentView, width: number, isNamed: boolean): Scene {
  if (!isNamed) return { height: SMALL_TILE.height, boxes: tileBars(view, agent, { ...SMALL_TILE, width }), labels: [] }
  const { height, inset, nameY, statusY } = NAMED_TILE
  const line = (text: string) => ({ x: inset, text: truncate(text, width - 2 * inset), tone: statusTone(agent.status) })
  const name = { key: `tile ${agent.id}`, y: nameY, ...line(agent.id) }
  if (agent.status === 'active')
    return { height, boxes: tileBars(view, agent, { width, height, inset }), labels: [name] }
  const status = { key: `tile ${agent.id} status`, y: statusY, ...line(agentSummary(view, agent)) }
  return { height, boxes: [], labels: [name, status] }
}

function tile(view: ClusterView, agent: AgentView, width: number, isNamed: boolean): Scene {
  const owners = [...new Set(view.tasksOf(agent).map(({ owner }) => ownerName(owner)))]
  const area = agentArea(view, agent.id, [agentSummary(view, agent), ...owners.slice(0, MAX_TIP_OWNERS)])
  const color = agent.status === 'active' ? undefined : 'var(--text-2)'
  const background = { color, isTrouble: statusTone(agent.status) === 'trouble' }
  const content = tileContent(view, agent, width, isNamed)
  return onCard(content, `tile ${agent.id}`, width, background, { ...area, tip: area.ariaLabel })
}

function tileGrid(view: ClusterView, agents: readonly AgentView[]): Scene {
  const isNamed = agents.length <= MAX_NAMED_TILES
  const { width, height } = isNamed ? NAMED_TILE : SMALL_TILE
  const columns = Math.max(1, Math.floor(view.width / width))
  const columnWidth = (view.width + GAP) / columns
  const tiles = agents.map((agent, i) => {
    const [column, row] = [i % columns, Math.floor(i / columns)]
    return shifted(tile(view, agent, columnWidth - GAP, isNamed), column * columnWidth, row * (height + GAP))
  })
  return combined(tiles)
}

/** The number of tasks that the selected owner has in the group, in the owner's colour; else the free resources. */
function groupNote({ words, highlight: { owner }, tasksOf, color }: ClusterView, { agents, unused }: AgentGroup) {
  const count = owner ? agents.flatMap(tasksOf).filter((task) => isHighlighted(owner, task.owner)).length : 0
  if (!owner || count === 0) return { note: words.t('free', { amount: amountsText(words, unused, MEASURES) }) }
  return { note: words.t('group.tasks', { count, name: ownerName(owner) }), color: color(owner) }
}

/** A card for a group of similar agents: their count, size and summed usage. A click opens it into tiles. */
function groupCard(view: ClusterView, group: AgentGroup, isOpen: boolean): Scene {
  const { words, width } = view
  const key = `group ${group.key}`
  const state = group.status === 'active' ? words.t(`load.${group.load}`) : words.t(`status.${group.status}`)
  const title = words.t('group.title', { count: group.agents.length, state })
  const size = group.size
    ? words.t('group.each', { amount: amountsText(words, group.size, MEASURES) })
    : words.t('group.others')
  const { note, ...ownerColor } = groupNote(view, group)
  const bars = MEASURES.flatMap((measure) => {
    const scale = barScale(group.total[measure], [CARD_PADDING, width - CARD_PADDING])
    const bar = { key: `${key} ${measure}`, measure, scale, ...GROUP_BARS[measure] }
    return summedBar(view, bar, group).map((box) => ({ ...box, isOverlay: true }))
  })
  const ariaLabel = `${title}${words.colon}${size}; ${note}`
  const [x, innerWidth] = [CARD_PADDING, width - 2 * CARD_PADDING]
  const labels: Label[] = [
    { key, x, y: GROUP_CARD.titleY, text: truncate(title, innerWidth / TITLE_WIDTH_FACTOR), tone: 'title' },
    { key: `${key} note`, x, y: GROUP_CARD.noteY, text: truncate(note, innerWidth), ...ownerColor },
    { key: `${key} size`, x, y: GROUP_CARD.sizeY, text: size },
  ]
  const background = { ...ownerColor, isTrouble: statusTone(group.status) === 'trouble' }
  const area = { ariaLabel, target: { kind: 'group', key: group.key }, isSelected: isOpen } as const
  return onCard({ height: GROUP_CARD.height, boxes: bars, labels }, key, width, background, area)
}

function groupScenes(view: ClusterView, openGroupKey: string | null): Scene[] {
  return groupAgents(view.agents).flatMap((group) => {
    const card = groupCard(view, group, group.key === openGroupKey)
    if (group.key !== openGroupKey) return [card]
    const tiles = tileGrid(view, group.agents.slice(0, MAX_TILES_PER_GROUP))
    if (group.agents.length <= MAX_TILES_PER_GROUP) return [card, tiles]
    const text = view.words.t('moreAgents', { count: group.agents.length - MAX_TILES_PER_GROUP })
    return [card, tiles, paragraph({ key: 'more', x: 0, text }, view.width)]
  })
}
