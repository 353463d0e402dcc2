/** Exports the diagram, its caption and the timeline as self-contained SVG or PNG images. */
import { flushSync } from 'react-dom'
import { useExporting } from '../diagram/useRowWindow.ts'
import { createBlankSvg, boxIn, createSvgElement, originOf, paintInto, serializeSvg } from './paint.ts'

export interface Picture {
  readonly svg: string
  readonly width: number
  readonly height: number
}

const CAPTION_GAP_PX = 12
const RUN_NAME_HEIGHT_PX = 32

/** Exports the page's diagram (two in a comparison), including rows scrolled out of view. Null without a diagram. */
export function pictureOfDiagram(): Picture | null {
  const queryAll = (selector: string): readonly HTMLElement[] => [...document.querySelectorAll<HTMLElement>(selector)]
  const diagrams = queryAll('main [data-diagram]')
  // Without a sequence diagram, the page shows the architecture figure.
  const roots = diagrams.length > 0 ? diagrams : queryAll('main [data-drawing]')
  if (roots.length === 0) return null
  const savedScrollTops = roots.flatMap((root) => [...root.children]).map((child) => [child, child.scrollTop] as const)
  flushSync(() => useExporting.setState(true)) // Draws all rows, not only the visible ones.
  for (const root of roots) root.dataset['export'] = ''
  try {
    return pictureOf(roots, document.querySelector<HTMLElement>('[data-caption] > [aria-live]'))
  } finally {
    for (const root of roots) delete root.dataset['export']
    flushSync(() => useExporting.setState(false))
    for (const [child, top] of savedScrollTops) child.scrollTop = top
  }
}

/** A picture of some elements side by side, to the right of their caption. */
export function pictureOf(roots: readonly HTMLElement[], caption: HTMLElement | null = null): Picture {
  // The runs of a comparison have their names above them.
  const runNameOf = (root: HTMLElement) => root.closest('[data-run]') && root.ariaLabel
  const top = roots.some(runNameOf) ? RUN_NAME_HEIGHT_PX : 0
  let left = caption ? caption.offsetWidth + 2 * CAPTION_GAP_PX : 0
  const width = roots.reduce((sum, root) => sum + root.offsetWidth, left)
  const height = Math.max(
    ...roots.map((root) => top + root.offsetHeight),
    caption ? caption.offsetHeight + 2 * CAPTION_GAP_PX : 0,
  )
  const picture = createBlankSvg(width, height, roots[0] as HTMLElement)
  const add: typeof createSvgElement = (name, attributes) => picture.appendChild(createSvgElement(name, attributes))
  const paintAt = (element: HTMLElement, x: number, y: number): void =>
    paintInto(element, originOf(element), add('g', { transform: `translate(${x},${y})` }))
  for (const root of roots) {
    const { color, fontFamily } = getComputedStyle(root)
    const font = { fill: color, 'font-family': fontFamily, 'font-size': 14, 'font-weight': 600 }
    if (top > 0) add('text', { x: left + CAPTION_GAP_PX, y: 22, ...font }).append(runNameOf(root) ?? '')
    paintAt(root, left, top)
    left += root.offsetWidth
  }
  if (caption) paintAt(caption, CAPTION_GAP_PX, CAPTION_GAP_PX)
  return { svg: serializeSvg(picture), width, height }
}

/** Adds a frame around one element to the picture of `root`. */
export function withFrame(picture: Picture, root: HTMLElement, element: Element): Picture {
  const { x, y, width, height } = boxIn(originOf(root), element.getBoundingClientRect())
  const stroke = getComputedStyle(root).getPropertyValue('--focus')
  const box = { x: Math.max(2, x - 2), y: y - 2, width: Math.min(width + 4, picture.width - 4), height: height + 4 }
  const outline = { rx: 6, fill: 'none', stroke, 'stroke-width': 2.5 }
  const frame = createSvgElement('rect', { ...box, ...outline, 'data-subject': '' })
  const end = picture.svg.lastIndexOf('</svg>')
  return { ...picture, svg: `${picture.svg.slice(0, end)}${serializeSvg(frame)}</svg>` }
}

/** Adds the page's timeline under the picture of the diagram. */
export function withTimeline(picture: Picture): Picture {
  const timeline = document.querySelector<HTMLElement>('footer [data-timeline]')
  if (!timeline) return picture
  const width = Math.max(picture.width, timeline.offsetWidth)
  const height = picture.height + timeline.offsetHeight
  const combined = createBlankSvg(width, height, timeline)
  const diagram = new DOMParser().parseFromString(picture.svg, 'image/svg+xml').documentElement
  diagram.setAttribute('x', String(Math.round((width - picture.width) / 2)))
  combined.append(diagram)
  const origin = originOf(timeline) // Moving the origin up paints an element further down.
  paintInto(timeline, { ...origin, top: origin.top - picture.height }, combined)
  return { svg: serializeSvg(combined), width, height }
}

/** Switches to the light theme; returns a function that switches back. */
export function forceLightTheme(): () => void {
  const { dataset } = document.documentElement
  const before = dataset['theme']
  dataset['theme'] = 'light'
  return () => {
    if (before === undefined) delete dataset['theme']
    else dataset['theme'] = before
  }
}

/** Resolution of the PNG relative to the screen, reduced if the canvas would become too large. */
const PNG_SCALE = 2
const MAX_CANVAS_PX = 16_000

/** Converts the picture to a PNG; rejects if the browser cannot draw it. */
export async function pngOf({ svg, width, height }: Picture): Promise<Blob> {
  const image = new Image()
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`
  await image.decode()
  const canvas = document.createElement('canvas')
  const scale = Math.min(PNG_SCALE, MAX_CANVAS_PX / width, MAX_CANVAS_PX / height)
  canvas.width = Math.round(width * scale)
  canvas.height = Math.round(height * scale)
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height)
  return new Promise((resolve, reject) => {
    canvas.toBlob((blob) => (blob ? resolve(blob) : reject(new Error('the picture cannot be drawn'))), 'image/png')
  })
}
