/** Lays out the waiting instances below the cards, as dashed bars at the cards' scale, so that one sees where they fit. */
import type { Waiting } from '#narration/cluster/waiting.ts'
import { amountText } from '#narration/text/amounts.ts'
import { textWidth, truncate } from '../../../widgets/textWidth.ts'
import { barSegment, firstTextThatFits, isDimmed, waitingKey } from './bars.ts'
import { type CardBar, type CardLayout, LABEL_GAP } from './cardShapes.ts'
import { amountsText, CPUS_AND_MEM, nonZeroAmountsText, ownerName } from './clusterText.ts'
import type { ClusterView } from './model.ts'
import { type Box, type Label, paragraph, type Scene, stackVertically } from './scene.ts'

const ROW_HEIGHT = 24
const BLOCK = { y: 2, height: 20 }
/** A row with a thin bar is as high as one without. */
const LOW_BLOCK = { y: 1, height: 18 }
const THIN_BAR = { y: 20, height: 4 }

export const waitingHeight = (count: number): number => count * ROW_HEIGHT

/** Thin bars for the resources other than CPUs of which no agent has enough left. */
function scarceBars({ agents }: ClusterView, layout: CardLayout, { owner, need }: Waiting) {
  if (owner.app === null) return [] // A batch framework's queue is no sign of trouble.
  return layout.bars.filter(
    ({ measure }) => measure !== 'cpus' && agents.every(({ unused }) => unused[measure] < need[measure]),
  )
}

/** The CPU block stands for one instance. Its name is inside if it fits, and its size follows. */
function instanceScene(view: ClusterView, layout: CardLayout, waiting: Waiting, left: number): Scene {
  const { words, width } = view
  const { owner, need, oldCount = 0 } = waiting
  const count = waiting.count - oldCount
  const name = waiting.count > 1 ? `${ownerName(owner)} × ${words.number(waiting.count)}` : ownerName(owner)
  const tip = words.t(oldCount > 0 ? 'waiting.describedWithOld' : 'waiting.described', {
    name: ownerName(owner),
    count,
    old: oldCount,
    need: nonZeroAmountsText(words, need),
  })
  const look = { variant: 'pending', color: view.color(owner), isDimmed: isDimmed(view, owner), tip } as const
  const boxOf = (bar: CardBar): Box => {
    const rect = barSegment(bar, 0, need[bar.measure])
    const x = Math.max(rect.x, Math.min(left, width - rect.width))
    return { key: waitingKey(owner, bar.measure), ...rect, x, ...look, target: { kind: 'owner', owner } }
  }
  const thin = scarceBars(view, layout, waiting).map((bar, n, { length }): Box => ({
    ...boxOf({ ...bar, y: THIN_BAR.y + (n * THIN_BAR.height) / length, height: THIN_BAR.height / length }),
    variant: 'faded',
  }))
  const block = boxOf({ ...layout.bars[0], ...(thin.length > 0 ? LOW_BLOCK : BLOCK) })
  const amounts = [amountsText(words, need, CPUS_AND_MEM), amountText(words, 'cpus', need.cpus)].map((amount) =>
    count > 1 ? words.t('waiting.each', { amount }) : amount,
  )
  // The amounts are those of the new version.
  const sizes =
    oldCount > 0
      ? [
          ...amounts.map((amount) => words.t('waiting.versionsWithSize', { count, old: oldCount, amount })),
          words.t('waiting.versions', { count, old: oldCount }),
        ]
      : amounts
  const titles = [...sizes.map((size) => words.series([name, size])), name]
  const x = block.x + block.width + LABEL_GAP
  const fitsBeside = (text: string): boolean => textWidth(text) <= width - x
  const size = sizes.find(fitsBeside)
  const label = size
    ? firstTextThatFits([name], block)
    : (firstTextThatFits(titles, block) ?? truncate(name, block.width * 0.85))
  const text = label ? size : (titles.find(fitsBeside) ?? truncate(name, width - x))
  const boxes = [{ ...block, label, ariaLabel: tip }, ...thin]
  const labels = text ? [{ key: block.key, x, y: ROW_HEIGHT / 2, text }] : []
  return { height: waitingHeight(1), boxes, labels }
}

export function waitingScene(view: ClusterView, layout: CardLayout): Scene {
  const { t } = view.words
  const title: Label = { key: 'waiting', x: 2, y: ROW_HEIGHT / 2, text: t('waiting.title') }
  const left = title.x + textWidth(title.text) + LABEL_GAP
  const rows = view.waiting.map((waiting) => instanceScene(view, layout, waiting, left))
  const more = { key: 'more waiting', x: left, text: t('waiting.more', { count: view.moreWaiting }) }
  const scene = stackVertically(view.moreWaiting > 0 ? [...rows, paragraph(more, view.width)] : rows)
  // Below cards without amounts, a very large instance needs the whole width.
  const hasTitle = (scene.boxes[0]?.x ?? 0) >= left
  return hasTitle ? { ...scene, labels: [title, ...scene.labels] } : scene
}
