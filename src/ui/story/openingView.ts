/** One frame of the landing page's opening animation: the arrows up to message `index`, the last two with a caption. */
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
  const [previous, newest] = [shown.at(-2), shown.at(-1)]
  if (!newest) return []
  const arrows = shown.map((message) => {
    const variant = message === newest ? 'flying' : 'past'
    return mapArrow(message, places, { key: `opening ${message.step}`, variant: hasLastArrived ? 'plain' : variant })
  })
  const quote = (message: StoryMessage, said: string): SvgNode =>
    quoteNode({ message, said, term: `${message.step} · ${words.term(message)}`, isNew: message === newest }, places)
  if (hasLastArrived) return [...arrows, quote(newest, words.say('said.running'))]
  const hasRoomForPrevious = previous && !places.isStacked && !haveSameQuotePosition(previous, newest, places)
  const earlier = hasRoomForPrevious ? [quote(previous, words.quoteFor(previous))] : []
  // Until the run is simulated, `messages` holds only the first message, which is not the launch's last.
  const isLast = index === messages.length - 1 && messages.length > 1
  return [...arrows, ...earlier, quote(newest, words.quoteFor(newest, isLast))]
}
