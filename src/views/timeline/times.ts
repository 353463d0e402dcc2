/** Formats times for the timeline. Moments are in seconds; the ruler of a run of ten minutes or more is in minutes. */
import type { Words } from '#content/locales/words.ts'
import type { TimelineWords } from './types.ts'

const LONG_MS = 600_000

export function momentText({ t, number }: Words, ms: number, maxDecimals = 1): string {
  return t('unit.s', { n: number(ms / 1000, maxDecimals) })
}

export function lengthText(words: TimelineWords, ms: number): string {
  const stepMs = ms < 10_000 ? 100 : 1000
  return words.duration(ms < 1000 ? ms : Math.round(ms / stepMs) * stepMs)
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

export function tickText(words: Words, ms: number, stepMs: number, endMs: number): string {
  return stepMs >= 60_000 && endMs > LONG_MS ? words.t('unit.min', { n: ms / 60_000 }) : momentText(words, ms, 3)
}
