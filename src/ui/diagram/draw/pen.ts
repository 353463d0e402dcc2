/** An SVG element that caches its attributes and writes only changed ones. */
import { creator } from 'd3'

type Value = string | number | null

export class Pen<E extends Element = SVGElement> {
  readonly node: E
  private readonly last = new Map<string, Value>()

  constructor(node: E) {
    this.node = node
  }

  /** Sets an attribute; null removes it. */
  attr(name: string, value: Value): this {
    if (this.last.get(name) === value) return this
    this.last.set(name, value)
    if (value === null) this.node.removeAttribute(name)
    else this.node.setAttribute(name, typeof value === 'number' ? short(value) : value)
    return this
  }

  text(value: string): this {
    if (this.last.get('#text') === value) return this
    this.last.set('#text', value)
    this.node.textContent = value
    return this
  }

  shown(is: boolean): this {
    return this.attr('display', is ? null : 'none')
  }

  /** Appends a new element. */
  add<N extends SVGElement = SVGElement>(tag: string, className?: string): Pen<N> {
    const made = creator<N>(`svg:${tag}`).call(this.node)
    if (className) made.setAttribute('class', className)
    this.node.append(made)
    return new Pen(made)
  }
}

const HUNDREDTHS = Array.from({ length: 100 }, (_, n) => String(n / 100).slice(1))

/**
 * Rounds to two decimals: smaller differences are invisible and make the text longer. Whole numbers are printed faster
 * than fractions.
 */
export function short(value: number): string {
  const hundredths = Math.round(value * 100)
  const size = Math.abs(hundredths)
  return `${hundredths < 0 ? '-' : ''}${Math.floor(size / 100)}${HUNDREDTHS[size % 100] ?? ''}`
}

/** `short` with one decimal. */
export function shorter(value: number): string {
  return short(Math.round(value * 10) / 10)
}

/** Rounds to half px. A bar that grows slowly is then painted again only when its growth can be seen. */
export function halves(value: number): number {
  return Math.round(value * 2) / 2
}
