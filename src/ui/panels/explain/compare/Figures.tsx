/** The service of an app in both compared runs, side by side: a small track of its instances, and its figures. */
import { type Both, forBothSides, SIDES } from '#derive/compare/chapters.ts'
import type { WorkloadComparison } from '#derive/compare/outcomes.ts'
import { serviceSpansOf } from '#derive/history/service.ts'
import { workloadOwner } from '#derive/history/steps.ts'
import type { Workload } from '#derive/history/types.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import { max } from 'd3'
import type { ReactNode } from 'react'
import { useWords } from '../../../widgets/context.ts'
import { useOwnerColor } from '../../../widgets/useOwnerColor.ts'
import styles from './compare.module.css'
import { figureRows } from './figureRows.ts'
import { workloadName } from './sentences.ts'

interface TrackProps {
  readonly workload: Workload
  readonly run: TraceMoment
  /** Both tracks have the same scales. */
  readonly period: readonly [fromMs: number, toMs: number]
  readonly height: number
}

/** The instances that serve, in the app's colour, and those that are missing, in the colour of trouble. */
function Track({ workload, run, period: [fromMs, toMs], height }: TrackProps): ReactNode {
  const color = useOwnerColor()(workloadOwner(workload))
  const spans = serviceSpansOf(workload, run)
  const outline = (level: 'instances' | 'expected'): string =>
    spans
      .map((span) => `M${span.fromMs - fromMs},${height}v${-span.step[level]}H${span.toMs - fromMs}V${height}z`)
      .join('')
  return (
    <svg viewBox={`0 0 ${Math.max(1, toMs - fromMs)} ${height}`} preserveAspectRatio="none" aria-hidden>
      <path d={outline('expected')} className={styles.missing} />
      <path d={outline('instances')} fill={color} />
    </svg>
  )
}

export function Figures({ app, runs }: Readonly<{ app: WorkloadComparison; runs: Both<TraceMoment> }>): ReactNode {
  const words = useWords('compare')
  const colorOf = useOwnerColor()
  const workloads = forBothSides((side) => app[side]?.workload)
  const present = SIDES.flatMap((side) => workloads[side] ?? [])
  const startMs = Math.min(...present.map(({ counts }) => counts[0]?.atMs ?? 0))
  const period = [startMs, Math.max(runs.left.at, runs.right.at)] as const
  const mostServing = (side: 'left' | 'right'): number =>
    max(workloads[side] ? serviceSpansOf(workloads[side], runs[side]) : [], ({ step }) => step.instances) ?? 0
  const height = Math.max(1, ...SIDES.map(mostServing))
  return (
    <table className={styles.figures} data-figures={app.workload.id}>
      <thead>
        <tr>
          <th scope="col">
            <i style={{ background: colorOf(workloadOwner(app.workload)) }} />
            {workloadName(app.workload)}
          </th>
          {SIDES.map((side) => (
            <th key={side} scope="col">
              {words.t(side)}
              {workloads[side] && <Track workload={workloads[side]} run={runs[side]} period={period} height={height} />}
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
