/** The tips of the architecture diagram's arrows, in the shapes of the sequence diagram. */
import type { Point } from '#derive/charts/geometry.ts'
import type { PathPoint } from '#derive/concept/paths.ts'

/** SVG path of an arrowhead with its tip at `x`, `y`, pointing along the unit vector `ux`, `uy`. */
export function headPath({ x, y, ux, uy }: PathPoint): string {
  const point = (dx: number, dy: number): string => `${x + dx * ux - dy * uy} ${y + dx * uy + dy * ux}`
  return `M${point(-9, -4.5)}L${point(0, 0)}L${point(-9, 4.5)}Z`
}

export function crossAt({ x, y }: Point): string {
  return `M${x - 5} ${y - 5}l10 10m-10 0l10 -10`
}
