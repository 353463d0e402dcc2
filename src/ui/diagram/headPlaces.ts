/** Where the heads of the lanes stand. On a phone, names that are wider than their lanes alternate between two lines. */
import type { LaneState } from '#derive/diagram/laneState.ts'
import type { Layout } from '#derive/diagram/layout.ts'
import { estimatedWidth } from '../widgets/textWidth.ts'

/** Padding of the name if the bead is above it. */
export const PADDING_PX = 6
/** Ratio of the width of bold letters to regular ones. */
export const BOLD = 1.08

const MAX_ROOM_PX = 90

export interface HeadPlace {
  readonly x: number
  /** Width that the head may take. */
  readonly room: number
  /** Absent if all heads are on one line. */
  readonly line?: 'upper' | 'lower'
}

export function headPlaces(layout: Layout, states: readonly LaneState[], names: readonly string[]): HeadPlace[] {
  const places = states.map(({ lane }) => ({ x: layout.x[lane.n] as number, room: layout.room[lane.n] as number }))
  if (layout.form !== 'narrow') return places
  const roomOf = (i: number, step: number): number => {
    const x = places[i]?.x ?? 0
    return Math.min(MAX_ROOM_PX, x - (places[i - step]?.x ?? -Infinity), (places[i + step]?.x ?? Infinity) - x)
  }
  const fits = names.every((name, i) => estimatedWidth(name) * BOLD + PADDING_PX <= roomOf(i, 1))
  return places.map(({ x }, i) =>
    fits ? { x, room: roomOf(i, 1) } : { x, room: roomOf(i, 2), line: i % 2 === 0 ? 'lower' : 'upper' },
  )
}
