/** Draws one step of the landing page's launch: the current message lit, earlier ones dimmed. */
import type { StoryMessage } from '#derive/story/messages.ts'
import type { Arrow } from '../diagram/arrow.ts'
import { mapArrow } from './mapDrawing.ts'
import type { SvgNode } from '../diagram/nodes.ts'
import type { StoryLayout } from './places.ts'
import { type Grid, laneNode, LANES, rowNode } from './sequence.ts'
import type { StoryWords } from './storyWords.ts'

export interface StepView {
  /** The launch's messages. Each step explains one of them. */
  readonly narrated: readonly StoryMessage[]
  readonly grid: Grid
  /** Number of the current message, from 1. */
  readonly n: number
  readonly isMoving: boolean
  /** The later status updates, which are animated without explanation after the last message; empty until then. */
  readonly laterUpdates: readonly StoryMessage[]
}

/** Only the current message stands out. Once the later updates play, it is dimmed like the earlier ones. */
function variantOf({ n, isMoving, laterUpdates }: StepView, index: number): Arrow['variant'] {
  if (index !== n - 1 || laterUpdates.length > 0) return 'past'
  return isMoving ? 'flying' : 'lit'
}

function narratedRows(view: StepView, words: StoryWords): readonly SvgNode[] {
  const { narrated, grid, n } = view
  return narrated.slice(0, n).map((message, i) => {
    const variant = variantOf(view, i)
    const hasNumber = i === n - 1 || grid.rowY(2) - grid.rowY(1) >= 2 * grid.radius
    return rowNode({ key: `told ${i}`, message, variant, hasNumber, label: words.labelFor(message) }, grid)
  })
}

/** Draws each message twice: between the component boxes (the map), and as a row of the sequence diagram. */
export function stepPicture(view: StepView, layout: StoryLayout, words: StoryWords): SvgNode[] {
  const { narrated, grid, n, laterUpdates } = view
  const current = narrated[n - 1] as StoryMessage
  const isInvolved = (role: string): boolean => laterUpdates.length > 0 || role === current.from || role === current.to
  const solidUntilY = grid.rowY(n) + 16 // Lifelines are solid down to just below the current row.
  const sent = narrated.slice(0, n)
  return [
    ...sent.map((message, i) => mapArrow(message, layout, { key: `map ${i}`, variant: variantOf(view, i) })),
    ...laterUpdates.map((message, turn) =>
      mapArrow(message, layout, { key: `map echo ${turn}`, variant: 'flying', turn }),
    ),
    ...LANES.map((role) => laneNode(role, grid, words, { solidUntilY, isDimmed: !isInvolved(role) })),
    ...narratedRows(view, words),
    // The later updates fly over the arrows of the first ones, one after the other in the order of `turn`.
    ...laterUpdates.map((message, turn) => rowNode({ key: `echo ${turn}`, message, variant: 'flying', turn }, grid)),
  ]
}
