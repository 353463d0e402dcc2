/** Draws one step of the landing page's launch: the current message lit, earlier ones dimmed, later ones as numbers. */
import type { StoryMessage } from '#derive/story/messages.ts'
import type { Arrow } from '../diagram/arrow.ts'
import { type CardPlace, isCovered } from './cardPlace.ts'
import { mapArrow } from './mapDrawing.ts'
import type { SvgNode } from '../diagram/nodes.ts'
import type { StoryLayout } from './places.ts'
import { upcomingNumberNode, type Grid, laneNode, LANES, rowNode } from './sequence.ts'
import type { StoryWords } from './storyWords.ts'

export interface StepView {
  /** The launch's messages. Each step explains one of them on a card, which lies over the diagram. */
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

function narratedRows(view: StepView, words: StoryWords, card: CardPlace | null): readonly SvgNode[] {
  const { narrated, grid, n } = view
  return narrated.slice(0, n).flatMap((message, i) => {
    const isEarlier = i < n - 1
    if (isEarlier && card && isCovered(message, grid, card)) return []
    const variant = variantOf(view, i)
    const label = variant === 'past' ? words.labelFor(message) : words.term(message)
    return rowNode({ key: `told ${i}`, message, variant, label: grid.isTight ? '' : label }, grid)
  })
}

/** Draws each message twice: between the component boxes (the map), and as a row of the sequence diagram. */
export function stepPicture(view: StepView, layout: StoryLayout, words: StoryWords, card: CardPlace | null): SvgNode[] {
  const { narrated, grid, n, laterUpdates } = view
  const current = narrated[n - 1] as StoryMessage
  const isInvolved = (role: string): boolean => laterUpdates.length > 0 || role === current.from || role === current.to
  const solidUntilY = grid.rowY(n) + 16 // Lifelines are solid down to just below the current row.
  const upcoming = narrated.slice(n).filter((message) => !card || !isCovered(message, grid, card))
  const sent = narrated.slice(0, n)
  return [
    ...sent.map((message, i) => mapArrow(message, layout, { key: `map ${i}`, variant: variantOf(view, i) })),
    ...laterUpdates.map((message, turn) =>
      mapArrow(message, layout, { key: `map echo ${turn}`, variant: 'flying', turn }),
    ),
    ...LANES.map((role) => laneNode(role, grid, words, { solidUntilY, isDimmed: !isInvolved(role) })),
    ...upcoming.map((message) => upcomingNumberNode(message, grid)),
    ...narratedRows(view, words, card),
    // The later updates fly over the arrows of the first ones, one after the other in the order of `turn`.
    ...laterUpdates.map((message, turn) => rowNode({ key: `echo ${turn}`, message, variant: 'flying', turn }, grid)),
  ]
}
