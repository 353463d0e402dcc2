/**
 * Positions in the landing page's final sequence diagram, which `wholeView.ts` draws. Lengths are in px. If the area is
 * small or the rows are close together, the layout is tight: labels stand beside the lanes instead of above the arrows.
 *
 *     roomy:  │  2 offer  │ ┐ Offer        tight:  │◀──────────│      2 offer   ] Offer
 *             │◀──────────│ ┘                 firstLaneX   lastLaneX  labelX    bracketX
 *
 * Each participant has a lane: its name (head) above a lifeline. Each message has a row. A bracket names a phase that
 * spans some rows, such as the offer or the launch.
 */
import type { StoryMessage } from '#derive/story/messages.ts'
import { widthOf } from '../widgets/textWidth.ts'
import type { Bounds } from './places.ts'
import { type Grid, headWidth, LANES } from './sequence.ts'
import type { StoryKey, StoryWords } from './storyWords.ts'

export interface WholeLayout extends Grid {
  readonly rowHeight: number
  /** Null if the labels stand above their arrows. */
  readonly labelX: number | null
  readonly bracketX: number
  readonly bracketWidth: number
  readonly bracketTextX: number
}

/**
 * `headY` and `lifeTop` are the distances of the heads and lifelines from the top. `headStagger` lowers every second
 * head, so that neighbours do not touch. `radius` is that of the numbered badge on an arrow.
 */
const ROOMY = { headY: 28, headStagger: 0, lifeTop: 40, radius: 10, bracketWidth: 8, bracketTextGap: 10 }
const TIGHT = { headY: 8, headStagger: 14, lifeTop: 36, radius: 9, bracketWidth: 5, bracketTextGap: 6 }
const MIN_FOR_ROOMY = { width: 640, height: 520, rowHeight: 30 }
const BOTTOM_MARGIN = 14
/** The gap between a label's step number and its text. */
export const STEP_NUMBER_GAP_PX = 5

/** The texts below the names of some brackets in the roomy layout, by the kind of bracket. */
export const SUBTITLES: Readonly<Record<string, StoryKey>> = {
  launch: 'bracket.launch.by',
  report: 'bracket.report.twice',
}

export function wholeLayout(area: Bounds, messages: readonly StoryMessage[], words: StoryWords): WholeLayout {
  const { left, top, right, bottom } = area
  const isSmallArea = right - left < MIN_FOR_ROOMY.width || bottom - top < MIN_FOR_ROOMY.height
  const topMargin = isSmallArea ? 60 : 70
  const maxRowHeight = isSmallArea ? 40 : 43
  const gapRowsAbove = cumulativeGaps(messages)
  const heightInRows = messages.length - 1 + (gapRowsAbove.at(-1) ?? 0)
  const rowHeight = Math.min(maxRowHeight, (bottom - top - topMargin - BOTTOM_MARGIN) / heightInRows)
  // Rows are numbered from 1.
  const rowY = (n: number): number => top + topMargin + (n - 1 + (gapRowsAbove[n - 1] ?? 0)) * rowHeight

  const isTight = isSmallArea || rowHeight < MIN_FOR_ROOMY.rowHeight
  const sizes = isTight ? TIGHT : ROOMY
  // From the right edge, brackets and labels take the width of their texts. The lanes share the rest.
  const bracketX = right - bracketTextWidth(isTight, words) - sizes.bracketWidth - sizes.bracketTextGap
  const gaps = { labelToBracket: 10, laneToLabel: 16, laneToBracket: 34 }
  const labelX = isTight ? bracketX - gaps.labelToBracket - STEP_NUMBER_GAP_PX - labelWidth(messages, words) : null
  const lastLaneX = labelX === null ? bracketX - gaps.laneToBracket : labelX - gaps.laneToLabel
  const firstLaneX = left + headWidth('client', isTight, words) / 2
  return {
    laneX: (role) => firstLaneX + (LANES.indexOf(role) * (lastLaneX - firstLaneX)) / (LANES.length - 1),
    rowY,
    rowHeight,
    headY: (role) => top + sizes.headY + sizes.headStagger * (LANES.indexOf(role) % 2),
    lifeTop: top + sizes.lifeTop,
    lifeEnd: rowY(messages.length) + BOTTOM_MARGIN,
    isTight,
    radius: sizes.radius,
    labelX,
    bracketX,
    bracketWidth: sizes.bracketWidth,
    bracketTextX: bracketX + sizes.bracketWidth + sizes.bracketTextGap,
  }
}

/** The extra space, in row heights, that sets off the request for an app and the first status report. */
const GAP_ROWS = { aboveAppRequest: 0.36, aboveFirstReport: 0.2 }

/** For each message, the sum of all gaps above it, in row heights. */
function cumulativeGaps(messages: readonly StoryMessage[]): readonly number[] {
  let sum = 0
  return messages.map(({ meaning }, i) => {
    if (i > 0 && meaning === 'asks') sum += GAP_ROWS.aboveAppRequest
    if (meaning === 'reports' && messages[i - 1]?.meaning === 'launches') sum += GAP_ROWS.aboveFirstReport
    return sum
  })
}

const widest = (texts: readonly string[], font: string): number => Math.max(...texts.map((text) => widthOf(text, font)))

/** The tight layout has no subtitles, and shortens "Decision: yes" and "Decision: no" to "Decision". */
function bracketTextWidth(isTight: boolean, { say }: StoryWords): number {
  const names = [say('bracket.offer'), say('bracket.launch'), say('bracket.report')]
  if (isTight) return widest([...names, say('bracket.decision')], '600 12px')
  const nameWidth = widest([...names, say('bracket.no'), say('bracket.yes')], '600 15px')
  const subtitleLines = Object.values(SUBTITLES).flatMap((key) => say(key).split('\n'))
  return Math.max(nameWidth, widest(subtitleLines, '400 13px'))
}

function labelWidth(messages: readonly StoryMessage[], words: StoryWords): number {
  const labels = messages.map((message) => words.labelFor(message, /* isBrief */ true))
  return widest(labels, '500 13px') + widthOf('12', '600 13px') // 12 is the widest step number.
}
