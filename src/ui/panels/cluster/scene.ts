/** A picture as flat lists of boxes and texts. Layouts compute it; `drawScene.ts` joins it to the SVG. */
import type { Owner } from '#derive/overview/chapter.ts'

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
  readonly look: 'card' | 'track' | 'area' | 'solid' | 'pending' | 'faded' | 'hatched' | 'outline'
  readonly color?: string | undefined
  readonly label?: string | undefined
  readonly tip?: string | undefined
  /** Accessible name; a box with a name and a target is a button. */
  readonly name?: string | undefined
  readonly target?: Target | undefined
  /** Id of the framework whose share the box shows. */
  readonly share?: string
  readonly isSelected?: boolean
  readonly isDimmed?: boolean
  readonly isTrouble?: boolean
  /** The box only carries a label across other boxes. */
  readonly isOverlay?: boolean
  /** Key of a box of the previous scene from which this one enters. */
  readonly origin?: string
}

export interface Label {
  readonly key: string
  readonly x: number
  /** Of the line's middle. */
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

export const LINE = 16

/** Stacks parts from the top; each is called with its own top edge. */
export function stack(parts: readonly ((top: number) => Scene)[], gap: number, top = 0): Scene {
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

/** Estimated width of a text of 12 px. Measuring it would force a layout for each block. */
export function textWidth(text: string): number {
  let width = 0
  for (const char of text)
    width += char > '\u2e7f' ? 12 : /[ilt.,:/' ]/.test(char) ? 3.8 : /[A-Zmw%]/.test(char) ? 9 : 6.8
  return width
}

/** Shortens a text in its middle, because names differ at either end. */
export function truncate(text: string, width: number): string {
  let short = text
  for (let kept = text.length - 1; kept > 1 && textWidth(short) > width; kept -= 1)
    short = `${text.slice(0, Math.floor(kept / 2))}…${text.slice(-Math.ceil(kept / 2))}`
  return short
}

/** A paragraph, broken at spaces and between Chinese characters. */
export function paragraph(label: Omit<Label, 'y'>, width: number, top: number): Scene {
  const lines = ['']
  for (const word of label.text.match(/[\u2e80-\uffff][，。、；：）]?\s*|[^\s\u2e80-\uffff]+\s*/g) ?? []) {
    const last = lines.at(-1) ?? ''
    if (last !== '' && textWidth(last + word.trimEnd()) > width) lines.push(word)
    else lines[lines.length - 1] = last + word
  }
  const labels = lines.map((line, n) => {
    const text = textWidth(line.trimEnd()) > width ? truncate(line, width) : line
    return { ...label, key: `${label.key} ${n}`, y: top + LINE * (n + 0.5), text }
  })
  return { height: LINE * lines.length, boxes: [], labels }
}
