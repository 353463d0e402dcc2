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

export interface Telling {
  readonly told: readonly StoryMessage[]
  /** Number of the explained message, from 1. */
  readonly n: number
  readonly isMoving: boolean
  /** Reports that follow the last message automatically; empty before. */
  readonly echo: readonly StoryMessage[]
}

/** Position of a card with the given size. */
export function sentencePlace(
  { told, n }: Telling,
  places: Places,
  words: StoryWords,
  size: { readonly width: number; readonly height: number },
): CardPlace {
  return cardPlace(told, n, places, gridOf(places.room, told.length, words), size)
}

function rows(
  { told, n, isMoving, echo }: Telling,
  grid: Grid,
  words: StoryWords,
  card: CardPlace | null,
): readonly Drawn[] {
  return told.slice(0, n).flatMap((message, i) => {
    // Rows whose number is partly covered by the card are hidden.
    if (card && i < n - 1 && isCovered(message, i + 1, grid, card)) return []
    const isNow = i === n - 1 && echo.length === 0
    const look = isNow ? (isMoving ? 'flying' : 'lit') : 'past'
    const label = grid.isTight ? '' : isNow ? words.term(message) : words.means(message)
    return rowOf({ key: `told ${i}`, message, y: grid.row(i + 1), look, label, number: i + 1 }, grid)
  })
}

/** The later reports, animated over the arrows of the first ones. */
function echoRows({ told, echo }: Telling, grid: Grid): readonly Drawn[] {
  return echo.map((message, i) => {
    const n = told.findIndex(({ step }) => step === message.step) + 1
    return rowOf({ key: `echo ${i}`, message, y: grid.row(n), look: 'flying', label: '', number: n, turn: i }, grid)
  })
}

export function toldPicture(
  telling: Telling,
  places: Places,
  words: StoryWords,
  card: CardPlace | null,
): readonly Drawn[] {
  const { told, n, isMoving, echo } = telling
  const grid = gridOf(places.room, told.length, words)
  const now = told[n - 1] as StoryMessage
  const isNow = (role: string): boolean => echo.length > 0 || role === now.from || role === now.to
  const until = grid.row(n) + 16
  const ahead = told.flatMap((message, i) =>
    i < n || (card && isCovered(message, i + 1, grid, card)) ? [] : [{ message, n: i + 1 }],
  )
  return [
    ...told.slice(0, n).map((message, i) => {
      const isTold = i === n - 1 && echo.length === 0
      return onMap(message, places, isTold ? (isMoving ? 'flying' : 'lit') : 'past', String(i))
    }),
    ...echo.map((message, i) => onMap(message, places, 'flying', `echo ${i}`, i)),
    ...LANES.map((role) => laneOf(role, grid, words, { until, isDimmed: !isNow(role) })),
    ...ahead.map(({ message, n: number }) => ghostOf(message, number, grid)),
    ...rows(telling, grid, words, card),
    ...echoRows(telling, grid),
  ]
}
