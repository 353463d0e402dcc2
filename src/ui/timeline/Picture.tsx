/** The timeline without its controls, for the page and for paper. React owns the `<svg>`, D3 its two groups. */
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

const FRAME_PX = { nameMargin: 6, before: 2, after: 6 }

/** Returns the rectangle around a track or task that a lesson points at; null if it is not in view. */
function targetArea(target: TimelineTarget, { scenes, namesWidth, axis }: Drawing): Area | null {
  const rows = scenes.filter((scene) => holdsTarget(scene, target))
  if (!rows[0]) return null
  const boxes = rows.flatMap((row) => row.boxes).filter(({ bar }) => 'task' in target && bar.task?.id === target.task)
  // Without a task's bars, the frame spans the whole row, including its name at the left of the plot (negative x).
  const nameX = FRAME_PX.nameMargin - namesWidth
  const x = (min(boxes, (box) => box.x) ?? nameX) - FRAME_PX.before
  const right = (max(boxes, (box) => box.x + box.width) ?? axis.width) + FRAME_PX.after
  return { x, y: rows[0].top, width: right - x, height: bottomOfRows(rows) - rows[0].top }
}

interface PictureProps {
  /** The visible rows, laid out. */
  readonly scenes: readonly RowScene[]
  readonly context: SceneContext
  readonly namesWidth: number
  readonly width: number
  /** Of the tracks, without the ruler. */
  readonly height: number
  readonly scrollTop: number
  readonly selectedTask: string | null
  readonly targets: readonly TimelineTarget[]
}

export const Picture = memo(function Picture(props: PictureProps): ReactNode {
  const { scenes, context, namesWidth, width, height, scrollTop, selectedTask, targets } = props
  const ruler = useRef<SVGGElement>(null)
  const rows = useRef<SVGGElement>(null)
  const patternIdPrefix = useId()
  const color = useOwnerColor()
  useLayoutEffect(() => void (ruler.current && drawRuler(ruler.current, context, height)), [context, height])
  useLayoutEffect(() => {
    const drawing = { ...context, scenes, namesWidth, patternIdPrefix, color, selectedTask }
    const targetAreas = targets.flatMap((target) => targetArea(target, drawing) ?? [])
    if (rows.current) drawRows(rows.current, drawing, targetAreas)
  }, [scenes, context, namesWidth, patternIdPrefix, color, selectedTask, targets])
  return (
    <svg className={styles.picture} width={width} height={RULER_PX + height} aria-hidden="true" data-picture>
      <Patterns id={patternIdPrefix} />
      <g ref={ruler} data-ruler transform={`translate(${namesWidth},0)`} />
      <svg y={RULER_PX} width={width} height={height}>
        <g ref={rows} data-rows transform={`translate(${namesWidth},${-scrollTop})`} />
      </svg>
    </svg>
  )
})
