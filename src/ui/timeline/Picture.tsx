/**
 * Draws the timeline, a Gantt chart of apps and outages, without its controls, so that it can also be printed. React
 * owns the `<svg>`, and D3 the ruler and the rows in it. A scene is one row with its bars laid out as `boxes`. A target
 * is what a lesson points at: a task, or a whole row by its `track` name. It gets a frame.
 */
import { type Area, bottomOfRows, type PlacedRow, type RowScene, type SceneContext } from '#derive/timeline/scene.ts'
import type { TimelineTarget } from '#derive/timeline/types.ts'
import { max, min } from 'd3'
import { memo, type ReactNode, useId, useLayoutEffect, useRef } from 'react'
import { useOwnerColor } from '../widgets/useOwnerColor.ts'
import { type Drawing, drawRows } from './draw.ts'
import { drawRuler } from './drawRuler.ts'
import { RULER_PX } from './height.ts'
import styles from './picture.module.css'

/** SVG fill patterns, with `id` as the prefix of their ids. They use no app's colour, so all rows share them. */
export function Patterns({ id }: { readonly id: string }): ReactNode {
  return (
    <defs>
      <pattern id={`${id}missing`} width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
        <path d="M3,0v6" data-variant="hatch" />
      </pattern>
      <pattern id={`${id}unhealthy`} width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
        <path d="M3,0v6M0,3h6" data-variant="mesh" />
      </pattern>
      <pattern id={`${id}unconfirmed`} width="6" height="6" patternUnits="userSpaceOnUse">
        <circle cx="3" cy="3" r="1.2" data-variant="dot" />
      </pattern>
    </defs>
  )
}

export function holdsTarget({ row }: PlacedRow, target: TimelineTarget): boolean {
  return 'track' in target ? row.track === target.track : (row.tasks?.some(({ id }) => id === target.task) ?? false)
}

const FRAME_PX = { nameMargin: 6, leftPadding: 2, rightPadding: 6 }

/** The rectangle of a target's frame; null if the target is not in view. */
function targetArea(target: TimelineTarget, { scenes, namesWidth, axis }: Drawing): Area | null {
  const rows = scenes.filter((scene) => holdsTarget(scene, target))
  if (!rows[0]) return null
  const boxes = rows.flatMap((row) => row.boxes).filter(({ bar }) => 'task' in target && bar.task?.id === target.task)
  // Without a task's bars, the frame spans the whole row, including its name at the left of the plot (negative x).
  const nameX = FRAME_PX.nameMargin - namesWidth
  const x = (min(boxes, (box) => box.x) ?? nameX) - FRAME_PX.leftPadding
  const right = (max(boxes, (box) => box.x + box.width) ?? axis.width) + FRAME_PX.rightPadding
  return { x, y: rows[0].top, width: right - x, height: bottomOfRows(rows) - rows[0].top }
}

interface PictureProps {
  /** The visible rows, laid out. */
  readonly scenes: readonly RowScene[]
  readonly context: SceneContext
  /** Width of the column of row names, left of the plot. */
  readonly namesWidth: number
  readonly width: number
  /** Of the rows, without the ruler. */
  readonly height: number
  readonly scrollTop: number
  readonly selectedTask: string | null
  readonly targets: readonly TimelineTarget[]
}

export const Picture = memo(function Picture(props: PictureProps): ReactNode {
  const { scenes, context, namesWidth, width, height, scrollTop, selectedTask, targets } = props
  const ruler = useRef<SVGGElement>(null)
  const rowsGroup = useRef<SVGGElement>(null)
  const patternIdPrefix = useId()
  const color = useOwnerColor()
  useLayoutEffect(() => void (ruler.current && drawRuler(ruler.current, context, height)), [context, height])
  useLayoutEffect(() => {
    const drawing = { ...context, scenes, namesWidth, patternIdPrefix, color, selectedTask }
    const targetAreas = targets.flatMap((target) => targetArea(target, drawing) ?? [])
    if (rowsGroup.current) drawRows(rowsGroup.current, drawing, targetAreas)
  }, [scenes, context, namesWidth, patternIdPrefix, color, selectedTask, targets])
  return (
    <svg className={styles.picture} width={width} height={RULER_PX + height} aria-hidden="true" data-picture>
      <Patterns id={patternIdPrefix} />
      <g ref={ruler} data-ruler transform={`translate(${namesWidth},0)`} />
      <svg y={RULER_PX} width={width} height={height}>
        <g ref={rowsGroup} data-rows transform={`translate(${namesWidth},${-scrollTop})`} />
      </svg>
    </svg>
  )
})
