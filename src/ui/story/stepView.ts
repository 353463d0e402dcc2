/**
 * Picture of a step: the message on the map and in the sequence, earlier messages dimmed, later ones only as numbers.
 */
import type { StoryMessage } from '#derive/story/messages.ts'
import { type CardPlace, cardPlace, isCovered } from './cardPlace.ts'
import { onMap } from './mapDrawing.ts'
import type { Drawn } from '../sequence/nodes.ts'
import type { Places } from './places.ts'
import { ghostOf, gridOf, type Grid, laneOf, LANES, rowOf } from './sequence.ts'
import type { StoryWords } from './storyWords.ts'

export interface StepView {
  readonly narrated: readonly StoryMessage[]
  /** Number of the explained message, from 1. */
  readonly n: number
  readonly isMoving: boolean
  /** Reports that follow the last message automatically; empty before. */
  readonly echo: readonly StoryMessage[]
}

/** Position of a card with the given size. */
export function sentencePlace(
  { narrated, n }: StepView,
  places: Places,
  words: StoryWords,
  size: { readonly width: number; readonly height: number },
): CardPlace {
  return cardPlace(narrated, n, places, gridOf(places.room, narrated.length, words), size)
}

function rows(
  { narrated, n, isMoving, echo }: StepView,
  grid: Grid,
  words: StoryWords,
  card: CardPlace | null,
): readonly Drawn[] {
  return narrated.slice(0, n).flatMap((message, i) => {
    // Rows whose number is partly covered by the card are hidden.
    if (card && i < n - 1 && isCovered(message, i + 1, grid, card)) return []
    const isNow = i === n - 1 && echo.length === 0
    const look = isNow ? (isMoving ? 'flying' : 'lit') : 'past'
    const label = grid.isTight ? '' : isNow ? words.term(message) : words.means(message)
    return rowOf({ key: `told ${i}`, message, y: grid.row(i + 1), look, label, number: i + 1 }, grid)
  })
}

/** The later reports, animated over the arrows of the first ones. */
function echoRows({ narrated, echo }: StepView, grid: Grid): readonly Drawn[] {
  return echo.map((message, i) => {
    const n = narrated.findIndex(({ step }) => step === message.step) + 1
    return rowOf({ key: `echo ${i}`, message, y: grid.row(n), look: 'flying', label: '', number: n, turn: i }, grid)
  })
}

export function stepPicture(
  stepView: StepView,
  places: Places,
  words: StoryWords,
  card: CardPlace | null,
): readonly Drawn[] {
  const { narrated, n, isMoving, echo } = stepView
  const grid = gridOf(places.room, narrated.length, words)
  const now = narrated[n - 1] as StoryMessage
  const isNow = (role: string): boolean => echo.length > 0 || role === now.from || role === now.to
  const until = grid.row(n) + 16
  const ahead = narrated.flatMap((message, i) =>
    i < n || (card && isCovered(message, i + 1, grid, card)) ? [] : [{ message, n: i + 1 }],
  )
  return [
    ...narrated.slice(0, n).map((message, i) => {
      const isCurrent = i === n - 1 && echo.length === 0
      return onMap(message, places, isCurrent ? (isMoving ? 'flying' : 'lit') : 'past', String(i))
    }),
    ...echo.map((message, i) => onMap(message, places, 'flying', `echo ${i}`, i)),
    ...LANES.map((role) => laneOf(role, grid, words, { until, isDimmed: !isNow(role) })),
    ...ahead.map(({ message, n: number }) => ghostOf(message, number, grid)),
    ...rows(stepView, grid, words, card),
    ...echoRows(stepView, grid),
  ]
}
