/**
 * The sequence diagram of the story: the landing page's walk through the launch of one task. It has a lane for each
 * component (`role`; not a Mesos role). A message's `step`, from 1, is its number and its row, so nothing scrolls.
 */
import type { StoryMessage, StoryRole } from '#derive/story/messages.ts'
import { arrow, type Arrow } from '../diagram/arrow.ts'
import { type SvgNode, svgNode } from '../diagram/nodes.ts'
import type { Bounds } from './places.ts'
import type { StoryWords } from './storyWords.ts'
import { widthOf } from '../widgets/textWidth.ts'

export const LANES: readonly StoryRole[] = ['client', 'scheduler', 'master', 'agent', 'executor']

export interface Grid {
  readonly laneX: (role: StoryRole) => number
  readonly rowY: (row: number) => number
  /** Baseline of a lane's name. It depends on the lane only in `wholeLayout.ts`, which staggers close names. */
  readonly headY: (role: StoryRole) => number
  /** The y at which lifelines start and end. */
  readonly lifeTop: number
  readonly lifeEnd: number
  /** Whether the rows are too close for labels above their arrows. */
  readonly isTight: boolean
  /** Radius of the numbered badge on an arrow. */
  readonly radius: number
}

/** Radius of the dot before a lane's name, and the space for it, px. */
const DOT = { radius: 4.5, spaceWidth: 16 }

/** Width of a lane's head: its name and dot. In a tight grid, the dot is below the name and takes no width. */
export function headWidth(role: StoryRole, isTight: boolean, words: StoryWords): number {
  return isTight ? widthOf(words.say(role), '600 12px') : widthOf(words.say(role), '600 15px') + DOT.spaceWidth
}

/** Distances from the top of the area, and the maximum height of a row, px. */
const SMALL_AREA = { headY: 14, lifeTop: 28, firstRowY: 46, maxRowHeight: 44 }
const LARGE_AREA = { headY: 32, lifeTop: 46, firstRowY: 76, maxRowHeight: 48 }
const BOTTOM_MARGIN = 16
const MIN_ROW_HEIGHT_FOR_LABEL = 40
const MIN_LANE_GAP_FOR_LABEL = 130

/** Positions of heads, rows and lanes within an area, for a number of rows. The outer names end at its edges. */
export function gridOf({ left, right, top, bottom }: Bounds, rowCount: number, words: StoryWords): Grid {
  const isSmall = right - left < 480 || bottom - top < 560
  const sizes = isSmall ? SMALL_AREA : LARGE_AREA
  const firstRowY = top + sizes.firstRowY
  const rowHeight = Math.min(sizes.maxRowHeight, (bottom - BOTTOM_MARGIN - firstRowY) / (rowCount - 1))
  const isTight = rowHeight < MIN_ROW_HEIGHT_FOR_LABEL
  const firstLaneX = left + headWidth('client', isTight, words) / 2
  const lastLaneX = right - headWidth('executor', isTight, words) / 2
  return {
    laneX: (role) => firstLaneX + (LANES.indexOf(role) * (lastLaneX - firstLaneX)) / (LANES.length - 1),
    rowY: (row) => firstRowY + (row - 1) * rowHeight,
    headY: () => top + sizes.headY,
    lifeTop: top + sizes.lifeTop,
    lifeEnd: Math.min(bottom, firstRowY + rowCount * rowHeight + (isTight ? 0 : 24)),
    isTight,
    radius: isTight ? 9 : 10,
  }
}

/** Name and lifeline of a component. The lifeline is solid in the past and dotted in the future. */
export function laneNode(
  role: StoryRole,
  grid: Grid,
  words: StoryWords,
  { solidUntilY, isDimmed }: { solidUntilY: number; isDimmed: boolean },
): SvgNode {
  const x = grid.laneX(role)
  const { isTight } = grid
  const nameX = x - headWidth(role, isTight, words) / 2 + (isTight ? 0 : DOT.spaceWidth)
  const dot = isTight
    ? { cx: x, cy: grid.lifeTop, r: 3.5 }
    : { cx: nameX - DOT.spaceWidth + DOT.radius, cy: grid.headY(role) - 5 }
  return svgNode('g', { key: `lane ${role}`, class: `lane ${role}${isDimmed ? ' dim' : ''}` }, [
    svgNode('text', { x: nameX, y: grid.headY(role), class: isTight ? 'head small' : 'head' }, words.say(role)),
    svgNode('path', { d: `M${x} ${grid.lifeTop}V${solidUntilY}`, class: 'life' }),
    svgNode('path', { d: `M${x} ${solidUntilY}V${Math.max(solidUntilY, grid.lifeEnd)}`, class: 'life ahead' }),
    svgNode('circle', { r: DOT.radius, ...dot }),
  ])
}

/** `variant` is the arrow's style, and `turn` its position among arrows that are animated one after the other. */
export interface StoryRow extends Pick<Arrow, 'key' | 'variant' | 'turn'> {
  readonly message: StoryMessage
  /** The row's position from 1; by default the message's step. */
  readonly row?: number
  readonly hasNumber?: boolean
  /** Text above or beside the arrow, if there is room. */
  readonly label?: string
}

/** In a tight grid a label stands in the next gap between two lanes, if that is wide enough. */
function labelPlace(x1: number, x2: number, grid: Grid): SvgNode['attributes'] | null {
  const [left, right] = [Math.min(x1, x2), Math.max(x1, x2)]
  if (!grid.isTight) return { x: (left + right) / 2, y: -16, 'text-anchor': 'middle' }
  if (right - left < MIN_LANE_GAP_FOR_LABEL || grid.rowY(2) - grid.rowY(1) < 2 * grid.radius) return null
  return right < grid.laneX('executor') ? { x: right + 12, y: 4 } : { x: left - 12, y: 4, 'text-anchor': 'end' }
}

export function rowNode(spec: StoryRow, grid: Grid): SvgNode {
  const { key, message, variant, turn, label = '', row = message.step, hasNumber = true } = spec
  const number = hasNumber ? message.step : 0 // `arrow` draws no badge for 0.
  const [x1, x2] = [grid.laneX(message.from), grid.laneX(message.to)]
  const inset = x1 < x2 ? 5 : -5 // Keeps the arrow's ends off the dots on the lifelines.
  const dots = [message.from, message.to].map((role) =>
    svgNode('circle', { key: role, class: `dot ${role}`, cx: grid.laneX(role), cy: 0, r: grid.isTight ? 3.6 : 4.5 }),
  )
  const ends = { from: [x1 + inset, 0], to: [x2 - inset, 0] } as const
  const shape = arrow({ ...ends, key: 'arrow', kind: message.kind, number, variant, turn, radius: grid.radius })
  const place = label === '' ? null : labelPlace(x1, x2, grid)
  return svgNode('g', { key, class: `row ${variant}`, style: `transform: translateY(${grid.rowY(row)}px)` }, [
    ...dots,
    shape,
    ...(place ? [svgNode('text', { key: 'label', class: 'label', ...place }, label)] : []),
  ])
}
