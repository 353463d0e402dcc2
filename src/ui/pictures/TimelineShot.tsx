/** A static picture of the timeline (the run's Gantt chart) up to one moment, with its legend, for printed handouts. */
import { timeAxis } from '#derive/timeline/axis.ts'
import { extentOf } from '#derive/timeline/extent.ts'
import { FOLDED, matchesTargets, buildTimelineRows } from '#derive/timeline/rows.ts'
import { totalRowsHeight, legendVariants, placeRows, rowScene, rowsBetween } from '#derive/timeline/scene.ts'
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
/** Height of the tracks under a chapter, and as a picture of their own. */
const MAX_PX = { under: 100, alone: 320 }

export function TimelineShot({ shot, width }: { readonly shot: Shot; readonly width: number }): ReactNode {
  const { current, cursor } = useApp().store.getState()
  const run = useSeenRun(current, cursor)
  const targets = shot.timeline ?? []
  const unfolding = shot.timeline ? { ...FOLDED, spareRows: 12, isSelected: matchesTargets(targets, run) } : FOLDED
  const rows = rowsBetween(placeRows(buildTimelineRows(run, unfolding)), 0, MAX_PX[shot.timeline ? 'alone' : 'under'])
  // Before the first workload there is nothing to show but the ruler.
  if (rows.length < 2 && !shot.timeline) return null
  const { endMs, folds } = extentOf([run], false)
  const axis = timeAxis(endMs, folds, width - LEFT_PX - RIGHT_PX, null)
  const context = { axis, seenMs: run.at, words: run.words, measure: textWidth }
  const scenes = rows.map((row) => rowScene(row, context))
  return (
    <>
      <div className={styles.timeline}>
        <Picture
          {...{ scenes, context, width, targets }}
          left={LEFT_PX}
          height={totalRowsHeight(rows)}
          scrollTop={0}
          selected={null}
        />
        <CursorLine axis={axis} left={LEFT_PX} width={width} at={run.at} />
      </div>
      <div style={{ marginLeft: LEFT_PX }}>
        <KeyLines variants={legendVariants(scenes)} width={axis.width} />
      </div>
    </>
  )
}
