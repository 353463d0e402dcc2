/** One frame of the landing page's opening animation: the arrows up to message `index`, and quotes for the last two. */
import type { StoryMessage } from '#derive/story/messages.ts'
import { haveSameQuotePosition, mapArrow, quoteNode } from './mapDrawing.ts'
import type { LoopView } from './loop.ts'
import type { SvgNode } from '../diagram/nodes.ts'
import type { StoryLayout } from './places.ts'
import type { StoryWords } from './storyWords.ts'

export function openingPicture(
  messages: readonly StoryMessage[],
  { index, hasLastArrived }: LoopView,
  places: StoryLayout,
  words: StoryWords,
): readonly SvgNode[] {
  const shown = messages.slice(0, index + 1)
  const arrows = shown.map((message, i) =>
    mapArrow(message, places, hasLastArrived ? 'plain' : i === index ? 'flying' : 'past'),
  )
  const isLast = index === messages.length - 1 && messages.length > 1
  const [previous, last] = shown.length > 1 ? shown.slice(-2) : [undefined, shown[0]]
  const hasRoomForPrevious =
    previous && last && !hasLastArrived && !places.isStacked && !haveSameQuotePosition(previous, last, places)
  const quoted = [...(hasRoomForPrevious ? [previous] : []), ...(last ? [last] : [])]
  return [
    ...arrows,
    ...quoted.map((message) => {
      const isNew = message === last
      const said = hasLastArrived ? words.say('said.running') : words.quoteFor(message, isLast && isNew)
      return quoteNode({ message, said, term: `${message.step} · ${words.term(message)}`, isNew }, places)
    }),
  ]
}
