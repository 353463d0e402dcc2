/** Paths of arrow heads and other small shapes. Heads point to the right with their tip at 0, 0. */
import type { Glyph } from '#derive/diagram/messages.ts'
import { short, shorter } from './pen.ts'

type Command =
  | readonly [letter: 'M' | 'L', x: number, y: number]
  | readonly ['Z']
  | readonly ['O', x: number, r: number]

const KITE: readonly Command[] = [['M', -14, 0], ['L', -10, -5.5], ['L', 1, 0], ['L', -10, 5.5], ['Z']]
const DART: readonly Command[] = [['M', -12, -5.5], ['L', 0.5, 0], ['L', -12, 5.5], ['L', -8, 0], ['Z']]

/** The head of a message, or the sign at the end of a declined offer. */
type Shape = Glyph | 'slashed'

/** `O` is a circle around (x, 0). */
const SHAPES: Readonly<Record<Shape, readonly Command[]>> = {
  arrow: [['M', -11, -5.5], ['L', 0.5, 0], ['L', -11, 5.5], ['Z']],
  open: [['M', -10, -4.5], ['L', -0.5, 0], ['L', -10, 4.5], ['Z']],
  diamond: KITE,
  hollowDiamond: KITE,
  barred: [['M', -9, -4.5], ['L', -0.5, 0], ['L', -9, 4.5], ['Z'], ['M', -12.5, -5.5], ['L', -12.5, 5.5]],
  dart: DART,
  hollowDart: DART,
  crossed: [
    ['M', -8, -5],
    ['L', 0, 0],
    ['L', -8, 5],
    ['Z'],
    ['M', -18, -3.5],
    ['L', -11, 3.5],
    ['M', -18, 3.5],
    ['L', -11, -3.5],
  ],
  slashed: [
    ['O', -5, 5],
    ['M', -8.5, 3.5],
    ['L', -1.5, -3.5],
  ],
}

export interface Pose {
  /** Position of the tip. */
  readonly x: number
  readonly y: number
  /** Direction as a unit vector. */
  readonly ux: number
  readonly uy: number
}

/**
 * Path of a rotated and positioned head. The coordinates are computed here instead of using `transform`: the browser
 * handles each transformed node singly when it assigns layers, which costs 2 ms a frame for 300 of them.
 */
export function headPath(glyph: Shape, { x, y, ux, uy }: Pose, scale = 1): string {
  const at = (dx: number, dy: number): string => {
    const px = x + (dx * ux - dy * uy) * scale
    const py = y + (dx * uy + dy * ux) * scale
    return `${shorter(px)} ${shorter(py)}`
  }
  let path = ''
  for (const command of SHAPES[glyph]) {
    if (command[0] === 'Z') path += 'Z'
    else if (command[0] === 'O') {
      const [, cx, r] = command
      const radius = Math.round(r * scale * 10) / 10
      path += `M${at(cx - r, 0)}A${radius} ${radius} 0 1 1 ${at(cx + r, 0)}A${radius} ${radius} 0 1 1 ${at(cx - r, 0)}Z`
    } else path += `${command[0]}${at(command[1], command[2])}`
  }
  return path
}

export const FILLED: ReadonlySet<Glyph> = new Set(['arrow', 'diamond', 'dart'])

export const CROSS = crossAt(0, 0)

export function crossAt(x: number, y: number): string {
  const [left, right, top, bottom] = [x - 5, x + 5, y - 5, y + 5].map((n) => Math.round(n * 10) / 10)
  return `M${left} ${top}L${right} ${bottom}M${left} ${bottom}L${right} ${top}`
}

export const CHEVRON = 'M-2 -4L2 0L-2 4'

const PIE_PX = 5

/** Path of the remaining part (0..1) of a circle, which empties clockwise from twelve o'clock. */
export function piePath(left: number): string {
  const part = Math.min(0.9999, Math.max(0, left))
  if (part === 0) return ''
  const angle = 2 * Math.PI * (1 - part)
  const x = short(PIE_PX * Math.sin(angle))
  const y = short(-PIE_PX * Math.cos(angle))
  return `M0 0L${x} ${y}A${PIE_PX} ${PIE_PX} 0 ${part > 0.5 ? 1 : 0} 1 0 ${-PIE_PX}Z`
}

/** Path of a zig-zag line of a given width, around y 0. */
export function zigzag(width: number): string {
  let path = 'M-4 -3'
  for (let x = 4, up = false; x <= width + 8; x += 8, up = !up) path += `L${x} ${up ? -3 : 3}`
  return path
}

/** Symbols of message kinds for plain text without room for labels. */
export const SIGNS: Readonly<Record<Glyph, string>> = {
  arrow: '▶',
  open: '▷',
  diamond: '◆',
  hollowDiamond: '◇',
  barred: '⊘',
  dart: '➤',
  hollowDart: '➢',
  crossed: '✕',
}
