/**
 * A scene is a picture of the Cluster panel, or a part of one, as flat lists of boxes and labels. Layouts build each
 * part with its top left corner at 0, 0, and combine the parts with the functions here. `drawScene.ts` draws the result
 * as SVG.
 */
import type { PlaceName } from '#narration/cluster/places.ts'
import type { Owner } from '#facts/trace/owners.ts'
import { wrap } from '../../../diagram/wrap.ts'
import { textWidth } from '../../../widgets/textWidth.ts'

/** What a click on a box selects. An `owner` is an app or a framework; a `group` is a set of similar agents. */
export type Target =
  | { readonly kind: 'agent'; readonly agent: string }
  | { readonly kind: 'task'; readonly task: string; readonly owner: Owner }
  | { readonly kind: 'owner'; readonly owner: Owner }
  | { readonly kind: 'group'; readonly key: string }
  | ({ readonly kind: 'place' } & PlaceName)

export interface Rect {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}

export interface Box extends Rect {
  /** Identifies the box from one scene to the next, so that the box moves and is not redrawn. */
  readonly key: string
  /** A `card` and a `track` (the background of a bar) lie below all others. An `area` is transparent. */
  readonly variant:
    | 'card'
    | 'track'
    | 'area'
    | 'solid'
    | 'pending'
    | 'faded'
    | 'dead'
    | 'hatched'
    | 'outline'
    | 'frame'
    | 'request'
  readonly color?: string | undefined
  readonly label?: string | undefined
  readonly tip?: string | undefined
  /** A box with both `ariaLabel` and `target` is a button. */
  readonly ariaLabel?: string | undefined
  readonly target?: Target | undefined
  readonly isSelected?: boolean
  readonly isDimmed?: boolean
  readonly isTrouble?: boolean
  /** The box lets clicks through to the boxes below it. */
  readonly isOverlay?: boolean
  /** Key of a box in the previous scene. A new box is animated from that box's position. */
  readonly animatesFromKey?: string
}

export interface Label {
  readonly key: string
  readonly x: number
  /** The vertical centre of the text. */
  readonly y: number
  readonly text: string
  readonly tone?: 'title' | 'strong' | 'trouble' | undefined
  /** An agent's icon before the text, which is red for an agent in trouble. */
  readonly icon?: 'agent' | 'trouble' | undefined
  readonly anchor?: 'end'
  readonly isSmall?: boolean
  readonly color?: string | undefined
}

export interface Scene {
  readonly height: number
  readonly boxes: readonly Box[]
  readonly labels: readonly Label[]
}

export const TEXT_LINE_HEIGHT = 16
export const CARD_PADDING = 10
export const ICON_PX = { size: 14, gap: 5 }

/** A scene's height is measured from y = 0, so it grows by `dy`. */
export function shifted({ height, boxes, labels }: Scene, dx: number, dy: number): Scene {
  const shift = <T extends Box | Label>(item: T): T => ({ ...item, x: item.x + dx, y: item.y + dy })
  return { height: height + dy, boxes: boxes.map(shift), labels: labels.map(shift) }
}

export function combined(parts: readonly Scene[]): Scene {
  const height = Math.max(0, ...parts.map((part) => part.height))
  return { height, boxes: parts.flatMap(({ boxes }) => boxes), labels: parts.flatMap(({ labels }) => labels) }
}

export function stackVertically(parts: readonly Scene[], gap = 0): Scene {
  const placed: Scene[] = []
  for (const part of parts) {
    const above = placed.at(-1)
    if (part.height > 0) placed.push(above ? shifted(part, 0, above.height + gap) : part)
  }
  return combined(placed)
}

/** Extends a card down to `bottom`, and moves what is below it out of the way. */
export function withCardExtended(scene: Scene, card: Box, bottom: number): Scene {
  const oldBottom = card.y + card.height
  const dy = bottom - oldBottom
  const moved = <T extends Box | Label>(item: T): T => (item.y >= oldBottom ? { ...item, y: item.y + dy } : item)
  const extended = { ...card, height: card.height + dy, color: 'var(--text-1)' }
  return {
    height: scene.height + dy,
    boxes: scene.boxes.map((box) => (box === card ? extended : moved(box))),
    labels: scene.labels.map(moved),
  }
}

/** Wraps a text, which SVG does not do by itself. The label's `x` is the margin on both sides. */
export function paragraph(label: Omit<Label, 'y'>, width: number): Scene {
  const lines = wrap(label.text, width - 2 * label.x, textWidth)
  const labels = lines.map((text, n) => ({ ...label, key: `${label.key} ${n}`, y: TEXT_LINE_HEIGHT * (n + 0.5), text }))
  return { height: TEXT_LINE_HEIGHT * lines.length, boxes: [], labels }
}

/** Puts content on a card: a `background`, and a transparent `area` for clicks and screen readers. */
export function onCard(content: Scene, key: string, width: number, background: Partial<Box>, area: Partial<Box>) {
  // The two are drawn in different layers, so they can have the same key.
  const card: Box = { key, x: 0, y: 0, width, height: content.height, variant: 'card' }
  const boxes: Box[] = [{ ...card, ...background }, { ...card, variant: 'area', ...area }, ...content.boxes]
  return { ...content, boxes }
}
