/** Flow at a part of a lesson, for its handout: the part's own rows above the boxes. */
import { flowSheetOf } from '#views/flow/sheet.ts'
import type { FlowRow } from '#views/flow/types.ts'
import type { FlowLesson } from '#store/session/lessonStores.ts'
import { playbackMoment } from '#store/session/session.ts'
import { select } from 'd3'
import type { ReactNode } from 'react'
import { useApp, useWords } from '../widgets/context.ts'
import { useHidesCauses } from '../widgets/useHidesCauses.ts'
import { useOwnerColor } from '../widgets/useOwnerColor.ts'
import { Callouts } from './Callouts.tsx'
import { drawSheet } from './drawSheet.ts'
import styles from './flow.module.css'
import { Heads } from './Heads.tsx'
import { barsInView } from './scene.ts'
import { useLanes } from './useLanes.ts'

/** Two pictures must fit on a page. */
const ROWS_PX = { least: 40, most: 340, callouts: 220 }
const MARGIN_PX = 14

interface FlowShotProps extends Omit<FlowLesson, 'next'> {
  readonly width: number
}

export function FlowShot({ earlierUntil, callouts, width: available }: FlowShotProps): ReactNode {
  const now = playbackMoment(useApp().store.getState())
  const words = { ...useWords(), hidesCauses: useHidesCauses() }
  const colorOf = useOwnerColor()
  // A picture is drawn off the screen, where sticky boxes would move to the window's edge.
  const lanes = { ...useLanes(available), isSticky: false }
  const width = lanes.totalWidth
  const sheet = flowSheetOf(now)
  const nowY = sheet.yAt(now)
  const lastTooHigh = sheet.lastIndex(({ top }) => top < nowY - ROWS_PX.most)
  const firstY = sheet.rows[Math.max(sheet.indexAt(earlierUntil), lastTooHigh) + 1]?.top ?? nowY
  const rowsPx = callouts.length > 0 ? ROWS_PX.callouts : Math.max(nowY - firstY, ROWS_PX.least)
  const height = rowsPx + 2 * MARGIN_PX
  const view = { sheet, lanes, known: now, nowY, topY: nowY + MARGIN_PX - height, bottomY: nowY + MARGIN_PX }
  const scene = {
    ...view,
    bars: barsInView(view),
    words,
    colorOf,
    width,
    scrollX: 0,
    selected: undefined,
    earlierUntil,
  }
  const draw = (svg: SVGSVGElement | null): void => {
    if (!svg) return
    drawSheet(svg, scene)
    // The picture's edge would cut a row that begins above it.
    select(svg)
      .selectAll<SVGGElement, FlowRow>('.rows > g')
      .filter(({ top }) => top < view.topY)
      .remove()
  }
  return (
    <div style={{ width }} data-flow>
      <div className={styles.paper} style={{ height }}>
        {callouts.length > 0 ? (
          <Callouts {...{ callouts, lanes }} scrollX={0} />
        ) : (
          <svg data-picture ref={draw} width={width} height={height} />
        )}
      </div>
      <Heads lanes={lanes} />
    </div>
  )
}
