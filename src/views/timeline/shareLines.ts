/** Builds the timeline's step lines of each framework's dominant share, up to the furthest moment seen. */
import type { Series, TraceStore } from '#model/trace/store.ts'
import { seriesIndex } from '#facts/trace/seriesIndex.ts'
import { shareOwner } from '#facts/trace/shareOwner.ts'
import type { SeenRun, ShareLine, TimelineWords } from './types.ts'

/** As many as there are colours. */
const MAX_LINES = 7
/** An offer raises a share until it is answered. If that takes less than this, the spike is left out. */
const QUICK_ANSWER_MS = 100

/**
 * The corners `[time, share]` of a line, up to the series' point `last`. If offers raise the share to 0.9 at 1000 ms,
 * and their answers lower it to 0.6 at 1004 ms and 0.2 at 1006 ms, the only corner is [1006, 0.2].
 */
function stepsOf(trace: TraceStore, series: Series, last: number, now: number): ShareLine['steps'] {
  const { timesMs, values, ordinals } = series
  const steps: [number, number][] = []
  let offeredAt = -Infinity
  for (let k = 0; k <= last; k += 1) {
    const [at, share] = [timesMs[k] as number, values[k] as number]
    const isOffer = share > (values[k - 1] ?? 0) && trace.typeOf(ordinals[k] as number) === 'allocation'
    if (isOffer) offeredAt = at
    const isPartOfSpike = k < last && (timesMs[k + 1] as number) - offeredAt < QUICK_ANSWER_MS
    const awaitsAnswer = k === last && at === offeredAt && now - at < QUICK_ANSWER_MS
    if (!isPartOfSpike && !awaitsAnswer && share !== steps.at(-1)?.[1]) steps.push([at, share])
  }
  return [[timesMs[0] as number, 0], ...steps]
}

/** One line for each of the first frameworks that have had a share. A series without a framework is a role's. */
export function shareLines({ trace, ordinal, at, names }: SeenRun): readonly ShareLine[] {
  const lines: ShareLine[] = []
  for (const series of seriesIndex(trace).withTopic('share')) {
    if (lines.length >= MAX_LINES) break
    const last = trace.pointIndexAt(series, ordinal)
    const { framework } = shareOwner(trace, series)
    if (framework === null || last < 0) continue
    const steps = stepsOf(trace, series, last, at)
    lines.push({ owner: { framework, app: null }, name: names.component(framework), steps })
  }
  return lines
}

export function shareText({ t, number }: TimelineWords, share: number): string {
  return t('percent', { n: number(100 * share, share < 0.1 ? 1 : 0) })
}
