/** Finds and measures the elements in the diagram's scrolling `area`. */
import { getOrAdd } from '#base/collections.ts'
import { select } from 'd3'
import type { PlacedRow } from './rowStack.ts'

export const placedRowOf = (element: Element): PlacedRow => select<Element, PlacedRow>(element).datum()

export const rowElement = (parent: Element, id: string): SVGGElement | null =>
  parent.querySelector(`[data-row="${CSS.escape(id)}"]`)

export const chapterElement = (area: Element, id: string): HTMLElement | null =>
  area.querySelector(`[data-chapter="${CSS.escape(id)}"]`)

export const stretchElement = (area: Element, id: string): HTMLElement | null =>
  area.querySelector(`[data-stretch="${CSS.escape(id)}"]`)

/** From top to bottom, which is not the document's order where chapters overlap. */
export function rowElementsIn(parent: Element): readonly SVGGElement[] {
  return [...parent.querySelectorAll<HTMLElement>('[data-stretch]')]
    .sort((a, b) => Number(a.dataset['order']) - Number(b.dataset['order']))
    .flatMap((stretch) => [...stretch.querySelectorAll<SVGGElement>('[data-row]')])
}

/** Position of an element within what the area scrolls. Divides out the zoom of a presentation. */
export function topIn(area: HTMLElement, element: Element): number {
  const view = area.getBoundingClientRect()
  const scale = view.height / area.offsetHeight || 1
  return (element.getBoundingClientRect().top - view.top) / scale - area.clientTop + area.scrollTop
}

/** The top of a row where it is laid out, whatever an animation adds. */
export const rowTopIn = (area: HTMLElement, row: SVGGElement): number =>
  topIn(area, row.ownerSVGElement ?? row) + row.transform.baseVal.getItem(0).matrix.f

/** Each stage reads the positions that the earlier ones have set. */
const STAGES = ['scroll', 'follow', 'animate'] as const
type Stage = (typeof STAGES)[number]

const queues = new WeakMap<Element, Map<() => void, Stage>>()

/** Calls `run` between the next layout and its paint. Reading positions earlier would cost a layout of its own. */
export function beforePaint(area: Element, stage: Stage, run: () => void): () => void {
  const queue = getOrAdd(queues, area, () => {
    const tasks = new Map<() => void, Stage>()
    const observer = new ResizeObserver(() => {
      observer.disconnect()
      queues.delete(area)
      for (const due of STAGES) for (const [task, own] of tasks) if (own === due) task()
    })
    observer.observe(area) // A new observer reports once after the next layout, even if nothing is resized.
    return tasks
  })
  queue.set(run, stage)
  return () => void queue.delete(run)
}
