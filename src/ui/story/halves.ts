/** Wraps texts into two lines at a pause instead of within a phrase. */
import { element } from './controls.ts'

/** Splits a text after the punctuation mark nearest to its middle; returns it whole if there is none nearby. */
function halvesOf(text: string): readonly string[] {
  const ends = [...text.matchAll(/[.,:;] |[，。：；]/g)].map((found) => found.index + found[0].length)
  const middle = text.length / 2
  const [nearest = 0] = ends.sort((a, b) => Math.abs(a - middle) - Math.abs(b - middle))
  const isNear = Math.abs(nearest - middle) < text.length * 0.3
  return isNear ? [text.slice(0, nearest), text.slice(nearest)] : [text]
}

/**
 * Appends a text as one or two spans, which the style sheet keeps unwrapped. Chinese punctuation includes its own
 * space, so none is added.
 */
export function appendInHalves(host: HTMLElement, text: string): HTMLElement {
  for (const half of halvesOf(text)) host.append(element('span', 'half', half.trim()), half.endsWith(' ') ? ' ' : '')
  return host
}
