/** The service of an app in both compared runs, side by side: a small track of its instances, and its figures. */
import { type Both, forBothSides, SIDES } from '#derive/compare/chapters.ts'
import type { WorkloadComparison } from '#derive/compare/outcomes.ts'
import { type Level, serviceIn, summarize } from '#derive/history/service.ts'
import { workloadOwner } from '#derive/history/steps.ts'
import type { Workload } from '#derive/history/types.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import type { ReactNode } from 'react'
import { Unbroken } from '../../../widgets/Unbroken.tsx'
import { useOwnerColor } from '../../../widgets/useOwnerColor.ts'
import styles from './compare.module.css'
import { useCompareWords } from './compareWords.ts'
import { figureRows } from './figureRows.ts'
import { workloadName } from './sentences.ts'
import { blockStyle, fillOf } from '../../../theme/fills.ts'

const SAME_END_MS = 1000

interface TrackProps {
  readonly workload: Workload
  readonly levels: readonly Level[]
  /** Both tracks have the same scales. */
  readonly period: readonly [fromMs: number, toMs: number]
  readonly height: number
}

/** The instances that serve, in the app's colour, and those that are missing, in the colour of trouble. */
function Track({ workload, levels, period: [fromMs, toMs], height }: TrackProps): ReactNode {
  const color = useOwnerColor()(workloadOwner(workload))
  const outline = (count: 'serving' | 'expected'): string =>
    levels
      .map((level) => `M${level.fromMs - fromMs},${height}v${-level[count]}H${level.toMs - fromMs}V${height}z`)
      .join('')
  // The track ends with its run. An empty rest would look like an app without instances.
  const ownMs = Math.max(1, (levels.at(-1)?.toMs ?? toMs) - fromMs)
  const width = `${(100 * ownMs) / Math.max(1, toMs - fromMs)}%`
  return (
    <svg data-picture viewBox={`0 0 ${ownMs} ${height}`} style={{ width }} preserveAspectRatio="none" aria-hidden>
      <path d={outline('expected')} className={styles.missing} />
      <path d={outline('serving')} fill={fillOf(color)} />
    </svg>
  )
}

export function Figures({ app, runs }: Readonly<{ app: WorkloadComparison; runs: Both<TraceMoment> }>): ReactNode {
  const words = useCompareWords()
  const colorOf = useOwnerColor()
  const workloads = forBothSides((side) => app[side]?.workload)
  const present = SIDES.flatMap((side) => workloads[side] ?? [])
  const startMs = Math.min(...present.map(({ counts }) => counts[0]?.atMs ?? 0))
  const period = [startMs, Math.max(runs.left.at, runs.right.at)] as const
  const showsEnds = Math.abs(runs.left.at - runs.right.at) >= SAME_END_MS
  const levels = forBothSides((side) =>
    serviceIn(workloads[side] ? [workloads[side]] : [], startMs, runs[side].at, runs[side].ordinal),
  )
  const height = Math.max(1, ...SIDES.map((side) => summarize(levels[side]).most))
  return (
    <table className={styles.figures} data-figures={app.workload.id}>
      <thead>
        <tr>
          <th scope="col">
            <i style={blockStyle(colorOf(workloadOwner(app.workload)))} />
            <Unbroken text={workloadName(app.workload)} />
          </th>
          {SIDES.map((side) => (
            <th key={side} scope="col">
              <Unbroken text={words.names[side]} />
              {workloads[side] && (
                <Track workload={workloads[side]} levels={levels[side]} period={period} height={height} />
              )}
              {showsEnds && <small>{words.t('trackEnd', { s: words.number(runs[side].at / 1000, 1) })}</small>}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {figureRows(words, app).map(({ label, ...cells }) => (
          <tr key={label}>
            <th scope="row">{label}</th>
            {SIDES.map((side) => (
              <td key={side} data-trouble={cells[side].isTrouble || undefined}>
                {cells[side].text}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}
