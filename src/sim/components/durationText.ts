import { DURATION_UNITS_MS } from '#base/units.ts'

const UNITS = Object.entries(DURATION_UNITS_MS).toReversed()

/** Formats whole ms as Mesos does: in the largest unit without a remainder. Source: stout, duration.hpp. */
export function durationText(ms: number): string {
  for (const [unit, size] of UNITS) if (ms > 0 && size > 1 && ms % size === 0) return `${ms / size}${unit}`
  return `${ms}ms`
}
