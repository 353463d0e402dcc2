/** Lays out the waiting instances below the cards, as dashed bars at the cards' scale, so that one sees where they fit. */
import type { Measure } from '#derive/cluster/amounts.ts'
import type { Waiting } from '#derive/cluster/waiting.ts'
import { amountText } from '#derive/text/amounts.ts'
import { ownerKey } from '#derive/trace/owners.ts'
import { textWidth, truncate } from '../../../widgets/textWidth.ts'
import { barSegment, firstTextThatFits, isDimmed, MIN_LABELLED_HEIGHT, waitingKey } from './bars.ts'
import { barsFor, type CardLayout, LABEL_GAP, SIDE_PADDING } from './cardShapes.ts'
import { amountsText, CPUS_AND_MEM, nonZeroAmountsText, ownerName } from './clusterText.ts'
import type { ClusterView } from './model.ts'
import { type Label, type Scene, stackVertically, TEXT_LINE_HEIGHT } from './scene.ts'

const HEAD_HEIGHT = 17
const GAP = 2

/** The heading and so many instances. */
export const waitingHeight = (count: number): number => HEAD_HEIGHT + count * (GAP + MIN_LABELLED_HEIGHT)

/** The CPU bar stands for the instance. Another resource gets a bar if no agent has enough of it left. */
function instanceScene(view: ClusterView, layout: CardLayout, { owner, count, need }: Waiting): Scene {
  const { words, width, agents } = view
  const key = `waiting ${ownerKey(owner)}`
  const name = count > 1 ? `${ownerName(owner)} × ${words.number(count)}` : ownerName(owner)
  const withAmounts = words.t(count > 1 ? 'waiting.each' : 'waiting.one', {
    name,
    amount: amountsText(words, need, layout.left > SIDE_PADDING ? ['mem'] : CPUS_AND_MEM),
  })
  const tip = words.t('waiting.described', { name: ownerName(owner), count, need: nonZeroAmountsText(words, need) })
  const look = { variant: 'pending', color: view.color(owner), isDimmed: isDimmed(view, owner), tip } as const
  // A batch framework's queue is no sign of trouble.
  const isShown = (measure: Measure): boolean =>
    measure === 'cpus' ||
    (owner.app !== null && (view.showsAllNotes || agents.every(({ unused }) => unused[measure] < need[measure])))
  const bars = barsFor({ ...layout, cpus: MIN_LABELLED_HEIGHT }, key, need).filter(({ measure }) => isShown(measure))
  const titles = bars.some(({ measure }) => measure === 'mem') && layout.hasAmounts ? [name] : [withAmounts, name]
  const rows = bars.map((bar): Scene => {
    const { measure, rowHeight: height } = bar
    const rect = barSegment(bar, 0, need[measure])
    const box = { key: waitingKey(owner, measure), ...rect, ...look, target: { kind: 'owner', owner } } as const
    const y = rect.y + rect.height / 2
    const amount = { key: bar.key, x: SIDE_PADDING, y, text: amountText(words, measure, need[measure]) }
    const hasAmount = measure === 'cpus' ? textWidth(amount.text) < layout.left - SIDE_PADDING : layout.hasAmounts
    const labels: Label[] = hasAmount ? [amount] : []
    if (measure !== 'cpus') return { height, boxes: [box], labels }
    const x = rect.x + rect.width + LABEL_GAP
    const isInside = rect.width > width - x
    const label = isInside ? (firstTextThatFits(titles, rect) ?? truncate(name, rect.width * 0.85)) : undefined
    const beside = titles.find((title) => textWidth(title) <= width - x) ?? truncate(name, width - x)
    if (!isInside) labels.push({ key, x, y, text: beside, tone: 'strong' })
    return { height, boxes: [{ ...box, label, ariaLabel: tip }], labels }
  })
  return stackVertically(rows)
}

export function waitingScene(view: ClusterView, layout: CardLayout): Scene {
  if (view.waiting.length === 0) return stackVertically([])
  const { t } = view.words
  const text = view.moreWaiting > 0 ? t('waiting.more', { count: view.moreWaiting }) : t('waiting.size')
  const y = TEXT_LINE_HEIGHT / 2 + 1
  const title: Label = { key: 'waiting', x: 2, y, text: t('waiting.title'), tone: 'strong' }
  const caption: Label = { key: 'waiting size', x: view.width, y, text, anchor: 'end' }
  const rows = view.waiting.map((waiting) => instanceScene(view, layout, waiting))
  return stackVertically([{ height: HEAD_HEIGHT, boxes: [], labels: [title, caption] }, ...rows], GAP)
}
