/**
 * Draws messages on the landing page's map, which has an equally sized box for each component. Each message has a
 * number (its `step` in a task's launch), and its arrow runs along a line of its own, a track. In the opening
 * animation, a quote of the message stands beside the arrow. Since all boxes are alike, we measure the client's.
 */
import type { StoryMessage } from '#derive/story/messages.ts'
import { arrow, type Arrow } from '../diagram/arrow.ts'
import { type SvgNode, svgNode } from '../diagram/nodes.ts'
import type { StoryLayout } from './places.ts'
import { quotePosition, type TextPosition } from './quotePosition.ts'
import { widthOf } from '../widgets/textWidth.ts'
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

export interface MapQuote {
  readonly message: StoryMessage
  /** The message in plain words. */
  readonly said: string
  /** Its technical name, which stands below the words. */
  readonly term: string
  /** False for the quote of an earlier message that is still shown. */
  readonly isNew: boolean
}

/** Whether the quotes of two messages have the same position. */
export function haveSameQuotePosition(a: StoryMessage, b: StoryMessage, layout: StoryLayout): boolean {
  const [first, second] = [quotePosition(a, layout), quotePosition(b, layout)]
  return first.x === second.x && first.y === second.y
}

/** Minimum distance between boxes for two lines of text. */
const MIN_GAP_FOR_TWO_LINES_PX = 84
/** The map stands beside the page's sequence diagram (`wide`) or above it (`stacked`). */
const QUOTE_TO_TERM_PX = { wide: 21, stacked: 29 }

const TEXT_MIDDLE_ABOVE_BASELINE_PX = 5
const QUOTE_TO_LEADER_PX = 5
const DOT_PATH = 'm-2 0a2 2 0 1 0 4 0a2 2 0 1 0-4 0'

/** Connects a quote with its vertical track, because other tracks may lie between them. */
function leaderLine(message: StoryMessage, { x, y, anchor }: TextPosition, layout: StoryLayout): readonly SvgNode[] {
  const { x1, x2 } = trackEnds(message, layout)
  if (x1 !== x2) return []
  const start = x + (anchor === 'end' ? QUOTE_TO_LEADER_PX : -QUOTE_TO_LEADER_PX)
  return [svgNode('path', { class: 'leader', d: `M${start} ${y - TEXT_MIDDLE_ABOVE_BASELINE_PX}H${x1}${DOT_PATH}` })]
}

export function quoteNode({ message, said, term, isNew }: MapQuote, layout: StoryLayout): SvgNode {
  const position = quotePosition(message, layout)
  const { x, y, anchor, maxWidth = Infinity } = position
  const place = { x, 'text-anchor': anchor }
  const { client, scheduler } = layout.boxes
  const gapBetweenBoxes = scheduler.top - client.bottom
  const termFits = gapBetweenBoxes >= MIN_GAP_FOR_TWO_LINES_PX && widthOf(term, '400 14px') < maxWidth
  const termY = y + (layout.isStacked ? QUOTE_TO_TERM_PX.stacked : QUOTE_TO_TERM_PX.wide)
  return svgNode('g', { key: `said ${message.step} ${message.sent}`, class: isNew ? 'said' : 'said before' }, [
    ...leaderLine(message, position, layout),
    svgNode('text', { ...place, y, class: 'words-of' }, said),
    ...(termFits ? [svgNode('text', { ...place, y: termY, class: 'term-of' }, term)] : []),
  ])
}
