/** Draws a message of the story as a horizontal or vertical arrow, in flight or delivered, with the number of its step. */
import type { MessageKind } from '#model/messages/catalogue.ts'
import { type SvgNode, svgNode } from './nodes.ts'

export interface Arrow {
  readonly key: string
  readonly from: readonly [x: number, y: number]
  readonly to: readonly [x: number, y: number]
  readonly kind: MessageKind
  /** 0: no number. */
  readonly number: number
  readonly variant: 'flying' | 'lit' | 'past' | 'plain'
  /** Radius of the number's disc, px. */
  readonly radius: number
  /** Position among messages that are animated one after the other, from 0. */
  readonly turn?: number
  /** Distance by which the number is moved up from the middle of the line, px. */
  readonly lift?: number
}

/** Arrow heads point to the right, with their tips at 0. `room`: distance between the end of the line and the tip. */
const HEADS: Readonly<
  Record<MessageKind, { readonly shape: string; readonly isOpen: boolean; readonly room: number }>
> = {
  control: { shape: 'M-9.5-4.5 0 0-9.5 4.5Z', isOpen: true, room: 9.5 },
  offer: { shape: 'M-13 0-6.5-5.5 0 0-6.5 5.5Z', isOpen: false, room: 11 },
  launch: { shape: 'M-11.5-5.5 0 0-11.5 5.5Z', isOpen: false, room: 10.5 },
  decline: { shape: 'M-10 0a5 5 0 1 0 10 0a5 5 0 1 0-10 0M-8.5 3.5-1.5-3.5', isOpen: true, room: 10 },
  status: { shape: 'M-9 0a4.5 4.5 0 1 0 9 0a4.5 4.5 0 1 0-9 0', isOpen: false, room: 8 },
  fault: { shape: 'M-9-4.5 0 4.5M-9 4.5 0-4.5', isOpen: true, room: 5 },
}

/**
 * The number is in the middle of the line; on a short line it moves towards the sender, so that it does not cover the
 * head.
 */
function numberMark(shown: Arrow, [dx, dy]: readonly [number, number], room: number): SvgNode {
  const { number: n, radius, lift = 0 } = shown
  const length = Math.hypot(dx, dy)
  const back = Math.max(0, radius + room + 1 - length / 2) / length
  const style = `transform: translate(${-dx * back}px, ${-dy * back - lift}px)`
  return svgNode('g', { class: 'n', key: 'n', style }, [
    svgNode('circle', { r: radius }),
    svgNode('text', { y: 4.3 }, String(n)),
  ])
}

export function arrow(shown: Arrow): SvgNode {
  const { key, from, to, kind, number, variant, radius, turn } = shown
  const [dx, dy] = [to[0] - from[0], to[1] - from[1]]
  const length = Math.hypot(dx, dy)
  const angle = (Math.atan2(dy, dx) * 180) / Math.PI
  const { shape, isOpen, room: fullRoom } = HEADS[kind]
  // Small numbers have small heads.
  const size = radius < 10 ? 0.8 : 1
  const room = fullRoom * size
  const along = { style: `transform: translateX(${-length / 2}px)` }
  const isLit = variant === 'flying' || variant === 'lit'
  const line = [
    ...(variant === 'flying' ? [svgNode('path', { class: 'way', d: `M0 0H${length - room}`, key: 'way' })] : []),
    ...(isLit ? [svgNode('path', { class: 'band', d: `M7 0H${length - 7}`, key: 'band' })] : []),
    svgNode('path', { class: 'line', d: `M0 0H${length - room}`, key: 'line' }),
  ]
  const tip = svgNode('path', { class: isOpen ? 'tip open' : 'tip', d: shape, transform: `scale(${size})` })
  const head = svgNode('g', { class: 'head' }, [tip])
  const pace = turn === undefined ? '' : `; --turn: ${turn}`
  const middle = `transform: translate(${(from[0] + to[0]) / 2}px, ${(from[1] + to[1]) / 2}px); --length: ${length}px${pace}`
  return svgNode('g', { key, class: `arrow ${kind} ${variant}${turn === undefined ? '' : ' echo'}`, style: middle }, [
    svgNode('g', { key: 'turned', transform: `rotate(${angle})` }, [
      svgNode('g', { key: 'line', ...along }, line),
      svgNode('g', { key: 'head', style: `transform: translateX(${length / 2}px)` }, [head]),
    ]),
    ...(number > 0 ? [numberMark(shown, [dx, dy], room)] : []),
  ])
}
