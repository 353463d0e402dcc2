/** A static picture of the timeline (the run's Gantt chart) up to one moment, with its legend, for printed handouts. */
import { timeAxis } from '#derive/timeline/axis.ts'
import { extentOf } from '#derive/timeline/extent.ts'
import { matchesTargets, buildTimelineRows } from '#derive/timeline/rows.ts'
import { bottomOfRows, legendVariants, placeRows, rowScene, rowsBetween } from '#derive/timeline/scene.ts'
import type { ReactNode } from 'react'
import { textWidth } from '../widgets/textWidth.ts'
import { CursorLine } from '../timeline/Cursor.tsx'
import { KeyLines } from '../timeline/Key.tsx'
import { Picture } from '../timeline/Picture.tsx'
import { useSeenRun } from '../timeline/useSeenRun.ts'
import { useApp } from '../widgets/context.ts'
import styles from './drawer.module.css'
import type { Shot } from './shot.ts'

const [LEFT_PX, RIGHT_PX] = [170, 28]
/** The timeline is large if the shot points at something in it. Otherwise it is a small strip under the diagram. */
const LARGE = { maxPx: 320, instanceRowBudget: 12 }
const STRIP = { maxPx: 100, instanceRowBudget: 0 }

export function TimelineShot({ shot, width }: { readonly shot: Shot; readonly width: number }): ReactNode {
  const { current, cursor } = useApp().store.getState()
  const run = useSeenRun(current, cursor)
  const targets = shot.timeline ?? []
  const isStrip = shot.timeline === undefined
  const { maxPx, instanceRowBudget } = isStrip ? STRIP : LARGE
  const allRows = buildTimelineRows(run, { chosen: {}, instanceRowBudget, isSelected: matchesTargets(targets, run) })
  const rows = rowsBetween(placeRows(allRows), 0, maxPx)
  // Before the first workload there is nothing to show but the ruler.
  if (rows.length < 2 && isStrip) return null
  const { endMs, folds } = extentOf([run])
  const axis = timeAxis(endMs, folds, width - LEFT_PX - RIGHT_PX)
  const context = { axis, seenMs: run.at, words: run.words, measure: textWidth }
  const scenes = rows.map((row) => rowScene(row, context))
  return (
    <>
      <div className={styles.timeline}>
        <Picture
          {...{ scenes, context, width, targets }}
          namesWidth={LEFT_PX}
          height={bottomOfRows(rows)}
          scrollTop={0}
          selectedTask={null}
        />
        <CursorLine axis={axis} left={LEFT_PX} width={width} at={run.at} />
      </div>
      <div style={{ marginLeft: LEFT_PX }}>
        <KeyLines variants={legendVariants(scenes)} width={axis.width} />
      </div>
    </>
  )
}
