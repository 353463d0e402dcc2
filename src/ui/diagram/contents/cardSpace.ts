/**
 * Makes space for a card between two rows. When the card moves to another row, its old space closes while the new one
 * opens, so the rows in between slide. A card below the last row needs no space here: see `HangingContents.tsx`.
 */
import { easeCubicOut, now } from 'd3'
import { stopTween, tween } from '../../widgets/tween.ts'
import type { RowLayout } from '../rowStack.ts'
import { hangingY } from './placeCard.ts'

/** Px of space below a row, by the row's id. */
export type Spaces = ReadonlyMap<string, number>

export const SLIDE_MS = 200

export function withSpaces(plain: RowLayout, spaces: Spaces): RowLayout {
  if (spaces.size === 0) return plain
  const gaps = plain.rows.flatMap((placed) => {
    const px = spaces.get(placed.row.id)
    if (!px) return []
    // Rows that are squeezed together overlap by a few px.
    const nextTop = plain.rows.find(({ top }) => top > placed.top)?.top ?? Infinity
    return [{ y: Math.min(hangingY(plain, placed), nextTop), px }]
  })
  const moved = (y: number): number => gaps.reduce((sum, gap) => sum + (y >= gap.y ? gap.px : 0), y)
  return {
    rows: plain.rows.map((placed) => ({ ...placed, top: moved(placed.top) })),
    // A frame's lower edge moves with its label, so a card that hangs from that edge stays outside.
    frames: plain.frames.map(({ label, ...frame }) => ({
      ...frame,
      top: moved(frame.top),
      bottom: frame.bottom + moved(label.top) - label.top,
      label: { ...label, top: moved(label.top) },
    })),
    height: moved(plain.height),
  }
}

interface Slide {
  readonly from: Spaces
  readonly to: Spaces
  readonly endMs: number
}

const slides = new WeakMap<Element, Slide>()

function spacesNow({ from, to, endMs }: Slide): Spaces {
  const part = easeCubicOut(Math.min(1, 1 - (endMs - now()) / SLIDE_MS))
  if (part === 1) return to
  const pxOf = (id: string): number => Math.round((from.get(id) ?? 0) * (1 - part) + (to.get(id) ?? 0) * part)
  return new Map([...from.keys(), ...to.keys()].map((id) => [id, pxOf(id)]))
}

/**
 * Calls `move` at once, and in each frame until the spaces are `to`. A redraw continues the slide. Returns whether a new
 * one has begun.
 */
export function slideSpaces(
  svg: Element,
  to: Spaces,
  isAnimated: boolean,
  move: (spaces: Spaces, isFrame: boolean) => void,
): boolean {
  const last = slides.get(svg) ?? { from: to, to, endMs: 0 }
  const hasChanged = [...last.to].join() !== [...to].join()
  const slide = hasChanged ? { from: spacesNow(last), to, endMs: isAnimated ? now() + SLIDE_MS : 0 } : last
  slides.set(svg, slide)
  stopTween(svg)
  move(spacesNow(slide), false)
  if (slide.endMs > now()) tween(svg, slide.endMs - now(), (part) => move(part < 1 ? spacesNow(slide) : to, true))
  return hasChanged && isAnimated
}
