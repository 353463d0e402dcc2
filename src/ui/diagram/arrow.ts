/**
 * Draws a message of the landing page as a horizontal or vertical arrow, with the number of its step. The arrow is
 * built pointing right, with its middle at the origin, and is then rotated and moved into place; its number stays
 * upright. `story/arrows.css` animates it. Its classes: `way` is the dotted path ahead, `band` the highlight, `n` the
 * number, and `echo` an arrow that waits for its `turn`.
 */
import type { StoryMessage } from '#derive/story/messages.ts'
import { type SvgNode, svgNode } from './nodes.ts'

export interface Arrow {
  readonly key: string
  readonly from: readonly [x: number, y: number]
  readonly to: readonly [x: number, y: number]
  readonly kind: StoryMessage['kind']
  /** 0: no number. */
  readonly number: number
  /** `flying`: being animated. `lit`: highlighted. `past`: of an earlier step. */
  readonly variant: 'flying' | 'lit' | 'past' | 'plain'
  /** Radius of the number's disc, px. */
  readonly radius: number
  /** Position among messages that are animated one after the other, from 0. */
  readonly turn?: number | undefined
  /** Distance by which the number is moved up from the middle of the line, px. */
  readonly lift?: number
}

/** Arrow heads point to the right, with their tips at 0. `tipGap`: distance between the end of the line and the tip. */
const OPEN_HEAD = { shape: 'M-9.5-4.5 0 0-9.5 4.5Z', isOpen: true, tipGap: 9.5 }
const FILLED_HEAD = { shape: 'M-11.5-5.5 0 0-11.5 5.5Z', isOpen: false, tipGap: 10.5 }
const HEADS: Readonly<Record<Arrow['kind'], typeof OPEN_HEAD>> = {
  control: OPEN_HEAD,
  offer: { shape: 'M-13-6 0 0-13 6-9 0Z', isOpen: false, tipGap: 8 },
  launch: FILLED_HEAD,
  decline: OPEN_HEAD,
  status: FILLED_HEAD,
}

/** The number is in the middle of the line; on a short line it moves towards the sender, clear of the head. */
function numberMark(spec: Arrow, [dx, dy]: readonly [number, number], tipGap: number): SvgNode {
  const { number: n, radius, lift = 0 } = spec
  const length = Math.hypot(dx, dy)
  const shiftFraction = Math.max(0, radius + tipGap + 1 - length / 2) / length
  const style = `transform: translate(${-dx * shiftFraction}px, ${-dy * shiftFraction - lift}px)`
  return svgNode('g', { class: 'n', key: 'n', style }, [
    svgNode('circle', { r: radius }),
    svgNode('text', { y: 4.3 }, String(n)),
  ])
}

export function arrow(spec: Arrow): SvgNode {
  const { key, from, to, kind, number, variant, radius, turn } = spec
  const [dx, dy] = [to[0] - from[0], to[1] - from[1]]
  const length = Math.hypot(dx, dy)
  const angle = (Math.atan2(dy, dx) * 180) / Math.PI
  const { shape, isOpen, tipGap: unscaledGap } = HEADS[kind]
  // An arrow with a small number disc gets a smaller head too.
  const headScale = radius < 10 ? 0.8 : 1
  const tipGap = unscaledGap * headScale
  const fromSender = { style: `transform: translateX(${-length / 2}px)` }
  const isLit = variant === 'flying' || variant === 'lit'
  const line = [
    ...(variant === 'flying' ? [svgNode('path', { class: 'way', d: `M0 0H${length - tipGap}`, key: 'way' })] : []),
    ...(isLit ? [svgNode('path', { class: 'band', d: `M7 0H${length - 7}`, key: 'band' })] : []),
    svgNode('path', { class: 'line', d: `M0 0H${length - tipGap}`, key: 'line' }),
  ]
  const tip = svgNode('path', { class: isOpen ? 'tip open' : 'tip', d: shape, transform: `scale(${headScale})` })
  const head = svgNode('g', { class: 'head' }, [tip])
  const turnStyle = turn === undefined ? '' : `; --turn: ${turn}`
  const style = `transform: translate(${(from[0] + to[0]) / 2}px, ${(from[1] + to[1]) / 2}px); --length: ${length}px${turnStyle}`
  return svgNode('g', { key, class: `arrow ${kind} ${variant}${turn === undefined ? '' : ' echo'}`, style }, [
    svgNode('g', { key: 'turned', transform: `rotate(${angle})` }, [
      svgNode('g', { key: 'line', ...fromSender }, line),
      svgNode('g', { key: 'head', style: `transform: translateX(${length / 2}px)` }, [head]),
    ]),
    ...(number > 0 ? [numberMark(spec, [dx, dy], tipGap)] : []),
  ])
}
