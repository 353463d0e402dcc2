/** Lays out the cluster for a phone: a CPU bar per agent (two columns from 4 agents), or only totals from 7 agents. */
import { type AgentView, reachableAgents, sumUsage } from '#derive/cluster/agents.ts'
import { amountText } from '#derive/text/amounts.ts'
import { max } from 'd3'
import { barScale, agentBar, summedBar } from './bars.ts'
import { agentSummary } from './cards.ts'
import type { ClusterModel, SceneLayoutContext } from './model.ts'
import { isAgentInTrouble } from './notes.ts'
import { type Box, type Label, type Scene, stackVertically } from './scene.ts'
import { textWidth, truncate } from '../../../widgets/textWidth.ts'

const MAX_ROWS = 3
const COLUMN_GAP = 12
const ROW_GAP = 4
const PAD = 6
const TOTAL_BAR = { height: 14, widthFraction: 0.55 }
const HEIGHT = 24
const NAME_WIDTH = 56

function agentRow(model: ClusterModel, context: SceneLayoutContext, agent: AgentView, y: number): Scene {
  const { words, width } = context
  const key = `agent ${agent.id}`
  const scale = barScale(
    max(model.agents, ({ total }) => total.cpus),
    [NAME_WIDTH, width],
  )
  const bar = agentBar(model, context, { key, measure: 'cpus', scale, y, height: HEIGHT }, agent)
  const name = agent.id
  const isActive = agent.status === 'active'
  const tone = isAgentInTrouble(agent.status) ? 'trouble' : undefined
  const end = scale(agent.total.cpus) - PAD
  const amount = amountText(words, 'cpus', agent.unused.cpus)
  // Omit a text that would cover a task. An agent in trouble is still recognizable by its red name.
  const hasSpace = (text: string): boolean =>
    !bar.some((box) => (box.label !== undefined || box.target) && box.x + box.width > end - textWidth(text) - PAD)
  const text = (isActive ? [words.t('strip.free', { amount }), amount] : [agentSummary(context, agent)]).find(hasSpace)
  const labels: Label[] = [{ key, x: 0, y: y + HEIGHT / 2, text: truncate(name, NAME_WIDTH - 2), tone }]
  if (text) labels.push({ key: `${key} free`, x: end, y: y + HEIGHT / 2, text, anchor: 'end', tone: tone ?? 'strong' })
  const frame = { key, x: 0, y, width, height: HEIGHT, name: `${name}${words.colon}${agentSummary(context, agent)}` }
  const area: Box = { ...frame, variant: 'area', target: { kind: 'agent', agent: agent.id } }
  return { height: HEIGHT, boxes: [area, ...bar], labels }
}

function column(model: ClusterModel, context: SceneLayoutContext, agents: readonly AgentView[], left: number): Scene {
  const { height, boxes, labels } = stackVertically(
    agents.map((agent) => (y: number) => agentRow(model, context, agent, y)),
    ROW_GAP,
  )
  const shiftRight = <T extends { readonly x: number }>(item: T): T => ({ ...item, x: item.x + left })
  return { height, boxes: boxes.map(shiftRight), labels: labels.map(shiftRight) }
}

export function stripScene(model: ClusterModel, context: SceneLayoutContext): Scene {
  const { agents } = model
  const { words, width } = context
  if (agents.length <= MAX_ROWS) return column(model, context, agents, 0)
  if (agents.length <= 2 * MAX_ROWS) {
    const half = { ...context, width: (width - COLUMN_GAP) / 2 }
    const left = column(model, half, agents.slice(0, MAX_ROWS), 0)
    const right = column(model, half, agents.slice(MAX_ROWS), half.width + COLUMN_GAP)
    return { ...left, boxes: [...left.boxes, ...right.boxes], labels: [...left.labels, ...right.labels] }
  }
  const usage = sumUsage(reachableAgents(agents))
  const { height, widthFraction } = TOTAL_BAR
  const sums = (['cpus', 'mem'] as const).map((measure) => (y: number): Scene => {
    const scale = barScale(usage.total[measure], [0, width * widthFraction])
    const used = amountText(words, measure, usage.used[measure])
    const text = words.t('strip.used', { used, total: amountText(words, measure, usage.total[measure]) })
    const area: Box = { key: measure, x: 0, y, width, height, variant: 'area', name: text }
    const boxes = summedBar(context, { key: measure, measure, scale, y, height }, usage)
    const label: Label = { key: measure, x: width, y: y + height / 2, text, anchor: 'end' }
    return { height, boxes: [area, ...boxes], labels: [label] }
  })
  return stackVertically(sums, ROW_GAP)
}
