/** Fits texts of 12 px into a scene. */
import { type Label, LINE, type Scene } from './scene.ts'

const MAX_CACHED = 5000
const widths = new Map<string, number>()
let context: OffscreenCanvasRenderingContext2D | null | undefined

function makeContext(): OffscreenCanvasRenderingContext2D | null {
  const made = typeof OffscreenCanvas === 'undefined' ? null : new OffscreenCanvas(1, 1).getContext('2d')
  if (made) made.font = `12px ${getComputedStyle(document.body).fontFamily}`
  return made
}

/** Measured on a canvas, which forces no layout; estimated where there is none. */
export function textWidth(text: string): number {
  const known = widths.get(text)
  if (known !== undefined) return known
  if (context === undefined) context = makeContext()
  if (widths.size >= MAX_CACHED) widths.clear()
  // The pictures use tabular figures, which are all as wide as a zero.
  const width = context ? context.measureText(text.replaceAll(/\d/g, '0')).width : text.length * 6.5
  widths.set(text, width)
  return width
}

/** Shortens a text in its middle, because names differ at either end. */
export function truncate(text: string, width: number): string {
  let short = text
  for (let kept = Math.min(text.length - 1, Math.ceil(width / 3)); kept > 1 && textWidth(short) > width; kept -= 1)
    short = `${text.slice(0, Math.floor(kept / 2))}…${text.slice(-Math.ceil(kept / 2))}`
  return short
}

/** A paragraph, broken at spaces and between Chinese characters. */
export function paragraph(label: Omit<Label, 'y'>, width: number, top: number): Scene {
  const lines = ['']
  for (const word of label.text.match(/[\u2e80-\uffff][，。、；：）]? *|[^ \u2e80-\uffff]+ */g) ?? []) {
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
