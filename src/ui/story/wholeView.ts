/**
 * Draws the landing page's final sequence diagram: all messages of a task's launch, with a bracket beside each phase
 * (offer, decision, launch and report).
 */
import { bracketsOf, type Bracket } from '#derive/story/brackets.ts'
import type { StoryMessage } from '#derive/story/messages.ts'
import { type SvgNode, svgNode } from '../diagram/nodes.ts'
import type { StoryLayout } from './places.ts'
import { LANES, laneNode, rowNode } from './sequence.ts'
import type { StoryWords } from './storyWords.ts'
import { AFTER_STEP_NUMBER, SUBTITLES, type WholeLayout, wholeLayout } from './wholeLayout.ts'

/** A bracket overhangs its first and last row, but keeps a clearance from the middle between two rows. */
const BRACKET_PX = { maxOverhang: 13, clearance: 4, textLine: 18, baseline: 5 }

/** The page has explained the `narrated` messages before. The `laterUpdates` report TASK_RUNNING, and are dimmed. */
export function wholePicture(
  narrated: readonly StoryMessage[],
  laterUpdates: readonly StoryMessage[],
  { sequenceArea }: StoryLayout,
  words: StoryWords,
): readonly SvgNode[] {
  const messages = [...narrated, ...laterUpdates].sort((a, b) => a.sent - b.sent)
  const layout = wholeLayout(sequenceArea, messages, words)
  const rows = messages.map((message, i) => {
    const isNarrated = narrated.includes(message)
    // The previous picture (`stepView.ts`) has the same keys, so its rows are moved instead of drawn anew.
    const key = isNarrated ? `told ${narrated.indexOf(message)}` : `echo ${laterUpdates.indexOf(message)}`
    const row = rowNode({ key, message, row: i + 1, variant: isNarrated ? 'plain' : 'past', hasNumber: false }, layout)
    return { ...row, children: [...row.children, labelNode(message, layout, words)] }
  })
  return [
    ...LANES.map((role) => laneNode(role, layout, words, { solidUntilY: layout.lifeEnd, isDimmed: false })),
    ...rows,
    ...bracketsOf(messages).map((bracket, i) => bracketNode(bracket, i, layout, words)),
  ]
}

/** `first` and `last` are indexes of messages, while rows count from 1. Brackets fade in in the order of `index`. */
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
  return svgNode('g', { key: `bracket ${first}`, class: 'bracket', style: `--turn: ${index}` }, [
    svgNode('path', { d: `M${bracketX} ${top}h${bracketWidth}V${bottom}h${-bracketWidth}` }),
    svgNode('text', { x, y, class: isTight ? 'name small' : 'name' }, name),
    ...lines.map((line, i) => svgNode('text', { x, y: y + BRACKET_PX.textLine * (i + 1), class: 'about' }, line)),
  ])
}

function labelNode(message: StoryMessage, layout: WholeLayout, words: StoryWords): SvgNode {
  const middle = (layout.laneX(message.from) + layout.laneX(message.to)) / 2
  const place = layout.labelX === null ? { x: middle, y: -8, 'text-anchor': 'middle' } : { x: layout.labelX, y: 4 }
  return svgNode('text', { key: 'meaning', class: 'label meaning', ...place }, [
    svgNode('tspan', { class: 'strong' }, String(message.step)),
    svgNode('tspan', { dx: AFTER_STEP_NUMBER }, words.labelFor(message, layout.isTight)),
  ])
}
