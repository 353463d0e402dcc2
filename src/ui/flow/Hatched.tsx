/** The look of offered resources. It is a path and no pattern, so that exported pictures need no definitions. */
import type { ReactNode } from 'react'
import type { Place } from './lanes.ts'

export interface Rect extends Place {
  readonly y: number
  readonly height: number
}

const STEP_PX = 6

export function hatchPath({ x, y, width, height }: Rect): string {
  let path = ''
  for (let start = STEP_PX - height; start < width; start += STEP_PX) {
    const from = Math.max(0, start)
    const to = Math.min(width, start + height)
    path += `M${x + from} ${y + height - (from - start)}l${to - from} ${from - to}`
  }
  return path
}

/** It has the colour of its parent. */
export function Hatched(rect: Rect): ReactNode {
  return (
    <g data-hatched>
      <rect {...rect} rx={3} />
      <path d={hatchPath(rect)} />
    </g>
  )
}
