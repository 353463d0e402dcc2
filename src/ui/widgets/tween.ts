/** Minimal numeric animations. Used instead of D3's transitions, which would add 9 kB to the initial download. */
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
