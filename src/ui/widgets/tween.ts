/** Animations of the first view. D3's transitions would add 9 kB to a link, mostly for colours, which never move here. */
import { easeCubicInOut, type Timer, timer } from 'd3'

const running = new WeakMap<Element, Timer>()

export function stopTween(element: Element): void {
  running.get(element)?.stop()
}

/** Calls `step` in each frame with a progress that rises to 1. It replaces the element's earlier animation. */
export function tween(element: Element, durationMs: number, step: (progress: number) => void): void {
  stopTween(element)
  if (durationMs === 0) return step(1)
  const frames = timer((elapsedMs) => {
    if (elapsedMs >= durationMs || !element.isConnected) frames.stop()
    step(Math.min(1, elapsedMs / durationMs))
  })
  running.set(element, frames)
}

/** Moves numeric attributes from their present values to new ones. */
export function moveAttributes(element: Element, to: Readonly<Record<string, number>>, durationMs: number): void {
  const paths = Object.entries(to).map(([name, end]) => ({ name, end, start: Number(element.getAttribute(name)) }))
  tween(element, durationMs, (progress) => {
    const rest = 1 - easeCubicInOut(progress)
    for (const { name, start, end } of paths) element.setAttribute(name, String(end - (end - start) * rest))
  })
}
