/** The arrowheads of the architecture diagram. The shape tells the kind of a message, as does its colour. */
import type { Point } from '#derive/charts/geometry.ts'
import type { PathPoint } from '#derive/concept/paths.ts'
import type { MessageType } from '#derive/records/runIndex.ts'
import type { MessageKind } from '#model/messages/catalogue.ts'

/** Paths that point to the right, with the tip at 0, 0. */
const HEADS: Readonly<Record<MessageKind, string>> = {
  launch: 'M-11 -5.5L0.5 0L-11 5.5Z',
  control: 'M-10 -4.5L-0.5 0L-10 4.5Z',
  offer: 'M-14 0L-10 -5.5L1 0L-10 5.5Z',
  decline: 'M-9 -4.5L-0.5 0L-9 4.5ZM-12.5 -5.5L-12.5 5.5',
  status: 'M-12 -5.5L0.5 0L-12 5.5L-8 0Z',
  fault: 'M-8 -5L0 0L-8 5ZM-18 -3.5L-11 3.5M-18 3.5L-11 -3.5',
}

/** Rescinds and acknowledgements are hollow, to tell them from the offers and updates whose shape they share. */
export function isFilled({ kind, name }: MessageType): boolean {
  return ['launch', 'offer', 'status'].includes(kind) && !/rescind|acknowledge/i.test(name)
}

/** SVG path of an arrowhead with its tip at `x`, `y`, pointing along the unit vector `ux`, `uy`. */
export function headPath(kind: MessageKind, { x, y, ux, uy }: PathPoint): string {
  const rotatePoint = (dx: number, dy: number): string => `${x + dx * ux - dy * uy} ${y + dx * uy + dy * ux}`
  return HEADS[kind].replace(/(-?[\d.]+) (-?[\d.]+)/g, (_, dx, dy) => rotatePoint(Number(dx), Number(dy)))
}

export function crossAt({ x, y }: Point): string {
  return `M${x - 5} ${y - 5}l10 10m-10 0l10 -10`
}
