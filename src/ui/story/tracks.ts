/**
 * Arrow positions between the landing page's component boxes. Each of a launch's twelve steps has its own line (track).
 * Between scheduler and master, offers go up on the left, reports in the middle, and answers down on the right.
 */
import { clamp } from '#base/clamp.ts'
import type { StoryMessage } from '#derive/story/messages.ts'
import type { Bounds, StoryLayout } from './places.ts'

type TrackEnds = Readonly<Record<'x1' | 'y1' | 'x2' | 'y2', number>>

/** Offset from the middle of the link, in track widths, by step. */
const TRACKS: Readonly<Record<number, number>> = {
  1: -1.36, // client → scheduler: finds the scheduler
  2: -1, // master → scheduler: offer
  3: 1, // scheduler → master: decline
  4: 1.36, // client → scheduler: requests the app
  5: -2, // master → scheduler: offer
  6: 2, // scheduler → master: accept
  7: -0.41, // master → agent: launch
  8: -1, // agent → executor: launch
  9: 1, // executor → agent: status
  10: 0.41, // agent → master: status
  11: 0, // master → scheduler: status
  12: 0, // scheduler → client: status
}

/** Five tracks, and a little margin, fit into the width of a box. */
const TRACKS_PER_BOX = 5.3
const TRACK_PX = { min: 18, max: 44 }
/** Maximum offset of a horizontal track, as a part of its boxes' height. */
const MAX_Y_SHARE = 0.3

/** Distance between a box and the end of an arrow, px. */
const GAP = 3

/** Minimum offset of a horizontal track from its boxes' middle, px, so that both directions and their numbers fit. */
const MIN_Y_OFFSET = 10

/** Distance between two tracks, depending on the width of the boxes. */
export function trackWidth({ left, right }: Bounds): number {
  return clamp((right - left) / TRACKS_PER_BOX, TRACK_PX.min, TRACK_PX.max)
}

/** Both ends of a message's track on the map, px. */
export function trackEnds({ step, from, to }: StoryMessage, { boxes }: StoryLayout): TrackEnds {
  const [a, b] = [boxes[from], boxes[to]]
  const offset = (TRACKS[step] ?? 0) * trackWidth(a)
  const isVertical = a.left === b.left
  if (isVertical) {
    const x = (a.left + a.right) / 2 + offset
    const [y1, y2] = a.top < b.top ? [a.bottom + GAP, b.top - GAP] : [a.top - GAP, b.bottom + GAP]
    return { x1: x, y1, x2: x, y2 }
  }
  const distance = Math.min(Math.max(MIN_Y_OFFSET, Math.abs(offset)), (a.bottom - a.top) * MAX_Y_SHARE)
  const y = (a.top + a.bottom) / 2 + Math.sign(offset) * distance
  const [x1, x2] = a.left < b.left ? [a.right + GAP, b.left - GAP] : [a.left - GAP, b.right + GAP]
  return { x1, y1: y, x2, y2: y }
}
