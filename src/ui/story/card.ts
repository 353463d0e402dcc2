/** The landing page's card that explains the current message below the diagram. Screen readers announce its text. */
import type { StoryMessage, StoryRole } from '#narration/launchSteps/messages.ts'
import { element } from './controls.ts'
import type { StoryWords } from './storyWords.ts'

export interface Sentence {
  readonly message: StoryMessage
  /** This is message `n` of `count`. */
  readonly n: number
  readonly count: number
  /** The component that takes part for the first time. */
  readonly newcomer: Exclude<StoryRole, 'client'> | undefined
  /** The explanation, if the user requested it; else empty. */
  readonly more: string
}

/** Writes the sentence into the card; null clears it. */
export function writeCard(card: HTMLElement, sentence: Sentence | null, words: StoryWords): void {
  if (!sentence) {
    card.replaceChildren()
    delete card.dataset['key']
    return
  }
  const { message, n, count, newcomer, more } = sentence
  const key = `${words.lang} ${n} ${more}`
  if (card.dataset['key'] === key) return // Rewriting the same text would make screen readers repeat it.
  card.dataset['key'] = key
  const { say, term, sentenceFor } = words
  card.replaceChildren(
    element('small', 'term', `${say('step', { n, count })} · ${term(message)}`),
    element('span', 'unseen', words.fromTo(message)),
    element('p', 'sentence', sentenceFor(message)),
    ...(newcomer ? [element('p', 'introduction', say(`meet.${newcomer}`))] : []),
    ...(more === '' ? [] : [element('p', 'explanation', more)]),
  )
}

/** The component, other than the reader, that first takes part in message `n` (from 1). */
export function newcomerOf(messages: readonly StoryMessage[], n: number): Sentence['newcomer'] {
  const roles = messages.slice(0, n).map(({ from, to }) => [from, to].filter((role) => role !== 'client'))
  const known = new Set(roles.slice(0, -1).flat())
  return roles.at(-1)?.find((role) => !known.has(role))
}
