/**
 * Exports the visible diagram as a self-contained picture: the drawing with its computed styles as attributes, and the
 * lane heads as rectangles and texts.
 */
import { enlargementOf } from '../diagram/enlargement.ts'

const SVG = 'http://www.w3.org/2000/svg'
/** Width of an ellipsis, in em. */
const ELLIPSIS_EM = 0.8
/** Inherited CSS properties of shapes and texts that are written as attributes. */
const STYLE_PROPERTIES = [
  'fill',
  'fill-opacity',
  'stroke',
  'stroke-width',
  'stroke-opacity',
  'stroke-dasharray',
  'stroke-linecap',
  'stroke-linejoin',
  'font-family',
  'font-size',
  'font-weight',
  'font-style',
  'text-anchor',
  'dominant-baseline',
  'letter-spacing',
  'paint-order',
  'visibility',
] as const

export interface Picture {
  readonly svg: string
  readonly width: number
  readonly height: number
}

function made(name: string, attributes: Readonly<Record<string, string | number>>): SVGElement {
  const element = document.createElementNS(SVG, name)
  for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, String(value))
  return element
}

/** An empty picture in the colour behind an element. */
function blank(width: number, height: number, behind: Element): SVGElement {
  const picture = made('svg', { xmlns: SVG, width, height, viewBox: `0 0 ${width} ${height}` })
  picture.append(made('rect', { width, height, fill: groundOf(behind) }))
  return picture
}

const textOf = (element: Element): string => new XMLSerializer().serializeToString(element)

/** Copies an SVG element with those styles that it does not inherit; null if it is hidden. */
function copied(source: Element, parent: CSSStyleDeclaration | null): Element | null {
  const looks = getComputedStyle(source)
  if (looks.display === 'none') return null
  const copy = source.cloneNode(false) as Element
  for (const name of ['class', 'style', 'color']) copy.removeAttribute(name)
  for (const name of STYLE_PROPERTIES) {
    const value = looks.getPropertyValue(name)
    if (value !== '' && value !== parent?.getPropertyValue(name)) copy.setAttribute(name, value.replaceAll('"', "'"))
  }
  if (looks.opacity !== '1') copy.setAttribute('opacity', looks.opacity)
  else copy.removeAttribute('opacity')
  const moved = source instanceof SVGGraphicsElement && !(source instanceof SVGSVGElement)
  if (moved && looks.transform !== 'none') copy.setAttribute('transform', looks.transform)
  for (const child of source.childNodes) {
    const inner = child instanceof Element ? copied(child, looks) : child.cloneNode()
    if (inner) copy.append(inner)
  }
  return copy
}

function isClear(colour: string): boolean {
  return colour === 'transparent' || /^rgba\(.*, 0\)$|\/ 0\)$/.test(colour)
}

/** Position of the exported element on the screen, and its scale there (a presentation is enlarged). */
interface Origin {
  readonly left: number
  readonly top: number
  readonly scale: number
}

function originOf(root: HTMLElement): Origin {
  const { left, top } = root.getBoundingClientRect()
  return { left, top, scale: enlargementOf(root) }
}

/** Converts a rectangle on the screen to px of the picture. */
function boxIn({ left, top, scale }: Origin, of: DOMRect): Record<'x' | 'y' | 'width' | 'height', number> {
  const [x, y] = [(of.left - left) / scale, (of.top - top) / scale]
  return { x, y, width: of.width / scale, height: of.height / scale }
}

/** Finishes the animations of lane heads, so that they are exported at their final position. */
function settle(root: HTMLElement): void {
  for (const animation of root.getAnimations({ subtree: true })) {
    if (animation.effect?.getComputedTiming().endTime !== Infinity) animation.finish()
  }
}

function addDrawing(drawing: SVGSVGElement, origin: Origin, into: SVGElement): void {
  const copy = copied(drawing, null)
  if (!copy) return
  for (const [key, value] of Object.entries(boxIn(origin, drawing.getBoundingClientRect())))
    copy.setAttribute(key, String(value))
  into.append(copy)
}

function borderOf({ borderTopStyle: style, borderTopColor, borderTopWidth }: CSSStyleDeclaration) {
  const dashes = style === 'dashed' ? '4 3' : style === 'dotted' ? '2 2' : 'none'
  return style === 'none'
    ? null
    : { stroke: borderTopColor, 'stroke-width': borderTopWidth, 'stroke-dasharray': dashes }
}

