/** Figures of a workload in both compared runs. Each is a pair of bars on one scale, and the worse bar is red. */
import { SIDES } from '#views/compare/chapters.ts'
import type { WorkloadComparison } from '#views/compare/outcomes.ts'
import { workloadOwner } from '#facts/history/steps.ts'
import type { ReactNode } from 'react'
import { blockStyle } from '../../../theme/fills.ts'
import { useOwnerColor } from '../../../widgets/useOwnerColor.ts'
import styles from './compare.module.css'
import { useCompareWords } from './compareWords.ts'
import type { FigureRow } from './figureRows.ts'

interface FiguresProps {
  readonly app: WorkloadComparison
  readonly rows: readonly FigureRow[]
  /** The figures that the headline is about are large. */
  readonly isLeading?: true
}

export function Figures({ app: { workload, name }, rows, isLeading }: FiguresProps): ReactNode {
  const { names } = useCompareWords()
  const color = useOwnerColor()(workloadOwner(workload))
  return rows.map((row) => {
    const largest = Math.max(1, row.left.size, row.right.size)
    // Beside a trouble that lasts, one that has ended takes half the bar.
    const shareOf = (size: number): number => (size === largest ? 1 : largest === Infinity ? 0.5 : size / largest)
    return (
      <figure key={row.label} className={styles.figure} data-figures={workload.id} data-leading={isLeading}>
        <figcaption>
          <i style={blockStyle(color)} />
          <b>{name}</b> · {row.label}
        </figcaption>
        <dl>
          {SIDES.map((side) => (
            <div key={side} data-worse={row.worse === side || undefined}>
              <dt>{names[side]}</dt>
              <dd>
                <b>{row[side].text}</b>
                <span>{row[side].size > 0 && <i style={{ width: `${100 * shareOf(row[side].size)}%` }} />}</span>
              </dd>
            </div>
          ))}
        </dl>
      </figure>
    )
  })
}
