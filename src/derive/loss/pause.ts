/** Where playback pauses in the branch of a lost message. */
import { sameJson } from '#base/json.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { Moment } from '../moment/moment.ts'

/** Times after the result at which playback may pause. The first leaves the result time to reach the client. */
export const PAUSE_AFTER_MS = [200, 1000, 2000, 3000, 5000] as const

/**
 * Prefers a record at which the caption sums up, instead of explaining the last row. If it gives the same summary at
 * the marked row or right after it, playback pauses there, so that the clock is not ahead of that row.
 */
export function pauseOrdinal(trace: TraceStore, resultAtMs: number, momentAt: (ordinal: number) => Moment): number {
  const ordinalAfter = (ms: number): number => trace.ordinalAt(resultAtMs + ms)
  const latest = ordinalAfter(PAUSE_AFTER_MS.find((ms) => momentAt(ordinalAfter(ms)).isSummary) ?? PAUSE_AFTER_MS[0])
  const { row, caption } = momentAt(latest)
  const hasSameSummary = (ordinal: number): boolean => {
    const moment = momentAt(ordinal)
    return moment.isSummary && sameJson(moment.caption, caption)
  }
  const earlier = row ? [row.completeOrdinal, row.completeOrdinal + 1] : []
  return earlier.find((ordinal) => ordinal < latest && hasSameSummary(ordinal)) ?? latest
}
