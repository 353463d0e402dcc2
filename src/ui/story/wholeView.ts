/**
 * The landing page's final sequence diagram of a whole launch, with brackets for offer, decision, launch and report.
 * `narrated`: the messages that were explained; `laterUpdates`: the reports of TASK_RUNNING.
 *
 *     roomy:  │  2 offer  │ ┐ Offer        tight, for small areas:  │◀──────│  2 offer  ] Offer
 *             │◀──────────│ ┘                                     start    end labelX   bracketX
 */
import { bracketsOf, type Bracket } from '#derive/story/brackets.ts'
import type { StoryMessage } from '#derive/story/messages.ts'
import { type SvgNode, svgNode } from '../diagram/nodes.ts'
import type { Bounds, StoryLayout } from './places.ts'
import { type Grid, headWidth, LANES, laneNode, rowNode } from './sequence.ts'
import type { StoryKey, StoryWords } from './storyWords.ts'
import { widthOf } from '../widgets/textWidth.ts'

interface WholeLayout extends Grid {
  readonly rowHeight: number
  readonly labelX: number
  readonly bracketX: number
}

/** Sizes of the two layouts, px. `headStagger` lowers every second lane's name, where neighbours would touch. */
const ROOMY = { headY: 28, headStagger: 0, lifeTop: 40, radius: 10, bracketWidth: 8, afterBracket: 10 }
const TIGHT = { headY: 8, headStagger: 14, lifeTop: 36, radius: 9, bracketWidth: 5, afterBracket: 6 }
const MIN_ROOMY_PX = { width: 640, height: 520, row: 34 }
const ROWS_PX = { smallArea: { firstY: 60, maxHeight: 40 }, largeArea: { firstY: 70, maxHeight: 43 } }
const BELOW_LAST_ROW_PX = 14
/** A bracket overhangs its first and last row, but keeps a clearance from the middle between two rows. */
const BRACKET_PX = { afterLanes: 34, maxOverhang: 13, clearance: 4, textLine: 18, baseline: 5 }
/** Extra space that separates the phases of the launch, in row heights. */
const GAP_ROWS = { beforeRequest: 0.36, beforeReport: 0.2 }
/** Gaps around a label in the tight layout, where labels stand to the right of the lanes, px. */
const SIDE_LABEL = { beforeBracket: 10, afterLane: 16, afterNumber: 5 }

/** Labels of the brackets; in the tight layout, both decisions have the same label. */
const BRACKET_LABELS = ['bracket.offer', 'bracket.no', 'bracket.yes', 'bracket.launch', 'bracket.report'] as const
const SHORT_BRACKET_LABELS = ['bracket.offer', 'bracket.decision', 'bracket.launch', 'bracket.report'] as const
const SUBTITLES: Readonly<Record<string, StoryKey>> = { launch: 'bracket.launch.by', report: 'bracket.report.twice' }

export function wholePicture(
  narrated: readonly StoryMessage[],
  laterUpdates: readonly StoryMessage[],
  { sequenceArea }: StoryLayout,
  words: StoryWords,
): readonly SvgNode[] {
  const messages = [...narrated, ...laterUpdates].sort((a, b) => a.sent - b.sent)
  const layout = layoutOf(sequenceArea, messages, words)
  // The same keys as in `stepView.ts`, so that the rows' elements are reused.
  const keyOf = (message: StoryMessage): string =>
    laterUpdates.includes(message) ? `echo ${laterUpdates.indexOf(message)}` : `told ${narrated.indexOf(message)}`
  return [
    ...LANES.map((role) => laneNode(role, layout, words, { until: layout.lifeEnd, isDimmed: false })),
    ...messages.map((message, i) => {
      const variant = laterUpdates.includes(message) ? 'past' : 'plain'
      const row = rowNode({ key: keyOf(message), message, row: i + 1, variant, number: 0 }, layout)
      return { ...row, children: [...row.children, labelNode(message, layout, words)] }
    }),
    ...bracketsOf(messages).map((bracket, i) => bracketNode(bracket, i, layout, words)),
  ]
}

/** For each message, the sum of the additional gaps above it, in rows. */
function cumulativeGaps(messages: readonly StoryMessage[]): readonly number[] {
  let sum = 0
  return messages.map(({ meaning }, i) => {
    if (i > 0 && meaning === 'asks') sum += GAP_ROWS.beforeRequest
    if (meaning === 'reports' && messages[i - 1]?.meaning === 'launches') sum += GAP_ROWS.beforeReport
    return sum
  })
}

/** Width of the widest text, px. */
function widest(texts: readonly string[], font: string): number {
  return Math.max(...texts.map((text) => widthOf(text, font)))
}

