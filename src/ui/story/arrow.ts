/** The marks that the story's map and sequence share: arrows, step numbers and blocks. `arrows.css` animates them. */
import { type SvgNode, svgNode } from '../diagram/nodes.ts'

export type Point = readonly [x: number, y: number]

export interface Size {
  readonly width: number
  readonly height: number
}

export function placedAt([x, y]: Point, key: string, children: readonly SvgNode[]): SvgNode {
  return svgNode('g', { key, transform: `translate(${x} ${y})` }, children)
}

/** Built pointing right and then rotated, so that one animation serves all directions. */
export function arrow([x1, y1]: Point, [x2, y2]: Point, headLength: number): SvgNode {
  const length = Math.hypot(x2 - x1, y2 - y1)
  const transform = `translate(${x1} ${y1}) rotate(${(Math.atan2(y2 - y1, x2 - x1) * 180) / Math.PI})`
  return svgNode('g', { key: 'arrow', transform, style: `--from-x: ${headLength - length}px` }, [
    svgNode('path', { class: 'line', d: `M0 0H${length - headLength}` }),
    svgNode('path', { class: 'tip', d: `M${length} 0l${-headLength} ${-headLength / 2}v${headLength}z` }),
  ])
}

export function stepNumber(step: number, radius: number): SvgNode {
  return svgNode('g', { class: 'number' }, [svgNode('circle', { r: radius }), svgNode('text', {}, String(step))])
}

/** Centred on the origin. `pending` is a task that is not running yet. */
export function block(kind: 'free' | 'offered' | 'pending' | 'running', { width, height }: Size, label = ''): SvgNode {
  const rect = svgNode('rect', { x: -width / 2, y: -height / 2, width, height, rx: Math.min(5, height / 4) })
  return svgNode('g', { class: `block ${kind}` }, label === '' ? [rect] : [rect, svgNode('text', {}, label)])
}
