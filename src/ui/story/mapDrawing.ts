/**
 * Draws messages on the landing page's map, which has a box for each component. A track is the line along which a
 * message's arrow runs. In the opening animation, a quote (`said`) and the technical name (`term`) stand beside it.
 */
import { KIND_BY_MEANING, type StoryMessage } from '#derive/story/messages.ts'
import { arrow, type Arrow } from '../diagram/arrow.ts'
import { type SvgNode, svgNode } from '../diagram/nodes.ts'
import type { StoryLayout } from './places.ts'
import { widthOf } from '../widgets/textWidth.ts'
import { trackWidth, trackEnds } from './tracks.ts'

/** Distance between tracks below which their numbers are placed at two heights, px. */
const CLOSE_TRACKS = 22
/** Distance of these heights from the middle of a track, px. */
const LIFT = 9

/** Vertical offset of a message's number: the five close tracks between scheduler and master use two heights. */
function numberOffset({ step, from, to }: StoryMessage, { boxes }: StoryLayout): number {
  const isSchedulerMaster = [from, to].every((role) => role === 'scheduler' || role === 'master')
  if (!isSchedulerMaster || trackWidth(boxes.client) >= CLOSE_TRACKS) return 0
  return step === 2 || step === 3 ? LIFT : -LIFT
}

/** A message's numbered arrow. `name` makes its key unique; `turn` is its position in a staggered animation. */
export function mapArrow(
  message: StoryMessage,
  layout: StoryLayout,
  variant: Arrow['variant'],
  name = '',
  turn?: number,
): SvgNode {
  const { x1, y1, x2, y2 } = trackEnds(message, layout)
  const ends = { from: [x1, y1], to: [x2, y2] } as const
  const { client } = layout.boxes
  // Radius at which the numbers of neighbouring tracks do not touch.
  const radius = Math.min(client.bottom - client.top < 60 ? 9 : 10, trackWidth(client) / 2 - 0.5)
  const { step, meaning } = message
  const lift = numberOffset(message, layout)
  const shape = {
    key: `map ${step} ${name}`,
    ...ends,
    kind: KIND_BY_MEANING[meaning.is],
    number: step,
    variant,
    radius,
    lift,
  }
  return arrow(turn === undefined ? shape : { ...shape, turn })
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
  /** Distance to the next track, px. */
  readonly room: number
}

/** Distance between the outermost track and its text, px. */
const TEXT_GAP = 26
/** The same distance on a narrow map, where texts are between the two columns. */
const NARROW_TEXT_GAP = 14

/** Minimum distance between two columns at which a text between them does not cover the first column's tracks. */
const MIN_COLUMN_GAP = 130

/** Text position on a vertically stacked map: between the columns, directly above the border of two layers. */
function quotePositionInPortrait(message: StoryMessage, layout: StoryLayout): TextPosition {
  const { master, agent } = layout.boxes
  const { x1, y1, x2, y2 } = trackEnds(message, layout)
  const isHorizontal = x1 !== x2
  const y = (y1 + y2) / 2 - 13
  if (isHorizontal) {
    const isBelow = x2 < x1 || agent.left - master.right < MIN_COLUMN_GAP
    return { x: (x1 + x2) / 2, y: isBelow ? agent.bottom + 24 : agent.top - 32, anchor: 'middle', room: Infinity }
  }
  const trackPx = trackWidth(master)
  const minX = (master.left + master.right) / 2 + 2 * trackPx + NARROW_TEXT_GAP
  const maxX = (agent.left + agent.right) / 2 - trackPx - NARROW_TEXT_GAP
  const isRight = message.from === 'executor' || message.to === 'executor'
  return isRight
    ? { x: maxX, y, anchor: 'end', room: maxX - minX }
    : { x: Math.max(minX, Math.min(master.right, maxX - MIN_COLUMN_GAP)), y, anchor: 'start', room: maxX - minX }
}

/** Text position of a message: next to its track, on the side with more room. */
function quotePosition(message: StoryMessage, layout: StoryLayout): TextPosition {
  if (layout.isStacked) return quotePositionInPortrait(message, layout)
  const { client, scheduler, agent, executor } = layout.boxes
  const { x1, y1, x2, y2 } = trackEnds(message, layout)
  const trackPx = trackWidth(client)
  const middle = (client.left + client.right) / 2
  const isHorizontal = x1 !== x2
  const room = Infinity
  // The report to the master has the lower of two horizontal tracks, so its text stands below them.
  if (isHorizontal) return { x: (x1 + x2) / 2, y: x2 < x1 ? y1 + 30 : agent.top - 12, anchor: 'middle', room }
  const upper = Math.min(y1, y2)
  const isAboveScheduler = upper < scheduler.top
  const y = isAboveScheduler ? (y1 + y2) / 2 + 29 : upper + 30
  if (message.from === 'executor' || message.to === 'executor')
    return { x: (executor.left + executor.right) / 2 - trackPx - 20, y, anchor: 'end', room }
  if (message.meaning.is === 'offers') return { x: middle - 2 * trackPx - 20, y, anchor: 'end', room }
  const tracksToClear = isAboveScheduler ? 1.36 : 2
  return { x: middle + tracksToClear * trackPx + TEXT_GAP, y, anchor: 'start', room }
}

/** Whether the texts of two messages have the same position. */
export function haveSameQuotePosition(a: StoryMessage, b: StoryMessage, layout: StoryLayout): boolean {
  const [one, other] = [quotePosition(a, layout), quotePosition(b, layout)]
  return one.x === other.x && one.y === other.y
}

/** Minimum distance between boxes for two lines of text. */
const MIN_GAP_FOR_TWO_LINES_PX = 84

/** Height of a text's middle above its baseline, and the gap between the text and its leader line, px. */
const LEADER_PX = 5

/** Connects a text with its vertical track, because other tracks may lie between them. */
function leader(message: StoryMessage, { x, y, anchor }: TextPosition, layout: StoryLayout): readonly SvgNode[] {
  const { x1, x2 } = trackEnds(message, layout)
  if (x1 !== x2) return []
  const start = x + (anchor === 'end' ? LEADER_PX : -LEADER_PX)
  return [svgNode('path', { class: 'leader', d: `M${start} ${y - LEADER_PX}H${x1}m-2 0a2 2 0 1 0 4 0a2 2 0 1 0-4 0` })]
}

export function quoteNode({ message, said, term, isNew }: MapQuote, layout: StoryLayout): SvgNode {
  const position = quotePosition(message, layout)
  const { x, y, anchor, room } = position
  const place = { x, 'text-anchor': anchor }
  const { client, scheduler } = layout.boxes
  const hasTerm = scheduler.top - client.bottom >= MIN_GAP_FOR_TWO_LINES_PX && widthOf(term, '400 14px') < room
  const termY = y + (layout.isStacked ? 29 : 21)
  return svgNode('g', { key: `said ${message.step} ${message.sent}`, class: isNew ? 'said' : 'said before' }, [
    ...leader(message, position, layout),
    svgNode('text', { ...place, y, class: 'words-of' }, said),
    ...(hasTerm ? [svgNode('text', { ...place, y: termY, class: 'term-of' }, term)] : []),
  ])
}
