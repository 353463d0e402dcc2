/** The CPUs of a host, with a block for each task on them. */
import type { TaskBar } from '#derive/flow/bars.ts'
import { workloadOwner } from '#derive/history/steps.ts'
import { runIndex } from '#derive/records/runIndex.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import { range } from 'd3'
import type { CSSProperties, ReactNode } from 'react'
import { fillOf, labelColorOn } from '../theme/fills.ts'
import { useWords } from '../widgets/context.ts'
import { textWidth, truncate } from '../widgets/textWidth.ts'
import { useOwnerColor } from '../widgets/useOwnerColor.ts'
import { lookAt } from './drawBars.ts'
import styles from './heads.module.css'
import { type Lane, type Lanes, placeCpus } from './lanes.ts'

/** A larger host has one plain strip instead of a cell for each CPU. */
const MAX_CELLS = 16
const HEIGHT_PX = { wide: 46, narrow: 38 }
/** A narrower block has no room for its name, not even upright. */
const MIN_NAMED_PX = 11

interface HostBlocksProps {
  readonly lanes: Lanes
  readonly host: Lane
  readonly bars: readonly TaskBar[]
  readonly now: TraceMoment
}

export function HostBlocks({ lanes, host, bars, now }: HostBlocksProps): ReactNode {
  const { t } = useWords('flow')
  const colorOf = useOwnerColor()
  const height = HEIGHT_PX[lanes.isNarrow ? 'narrow' : 'wide']
  const cellCpus = host.cpus > MAX_CELLS ? host.cpus : 1
  const cells = range(0, host.cpus, cellCpus).map((from) => ({ from, to: Math.min(host.cpus, from + cellCpus) }))
  const block = ({ task, ranges, from }: TaskBar): ReactNode => {
    const look = lookAt(runIndex(now.trace, now.scenario), task, now.ordinal)
    const name = task.workload.id || task.id
    const color = colorOf(workloadOwner(task.workload))
    const places = ranges.map((cpus) => placeCpus(lanes, host, cpus))
    const { x, width } = places.reduce((widest, place) => (place.width > widest.width ? place : widest))
    const isLevel = textWidth(name) + 6 <= width || width > height
    return (
      <g
        key={`${task.id} ${from}`}
        data-task={task.id}
        data-look={look}
        // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- it is a part of a drawing
        role="img"
        aria-label={t(`task.${look}`, { name })}
        data-tip={t(`task.${look}`, { name })}
        style={{ color, '--fill': fillOf(color), '--label': labelColorOn(color) } as CSSProperties}
      >
        {places.map((place) => (
          <rect key={place.x} {...place} y={1} height={height - 2} rx={3} />
        ))}
        {width < MIN_NAMED_PX ? null : (
          <text transform={`translate(${x + width / 2} ${height / 2}) rotate(${isLevel ? 0 : -90})`} y={4}>
            {truncate(name, (isLevel ? width : height) - 5)}
          </text>
        )}
      </g>
    )
  }
  return (
    <svg className={styles.blocks} width={host.width} height={height} data-picture>
      {cells.map((cell) => (
        <rect key={cell.from} {...placeCpus(lanes, host, cell)} y={1} height={height - 2} rx={3} />
      ))}
      {bars.map(block)}
    </svg>
  )
}
