/** Formats times for the timeline: in seconds, and in minutes for durations and runs of ten minutes or more. */
import type { TimelineWords } from './types.ts'

const LONG_MS = 600_000

export function momentText({ t, number }: TimelineWords, ms: number, maxDecimals = 1): string {
  return t('unit.s', { n: number(ms / 1000, maxDecimals) })
}

export function lengthText(words: TimelineWords, ms: number): string {
  const needsOtherUnit = ms < 1000 || ms >= LONG_MS
  if (needsOtherUnit) return words.duration(ms) // Milliseconds, minutes or hours.
  return momentText(words, ms, ms < 10_000 ? 1 : 0)
}

/** `toMs`: Infinity for an open period, absent for a moment. */
export function periodText(words: TimelineWords, fromMs: number, toMs?: number): string {
  const digits = toMs !== undefined && toMs - fromMs < 1000 ? 3 : 1
  const from = momentText(words, fromMs, digits)
  if (toMs === undefined) return from
  return toMs === Infinity
    ? words.t('since', { from })
    : words.t('period', { from, to: momentText(words, toMs, digits) })
}

export function tickText(words: TimelineWords, ms: number, stepMs: number, endMs: number): string {
  return stepMs >= 60_000 && endMs > LONG_MS ? words.t('unit.min', { n: ms / 60_000 }) : momentText(words, ms, 3)
}
