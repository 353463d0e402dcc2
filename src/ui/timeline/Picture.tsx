/** The timeline without its controls, for the page and for paper. React owns the `<svg>`, D3 its two groups. */
import type { Area, PlacedRow, RowScene, SceneContext } from '#derive/timeline/scene.ts'
import type { TimelineTarget } from '#derive/timeline/types.ts'
import { extent } from 'd3'
import { memo, type ReactNode, useId, useLayoutEffect, useRef } from 'react'
import { useOwnerColor } from '../widgets/useOwnerColor.ts'
import { drawRows, drawRuler } from './draw.ts'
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

/** Returns the rectangle around a track or task that a lesson points at; null if it is not in view. */
function highlightFrame(scenes: readonly RowScene[], target: TimelineTarget, left: number, width: number): Area | null {
  const targetRows = scenes.filter((scene) => holdsTarget(scene, target))
  const [y, bottom = 0] = extent(targetRows.flatMap(({ top, height }) => [top, top + height]))
  const boxes =
    'task' in target ? targetRows.flatMap((it) => it.boxes).filter(({ bar }) => bar.task?.id === target.task) : []
  // Without a task's bars, the frame spans the whole row, including its name at the left of the plot (negative x).
  const [x = 6 - left, right = width] = extent(boxes.flatMap((box) => [box.x, box.x + box.width]))
  return y === undefined ? null : { x: x - 2, y, width: right - x + 8, height: bottom - y }
}

interface PictureProps {
  readonly scenes: readonly RowScene[]
  readonly context: SceneContext
  readonly left: number
  readonly width: number
  /** Of the tracks, without the ruler. */
  readonly height: number
  readonly scrollTop: number
  readonly selected: string | null
  readonly targets: readonly TimelineTarget[]
}

export const Picture = memo(function Picture(props: PictureProps): ReactNode {
  const { scenes, context, left, width, height, scrollTop, selected, targets } = props
  const ruler = useRef<SVGGElement>(null)
  const rows = useRef<SVGGElement>(null)
  const patterns = useId()
  const color = useOwnerColor()
  useLayoutEffect(() => void (ruler.current && drawRuler(ruler.current, context, height)), [context, height])
  useLayoutEffect(() => {
    const subjects = targets.flatMap((target) => highlightFrame(scenes, target, left, context.axis.width) ?? [])
    if (rows.current) drawRows(rows.current, { ...context, scenes, left, patterns, color, selected, subjects })
  }, [scenes, context, left, patterns, color, selected, targets])
  return (
    <svg className={styles.picture} width={width} height={RULER_PX + height} aria-hidden="true" data-picture>
      <Patterns id={patterns} />
      <g ref={ruler} data-ruler transform={`translate(${left},0)`} />
      <svg y={RULER_PX} width={width} height={height}>
        <g ref={rows} data-rows transform={`translate(${left},${-scrollTop})`} />
      </svg>
    </svg>
  )
})
