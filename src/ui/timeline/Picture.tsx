/**
 * Draws the timeline's tracks and its ruler, without heads and controls, so that they can also be printed. React owns
 * each `<svg>`, and D3 everything inside it. A scene is one row with its bars laid out as `boxes`. A target is what a
 * lesson points at: a task, or a whole row by its `track` name. It gets a frame.
 */
import { type Area, bottomOfRows, type PlacedRow, type RowScene, type SceneContext } from '#views/timeline/scene.ts'
import type { TimelineTarget } from '#views/timeline/types.ts'
import { max, min } from 'd3'
import { memo, type ReactNode, useId, useLayoutEffect, useRef } from 'react'
import { useOwnerColor } from '../widgets/useOwnerColor.ts'
import { type Drawing, drawRows } from './draw.ts'
import { drawFolds, drawRuler } from './drawRuler.ts'
import styles from './picture.module.css'

/** The dots of a bar that is out of contact, with `id` as the prefix of their id. All rows share them. */
export function Patterns({ id }: { readonly id: string }): ReactNode {
  return (
    <defs>
      <pattern id={`${id}dots`} width="6" height="6" patternUnits="userSpaceOnUse">
        <circle cx="3" cy="3" r="0.9" data-variant="dot" />
      </pattern>
    </defs>
  )
}

export function holdsTarget({ row }: Pick<PlacedRow, 'row'>, target: TimelineTarget): boolean {
  return 'track' in target ? row.track === target.track : (row.tasks?.some(({ id }) => id === target.task) ?? false)
}

const FRAME_PX = { nameMargin: 6, leftPadding: 2, rightPadding: 6 }

/** The rectangle of a target's frame; null if the target is not in view. */
function targetArea(target: TimelineTarget, { scenes, namesWidth, axis }: Drawing): Area | null {
  const rows = scenes.filter((scene) => holdsTarget(scene, target))
  if (!rows[0]) return null
  const boxes = rows.flatMap((row) => row.boxes).filter(({ bar }) => 'task' in target && bar.task?.id === target.task)
  // Without a task's bars, the frame spans the whole row, including its name at the left of the plot (negative x).
  const nameX = namesWidth > 0 ? FRAME_PX.nameMargin - namesWidth : -FRAME_PX.nameMargin
  const x = (min(boxes, (box) => box.x) ?? nameX) - FRAME_PX.leftPadding
  const right = (max(boxes, (box) => box.x + box.width) ?? axis.width) + FRAME_PX.rightPadding
  return { x, y: rows[0].top, width: right - x, height: bottomOfRows(rows) - rows[0].top }
}

interface PictureProps {
  /** The visible rows, laid out. */
  readonly scenes: readonly RowScene[]
  readonly context: SceneContext
  /** Width of the column of heads, left of the plot. */
  readonly namesWidth: number
  readonly width: number
  readonly height: number
  readonly scrollTop: number
  readonly selectedTask: string | null
  readonly targets: readonly TimelineTarget[]
}

export const Picture = memo(function Picture(props: PictureProps): ReactNode {
  const { scenes, context, namesWidth, width, height, scrollTop, selectedTask, targets } = props
  const folds = useRef<SVGGElement>(null)
  const rowsGroup = useRef<SVGGElement>(null)
  const patternIdPrefix = useId()
  const color = useOwnerColor()
  useLayoutEffect(() => void (folds.current && drawFolds(folds.current, context.axis, height)), [context.axis, height])
  useLayoutEffect(() => {
    const drawing = { ...context, scenes, namesWidth, patternIdPrefix, color, selectedTask }
    const targetAreas = targets.flatMap((target) => targetArea(target, drawing) ?? [])
    if (rowsGroup.current) drawRows(rowsGroup.current, drawing, targetAreas)
  }, [scenes, context, namesWidth, patternIdPrefix, color, selectedTask, targets])
  return (
    <svg className={styles.picture} width={width} height={height} aria-hidden="true" data-picture>
      <Patterns id={patternIdPrefix} />
      <g ref={folds} transform={`translate(${namesWidth},0)`} />
      <g ref={rowsGroup} data-rows transform={`translate(${namesWidth},${-scrollTop})`} />
    </svg>
  )
})

interface RulerProps extends Omit<PictureProps, 'scenes' | 'scrollTop' | 'selectedTask'> {
  /** The row of the user's actions. */
  readonly actions: RowScene
}

export const RulerPicture = memo(function RulerPicture(props: RulerProps): ReactNode {
  const { actions, context, namesWidth, width, height, targets } = props
  const scale = useRef<SVGGElement>(null)
  const marks = useRef<SVGGElement>(null)
  const color = useOwnerColor()
  useLayoutEffect(() => {
    const drawing = { ...context, scenes: [actions], namesWidth: 0, patternIdPrefix: '', color, selectedTask: null }
    const targetAreas = targets.flatMap((target) => targetArea(target, drawing) ?? [])
    if (scale.current) drawRuler(scale.current, context, height)
    if (marks.current) drawRows(marks.current, drawing, targetAreas)
  }, [actions, context, height, color, targets])
  return (
    <svg className={styles.picture} width={width} height={height} aria-hidden="true" data-picture data-ruler>
      <g ref={scale} transform={`translate(${namesWidth},0)`} />
      <g ref={marks} transform={`translate(${namesWidth},0)`} />
    </svg>
  )
})
