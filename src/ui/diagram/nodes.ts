/**
 * SVG elements as data, and a function that updates the page to match them. Elements are reused while their keys stay
 * the same, so that they can be animated.
 */
import { namespaces, select } from 'd3'

export interface SvgNode {
  readonly tag: string
  readonly key: string
  readonly attributes: Readonly<Record<string, string | number>>
  readonly children: readonly SvgNode[]
  readonly text: string
}

/** Describes an SVG element. The attribute `key` identifies it among its siblings; by default, tag and position do. */
export function svgNode(
  tag: string,
  attributes: SvgNode['attributes'],
  children: readonly SvgNode[] | string = [],
): SvgNode {
  const { key = '', ...rest } = attributes
  const isText = typeof children === 'string'
  return { tag, key: String(key), attributes: rest, children: isText ? [] : children, text: isText ? children : '' }
}

/** Sets attributes, and removes those that are null. Writing an attribute costs a restyle even if its value stays. */
export function setAttributes(element: Element, attributes: Readonly<Record<string, string | number | null>>): void {
  for (const name in attributes) {
    const value = attributes[name]
    if (value === null) element.removeAttribute(name)
    else if (element.getAttribute(name) !== String(value)) element.setAttribute(name, String(value))
  }
}

/** What each element shows. Comparing with this is much faster than reading the page. */
const shownNodes = new WeakMap<Element, SvgNode>()
const EMPTY = svgNode('g', {})

function update(element: Element, node: SvgNode): void {
  const { attributes, children, text } = node
  const shown = shownNodes.get(element) ?? EMPTY
  if (shown === node) return
  shownNodes.set(element, node)
  for (const name in shown.attributes) if (!(name in attributes)) element.removeAttribute(name)
  for (const name in attributes)
    if (attributes[name] !== shown.attributes[name]) element.setAttribute(name, String(attributes[name]))
  const isLeaf = children.length === 0
  // Setting the text also removes the content of the other kind: old children, or an old text.
  if (text !== shown.text || (isLeaf && shown.children.length > 0)) element.textContent = text
  if (!isLeaf) renderSvgNodes(element, children)
}

const keyOf = (child: SvgNode | undefined, place: number): string => child?.key || `${child?.tag} ${place}`

/** Builds an element whole before it enters the page, where each change of an attribute costs more. */
function createElement(node: SvgNode): Element {
  const { tag, attributes, children, text } = node
  const element = document.createElementNS(namespaces['svg'] as string, tag)
  for (const name in attributes) element.setAttribute(name, String(attributes[name]))
  if (text !== '') element.textContent = text
  for (const child of children) element.appendChild(createElement(child))
  shownNodes.set(element, node)
  return element
}

const shownKeyOf = (element: Element, place: number): string => keyOf(shownNodes.get(element), place)

/** Whether the elements are those of the children, in order. A join would then change nothing. */
function hasElementsFor(parent: Element, children: readonly SvgNode[]): boolean {
  let element = parent.firstElementChild
  for (const { key, tag } of children) {
    const shown = element && shownNodes.get(element)
    if (shown?.key !== key || shown.tag !== tag) return false
    element = (element as Element).nextElementSibling
  }
  return element === null
}

/** Updates the children of an element to match the given ones, by a keyed join. */
export function renderSvgNodes(parent: Element, children: readonly SvgNode[]): void {
  if (parent.firstChild === null) {
    for (const child of children) parent.appendChild(createElement(child))
    return
  }
  if (!hasElementsFor(parent, children))
    select(parent)
      .selectChildren<Element, SvgNode>()
      .data(children, function (child, place) {
        return this === parent ? keyOf(child, place) : shownKeyOf(this as Element, place)
      })
      .join((enter) => enter.append(createElement))
  let element = parent.firstElementChild as Element
  for (const child of children) {
    update(element, child)
    element = element.nextElementSibling as Element
  }
}
