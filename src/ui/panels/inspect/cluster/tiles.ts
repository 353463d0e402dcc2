/**
 * Lays out the picture of a large cluster as SVG boxes and labels. Each agent is a small tile with bars for CPU and
 * memory. With hundreds of agents, similar ones share a card, which a click opens into tiles. Lengths are in px.
 */
import type { AgentView } from '#derive/cluster/agents.ts'
import { type AgentGroup, groupAgents } from '#derive/cluster/groups.ts'
import { ownerKey } from '#derive/trace/owners.ts'
import { isHighlighted } from '#store/session/highlight.ts'
import { group, sum } from 'd3'
import { barScale, sumOfTaskAmounts, type Bar, isDimmed, barSegment, summedBar } from './bars.ts'
import { agentSummary, agentCardScene, CARD_PADDING, scalesOf, waitingScene } from './cards.ts'
import { amountsText, ownerName } from './clusterText.ts'
import { type ClusterModel, MIN_AGENTS_FOR_GROUPS, type SceneLayoutContext } from './model.ts'
import { isAgentInTrouble } from './notes.ts'
import { type Box, type Label, type ScenePart, type Rect, type Scene, stackVertically } from './scene.ts'
import { paragraph } from './paragraph.ts'
import { truncate } from '../../../widgets/textWidth.ts'

const MEASURES = ['cpus', 'mem'] as const
/** Up to this number of tiles, each has its agent's name. */
const MAX_NAMED = 48
const MAX_OPENED = 96
const GAP = 4
const NAMED_TILE = { width: 66, height: 44, nameY: 11, statusY: 29 }
const SMALL_TILE = { width: 34, height: 24 }
const TILE_BARS = { height: 18, cpus: { y: 0, height: 10 }, mem: { y: 12, height: 6 } }
const GROUP_BARS = { cpus: { y: 42, height: 12 }, mem: { y: 57, height: 7 } }
const GROUP_CARD = { height: 86, titleY: 14, sizeY: 30, noteY: 75 }
const MAX_TIP_OWNERS = 6
/** Width of a title relative to the normal text that `truncate` measures. */
const TITLE_WIDTH_FACTOR = 1.2

/** One block for each owner (app or framework), because a tile has no room for single tasks. */
function tileBar(model: ClusterModel, context: SceneLayoutContext, bar: Bar, agent: AgentView): Box[] {
  let from = 0
  const owners = [...group(model.tasksOf(agent), ({ owner }) => ownerKey(owner))].flatMap(([key, tasks]): Box[] => {
    const [first] = tasks
    if (!first) return []
    const amount = sumOfTaskAmounts(tasks, bar)
    from += amount
    const variant = tasks.some(({ state }) => state === 'TASK_RUNNING') ? 'solid' : 'faded'
    const colors = { color: context.color(first.owner), isDimmed: isDimmed(context, first.owner) }
    return [
      { key: `${bar.key} ${key}`, ...barSegment(bar, from - amount, amount), variant, ...colors, isOverlay: true },
    ]
  })
  const trackAndOffers = summedBar(context, bar, { ...agent, usedBy: [], reservedFor: [] })
  return [...trackAndOffers.map((box) => ({ ...box, isOverlay: true })), ...owners]
}

/** One agent as bars of CPU and memory. A large tile has its name and, if inactive, its status instead of bars. */
function tile(model: ClusterModel, context: SceneLayoutContext, agent: AgentView, rect: Rect): Scene {
  const { words } = context
  const key = `tile ${agent.id}`
  const isNamed = rect.height === NAMED_TILE.height
  const inset = isNamed ? 6 : 3
  const bars = MEASURES.flatMap((measure) => {
    const scale = barScale(agent.total[measure], [rect.x + inset, rect.x + rect.width - inset + 1])
    const { y: offsetY, height } = TILE_BARS[measure]
    const y = rect.y + rect.height - inset - TILE_BARS.height + offsetY
    return tileBar(model, context, { key: `${key} ${measure}`, measure, scale, y, height }, agent)
  })
  const owners = [...new Set(model.tasksOf(agent).map(({ owner }) => ownerName(owner)))]
  const title = agent.id
  const name = `${title}${words.colon}${[agentSummary(context, agent), ...owners.slice(0, MAX_TIP_OWNERS)].join('; ')}`
  const trouble = isAgentInTrouble(agent.status)
  const color = agent.status === 'active' ? undefined : 'var(--text-2)'
  const isSelected = context.highlight.agent === agent.id
  const boxes: Box[] = [
    { key, ...rect, variant: 'card', color, isTrouble: trouble },
    { key, ...rect, variant: 'area', name, tip: name, target: { kind: 'agent', agent: agent.id }, isSelected },
  ]
  const line = (suffix: string, y: number, text: string): Label => {
    const tone = trouble ? 'trouble' : undefined
    return { key: key + suffix, x: rect.x + inset, y: rect.y + y, text: truncate(text, rect.width - 2 * inset), tone }
  }
  if (!isNamed) return { height: rect.height, boxes: [...boxes, ...bars], labels: [] }
  const nameLabel = line('', NAMED_TILE.nameY, title)
  if (agent.status === 'active') return { height: rect.height, boxes: [...boxes, ...bars], labels: [nameLabel] }
  const statusLabel = line(' status', NAMED_TILE.statusY, agentSummary(context, agent))
  return { height: rect.height, boxes, labels: [nameLabel, statusLabel] }
}

