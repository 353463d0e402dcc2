/**
 * Places a quote (what a message says, in plain words) on the landing page's map. The map has two columns of equally
 * sized boxes. Each message's arrow runs along its own line, a track, and the tracks between two boxes form a bundle.
 *
 *     client          task
 *      │││
 *     scheduler     executor      On a wide screen, a quote stands next to its bundle. On a narrow one, where the map
 *     │││││           ││          is stacked above the sequence diagram, quotes stand between the two columns.
 *     master ═══════ agent
 */
import { clamp } from '#base/clamp.ts'
import type { StoryMessage } from '#derive/story/messages.ts'
import type { Bounds, StoryLayout } from './places.ts'
import { trackEnds, trackWidth } from './tracks.ts'

export interface TextPosition {
  readonly x: number
  readonly y: number
  readonly anchor: 'start' | 'middle' | 'end'
  /** Distance to the next track, px; absent if none is in the way. */
  readonly maxWidth?: number
}

/** Distances of a quote from the tracks and boxes in each layout, px. */
const WIDE = { leftOfTracks: 20, rightOfTracks: 26, aboveBox: 12, belowStart: 30, belowMiddle: 29 }
const STACKED = { besideTracks: 14, aboveBox: 32, belowBox: 24, aboveMiddle: 13 }
/** Distance of the outermost track from the middle of its bundle, in track widths, as in `tracks.ts`. */
const OUTER_TRACK = { aboveScheduler: 1.36, aboveMaster: 2 }

/** The width that a quote needs between the two columns. */
const QUOTE_ROOM_PX = 130

const middleX = ({ left, right }: Bounds): number => (left + right) / 2
const isInRightColumn = ({ from, to }: StoryMessage): boolean => from === 'executor' || to === 'executor'

export function quotePosition(message: StoryMessage, layout: StoryLayout): TextPosition {
  const { x1, x2 } = trackEnds(message, layout)
  const isHorizontal = x1 !== x2
  if (isHorizontal) return { x: (x1 + x2) / 2, y: horizontalQuoteY(message, layout), anchor: 'middle' }
  return layout.isStacked ? betweenColumns(message, layout) : besideBundle(message, layout)
}

/** Between master and agent, the launch is quoted above the two tracks if there is room, and the report below them. */
function horizontalQuoteY(message: StoryMessage, layout: StoryLayout): number {
  const { master, agent } = layout.boxes
  const isReport = message.to === 'master'
  if (!layout.isStacked) return isReport ? trackEnds(message, layout).y1 + WIDE.belowStart : agent.top - WIDE.aboveBox
  const isBelow = isReport || agent.left - master.right < QUOTE_ROOM_PX
  return isBelow ? agent.bottom + STACKED.belowBox : agent.top - STACKED.aboveBox
}

/** For a vertical track on a stacked map: just above the track's middle, aligned towards its column. */
function betweenColumns(message: StoryMessage, layout: StoryLayout): TextPosition {
  const { master, agent } = layout.boxes
  const { y1, y2 } = trackEnds(message, layout)
  const y = (y1 + y2) / 2 - STACKED.aboveMiddle
  const minX = middleX(master) + OUTER_TRACK.aboveMaster * trackWidth(master) + STACKED.besideTracks
  const maxX = middleX(agent) - trackWidth(master) - STACKED.besideTracks
  if (isInRightColumn(message)) return { x: maxX, y, anchor: 'end', maxWidth: maxX - minX }
  // The quote begins at the edge of the left boxes, or further left if it needs the room, but never on the tracks.
  return { x: clamp(master.right, minX, maxX - QUOTE_ROOM_PX), y, anchor: 'start', maxWidth: maxX - minX }
}

/** For a vertical track on a wide map: offers and the executor's messages left of their bundle, others right of it. */
function besideBundle(message: StoryMessage, layout: StoryLayout): TextPosition {
  const { client, scheduler, executor } = layout.boxes
  const { y1, y2 } = trackEnds(message, layout)
  const trackPx = trackWidth(client)
  const isAboveScheduler = Math.min(y1, y2) < scheduler.top
  const y = isAboveScheduler ? (y1 + y2) / 2 + WIDE.belowMiddle : Math.min(y1, y2) + WIDE.belowStart
  if (isInRightColumn(message)) return { x: middleX(executor) - trackPx - WIDE.leftOfTracks, y, anchor: 'end' }
  const halfBundlePx = trackPx * (isAboveScheduler ? OUTER_TRACK.aboveScheduler : OUTER_TRACK.aboveMaster)
  const bundleX = middleX(client)
  if (message.meaning === 'offers') return { x: bundleX - halfBundlePx - WIDE.leftOfTracks, y, anchor: 'end' }
  return { x: bundleX + halfBundlePx + WIDE.rightOfTracks, y, anchor: 'start' }
}
