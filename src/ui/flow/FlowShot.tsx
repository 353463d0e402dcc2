/** Flow at a part of a lesson, for its handout: the part's own rows above the boxes. */
import { flowSheetOf } from '#derive/flow/sheet.ts'
import type { FlowLesson } from '#store/session/lessonStores.ts'
import { playbackMoment } from '#store/session/session.ts'
import { clamp } from '#base/clamp.ts'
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
  const firstY = sheet.rows[sheet.indexAt(earlierUntil) + 1]?.top ?? nowY
  const rowsPx = callouts.length > 0 ? ROWS_PX.callouts : clamp(nowY - firstY, ROWS_PX.least, ROWS_PX.most)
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
  return (
    <div style={{ width }} data-flow>
      <div className={styles.paper} style={{ height }}>
        {callouts.length > 0 ? (
          <Callouts {...{ callouts, lanes }} scrollX={0} />
        ) : (
          <svg data-picture ref={(svg) => void (svg && drawSheet(svg, scene))} width={width} height={height} />
        )}
      </div>
      <Heads lanes={lanes} />
    </div>
  )
}
