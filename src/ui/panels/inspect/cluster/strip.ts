/** Layout for a phone: one bar of CPUs for each agent, or the sums of a larger cluster. */
import { type AgentView, sumUsage } from '#derive/cluster/agents.ts'
import { amountText } from '#derive/text/amounts.ts'
import { max, scaleLinear } from 'd3'
import { agentBar, summedBar } from './bars.ts'
import { agentSummary } from './cards.ts'
import type { ClusterModel, Style } from './model.ts'
import { isTrouble } from './notes.ts'
import { type Box, type Label, type Scene, stack } from './scene.ts'
import { textWidth, truncate } from '../../../widgets/textWidth.ts'

const MAX_ROWS = 4
const HEIGHT = 24
const LEFT = 68

function agentRow(model: ClusterModel, style: Style, agent: AgentView, y: number): Scene {
  const { words, width } = style
  const key = `agent ${agent.id}`
  const scale = scaleLinear([0, max(model.agents, ({ total }) => total.cpus) || 1], [LEFT, width]).clamp(true)
  const bar = agentBar(model, style, { key, measure: 'cpus', scale, y, height: HEIGHT }, agent)
  const name = agent.id
  const isActive = agent.status === 'active'
  const tone = isTrouble(agent.status) ? 'trouble' : undefined
  const end = scale(agent.total.cpus) - 6
  const amount = amountText(words, 'cpus', agent.unused.cpus)
  const free = words.t('strip.free', { amount })
  const hasRoom = scale(agent.used.cpus) + textWidth(free) + 6 <= end
  const text = isActive ? (hasRoom ? free : amount) : agentSummary(style, agent)
  const start = end - textWidth(text) - 6
  const isCovered = (box: Box): boolean => box.label !== undefined && box.x + box.width > start
  // A state is always shown, also over a task. A reservation's label says more than the free amount.
  const isShown = !isActive || !bar.some((box) => isCovered(box) || (box.target && box.x + box.width > start))
  const labels: Label[] = [{ key, x: 0, y: y + HEIGHT / 2, text: truncate(name, LEFT - 2), tone }]
  if (isShown)
    labels.push({ key: `${key} free`, x: end, y: y + HEIGHT / 2, text, anchor: 'end', tone: tone ?? 'strong' })
  const isUnder = (box: Box): boolean =>
    isShown && isCovered(box) && box.x + (box.width + textWidth(box.label ?? '')) / 2 > start - 4
  const blocks = bar.map((box) => (isUnder(box) ? { ...box, label: undefined } : box))
  const frame = { key, x: 0, y, width, height: HEIGHT, name: `${name}${words.colon}${agentSummary(style, agent)}` }
  const area: Box = { ...frame, variant: 'area', target: { kind: 'agent', agent: agent.id } }
  return { height: HEIGHT, boxes: [area, ...blocks], labels }
}

export function stripScene(model: ClusterModel, style: Style): Scene {
  const { agents } = model
  const { words, width } = style
  const rows = agents.map((agent) => (y: number) => agentRow(model, style, agent, y))
  if (rows.length <= MAX_ROWS) return stack(rows, 4)
  const usage = sumUsage(agents)
  const sums = (['cpus', 'mem'] as const).map((measure) => (y: number): Scene => {
    const scale = scaleLinear([0, usage.total[measure] || 1], [0, width * 0.55]).clamp(true)
    const used = amountText(words, measure, usage.used[measure])
    const text = words.t('strip.used', { used, total: amountText(words, measure, usage.total[measure]) })
    const area: Box = { key: measure, x: 0, y, width, height: 14, variant: 'area', name: text }
    const boxes = summedBar(style, { key: measure, measure, scale, y, height: 14 }, usage)
    return { height: 14, boxes: [area, ...boxes], labels: [{ key: measure, x: width, y: y + 7, text, anchor: 'end' }] }
  })
  return stack(sums, 4)
}