/** Adds the backgrounds and texts of an HTML element and its descendants to the picture. */
function painted(element: Element, origin: Origin, into: SVGElement): void {
  const looks = getComputedStyle(element)
  if (looks.display === 'none' || looks.visibility === 'hidden' || element.matches('[data-not-exported]')) return
  const box = boxIn(origin, element.getBoundingClientRect())
  // The states and groups of a chart are told apart by their borders.
  const border = element.matches('[data-chart] > *') ? borderOf(looks) : null
  if ((border || !isClear(looks.backgroundColor)) && box.width > 0) {
    const rx = Math.min(Number.parseFloat(looks.borderTopLeftRadius) || 0, box.height / 2)
    into.append(made('rect', { ...box, rx, fill: looks.backgroundColor, ...border }))
  }
  // A legend's sample of a line is a border too.
  if (element.matches('i[data-shape]'))
    into.append(made('path', { d: `M${box.x},${box.y + box.height / 2}h${box.width}`, ...borderOf(looks) }))
  for (const child of element.childNodes) {
    if (child instanceof Text) writeText(child, looks, origin, into)
    else if (child instanceof SVGSVGElement && child.matches('[role=group], [data-picture]'))
      addDrawing(child, origin, into)
    else if (child instanceof Element && !(child instanceof SVGElement)) painted(child, origin, into)
  }
}

/** Right edge at which the parent elements clip a text, in px of the window. */
function edgeOf(node: Text): number {
  let edge = Number.POSITIVE_INFINITY
  for (let at = node.parentElement; at; at = at.parentElement) {
    if (getComputedStyle(at).overflowX !== 'visible') edge = Math.min(edge, at.getBoundingClientRect().right)
  }
  return edge
}

/** The text of the range, truncated with an ellipsis if it is clipped; the range is shortened accordingly. */
function fitting(range: Range, looks: CSSStyleDeclaration, edge: number): string {
  const whole = range.toString()
  if (range.getBoundingClientRect().right <= edge + 1) return whole
  const last = edge - Number.parseFloat(looks.fontSize) * ELLIPSIS_EM
  const { startOffset, endContainer } = range
  let { endOffset } = range
  while (endOffset > startOffset && range.getBoundingClientRect().right > last) {
    endOffset -= 1
    range.setEnd(endContainer, endOffset)
  }
  const kept = range.toString().trimEnd()
  return kept === '' ? '' : `${kept}…`
}

/** Offsets at which the lines of a text begin. */
function lineStarts(node: Text): readonly number[] {
  const range = document.createRange()
  range.selectNodeContents(node)
  const starts = [0]
  if (range.getClientRects().length < 2) return starts
  let bottom = Number.POSITIVE_INFINITY
  for (let k = 0; k < node.length; k += 1) {
    if (node.data[k] === ' ') continue
    range.setStart(node, k)
    range.setEnd(node, k + 1)
    const box = range.getBoundingClientRect()
    if (box.top + box.height / 2 > bottom) starts.push(k)
    bottom = box.bottom
  }
  return starts
}

function writeText(node: Text, looks: CSSStyleDeclaration, origin: Origin, into: SVGElement): void {
  lineStarts(node).forEach((start, k, starts) => {
    const line = node.data.slice(start, starts[k + 1])
    if (line.trim() === '') return
    const range = document.createRange()
    // Surrounding blanks have a width of their own and are excluded from the range.
    range.setStart(node, start + line.length - line.trimStart().length)
    range.setEnd(node, start + line.trimEnd().length)
    const text = fitting(range, looks, edgeOf(node))
    const box = boxIn(origin, range.getBoundingClientRect())
    if (text === '' || box.width === 0) return
    const element = made('text', {
      x: box.x,
      y: box.y + box.height / 2,
      fill: looks.color,
      'font-family': looks.fontFamily.replaceAll('"', "'"),
      'font-size': looks.fontSize,
      'font-weight': looks.fontWeight,
      'dominant-baseline': 'central',
    })
    element.textContent = text
    into.append(element)
  })
}

/** The first opaque background behind an element. */
function groundOf(element: Element): string {
  for (let at: Element | null = element; at; at = at.parentElement) {
    const { backgroundColor } = getComputedStyle(at)
    if (!isClear(backgroundColor)) return backgroundColor
  }
  return 'white'
}

/** Exports the Overview with all listed chapters and rows, also those that are scrolled out of view, and a caption. */
export function pictureOfOverview(root: HTMLElement, caption: HTMLElement | null = null): Picture {
  const scrolled = [...root.children].map((child) => [child, child.scrollTop] as const)
  root.dataset['export'] = ''
  const [width, height] = [root.offsetWidth, root.offsetHeight + (caption?.offsetHeight ?? 0)]
  const picture = blank(width, height, root)
  const origin = originOf(root)
  for (const child of root.children) painted(child, origin, picture)
  if (caption) {
    const below = picture.appendChild(made('g', { transform: `translate(0,${root.offsetHeight})` }))
    painted(caption, originOf(caption), below)
  }
  delete root.dataset['export']
  for (const [child, top] of scrolled) child.scrollTop = top
  return { svg: textOf(picture), width, height }
}

