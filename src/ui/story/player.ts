/**
 * State and reducer of the landing page's guided tour (the story). It has three phases: `opening` is the start screen,
 * `told` animates and explains one message at a time, and `end` shows the whole launch.
 */
export interface StoryState {
  readonly phase: 'opening' | 'told' | 'end'
  /** Number of the explained message, 1 to `count`; 0 in the opening. */
  readonly n: number
  /** Whether the message is in flight. */
  readonly isMoving: boolean
  /** Whether the story continues automatically, at reading speed. */
  readonly isPlaying: boolean
  /** Whether the explanation below the sentence is open. */
  readonly isCardExpanded: boolean
}

export const OPENING: StoryState = { phase: 'opening', n: 0, isMoving: false, isPlaying: false, isCardExpanded: false }

/** `arrive` ends an animation, `more` toggles the explanation, `whole` skips to the end, `leave` to the opening. */
export type StoryEvent =
  | { readonly do: 'next' | 'back' | 'arrive' | 'play' | 'pause' | 'more' | 'whole' | 'leave' }
  | { readonly do: 'go'; readonly n: number }

const atMessage = (n: number): StoryState => ({ ...OPENING, phase: 'told', n })
const atEnd = (n: number): StoryState => ({ ...OPENING, phase: 'end', n })

function next(state: StoryState, count: number): StoryState {
  if (state.n < count) return { ...atMessage(state.n + 1), isMoving: true, isPlaying: state.isPlaying }
  return atEnd(count)
}

/** Returns the state after an event, in a story with `count` messages. */
export function reduceStory(state: StoryState, event: StoryEvent, count: number): StoryState {
  switch (event.do) {
    case 'next':
      return next(state, count)
    case 'back':
      if (state.phase === 'end') return atMessage(count)
      return state.n > 1 ? atMessage(state.n - 1) : OPENING
    case 'arrive':
      return { ...state, isMoving: false }
    case 'play':
      if (state.phase !== 'told') return state
      return { ...next(state, count), isPlaying: state.n < count }
    case 'pause':
      return { ...state, isPlaying: false }
    case 'more':
      return { ...state, isCardExpanded: !state.isCardExpanded, isPlaying: false, isMoving: false }
    case 'whole':
      return atEnd(count)
    case 'leave':
      return OPENING
    case 'go': {
      const isMoving = event.n === 1 || event.n === state.n + 1 // A jump to any other message is not animated.
      return { ...atMessage(Math.max(1, Math.min(count, event.n))), isMoving }
    }
  }
}

/** How long a sentence is shown while the story plays. Chinese has no spaces, so two characters count as a word. */
export function readingTimeMs(sentence: string): number {
  const hanCharacters = sentence.match(/\p{Script=Han}/gu)?.length ?? 0
  const wordPattern = hanCharacters > 0 ? /[A-Za-z0-9][\w-]*/g : /[\p{L}\p{N}]\S*/gu
  const nonHanWords = sentence.match(wordPattern)?.length ?? 0
  const [baseMs, msPerWord] = [1200, 300]
  return baseMs + msPerWord * (nonHanWords + hanCharacters / 2)
}
