/** One frame of the landing page's opening animation: the arrows up to message `at`, and quotes for the last two. */
import type { StoryMessage } from '#derive/story/messages.ts'
import { haveSameQuotePosition, mapArrow, quoteNode } from './mapDrawing.ts'
import type { LoopView } from './loop.ts'
import type { SvgNode } from '../diagram/nodes.ts'
import type { StoryLayout } from './places.ts'
import type { StoryWords } from './storyWords.ts'

export function openingPicture(
  messages: readonly StoryMessage[],
  { at, hasLastArrived: isDone }: LoopView,
  places: StoryLayout,
  words: StoryWords,
): readonly SvgNode[] {
  const shown = messages.slice(0, at + 1)
  const arrows = shown.map((message, i) => mapArrow(message, places, isDone ? 'plain' : i === at ? 'flying' : 'past'))
  const isLast = at === messages.length - 1 && messages.length > 1
  const [previous, last] = shown.length > 1 ? shown.slice(-2) : [undefined, shown[0]]
  const hasRoomForPrevious =
    previous && last && !isDone && !places.isStacked && !haveSameQuotePosition(previous, last, places)
  const quoted = [...(hasRoomForPrevious ? [previous] : []), ...(last ? [last] : [])]
  return [
    ...arrows,
    ...quoted.map((message) => {
      const isNew = message === last
      const said = isDone ? words.say('said.running') : words.quoteFor(message, isLast && isNew)
      return quoteNode({ message, said, term: `${message.step} · ${words.term(message)}`, isNew }, places)
    }),
  ]
}
