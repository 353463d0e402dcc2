/** Places the text of a bracket beside it, so that no edge of the drawing cuts it. Lengths are in px. */
import { clamp } from '#base/clamp.ts'
import type { WidthOf } from '../../widgets/textWidth.ts'
import { type SvgNode, svgNode } from '../nodes.ts'

const LINE_PX = 14

/** The area right of the bracket. `middle` is the y of the bracket's middle. */
type Room = Readonly<Record<'left' | 'right' | 'top' | 'bottom' | 'middle', number>>

/** Level if that fits, or else along the bracket. Omits the last lines if they do not fit; null if none does. */
export function bracketLabel(lines: readonly string[], room: Room, widthOf: WidthOf): SvgNode | null {
  const { left, right, top, bottom, middle } = room
  if (lines.length === 0 || left + LINE_PX > right) return null
  const isLevel = lines.every((line) => left + widthOf(line) <= right)
  const height = isLevel ? lines.length * LINE_PX : widthOf(lines.join(' '))
  if (height > bottom - top) return bracketLabel(lines.slice(0, -1), room, widthOf)
  const y = clamp(middle - height / 2, top, bottom - height)
  if (!isLevel) return svgNode('text', { transform: `translate(${left + 2} ${y}) rotate(90)` }, lines.join(' '))
  const spans = lines.map((line, i) => svgNode('tspan', { x: left, y: y + (i + 1) * LINE_PX - 3 }, `${line} `))
  return svgNode('text', {}, spans)
}
