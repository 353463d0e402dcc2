/**
 * The cluster on a phone: a CPU bar per agent (two columns from 4 agents), or only totals from 7 agents. A `Scene` is
 * the boxes and labels to draw, and a box's `target` is what a tap on it selects. A `ClusterView` joins the cluster's
 * state (`model`), the texts and colours (`context`) and the available width.
 */
import { type AgentView, reachableAgents, sumUsage } from '#derive/cluster/agents.ts'
import { amountText } from '#derive/text/amounts.ts'
import type { ReactNode } from 'react'
import { max } from 'd3'
import { useApp } from '../../../widgets/context.ts'
import { useShownMoment } from '../../../widgets/moment.ts'
import { textWidth, truncate } from '../../../widgets/textWidth.ts'
import { clusterModel, type ClusterView } from './model.ts'
import { type Target, type Box, type Label, type Scene, stackVertically, combined, shifted } from './scene.ts'
import { SceneView } from './SceneView.tsx'
import { selectTarget, useSceneContext } from './useCluster.ts'
import { barScale, summedBar } from './bars.ts'
import { agentBar } from './taskBlocks.ts'
import { agentSummary } from './cards.ts'
import { activityInBar, agentCardNotes, statusTone } from './notes.ts'

const MAX_ROWS = 3
const COLUMN_GAP = 12
const ROW_GAP = 4
const TEXT_PADDING = 6
const TOTAL_BAR = { height: 14, widthFraction: 0.55 }
const ROW_HEIGHT = 24
const NAME_WIDTH = 56
/** A row of a presentation is wide enough for a memory bar beside the CPU bar. */
const MEMORY = { minRowWidth: 400, widthFraction: 0.45, labelWidth: 104, height: 10 }

function memoryBar(view: ClusterView, agent: AgentView, left: number): Scene {
  const { words, width } = view
  const key = `agent ${agent.id} mem`
  const { height, labelWidth } = MEMORY
  const scale = barScale(
    max(view.agents, ({ total }) => total.mem),
    [left + labelWidth, width],
  )
  const boxes = agentBar(view, { key, measure: 'mem', scale, y: (ROW_HEIGHT - height) / 2, height }, agent)
  const text = words.t('bar.memory', { amount: amountText(words, 'mem', agent.total.mem) })
  return {
    height: ROW_HEIGHT,
    boxes,
    labels: [{ key, x: scale(0) - TEXT_PADDING, y: ROW_HEIGHT / 2, text, anchor: 'end' }],
  }
}

/** `agent-1 [task][task]   2 CPUs free`. An offer, a decline or a status replaces the free amount. */
function agentRow(view: ClusterView, agent: AgentView): Scene {
  const { words, width } = view
  const key = `agent ${agent.id}`
  const maxAgentCpus = max(view.agents, ({ total }) => total.cpus)
  const cpuRight = width < MEMORY.minRowWidth ? width : width * (1 - MEMORY.widthFraction)
  const scale = barScale(maxAgentCpus, [NAME_WIDTH, cpuRight])
  const bar = agentBar(view, { key, measure: 'cpus', scale, y: 0, height: ROW_HEIGHT }, agent)
  const isActive = agent.status === 'active'
  const tone = statusTone(agent.status)
  const textRight = scale(agent.total.cpus) - TEXT_PADDING
  const amount = amountText(words, 'cpus', agent.unused.cpus)
  // Omit a text that would cover a task or the name. An agent in trouble is still recognizable by its red name.
  const taskBoxes = bar.filter((box) => box.label !== undefined || box.target)
  const freeLeft = max(taskBoxes, (box) => box.x + box.width) ?? scale(0)
  const hasSpace = (text: string) => freeLeft <= textRight - textWidth(text) - TEXT_PADDING
  const activity = activityInBar(agentCardNotes(words, view, agent))
  const activeTexts = activity ?? [words.t('strip.free', { amount }), amount]
  const textsLongestFirst = isActive ? activeTexts : [agentSummary(view, agent)]
  const text = textsLongestFirst.find(hasSpace)
  const labels: Label[] = [{ key, x: 0, y: ROW_HEIGHT / 2, text: truncate(agent.id, NAME_WIDTH - 2), tone }]
  if (text)
    labels.push({ key: `${key} free`, x: textRight, y: ROW_HEIGHT / 2, text, anchor: 'end', tone: tone ?? 'strong' })
  const ariaLabel = `${agent.id}${words.colon}${agentSummary(view, agent)}`
  const wholeRow = { key, x: 0, y: 0, width, height: ROW_HEIGHT, ariaLabel }
  const area: Box = { ...wholeRow, variant: 'area', target: { kind: 'agent', agent: agent.id } }
  const row = { height: ROW_HEIGHT, boxes: [area, ...bar], labels }
  return cpuRight < width ? combined([row, memoryBar(view, agent, cpuRight)]) : row
}

function column(view: ClusterView, agents: readonly AgentView[]): Scene {
  const rows = agents.map((agent) => agentRow(view, agent))
  return stackVertically(rows, ROW_GAP)
}

function stripScene(view: ClusterView): Scene {
  const { agents, width } = view
  if (agents.length <= MAX_ROWS) return column(view, agents)
  if (agents.length > 2 * MAX_ROWS) return totalBars(view)
  const halfWidthView = { ...view, width: (width - COLUMN_GAP) / 2 }
  const right = shifted(column(halfWidthView, agents.slice(MAX_ROWS)), halfWidthView.width + COLUMN_GAP, 0)
  return combined([column(halfWidthView, agents.slice(0, MAX_ROWS)), right])
}

function totalBars(view: ClusterView): Scene {
  const { agents, words, width } = view
  const usage = sumUsage(reachableAgents(agents))
  const { height, widthFraction } = TOTAL_BAR
  const barScenes = (['cpus', 'mem'] as const).map((measure): Scene => {
    const scale = barScale(usage.total[measure], [0, width * widthFraction])
    const used = amountText(words, measure, usage.used[measure])
    const text = words.t('strip.used', { used, total: amountText(words, measure, usage.total[measure]) })
    const area: Box = { key: measure, x: 0, y: 0, width, height, variant: 'area', ariaLabel: text }
    const boxes = summedBar(view, { key: measure, measure, scale, y: 0, height }, usage)
    const label: Label = { key: measure, x: width, y: height / 2, text, anchor: 'end' }
    return { height, boxes: [area, ...boxes], labels: [label] }
  })
  return stackVertically(barScenes, ROW_GAP)
}

/** A tap selects a task or an agent and opens the full cluster picture in the bottom sheet. */
export function ClusterStrip(): ReactNode {
  const { highlight, panels } = useApp()
  const context = useSceneContext()
  const model = clusterModel(useShownMoment(), context.highlight.owner)
  const onSelect = (target: Target): void => {
    highlight.clear()
    selectTarget(highlight, target)
    panels.setState({ sheet: { tab: 'cluster', size: 'high' } })
  }
  const layout = (width: number) => stripScene({ ...model, ...context, width })
  return <SceneView label={context.words.t('strip.title')} layout={layout} onSelect={onSelect} />
}
