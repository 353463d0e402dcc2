/**
 * SVG elements as data, and a function that updates the page to match them. Elements are reused while their keys stay
 * the same, so that they can be animated.
 */
import { namespaces, select } from 'd3'

export interface Drawn {
  readonly tag: string
  readonly key: string
  readonly attributes: Readonly<Record<string, string | number>>
  readonly children: readonly Drawn[]
  readonly text: string
}

/** Creates an element. `key` identifies it among its siblings; by default, its tag and position do. */
export function drawn(tag: string, attributes: Drawn['attributes'], children: readonly Drawn[] | string = []): Drawn {
  const { key = '', ...rest } = attributes
  const isText = typeof children === 'string'
  return { tag, key: String(key), attributes: rest, children: isText ? [] : children, text: isText ? children : '' }
}

function update(element: Element, { attributes, children, text }: Drawn): void {
  for (const name of element.getAttributeNames()) if (!(name in attributes)) element.removeAttribute(name)
  for (const [name, value] of Object.entries(attributes)) {
    if (element.getAttribute(name) !== String(value)) element.setAttribute(name, String(value))
  }
  if (children.length > 0 || element.children.length > 0) draw(element, children)
  else if (element.textContent !== text) element.textContent = text
}

/** Updates the children of an element to match the given ones, by a keyed join. */
export function draw(parent: Element, children: readonly Drawn[]): void {
  select(parent)
    .selectChildren<Element, Drawn | undefined>()
    .data(children, (child, place) => child?.key || `${child?.tag} ${place}`)
    .join((enter) => enter.append(({ tag }) => document.createElementNS(namespaces['svg'] as string, tag)))
    .each((child, place, elements) => update(elements[place] as Element, child))
}