/** Works from the right: brackets and side labels take the width of their texts, and the lanes get the rest. */
function columnsOf({ left, right }: Bounds, isTight: boolean, messages: readonly StoryMessage[], words: StoryWords) {
  const { say, labelFor } = words
  const start = left + headWidth('client', isTight, words) / 2
  if (!isTight) {
    const subtitle = Object.values(SUBTITLES).flatMap((key) => say(key).split('\n'))
    const names = BRACKET_LABELS.map((key) => say(key))
    const textWidth = Math.max(widest(names, '600 15px'), widest(subtitle, '400 13px'))
    const bracketX = right - textWidth - ROOMY.bracketWidth - ROOMY.afterBracket
    return { start, end: bracketX - BRACKET_PX.afterLanes, labelX: 0, bracketX } // `labelX` is unused here.
  }
  const names = SHORT_BRACKET_LABELS.map((key) => say(key))
  const labels = messages.map((message) => labelFor(message, /* isBrief */ true))
  const bracketX = right - widest(names, '600 12px') - TIGHT.bracketWidth - TIGHT.afterBracket
  const labelWidth = widest(labels, '500 13px') + widthOf('12', '600 13px') // 12 is the widest step number.
  const labelX = bracketX - SIDE_LABEL.beforeBracket - SIDE_LABEL.afterNumber - labelWidth
  return { start, end: labelX - SIDE_LABEL.afterLane, labelX, bracketX }
}

function layoutOf(area: Bounds, messages: readonly StoryMessage[], words: StoryWords): WholeLayout {
  const { left, top, right, bottom } = area
  const isSmallArea = right - left < MIN_ROOMY_PX.width || bottom - top < MIN_ROOMY_PX.height
  const { firstY, maxHeight } = isSmallArea ? ROWS_PX.smallArea : ROWS_PX.largeArea
  const gapsAbove = cumulativeGaps(messages)
  const heightInRows = messages.length - 1 + (gapsAbove.at(-1) ?? 0)
  const rowHeight = Math.min(maxHeight, (bottom - top - firstY - BELOW_LAST_ROW_PX) / heightInRows)
  const isTight = isSmallArea || rowHeight < MIN_ROOMY_PX.row
  const sizes = isTight ? TIGHT : ROOMY
  const { start, end, labelX, bracketX } = columnsOf(area, isTight, messages, words)
  // Rows are numbered from 1.
  const rowY = (n: number): number => top + firstY + (n - 1 + (gapsAbove[n - 1] ?? 0)) * rowHeight
  return {
    laneX: (role) => start + (LANES.indexOf(role) * (end - start)) / (LANES.length - 1),
    rowY,
    rowHeight,
    headY: (role) => top + sizes.headY + sizes.headStagger * (LANES.indexOf(role) % 2),
    lifeTop: top + sizes.lifeTop,
    lifeEnd: rowY(messages.length) + BELOW_LAST_ROW_PX,
    isTight,
    radius: sizes.radius,
    labelX,
    bracketX,
  }
}

function bracketNode({ kind, first, last }: Bracket, index: number, layout: WholeLayout, words: StoryWords): SvgNode {
  const overhang = Math.min(BRACKET_PX.maxOverhang, layout.rowHeight / 2 - BRACKET_PX.clearance)
  const [y1, y2] = [layout.rowY(first + 1) - overhang, layout.rowY(last + 1) + overhang]
  const { bracketWidth, afterBracket } = layout.isTight ? TIGHT : ROOMY
  const x = layout.bracketX
  const textX = x + bracketWidth + afterBracket
  const isDecision = kind === 'yes' || kind === 'no'
  const name = words.say(layout.isTight && isDecision ? 'bracket.decision' : `bracket.${kind}`)
  const subtitle = SUBTITLES[kind]
  const lines = subtitle && !layout.isTight ? words.say(subtitle).split('\n') : []
  const y = (y1 + y2) / 2 - (lines.length * BRACKET_PX.textLine) / 2 + BRACKET_PX.baseline
  return svgNode('g', { key: `bracket ${first}`, class: 'bracket', style: `--turn: ${index}` }, [
    svgNode('path', { d: `M${x} ${y1}h${bracketWidth}V${y2}h${-bracketWidth}` }),
    svgNode('text', { x: textX, y, class: layout.isTight ? 'name small' : 'name' }, name),
    ...lines.map((line, i) =>
      svgNode('text', { x: textX, y: y + BRACKET_PX.textLine * (i + 1), class: 'about' }, line),
    ),
  ])
}

function labelNode(message: StoryMessage, layout: WholeLayout, words: StoryWords): SvgNode {
  const middle = (layout.laneX(message.from) + layout.laneX(message.to)) / 2
  const place = layout.isTight ? { x: layout.labelX, y: 4 } : { x: middle, y: -8, 'text-anchor': 'middle' }
  return svgNode('text', { key: 'meaning', class: 'label meaning', ...place }, [
    svgNode('tspan', { class: 'strong' }, String(message.step)),
    svgNode('tspan', { dx: SIDE_LABEL.afterNumber }, words.labelFor(message, layout.isTight)),
  ])
}
