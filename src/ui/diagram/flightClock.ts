/** The one clock of a flight, so that a row's arrows and its contents move together, also across redraws. */
import { getOrAdd } from '#base/collections.ts'
import type { Flight } from '#store/playback/status.ts'
import { now } from 'd3'
import { stopTween, tween } from '../widgets/tween.ts'

const startTimes = new WeakMap<Flight, number>()

/**
 * Calls `paint` at once and in each frame with the elapsed part of the flight, or once with 1 if there is none. It
 * replaces the element's earlier animation, and returns a function that stops it.
 */
export function followFlight(element: Element, flight: Flight | null, paint: (fraction: number) => void): () => void {
  const elapsedMs = flight ? now() - getOrAdd(startTimes, flight, now) : 0
  const done = flight && elapsedMs < flight.durationMs ? elapsedMs / flight.durationMs : 1
  stopTween(element)
  paint(done)
  if (flight && done < 1) tween(element, flight.durationMs - elapsedMs, (rest) => paint(done + (1 - done) * rest))
  return () => stopTween(element)
}
