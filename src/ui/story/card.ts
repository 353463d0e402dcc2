/** The landing page's card that explains the current message beside its arrow. Screen readers announce its text. */
import { LANGUAGES } from '#content/locales/languages.ts'
import type { StoryMessage } from '#derive/story/messages.ts'
import type { CardPlace } from './cardPlace.ts'
import { element } from './controls.ts'
import { appendInHalves } from './halves.ts'
import type { StoryWords } from './storyWords.ts'

export interface Sentence {
  readonly message: StoryMessage
  /** This is message `n` of `count`. */
  readonly n: number
  readonly count: number
  /** The explanation, if the user requested it; else empty. */
  readonly more: string
}

/** Writes the sentence into the card; null clears it while a message is in flight. */
export function writeCard(card: HTMLElement, sentence: Sentence | null, words: StoryWords): void {
  if (!sentence) {
    card.replaceChildren()
    delete card.dataset['key']
    return
  }
  const { message, n, count, more } = sentence
  const key = `${words.lang} ${n} ${more}`
  if (card.dataset['key'] === key) return // Rewriting the same text would make screen readers repeat it.
  card.dataset['key'] = key
  const { say, term, sentenceFor } = words
  const step = `${say('step', { n, count })}${LANGUAGES[words.lang].isWide ? '。' : '. '}`
  card.replaceChildren(
    element('span', 'unseen', `${step}${words.fromTo(message)}`),
    element('small', 'term', term(message)),
    appendInHalves(element('p', 'sentence'), sentenceFor(message)),
    ...(more === '' ? [] : [element('p', 'explanation', more)]),
  )
}

/** Widths of a text's lines, px. */
function lineWidths(text: Element): readonly number[] {
  const range = document.createRange()
  range.selectNodeContents(text)
  const lines = new Map<number, readonly [left: number, right: number]>()
  for (const { bottom, left, right } of range.getClientRects()) {
    // Fragments of one line differ slightly in their bottom edge, so group them in steps of 4 px.
    const line = Math.round(bottom / 4)
    const [from, to] = lines.get(line) ?? [left, right]
    lines.set(line, [Math.min(from, left), Math.max(to, right)])
  }
  return [...lines.values()].map(([left, right]) => right - left)
}

/** Sets the card's width to its longest line, as wrapped text would take the maximum width. */
export function fitCard(card: HTMLElement): { readonly width: number; readonly height: number } {
  card.style.width = ''
  const halves = [...card.querySelectorAll('.half')]
  // A sentence is split into two halves, one per line. If a half wraps, `data-even` balances the lines instead.
  delete card.dataset['even']
  if (halves.some((half) => lineWidths(half).length > 1)) card.dataset['even'] = ''
  const widest = [...card.querySelectorAll('.sentence, .explanation')].map((text) => Math.max(...lineWidths(text)))
  if (widest.length > 0) {
    const { paddingLeft, paddingRight } = getComputedStyle(card)
    card.style.width = `${Math.ceil(Math.max(...widest) + parseFloat(paddingLeft) + parseFloat(paddingRight)) + 1}px`
  }
  return { width: card.offsetWidth, height: card.offsetHeight }
}

export function placeCard(card: HTMLElement, { left, top, tip, isAbove }: CardPlace): void {
  card.style.transform = `translate(${Math.round(left)}px, ${Math.round(top)}px)`
  card.style.setProperty('--tip', `${tip}px`)
  card.dataset['above'] = String(isAbove)
}
