/**
 * Draws messages on the landing page's map, which has a box for each component. A track is the line along which a
 * message's arrow runs. In the opening animation, a quote (`said`) and the technical name (`term`) stand beside it.
 *
 *     client          task
 *      │││
 *     scheduler     executor      On a wide screen, a quote stands next to its bundle of tracks. On a narrow one,
 *     │││││           ││          where the map is stacked above the sequence diagram, quotes stand between the
 *     master ═══════ agent        two columns.
 */
import { clamp } from '#base/clamp.ts'
import type { StoryMessage } from '#derive/story/messages.ts'
import { arrow, type Arrow } from '../diagram/arrow.ts'
import { type SvgNode, svgNode } from '../diagram/nodes.ts'
import type { Bounds, StoryLayout } from './places.ts'
import { widthOf } from '../widgets/textWidth.ts'
import { trackWidth, trackEnds } from './tracks.ts'

/** Distance between tracks below which their numbers are placed at two heights, px. */
const CLOSE_TRACKS_PX = 22
/** Distance of these heights from the middle of a track, px. */
const NUMBER_OFFSET_PX = 9
const LOW_BOX_PX = 60
const NUMBER_RADIUS = { lowBox: 9, normal: 10 }

/** Vertical offset of a message's number: the five close tracks between scheduler and master use two heights. */
function numberOffset({ step, from, to }: StoryMessage, { boxes }: StoryLayout): number {
  const isSchedulerMaster = [from, to].every((role) => role === 'scheduler' || role === 'master')
  if (!isSchedulerMaster || trackWidth(boxes.client) >= CLOSE_TRACKS_PX) return 0
  // The first offer and its decline use the second and fourth track, so neighbouring numbers alternate.
  const isFirstRound = step === 2 || step === 3
  return isFirstRound ? NUMBER_OFFSET_PX : -NUMBER_OFFSET_PX
}

/** A message's numbered arrow. `turn` is its position in a staggered animation. */
export function mapArrow(message: StoryMessage, layout: StoryLayout, look: Pick<Arrow, 'key' | 'variant' | 'turn'>) {
  const { x1, y1, x2, y2 } = trackEnds(message, layout)
  const ends = { from: [x1, y1], to: [x2, y2] } as const
  const { client } = layout.boxes
  const maxRadius = client.bottom - client.top < LOW_BOX_PX ? NUMBER_RADIUS.lowBox : NUMBER_RADIUS.normal
  // The numbers of neighbouring tracks stay 1 px apart.
  const radius = Math.min(maxRadius, (trackWidth(client) - 1) / 2)
  const { kind, step } = message
  return arrow({ ...look, ...ends, radius, kind, number: step, lift: numberOffset(message, layout) })
}

export interface MapQuote {
  readonly message: StoryMessage
  readonly said: string
  readonly term: string
  readonly isNew: boolean
}

interface TextPosition {
  readonly x: number
  readonly y: number
  readonly anchor: 'start' | 'middle' | 'end'
  /** Distance to the next track, px; absent if none is in the way. */
  readonly maxWidth?: number
}

/** Distances of a quote from the tracks and boxes, and from the quote down to its term, px. */
const WIDE = { leftOfTracks: 20, rightOfTracks: 26, aboveBox: 12, belowStart: 30, belowMiddle: 29, toTerm: 21 }
const STACKED = { besideTracks: 14, aboveBox: 32, belowBox: 24, aboveMiddle: 13, toTerm: 29 }
/** Distance of the outermost track from the middle of its bundle, in track widths. */
const OUTER_TRACK = { aboveScheduler: 1.36, aboveMaster: 2 }

/** Minimum distance between two columns at which a quote between them does not cover the first column's tracks. */
const MIN_COLUMN_GAP = 130

const middleX = ({ left, right }: Bounds): number => (left + right) / 2
const isInRightColumn = ({ from, to }: StoryMessage): boolean => from === 'executor' || to === 'executor'

function quotePosition(message: StoryMessage, layout: StoryLayout): TextPosition {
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
  const isBelow = isReport || agent.left - master.right < MIN_COLUMN_GAP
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
  return { x: clamp(master.right, minX, maxX - MIN_COLUMN_GAP), y, anchor: 'start', maxWidth: maxX - minX }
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
  if (message.meaning === 'offers') return { x: middleX(client) - halfBundlePx - WIDE.leftOfTracks, y, anchor: 'end' }
  return { x: middleX(client) + halfBundlePx + WIDE.rightOfTracks, y, anchor: 'start' }
}

/** Whether the quotes of two messages have the same position. */
export function haveSameQuotePosition(a: StoryMessage, b: StoryMessage, layout: StoryLayout): boolean {
  const [first, second] = [quotePosition(a, layout), quotePosition(b, layout)]
  return first.x === second.x && first.y === second.y
}

/** Minimum distance between boxes for two lines of text. */
const MIN_GAP_FOR_TWO_LINES_PX = 84

/** Height of a quote's middle above its baseline, and the gap between the quote and its leader line, px. */
const LEADER_PX = 5
const DOT_PATH = 'm-2 0a2 2 0 1 0 4 0a2 2 0 1 0-4 0'

/** Connects a quote with its vertical track, because other tracks may lie between them. */
function leaderLine(message: StoryMessage, { x, y, anchor }: TextPosition, layout: StoryLayout): readonly SvgNode[] {
  const { x1, x2 } = trackEnds(message, layout)
  if (x1 !== x2) return []
  const start = x + (anchor === 'end' ? LEADER_PX : -LEADER_PX)
  return [svgNode('path', { class: 'leader', d: `M${start} ${y - LEADER_PX}H${x1}${DOT_PATH}` })]
}

export function quoteNode({ message, said, term, isNew }: MapQuote, layout: StoryLayout): SvgNode {
  const position = quotePosition(message, layout)
  const { x, y, anchor, maxWidth = Infinity } = position
  const place = { x, 'text-anchor': anchor }
  const { client, scheduler } = layout.boxes
  const termFits = scheduler.top - client.bottom >= MIN_GAP_FOR_TWO_LINES_PX && widthOf(term, '400 14px') < maxWidth
  const termY = y + (layout.isStacked ? STACKED : WIDE).toTerm
  return svgNode('g', { key: `said ${message.step} ${message.sent}`, class: isNew ? 'said' : 'said before' }, [
    ...leaderLine(message, position, layout),
    svgNode('text', { ...place, y, class: 'words-of' }, said),
    ...(termFits ? [svgNode('text', { ...place, y: termY, class: 'term-of' }, term)] : []),
  ])
}
