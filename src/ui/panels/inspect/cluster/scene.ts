/** A picture as flat lists of boxes and texts. Layouts compute it; `drawScene.ts` joins it to the SVG. */
import type { Owner } from '#derive/trace/owners.ts'

/** What a click on a box selects. */
export type Target =
  | { readonly kind: 'agent'; readonly agent: string }
  | { readonly kind: 'task'; readonly task: string; readonly owner: Owner }
  | { readonly kind: 'owner'; readonly owner: Owner }
  | { readonly kind: 'group'; readonly key: string }

export interface Rect {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}

export interface Box extends Rect {
  /** Stays the same while the thing exists, so that it moves and is not redrawn. */
  readonly key: string
  /** `card` and `track` lie below all others. `area` is transparent. */
  readonly variant: 'card' | 'track' | 'area' | 'solid' | 'pending' | 'faded' | 'hatched' | 'outline'
  readonly color?: string | undefined
  readonly label?: string | undefined
  readonly tip?: string | undefined
  /** Accessible name; a box with a name and a target is a button. */
  readonly name?: string | undefined
  readonly target?: Target | undefined
  /** Id of the framework whose share the box shows. */
  readonly framework?: string
  readonly isSelected?: boolean
  readonly isDimmed?: boolean
  readonly isTrouble?: boolean
  /** The box only carries a label across other boxes. */
  readonly isOverlay?: boolean
  /** Key of a box in the previous scene. A new box is animated from that box's position. */
  readonly origin?: string
}

export interface Label {
  readonly key: string
  readonly x: number
  /** The vertical centre of the text. */
  readonly y: number
  readonly text: string
  readonly tone?: 'title' | 'strong' | 'trouble' | 'figure' | undefined
  readonly anchor?: 'end'
  readonly color?: string
}

export interface Scene {
  readonly height: number
  readonly boxes: readonly Box[]
  readonly labels: readonly Label[]
}

export const TEXT_LINE_HEIGHT = 16

/** A part of a scene, laid out from its top edge. */
export type ScenePart = (top: number) => Scene

/** Stacks parts from the top. */
export function stackVertically(parts: readonly ScenePart[], gap: number, top = 0): Scene {
  const scenes: Scene[] = []
  let y = top
  for (const part of parts) {
    const scene = part(y)
    scenes.push(scene)
    if (scene.height > 0) y += scene.height + gap
  }
  const height = Math.max(0, y - gap - top)
  return { height, boxes: scenes.flatMap(({ boxes }) => boxes), labels: scenes.flatMap(({ labels }) => labels) }
}
