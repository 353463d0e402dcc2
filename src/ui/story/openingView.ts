/** The picture of the opening at a moment of its animation loop. */
import type { StoryMessage } from '#derive/story/messages.ts'
import { isSamePlace, onMap, saying } from './mapDrawing.ts'
import type { LoopView } from './loop.ts'
import type { Drawn } from '../diagram/nodes.ts'
import type { Places } from './places.ts'
import type { StoryWords } from './storyWords.ts'

export function openingPicture(
  messages: readonly StoryMessage[],
  { at, isDone }: LoopView,
  places: Places,
  words: StoryWords,
): readonly Drawn[] {
  const shown = messages.slice(0, at + 1)
  const traces = shown.map((message, i) => onMap(message, places, isDone ? 'plain' : i === at ? 'flying' : 'past'))
  const isLast = at === messages.length - 1 && messages.length > 1
  const [before, last] = shown.length > 1 ? shown.slice(-2) : [undefined, shown[0]]
  const isFree = before && last && !isDone && !places.isStacked && !isSamePlace(before, last, places)
  const said = [...(isFree ? [before] : []), ...(last ? [last] : [])]
  return [
    ...traces,
    ...said.map((message) => {
      const isNew = message === last
      const said = isDone ? words.say('said.running') : words.said(message, isLast && isNew)
      return saying({ message, said, term: `${message.step} · ${words.term(message)}`, isNew }, places)
    }),
  ]
}
