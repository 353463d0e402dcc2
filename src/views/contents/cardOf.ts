/** The card of any contents. */
import type { Words } from '#content/locales/words.ts'
import type { Card, CardWords } from './card.ts'
import { declineCard } from './declineCard.ts'
import { acceptCard, offerCard } from './offerCards.ts'
import { sharesCard } from './sharesCard.ts'
import { reportCard, requestCard, statusCard, taskCard } from './taskCards.ts'
import type { Contents } from './types.ts'
import { checkCard, waitCard } from './waitCards.ts'

function untitledCard(words: CardWords, contents: Contents, atMs: number): Card {
  switch (contents.kind) {
    case 'request':
      return requestCard(words, contents)
    case 'offer':
      return offerCard(words, contents)
    case 'shares':
      return sharesCard(words, contents)
    case 'accept':
      return acceptCard(words, contents)
    case 'decline':
      return declineCard(words, contents)
    case 'launch':
    case 'kill':
      return taskCard(words, contents)
    case 'status':
      return statusCard(words, contents)
    case 'report':
      return reportCard(words, contents)
    case 'wait':
      return waitCard(words, contents, atMs)
    case 'check':
      return checkCard(words, contents, atMs)
  }
}

/** `atMs`: the time up to which a wait or a check has filled. */
export function cardOf(sharedWords: Words, contents: Contents, atMs: number): Card {
  const words = sharedWords.with('contents')
  const card = untitledCard(words, contents, atMs)
  return { ...card, text: words.t(`says.${contents.kind}`, { text: card.text }) }
}
