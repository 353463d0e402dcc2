/** The picture of a setting of time: how many instances serve, with the cause drawn on it. */
import type { Outcome, TrackStep } from '#features/whatIf/model/trial.ts'
import type { MarkKind } from '#model/settings/types.ts'
import { memo, type ReactNode } from 'react'
import styles from './pictures.module.css'

const WIDTH = 1000
/** Crosses that are closer than this part of the width would overlap, and become lines. */
const MIN_CROSS_GAP = 0.025

/** From back to front, each as high as its count. */
const LAYERS = {
  waiting: (step) => step.wanted,
  missing: (step) => step.expected,
  duplicates: (step) => (step.duplicates > 0 ? step.serving : 0),
  unreported: (step) => (step.unreported > 0 ? step.serving - step.duplicates : 0),
  old: (step) => (step.old > 0 ? step.serving - step.duplicates : 0),
  serving: (step) => step.serving - step.duplicates - step.old - step.unreported,
} as const satisfies Record<string, (step: TrackStep) => number>

interface TrackProps {
  readonly outcome: Pick<Outcome, 'track' | 'marks' | 'wanted'>
  readonly startMs: number
  readonly endMs: number
  /** The count at the upper edge, which all rows share. */
  readonly top: number
  readonly markKind: MarkKind | undefined
}

export const Track = memo(function Track({ outcome, startMs, endMs, top, markKind }: TrackProps): ReactNode {
  const { track, marks } = outcome
  const partAt = (ms: number): number => (ms - startMs) / (endMs - startMs)
  const x = (ms: number): string => (WIDTH * partAt(ms)).toFixed(2)
  const areaOf = (count: (step: TrackStep) => number): string => {
    const edges = track.map((step, n) => `H${n === 0 ? 0 : x(step.atMs)}V${top - Math.max(0, count(step))}`)
    return `M0 ${top}${edges.join('')}H${WIDTH}V${top}Z`
  }
  const [first = 0, second = Infinity] = marks
  const hasCrosses = markKind === 'missedPing' && partAt(second) - partAt(first) >= MIN_CROSS_GAP
  const crossY = `${100 - (50 * Math.min(top, outcome.wanted || top)) / top}%`
  return (
    <svg
      className={styles.track}
      data-versions={track.some(({ old }) => old > 0) || undefined}
      data-duplicates={track.some(({ duplicates }) => duplicates > 0) || undefined}
      data-picture
      aria-hidden
    >
      <svg viewBox={`0 0 ${WIDTH} ${top}`} preserveAspectRatio="none">
        {Object.entries(LAYERS).map(([layer, count]) => (
          <path key={layer} data-layer={layer} vectorEffect="non-scaling-stroke" d={areaOf(count)} />
        ))}
        {hasCrosses ? null : (
          <path
            data-mark={markKind}
            vectorEffect="non-scaling-stroke"
            d={[...new Set(marks.map((ms) => `M${x(ms)} 0V${top}`))].join('')}
          />
        )}
      </svg>
      {(hasCrosses ? marks : []).map((ms) => (
        <svg key={ms} x={`${100 * partAt(ms)}%`} y={crossY} overflow="visible" className={styles.cross}>
          <circle cx={8} r={7.5} />
          <path data-mark={markKind} d="M4 -4l8 8m0 -8l-8 8" />
        </svg>
      ))}
    </svg>
  )
})