function tileGrid(model: ClusterModel, context: SceneLayoutContext, agents: readonly AgentView[], top: number): Scene {
  const { width, height } = agents.length <= MAX_NAMED ? NAMED_TILE : SMALL_TILE
  const columns = Math.max(1, Math.floor(context.width / width))
  const step = (context.width + GAP) / columns
  const tiles = agents.map((agent, n) => {
    const y = top + Math.floor(n / columns) * (height + GAP)
    return tile(model, context, agent, { x: (n % columns) * step, y, width: step - GAP, height })
  })
  return {
    height: Math.max(0, Math.ceil(agents.length / columns) * (height + GAP) - GAP),
    boxes: tiles.flatMap(({ boxes }) => boxes),
    labels: tiles.flatMap(({ labels }) => labels),
  }
}

/** A card for a group of similar agents: their count, size and summed usage. A click opens it into tiles. */
function groupCard(
  model: ClusterModel,
  context: SceneLayoutContext,
  agentGroup: AgentGroup,
  isOpen: boolean,
  top: number,
): Scene {
  const { words, width, highlight } = context
  const key = `group ${agentGroup.key}`
  const state =
    agentGroup.status === 'active' ? words.t(`load.${agentGroup.load}`) : words.t(`status.${agentGroup.status}`)
  const title = words.t('group.title', { count: agentGroup.agents.length, state })
  const size = agentGroup.size
    ? words.t('group.each', { amount: amountsText(words, agentGroup.size, MEASURES) })
    : words.t('group.others')
  const { owner } = highlight
  const count = owner
    ? sum(agentGroup.agents, (agent) => model.tasksOf(agent).filter((task) => isHighlighted(owner, task.owner)).length)
    : 0
  const free = words.t('free', { amount: amountsText(words, agentGroup.unused, MEASURES) })
  const note = owner && count > 0 ? words.t('group.tasks', { count, name: ownerName(owner) }) : free
  const bars = MEASURES.flatMap((measure) => {
    const scale = barScale(agentGroup.total[measure], [CARD_PADDING, width - CARD_PADDING])
    const { y, height } = GROUP_BARS[measure]
    const bar = { key: `${key} ${measure}`, measure, scale, y: top + y, height }
    return summedBar(context, bar, agentGroup).map((box) => ({ ...box, isOverlay: true }))
  })
  const rect = { key, x: 0, y: top, width, height: GROUP_CARD.height }
  const name = `${title}${words.colon}${size}; ${note}`
  const color = owner && count > 0 ? { color: context.color(owner) } : {}
  const [x, innerWidth] = [CARD_PADDING, width - 2 * CARD_PADDING]
  const labels: Label[] = [
    { key, x, y: top + GROUP_CARD.titleY, text: truncate(title, innerWidth / TITLE_WIDTH_FACTOR), tone: 'title' },
    { key: `${key} note`, x, y: top + GROUP_CARD.noteY, text: truncate(note, innerWidth), ...color },
    { key: `${key} size`, x, y: top + GROUP_CARD.sizeY, text: size },
  ]
  const frame: Box[] = [
    { ...rect, variant: 'card', ...color, isTrouble: isAgentInTrouble(agentGroup.status) },
    { ...rect, variant: 'area', name, target: { kind: 'group', key: agentGroup.key }, isSelected: isOpen },
  ]
  return { height: rect.height, boxes: [...frame, ...bars], labels }
}

function groupParts(model: ClusterModel, context: SceneLayoutContext, openGroupKey: string | null): ScenePart[] {
  return groupAgents(model.agents).flatMap((agentGroup) => {
    const head = (top: number): Scene => groupCard(model, context, agentGroup, agentGroup.key === openGroupKey, top)
    if (agentGroup.key !== openGroupKey) return [head]
    const tiles = (top: number): Scene => tileGrid(model, context, agentGroup.agents.slice(0, MAX_OPENED), top)
    const text = context.words.t('moreAgents', { count: agentGroup.agents.length - MAX_OPENED })
    const more = (top: number): Scene => paragraph({ key: 'more', x: 0, text }, context.width, top)
    return agentGroup.agents.length > MAX_OPENED ? [head, tiles, more] : [head, tiles]
  })
}

/** Tiles or groups, then the selected agent's card and the waiting instances. */
export function tilesScene(model: ClusterModel, context: SceneLayoutContext, openGroupKey: string | null): Scene {
  const { agents } = model
  const selected = agents.filter(({ id }) => id === context.highlight.agent)
  const scales = scalesOf({ ...model, agents: selected.length > 0 ? selected : agents.slice(0, MAX_NAMED) }, context)
  const grid: ScenePart = (top) => tileGrid(model, context, agents, top)
  const all = agents.length < MIN_AGENTS_FOR_GROUPS ? [grid] : groupParts(model, context, openGroupKey)
  const cards = selected.map((agent) => (top: number) => agentCardScene(model, context, scales, agent, top))
  return stackVertically([...all, ...cards, (top) => waitingScene(model, context, scales, top)], 6)
}
