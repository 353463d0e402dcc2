/** Lays out the card for a group of similar agents in a very large cluster: their count, size and summed usage. */
import type { AgentGroup } from '#narration/cluster/groups.ts'
import { isHighlighted } from '#store/session/highlight.ts'
import { truncate } from '../../../widgets/textWidth.ts'
import { barScale, summedBar } from './bars.ts'
import { amountsText, ownerName, CPUS_AND_MEM } from './clusterText.ts'
import type { ClusterView } from './model.ts'
import { statusTone } from './notes.ts'
import { CARD_PADDING, type Label, onCard, type Scene } from './scene.ts'

const GROUP_BARS = { cpus: { y: 42, height: 12 }, mem: { y: 57, height: 7 } }
const GROUP_CARD = { height: 86, titleY: 14, sizeY: 30, noteY: 75 }
/** Width of a title relative to the normal text that `truncate` measures. */
const TITLE_WIDTH_FACTOR = 1.2

export function groupCard(view: ClusterView, group: AgentGroup, isOpen: boolean): Scene {
  const { words, width } = view
  const key = `group ${group.key}`
  const state = group.status === 'active' ? words.t(`load.${group.load}`) : words.t(`status.${group.status}`)
  const title = words.t('group.title', { count: group.agents.length, state })
  const agentSize = group.size
    ? words.t('group.each', { amount: amountsText(words, group.size, CPUS_AND_MEM) })
    : words.t('group.others')
  const note = groupNote(view, group)
  const bars = CPUS_AND_MEM.flatMap((measure) => {
    const scale = barScale(group.total[measure], [CARD_PADDING, width - CARD_PADDING])
    const bar = { key: `${key} ${measure}`, measure, scale, ...GROUP_BARS[measure] }
    return summedBar(view, bar, group).map((box) => ({ ...box, isOverlay: true }))
  })
  const ariaLabel = `${title}${words.colon}${agentSize}; ${note.text}`
  const [x, innerWidth] = [CARD_PADDING, width - 2 * CARD_PADDING]
  const labels: Label[] = [
    { key, x, y: GROUP_CARD.titleY, text: truncate(title, innerWidth / TITLE_WIDTH_FACTOR), tone: 'title' },
    { key: `${key} note`, x, y: GROUP_CARD.noteY, ...note, text: truncate(note.text, innerWidth) },
    { key: `${key} size`, x, y: GROUP_CARD.sizeY, text: agentSize },
  ]
  const background = { color: note.color, isTrouble: statusTone(group.status) === 'trouble' }
  const button = { ariaLabel, target: { kind: 'group', key: group.key }, isSelected: isOpen } as const
  return onCard({ height: GROUP_CARD.height, boxes: bars, labels }, key, width, background, button)
}

/** If the selected app or framework (`owner`) has tasks in the group, their number; else the free resources. */
function groupNote(view: ClusterView, { agents, unused }: AgentGroup): { text: string; color?: string } {
  const { words, tasksOf } = view
  const { owner } = view.highlight
  const count = owner ? agents.flatMap(tasksOf).filter((task) => isHighlighted(owner, task.owner)).length : 0
  if (!owner || count === 0) return { text: words.t('free', { amount: amountsText(words, unused, CPUS_AND_MEM) }) }
  return { text: words.t('group.tasks', { count, name: ownerName(owner) }), color: view.color(owner) }
}