/** Adds a frame around one element to the picture of `root`. */
export function withFrame(picture: Picture, root: HTMLElement, element: Element): Picture {
  const { x, y, width, height } = boxIn(originOf(root), element.getBoundingClientRect())
  const stroke = getComputedStyle(root).getPropertyValue('--focus')
  const box = { x: Math.max(2, x - 2), y: y - 2, width: Math.min(width + 4, picture.width - 4), height: height + 4 }
  const frame = made('rect', { ...box, rx: 6, fill: 'none', stroke, 'stroke-width': 2.5, 'data-subject': '' })
  const end = picture.svg.lastIndexOf('</svg>')
  return { ...picture, svg: `${picture.svg.slice(0, end)}${textOf(frame)}</svg>` }
}

/** Exports the current diagram at its visible size; null if there is none. */
export function pictureOfDiagram(extent: Extent = 'visible'): Picture | null {
  const overview = document.querySelector<HTMLElement>('main [data-overview]')
  if (overview) return pictureOfOverview(overview, document.querySelector<HTMLElement>('[data-caption] > [aria-live]'))
  const root = document.querySelector('[role=application]')?.parentElement
  return root ? pictureOf(root, extent) : null
}

/** Space around the key under an exported timeline, px. */
const KEY_GAP_PX = 8

/** Adds the page's timeline with its key under the picture of the diagram. */
export function withTimeline(picture: Picture): Picture {
  const timeline = document.querySelector<HTMLElement>('footer [data-timeline]')
  if (!timeline) return picture
  const key = document.querySelector<HTMLElement>('footer [data-timeline-key]')
  const width = Math.max(picture.width, timeline.offsetWidth)
  const keyTop = picture.height + timeline.offsetHeight + KEY_GAP_PX
  const height = keyTop + (key ? key.offsetHeight + KEY_GAP_PX : 0)
  const whole = blank(width, height, timeline)
  const diagram = new DOMParser().parseFromString(picture.svg, 'image/svg+xml').documentElement
  diagram.setAttribute('x', String(Math.round((width - picture.width) / 2)))
  whole.append(diagram)
  const origin = originOf(timeline)
  painted(timeline, { ...origin, top: origin.top - picture.height }, whole)
  if (key) painted(key, { ...origin, top: originOf(key).top - keyTop }, whole)
  return { svg: textOf(whole), width, height }
}

/** Switches to the light theme; returns a function that switches back. */
export function switchToLight(): () => void {
  const { dataset } = document.documentElement
  const before = dataset['theme']
  dataset['theme'] = 'light'
  return () => {
    if (before === undefined) delete dataset['theme']
    else dataset['theme'] = before
  }
}

/** `untilNow` cuts the picture off this far below the now rule, px: the rest of the area would be empty. */
const BELOW_NOW_PX = 52
type Extent = 'visible' | 'untilNow'

function heightOf(root: HTMLElement, origin: Origin, extent: Extent): number {
  const ahead = extent === 'untilNow' ? root.querySelector('[data-ahead]') : null
  if (ahead === null) return root.offsetHeight
  return Math.round(Math.min(root.offsetHeight, boxIn(origin, ahead.getBoundingClientRect()).y + BELOW_NOW_PX))
}

/** Exports a diagram, given by its root element, with heads and drawing. */
export function pictureOf(root: HTMLElement, extent: Extent): Picture | null {
  const drawing = root.querySelector<SVGSVGElement>('[role=application] > svg')
  if (!drawing) return null
  settle(root)
  const origin = originOf(root)
  const [width, height] = [root.offsetWidth, heightOf(root, origin, extent)]
  const picture = blank(width, height, root)
  addDrawing(drawing, origin, picture)
  for (const child of root.children) if (child.getAttribute('role') !== 'application') painted(child, origin, picture)
  return { svg: textOf(picture), width, height }
}

/** Resolution of the PNG relative to the screen, reduced if the canvas would become too large. */
const FINENESS = 2
const LONGEST_SIDE = 16_000

/** Converts the picture to a PNG; rejects if the browser cannot draw it. */
export async function pngOf({ svg, width, height }: Picture): Promise<Blob> {
  const image = new Image()
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`
  await image.decode()
  const canvas = document.createElement('canvas')
  const fineness = Math.min(FINENESS, LONGEST_SIDE / width, LONGEST_SIDE / height)
  canvas.width = Math.round(width * fineness)
  canvas.height = Math.round(height * fineness)
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height)
  return new Promise((resolve, reject) => {
    canvas.toBlob((blob) => (blob ? resolve(blob) : reject(new Error('the picture cannot be drawn'))), 'image/png')
  })
}
