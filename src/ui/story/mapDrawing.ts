/**
 * Draws messages on the landing page's map, which has an equally sized box for each component. Each message has a
 * number (its `step` in a task's launch), and its arrow runs along a line of its own, a track.
 * Since all boxes are alike, we measure the client's.
 */
import type { StoryMessage } from '#derive/story/messages.ts'
import { arrow, type Arrow } from '../diagram/arrow.ts'
import type { StoryLayout } from './places.ts'
import { trackWidth, trackEnds } from './tracks.ts'

/** Distance between tracks below which their numbers are placed at two heights, px. */
const CLOSE_TRACKS_PX = 22
/** Distance of these heights from the middle of a track, px. */
const NUMBER_OFFSET_PX = 9
/** The first offer and its decline, which run on the second and fourth of five tracks between scheduler and master. */
const RAISED_STEPS = [2, 3]
/** Boxes below this height get small numbers. */
const SMALL_BOX_PX = 60
const NUMBER_RADIUS = { small: 9, normal: 10 }

/** How far a message's number is raised. On close tracks, numbers go up and down in turn, so that they do not touch. */
function numberLiftPx({ step, from, to }: StoryMessage, { boxes }: StoryLayout): number {
  const isSchedulerMaster = [from, to].every((role) => role === 'scheduler' || role === 'master')
  if (!isSchedulerMaster || trackWidth(boxes.client) >= CLOSE_TRACKS_PX) return 0
  return RAISED_STEPS.includes(step) ? NUMBER_OFFSET_PX : -NUMBER_OFFSET_PX
}

/** A message's numbered arrow. When arrows appear one after another, `turn` is its place in that order. */
export function mapArrow(message: StoryMessage, layout: StoryLayout, look: Pick<Arrow, 'key' | 'variant' | 'turn'>) {
  const { x1, y1, x2, y2 } = trackEnds(message, layout)
  const ends = { from: [x1, y1], to: [x2, y2] } as const
  const anyBox = layout.boxes.client
  const maxRadius = anyBox.bottom - anyBox.top < SMALL_BOX_PX ? NUMBER_RADIUS.small : NUMBER_RADIUS.normal
  // The numbers of neighbouring tracks stay 1 px apart.
  const radius = Math.min(maxRadius, (trackWidth(anyBox) - 1) / 2)
  const { kind, step } = message
  return arrow({ ...look, ...ends, radius, kind, number: step, lift: numberLiftPx(message, layout) })
}
