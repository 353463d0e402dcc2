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
import type { StoryMessage } from '#derive/story/messages.ts'
import { arrow, type Arrow } from '../diagram/arrow.ts'
import { type SvgNode, svgNode } from '../diagram/nodes.ts'
import type { StoryLayout } from './places.ts'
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
  // The first offer and its decline have the second and the fourth track.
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

/** Minimum distance between two columns at which a text between them does not cover the first column's tracks. */
const MIN_COLUMN_GAP = 130

/** Text position on a stacked map: between the columns, just above the middle of its track. */
function stackedQuotePosition(message: StoryMessage, layout: StoryLayout): TextPosition {
  const { master, agent } = layout.boxes
  const { x1, y1, x2, y2 } = trackEnds(message, layout)
  const isHorizontal = x1 !== x2
  if (isHorizontal) {
    const isBelow = x2 < x1 || agent.left - master.right < MIN_COLUMN_GAP
    const y = isBelow ? agent.bottom + STACKED.belowBox : agent.top - STACKED.aboveBox
    return { x: (x1 + x2) / 2, y, anchor: 'middle' }
  }
  const y = (y1 + y2) / 2 - STACKED.aboveMiddle
  const trackPx = trackWidth(master)
  const minX = (master.left + master.right) / 2 + OUTER_TRACK.aboveMaster * trackPx + STACKED.besideTracks
  const maxX = (agent.left + agent.right) / 2 - trackPx - STACKED.besideTracks
  const isInRightColumn = message.from === 'executor' || message.to === 'executor'
  return isInRightColumn
    ? { x: maxX, y, anchor: 'end', maxWidth: maxX - minX }
    : { x: Math.max(minX, Math.min(master.right, maxX - MIN_COLUMN_GAP)), y, anchor: 'start', maxWidth: maxX - minX }
}

/** Text position of a message: next to its track, on the side with more room. */
function quotePosition(message: StoryMessage, layout: StoryLayout): TextPosition {
  if (layout.isStacked) return stackedQuotePosition(message, layout)
  const { client, scheduler, agent, executor } = layout.boxes
  const { x1, y1, x2, y2 } = trackEnds(message, layout)
  const trackPx = trackWidth(client)
  const leftColumnX = (client.left + client.right) / 2
  const isHorizontal = x1 !== x2
  if (isHorizontal) {
    // The report to the master has the lower of two horizontal tracks, so its text stands below them.
    const y = x2 < x1 ? y1 + WIDE.belowStart : agent.top - WIDE.aboveBox
    return { x: (x1 + x2) / 2, y, anchor: 'middle' }
  }
  const upper = Math.min(y1, y2)
  const isAboveScheduler = upper < scheduler.top
  const y = isAboveScheduler ? (y1 + y2) / 2 + WIDE.belowMiddle : upper + WIDE.belowStart
  if (message.from === 'executor' || message.to === 'executor')
    return { x: (executor.left + executor.right) / 2 - trackPx - WIDE.leftOfTracks, y, anchor: 'end' }
  if (message.meaning === 'offers')
    return { x: leftColumnX - OUTER_TRACK.aboveMaster * trackPx - WIDE.leftOfTracks, y, anchor: 'end' }
  const tracksToClear = isAboveScheduler ? OUTER_TRACK.aboveScheduler : OUTER_TRACK.aboveMaster
  return { x: leftColumnX + tracksToClear * trackPx + WIDE.rightOfTracks, y, anchor: 'start' }
}

/** Whether the texts of two messages have the same position. */
export function haveSameQuotePosition(a: StoryMessage, b: StoryMessage, layout: StoryLayout): boolean {
  const [first, second] = [quotePosition(a, layout), quotePosition(b, layout)]
  return first.x === second.x && first.y === second.y
}

/** Minimum distance between boxes for two lines of text. */
const MIN_GAP_FOR_TWO_LINES_PX = 84

/** Height of a text's middle above its baseline, and the gap between the text and its leader line, px. */
const LEADER_PX = 5
const DOT_PATH = 'm-2 0a2 2 0 1 0 4 0a2 2 0 1 0-4 0'

/** Connects a text with its vertical track, because other tracks may lie between them. */
function leader(message: StoryMessage, { x, y, anchor }: TextPosition, layout: StoryLayout): readonly SvgNode[] {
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
  const hasTerm = scheduler.top - client.bottom >= MIN_GAP_FOR_TWO_LINES_PX && widthOf(term, '400 14px') < maxWidth
  const termY = y + (layout.isStacked ? STACKED : WIDE).toTerm
  return svgNode('g', { key: `said ${message.step} ${message.sent}`, class: isNew ? 'said' : 'said before' }, [
    ...leader(message, position, layout),
    svgNode('text', { ...place, y, class: 'words-of' }, said),
    ...(hasTerm ? [svgNode('text', { ...place, y: termY, class: 'term-of' }, term)] : []),
  ])
}
