/** The texts and controls on the diagram, as boxes on the page, so that nothing is drawn over them. */
import type { PagePosition } from '../diagram/types.ts'

/** Height of a piece of a rotated text. */
const PIECE_PX = 24

/** Boxes of a text. A rotated text has several, since a single upright one would be much larger than the text. */
function boxesOf(text: SVGGraphicsElement): readonly PagePosition[] {
  const { left, top, width, height } = text.getBoundingClientRect()
  if (width === 0) return []
  const slope = text.getCTM()?.b ?? 0
  const count = Math.abs(slope) < 0.05 ? 1 : Math.ceil(height / PIECE_PX) + 1
  const high = count === 1 ? height : Math.min(height, PIECE_PX)
  return Array.from({ length: count }, (_, i) => {
    const down = count === 1 ? 0 : ((height - high) * (slope > 0 ? i : count - 1 - i)) / (count - 1)
    return { left: left + (width * i) / count, top: top + down, width: width / count, height: high }
  })
}

/** `body`: the element with the drawing. */
export function textsOn(body: HTMLElement): readonly PagePosition[] {
  const texts = [...body.querySelectorAll<SVGGraphicsElement>('svg text')].flatMap(boxesOf)
  const others = [...body.querySelectorAll('[data-plate], p')].map((element) => element.getBoundingClientRect())
  return [...texts, ...others.filter(({ width }) => width > 0)]
}

/** Whether an element outside the drawing, such as a card or a menu, lies at a position. */
export function isUnderOther(body: HTMLElement, { left, top, width, height }: PagePosition): boolean {
  const xs = [left, left + width / 2, left + width]
  const points = xs.flatMap((x) => [top, top + height].map((y) => document.elementFromPoint(x, y)))
  return points.some((element) => element !== null && !body.contains(element))
}
