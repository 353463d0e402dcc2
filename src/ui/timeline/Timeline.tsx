/** The timeline panel: a Gantt chart of the run so far (or of two variants, `branches`), with the time scrubber. */
import { timeAxis } from '#derive/timeline/axis.ts'
import { type Extent, extentOf } from '#derive/timeline/extent.ts'
import type { SceneContext } from '#derive/timeline/scene.ts'
import { timelineView } from '#store/session/timelineView.ts'
import { type ReactNode, useMemo, useRef, useState } from 'react'
import { useStore } from 'zustand'
import { textWidth } from '../widgets/textWidth.ts'
import { useApp } from '../widgets/context.ts'
import { useIsLive } from '../widgets/useIsLive.ts'
import type { ScreenSize } from '../widgets/media.ts'
import { useSize } from '../widgets/useSize.ts'
import { ResizeEdge, Tools } from './Controls.tsx'
import { MovingCursor, Slider } from './Cursor.tsx'
import { RULER_PX, useTracksHeight } from './height.ts'
import styles from './timeline.module.css'
import { Tracks } from './Tracks.tsx'
import { useActionEditing } from './useActionEditing.tsx'
import { useRows } from './useRows.ts'
import { useTimelineBranches } from './useSeenRun.ts'
import { useWheelZoom } from './useZoom.ts'

export { InlineLegend } from './Key.tsx'

/** Pixels to the left and right of the plot. The left margin holds the names of the rows. */
const MARGINS = { desktop: [304, 28], tablet: [132, 28], phone: [92, 22] } as const

export function Timeline({ screenSize }: { readonly screenSize: ScreenSize }): ReactNode {
  const element = useRef<HTMLElement>(null)
  const { width } = useSize(element)
  const branches = useTimelineBranches()
  const height = useTracksHeight(screenSize)
  const rows = useRows(branches, screenSize, height)
  const zoom = useStore(timelineView, (view) => view.zoom)
  const isLiveRun = useIsLive()
  // The axis' time range is frozen while the user drags the slider, so that it does not shift under the pointer.
  const [frozenExtent, setFrozenExtent] = useState<Extent | null>(null)
  const currentExtent = useMemo(() => {
    const runs = branches.map(({ run }) => run)
    return extentOf(runs, isLiveRun)
  }, [branches, isLiveRun])
  const extent = frozenExtent ?? currentExtent
  const [left, right] = MARGINS[screenSize]
  const plotWidth = Math.max(1, width - left - right)
  // The axis omits the run's idle beginning, unless the cursor is in it. `useTimelineBranches` follows the cursor.
  const { cursor } = useApp().store.getState()
  const startMs = cursor.at < extent.startMs ? 0 : extent.startMs
  const { words, at: seenMs } = branches[0].run // The chart ends at the furthest time that the user has seen.
  const context = useMemo((): SceneContext => {
    // `folds` are long quiet periods, which the axis collapses.
    const axis = timeAxis(extent.endMs, extent.folds, plotWidth, zoom ?? [startMs, extent.endMs])
    return { axis, seenMs, words, measure: textWidth }
  }, [extent, plotWidth, zoom, startMs, seenMs, words])
  const { axis } = context
  useWheelZoom(element, axis, left)
  const { onEdit, menu, card } = useActionEditing(branches[0].run, element, (ms) => left + axis.x(ms))
  return (
    <section
      ref={element}
      className={styles.timeline}
      style={{ height: RULER_PX + height }}
      aria-label={words.t('title')}
      data-timeline
    >
      {screenSize === 'desktop' ? <ResizeEdge height={height} /> : null}
      <Tools isNarrow={screenSize !== 'desktop'}>{menu}</Tools>
      {card}
      <Slider axis={axis} left={left} onHold={(isHeld) => setFrozenExtent(isHeld ? extent : null)} />
      <Tracks {...{ rows, branches, context, width, height, onEdit }} namesWidth={left} isEditing={card !== null} />
      <MovingCursor {...{ axis, left, width, seenMs }} />
    </section>
  )
}
