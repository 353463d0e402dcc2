/**
 * Draws the landing page's final sequence diagram: all messages of a task's launch, with a bracket beside each phase
 * (offer, decision, launch and report). Where room is short (`isTight`), texts are smaller and shorter.
 */
import { bracketsOf, type Bracket } from '#derive/story/brackets.ts'
import type { StoryMessage } from '#derive/story/messages.ts'
import { type SvgNode, svgNode } from '../diagram/nodes.ts'
import type { StoryLayout } from './places.ts'
import { LANES, laneNode, rowNode } from './sequence.ts'
import type { StoryWords } from './storyWords.ts'
import { STEP_NUMBER_GAP_PX, SUBTITLES, type WholeLayout, wholeLayout } from './wholeLayout.ts'

/** A bracket overhangs its first and last row, but keeps a clearance from the middle between two rows. */
const BRACKET_PX = { maxOverhang: 13, clearance: 4, textLine: 18, baseline: 5 }

/** The baseline of a message's label, relative to its arrow. */
const LABEL_Y_PX = { aboveArrow: -8, inSideColumn: 4 }
/** The CSS classes of rows. */
const ROW_STYLE = { normal: 'plain', dimmed: 'past' } as const

/** The page has `told` the user about most messages one by one. The `echoes` repeat the report, for TASK_RUNNING. */
export function wholePicture(
  told: readonly StoryMessage[],
  echoes: readonly StoryMessage[],
  { sequenceArea }: StoryLayout,
  words: StoryWords,
): readonly SvgNode[] {
  const messages = [...told, ...echoes].sort((a, b) => a.sent - b.sent)
  const layout = wholeLayout(sequenceArea, messages, words)
  const rows = messages.map((message, i) => {
    const isTold = told.includes(message)
    // The previous picture (`stepView.ts`) has the same keys, so its rows are moved instead of drawn anew.
    const key = isTold ? `told ${told.indexOf(message)}` : `echo ${echoes.indexOf(message)}`
    const variant = isTold ? ROW_STYLE.normal : ROW_STYLE.dimmed
    // The arrow needs no step number, because its label begins with that.
    const row = rowNode({ key, message, row: i + 1, variant, hasNumber: false }, layout)
    return { ...row, children: [...row.children, labelNode(message, layout, words)] }
  })
  const solidLifeline = { solidUntilY: layout.lifeEnd, isDimmed: false }
  return [
    ...LANES.map((role) => laneNode(role, layout, words, solidLifeline)),
    ...rows,
    ...bracketsOf(messages).map((bracket, i) => bracketNode(bracket, i, layout, words)),
  ]
}

/** `first` and `last` are indexes of messages, while rows count from 1. */
function bracketNode({ kind, first, last }: Bracket, index: number, layout: WholeLayout, words: StoryWords): SvgNode {
  const { bracketX, bracketWidth, bracketTextX: x, isTight } = layout
  const overhang = Math.min(BRACKET_PX.maxOverhang, layout.rowHeight / 2 - BRACKET_PX.clearance)
  const top = layout.rowY(first + 1) - overhang
  const bottom = layout.rowY(last + 1) + overhang
  const isDecision = kind === 'yes' || kind === 'no' // The scheduler accepts or declines an offer.
  const name = words.say(isTight && isDecision ? 'bracket.decision' : `bracket.${kind}`)
  const subtitle = SUBTITLES[kind]
  const lines = subtitle && !isTight ? words.say(subtitle).split('\n') : []
  const y = (top + bottom) / 2 - (lines.length * BRACKET_PX.textLine) / 2 + BRACKET_PX.baseline
  const fadeOrderStyle = `--turn: ${index}` // The brackets fade in one after the other.
  return svgNode('g', { key: `bracket ${first}`, class: 'bracket', style: fadeOrderStyle }, [
    svgNode('path', { d: `M${bracketX} ${top}h${bracketWidth}V${bottom}h${-bracketWidth}` }),
    svgNode('text', { x, y, class: isTight ? 'name small' : 'name' }, name),
    ...lines.map((line, i) => svgNode('text', { x, y: y + BRACKET_PX.textLine * (i + 1), class: 'about' }, line)),
  ])
}

function labelNode(message: StoryMessage, layout: WholeLayout, words: StoryWords): SvgNode {
  const middle = (layout.laneX(message.from) + layout.laneX(message.to)) / 2
  const { labelX: sideColumnX } = layout // Only a tight layout has a side column for the labels.
  const aboveArrow = { x: middle, y: LABEL_Y_PX.aboveArrow, 'text-anchor': 'middle' }
  const place = sideColumnX === null ? aboveArrow : { x: sideColumnX, y: LABEL_Y_PX.inSideColumn }
  return svgNode('text', { key: 'meaning', class: 'label meaning', ...place }, [
    svgNode('tspan', { class: 'strong' }, String(message.step)),
    svgNode('tspan', { dx: STEP_NUMBER_GAP_PX }, words.labelFor(message, layout.isTight)),
  ])
}
