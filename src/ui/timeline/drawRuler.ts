/** Draws the ruler's line and times, and the folds behind the tracks. A fold is a quiet period that the axis compresses. */
import { clamp } from '#base/clamp.ts'
import { type Period, ticksOf, type TimeAxis } from '#views/timeline/axis.ts'
import { ACTION_LABELS_PX, ACTIONS_PX, type SceneContext } from '#views/timeline/scene.ts'
import { lengthText, tickText } from '#views/timeline/times.ts'
import { textWidth } from '../widgets/textWidth.ts'
import { renderSvgNodes } from '../diagram/nodes.ts'
import { layer, pathNode, rectNode, textNode } from './draw.ts'

/** The middle of the ruler's line, on which the marks of actions and the cursor sit. */
export const RAIL_Y = ACTION_LABELS_PX + 6
const RAIL_PX = 3
const TIMES_Y = ACTIONS_PX + 8
const LABEL_GAP_PX = 6
const ZIGZAG_PX = 8

/** The visible part of a period. */
function extentOf(axis: TimeAxis, [fromMs, toMs]: Period) {
  const x = clamp(axis.x(fromMs), 0, axis.width)
  return { x, width: clamp(axis.x(toMs), 0, axis.width) - x }
}

/** A fold is a band with a zigzag at each edge. */
function foldNodes(axis: TimeAxis, y: number, height: number) {
  const bands = axis.folds.map((fold) => extentOf(axis, fold)).filter(({ width }) => width > 0)
  const zigzagAt = (x: number): string => `M${x - 1.5},${y}${'l3,4l-3,4'.repeat(Math.ceil(height / ZIGZAG_PX))}`
  const edges = bands.flatMap(({ x, width }) => [zigzagAt(x), zigzagAt(x + width)])
  return [
    ...bands.map((band) => rectNode({ ...band, y, height, variant: 'fold' })),
    ...edges.map((path) => pathNode({ path, variant: 'foldEdge' })),
  ]
}

export function drawFolds(group: Element, axis: TimeAxis, height: number): void {
  renderSvgNodes(group, [layer('folds', foldNodes(axis, 0, height))])
}

function timeLabels({ axis, words, seenMs }: SceneContext) {
  const folds = axis.folds.flatMap(([fromMs, toMs]) => {
    const { x, width } = extentOf(axis, [fromMs, toMs])
    const text = words.t(toMs > seenMs ? 'foldedAhead' : 'foldedFor', { time: lengthText(words, toMs - fromMs) })
    return width > 0 ? [{ x: x + width / 2, text, variant: 'foldLength' }] : []
  })
  const ticks = ticksOf(axis)
    .map(([ms, step]) => ({ x: axis.x(ms), text: tickText(words, ms, step, axis.endMs), variant: 'tick' }))
    .filter(({ x, text }) =>
      folds.every((fold) => Math.abs(fold.x - x) > (textWidth(fold.text) + textWidth(text)) / 2 + LABEL_GAP_PX),
    )
  return [...ticks, ...folds].map((label) => textNode({ ...label, y: TIMES_Y }))
}

/** A ruler that is too low for the times has only its line. */
export function drawRuler(group: Element, context: SceneContext, height: number): void {
  const { axis, seenMs } = context
  const stretch = (variant: string, period: Period) =>
    rectNode({ ...extentOf(axis, period), y: RAIL_Y - RAIL_PX / 2, height: RAIL_PX, variant })
  renderSvgNodes(group, [
    layer('folds', foldNodes(axis, RAIL_Y - ZIGZAG_PX, 2 * ZIGZAG_PX)),
    layer('rail', [stretch('rail', axis.window), stretch('seen', [0, seenMs])]),
    layer('times', height > TIMES_Y ? timeLabels(context) : []),
  ])
}
