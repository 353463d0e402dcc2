/** Draws the timeline's ruler and grid. A fold is a quiet period that the time axis compresses. */
import { ticksOf } from '#derive/timeline/axis.ts'
import type { SceneContext } from '#derive/timeline/scene.ts'
import { lengthText, tickText } from '#derive/timeline/times.ts'
import { textWidth } from '../widgets/textWidth.ts'
import { renderSvgNodes } from '../diagram/nodes.ts'
import { RULER_PX } from './height.ts'
import { layer, pathNode, rectNode, textNode } from './draw.ts'

const LABEL_GAP_PX = 6

export function drawRuler(ruler: Element, { axis, words }: SceneContext, height: number): void {
  const y = RULER_PX / 2
  const bottom = RULER_PX + height
  const folds = axis.folds.flatMap(([fromMs, toMs]) => {
    const [left, right] = [Math.max(0, axis.x(fromMs)), Math.min(axis.width, axis.x(toMs))]
    const text = words.t('foldedFor', { time: lengthText(words, toMs - fromMs) })
    return right > left ? [{ left, right, text }] : []
  })
  const ticks = ticksOf(axis).map(([ms, step]) => ({ x: axis.x(ms), text: tickText(words, ms, step, axis.endMs) }))
  const foldLabels = folds.map(({ left, right, text }) => ({ x: (left + right) / 2, y, text, variant: 'foldLength' }))
  const clearsFoldLabels = ({ x, text }: (typeof ticks)[number]): boolean =>
    foldLabels.every((label) => Math.abs(label.x - x) > (textWidth(label.text) + textWidth(text)) / 2 + LABEL_GAP_PX)
  const tickLabels = ticks.filter(clearsFoldLabels).map((tick) => ({ ...tick, y, variant: 'tick' }))
  const lines = ticks.map(({ x }) => ({ path: `M${x},${RULER_PX - 4}v${height + 4}`, variant: 'grid' }))
  // A fold is a band with a zigzag at each edge.
  const bands = folds.map(({ left: x, right }) => ({ x, y: 2, width: right - x, height: bottom, variant: 'fold' }))
  const zigzagAt = (x: number): string => `M${x - 1.5},${RULER_PX - 4}${'l3,4l-3,4'.repeat(Math.ceil(bottom / 8))}`
  const edges = folds.flatMap(({ left, right }) => [zigzagAt(left), zigzagAt(right)])
  renderSvgNodes(ruler, [
    layer('grid', lines.map(pathNode)),
    layer('folds', [...bands.map(rectNode), ...edges.map((path) => pathNode({ path, variant: 'foldEdge' }))]),
    layer('times', [...tickLabels, ...foldLabels].map(textNode)),
  ])
}

/** Hides the ruler's labels that reach between two positions of the plot, and shows the others. */
export function hideRulerLabels(picture: Element, from: number, to: number): void {
  for (const label of picture.querySelectorAll('[data-layer=times] > text')) {
    const x = Number(label.getAttribute('x'))
    const halfWidth = textWidth(label.textContent) / 2 + 2
    label.toggleAttribute('data-hidden', x + halfWidth > from && x - halfWidth < to)
  }
}
