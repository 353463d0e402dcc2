/** The dominant share of each framework over time. */
import type { Series, TraceStore } from '#model/trace/store.ts'
import { seriesIndex } from '../panels/seriesIndex.ts'
import { shareOwner } from '../panels/shareOwner.ts'
import type { WhyContext } from '../why/moment.ts'

export interface ShareHistory {
  readonly framework: string
  readonly role: string
  /** Corners of a step line, ascending. */
  readonly steps: readonly (readonly [atMs: number, share: number])[]
}

const MAX_POINTS = 1200
/** An offer raises a share until it is answered. If that takes less than this, the spike is left out. */
const QUICK_ANSWER_MS = 100

function stepsOf(trace: TraceStore, series: Series, last: number, now: number): ShareHistory['steps'] {
  const { ats, values, ordinals } = series
  const steps: [number, number][] = []
  let offeredAt = -Infinity
  for (let k = Math.max(0, last - MAX_POINTS); k <= last; k += 1) {
    const [at, share] = [ats[k] as number, values[k] as number]
    if (share > (values[k - 1] ?? 0) && trace.typeOf(ordinals[k] as number) === 'allocation') offeredAt = at
    // The answers to several offers lower the share step by step; only the last value counts.
    const isSpike =
      k < last ? (ats[k + 1] as number) - offeredAt < QUICK_ANSWER_MS : at === offeredAt && now - at < QUICK_ANSWER_MS
    if (!isSpike && share !== steps.at(-1)?.[1]) steps.push([at, share])
  }
  const first = last <= MAX_POINTS ? [[ats[0] as number, 0] as const] : []
  return [...first, ...steps]
}

/** The first `limit` frameworks that have had a share. */
export function shareHistories({ trace, ordinal, at }: WhyContext, limit: number): readonly ShareHistory[] {
  const lines: ShareHistory[] = []
  for (const series of seriesIndex(trace).of('share')) {
    if (lines.length >= limit) break
    const last = trace.pointAt(series, ordinal)
    const { role, framework } = shareOwner(trace, series)
    if (framework !== null && last >= 0) lines.push({ framework, role, steps: stepsOf(trace, series, last, at) })
  }
  return lines
}
