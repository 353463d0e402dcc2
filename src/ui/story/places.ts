/** Measures the story's drawings and the boxes on its map. */
import type { Point, Size } from './arrow.ts'

export interface Place extends Size {
  readonly centre: Point
}

const BASE_FONT_PX = 16

/** Sets the `viewBox` so that the drawing grows with the page's font. All results are in the drawing's units. */
export function fitDrawing(svg: SVGSVGElement) {
  const frame = svg.getBoundingClientRect()
  const zoom = Math.max(1, Number.parseFloat(getComputedStyle(svg).fontSize) / BASE_FONT_PX)
  const size: Size = { width: frame.width / zoom, height: frame.height / zoom }
  svg.setAttribute('viewBox', `0 0 ${size.width} ${size.height}`)
  const placeOf = (element: Element): Place => {
    const { left, top, width, height } = element.getBoundingClientRect()
    const centre: Point = [(left + width / 2 - frame.left) / zoom, (top + height / 2 - frame.top) / zoom]
    return { centre, width: width / zoom, height: height / zoom }
  }
  return { size, placeOf }
}
