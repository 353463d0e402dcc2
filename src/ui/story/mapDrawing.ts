/** Draws over the boxes of the story's map: the links between them, the agent's CPU, and one message at a time. */
import type { StoryMessage } from '#narration/launchSteps/messages.ts'
import { type SvgNode, svgNode } from '../diagram/nodes.ts'
import { arrow, block, placedAt, type Point, type Size, stepNumber } from './arrow.ts'
import type { BoxRole } from './boxes.ts'
import type { Place } from './places.ts'
import { messageAttributes, type Progress } from './progress.ts'
import type { StoryWords } from './storyWords.ts'

type PlaceOf = (name: BoxRole | 'cpu') => Place

const LINKS = [
  ['client', 'scheduler'],
  ['scheduler', 'master'],
  ['master', 'agent'],
  ['agent', 'executor'],
  ['executor', 'task'],
] as const
const RADIUS = 10
const GAP = 2
/** How much of an accepted offer shows around its task. */
const OFFER_MARGIN = 4

/** From the edge of one box to that of the other. The only horizontal link is level with the agent's CPU. */
function linkEnds(from: BoxRole, to: BoxRole, placeOf: PlaceOf): readonly [Point, Point] {
  const edge = ({ centre: [x, y], width, height }: Place, { centre: [otherX, otherY] }: Place): Point =>
    Math.abs(otherX - x) < width / 2
      ? [x, y + (Math.sign(otherY - y) * height) / 2]
      : [x + (Math.sign(otherX - x) * width) / 2, placeOf('cpu').centre[1]]
  return [edge(placeOf(from), placeOf(to)), edge(placeOf(to), placeOf(from))]
}

/** The blocks that a message carries. An accept returns the offer with the task inside it. */
function cargoOf({ kind, meaning, app, offered }: StoryMessage, size: Size, words: StoryWords): readonly SvgNode[] {
  const grown = (by: number): Size => ({ width: size.width + by, height: size.height + by })
  if (offered) return [block('offered', size, words.cpus(offered.cpus))]
  if (meaning === 'accepts')
    return [block('offered', grown(2 * OFFER_MARGIN)), block('pending', grown(-OFFER_MARGIN), app)]
  return kind === 'launch' ? [block('pending', size, app)] : []
}

function travelling(from: Point, to: Point, children: readonly SvgNode[]): SvgNode {
  const style = `--from-x: ${from[0] - to[0]}px; --from-y: ${from[1] - to[1]}px`
  return placedAt(to, 'cargo', [svgNode('g', { class: 'cargo', style }, children)])
}

function messageMarks(message: StoryMessage, progress: Progress, placeOf: PlaceOf, words: StoryWords): SvgNode[] {
  const [[x1, y1], [x2, y2]] = linkEnds(message.from, message.to, placeOf)
  const length = Math.hypot(x2 - x1, y2 - y1)
  const along = (distance: number): Point => [
    x1 + ((x2 - x1) * distance) / length,
    y1 + ((y2 - y1) * distance) / length,
  ]
  const headLength = Math.min(13, length / 4)
  const line = arrow(along(0), along(length), headLength)
  const cpu = placeOf('cpu')
  const number = stepNumber(message.step, RADIUS)
  const fixedNumber = placedAt(along(RADIUS + 2 * GAP), 'number', [svgNode('g', { class: 'late' }, [number])])
  const cargo = cargoOf(message, cpu, words)
  if (cargo.length > 0 && message.to === 'agent')
    return [
      line,
      fixedNumber,
      ...(progress.cpu === 'pending' ? [] : [travelling(along(length / 2), cpu.centre, cargo)]),
    ]
  // A message without a block has its number travel instead.
  const half = cargo.length > 0 ? cpu.height / 2 + OFFER_MARGIN : RADIUS + GAP
  const stop = Math.min(length * 0.65, length - headLength - half)
  const hasNumber = cargo.length > 0 && stop - half >= 2 * (RADIUS + GAP)
  const moving = travelling(
    along(Math.min(half - OFFER_MARGIN, stop)),
    along(stop),
    cargo.length > 0 ? cargo : [number],
  )
  return [line, ...(hasNumber ? [fixedNumber] : []), moving]
}

export function mapPicture(progress: Progress, placeOf: PlaceOf, words: StoryWords): SvgNode[] {
  const { current, hasExecutor, cpu, app } = progress
  const idleLinks = LINKS.filter((link) => !link.every((role) => role === current?.from || role === current?.to))
  const wires = idleLinks.map(([from, to]) => {
    const isMissing = !hasExecutor && (from === 'executor' || to === 'executor')
    const d = `M${linkEnds(from, to, placeOf).join('L')}`
    return svgNode('path', { key: from, class: isMissing ? 'wire missing' : 'wire', d })
  })
  const messages = (current ? [current] : []).map((message) =>
    svgNode('g', messageAttributes(message, progress), messageMarks(message, progress, placeOf, words)),
  )
  const label = cpu === 'pending' || cpu === 'running' ? app : ''
  return [...wires, placedAt(placeOf('cpu').centre, 'cpu', [block(cpu, placeOf('cpu'), label)]), ...messages]
}
