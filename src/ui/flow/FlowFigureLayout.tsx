/** Draws a figure of Flow for the handout. The names stand above their lifelines, so that each sheet can repeat them. */
import { hostsAt } from '#views/flow/bars.ts'
import { isSchedulerShown } from '#views/flow/schedulers.ts'
import { bottomOf } from '#views/flow/sheet.ts'
import type { FlowRow } from '#views/flow/types.ts'
import { select } from 'd3'
import { Fragment, type ReactNode } from 'react'
import { FigureFrame, FigureHeading } from '../pictures/FigureLayout.tsx'
import { useWords } from '../widgets/context.ts'
import { componentName } from '../widgets/names.ts'
import { useOwnerColor } from '../widgets/useOwnerColor.ts'
import { drawSheet } from './drawSheet.ts'
import styles from './flow.module.css'
import type { FlowFigure } from './flowFigure.ts'
import { layOutLanes } from './lanes.ts'
import { barsInView } from './scene.ts'

/** Above the first row, for its time, and below the last. */
const MARGIN_PX = 16

export function FlowFigureLayout(props: { readonly figure: FlowFigure; readonly width: number }): ReactNode {
  const { now, sheet, heading, result, parts, gapText } = props.figure
  const words = useWords()
  const colorOf = useOwnerColor()
  const frameworks = now.scenario.frameworks.map(({ id }) => id).filter((id) => isSchedulerShown(now, id))
  const lanes = layOutLanes(frameworks, hostsAt(now), props.width, () => 0)
  const width = lanes.totalWidth
  const drawPart = (rows: readonly FlowRow[], index: number): ReactNode => {
    const lastRow = rows.at(-1)
    const topY = (rows[0]?.top ?? 0) - MARGIN_PX
    const nowY = lastRow ? bottomOf(lastRow) : 0
    const height = nowY + MARGIN_PX - topY
    const view = { sheet, lanes, known: now, topY, nowY, bottomY: topY + height }
    const draw = (svg: SVGSVGElement | null): void => {
      if (!svg) return
      drawSheet(svg, { ...view, bars: barsInView(view), words, colorOf, width, scrollX: 0, selected: undefined })
      // An earlier row may reach into the margin.
      select(svg)
        .selectAll<SVGGElement, FlowRow>('.rows > g')
        .filter((row) => !rows.includes(row))
        .remove()
    }
    return (
      <Fragment key={index}>
        {index > 0 ? <p className={styles.gap}>{gapText}</p> : null}
        <div className={styles.paper} style={{ height }}>
          <svg data-picture ref={draw} width={width} height={height} />
        </div>
      </Fragment>
    )
  }
  return (
    <FigureFrame width={width} heading={<FigureHeading {...{ heading, result }} />}>
      <ul className={styles.names}>
        {[...lanes.byId.values()].map((lane) => (
          <li key={lane.id} style={{ left: lane.left, width: lane.width }} data-head>
            {componentName(words, lane.id)}
          </li>
        ))}
      </ul>
      {parts.map(drawPart)}
    </FigureFrame>
  )
}
