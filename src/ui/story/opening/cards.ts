/**
 * The markup of the examples' cards in each language. The build replaces this module with its value
 * (`tools/precompute.mjs`), so the opening page loads neither the scenarios nor the lab's dictionaries.
 */
import { loadWords } from '#content/locales/index.ts'
import { type Lang, LANGS } from '#content/locales/languages.ts'
import { featuredCardsHtml, otherCardsHtml } from '../../examples/cardsHtml.ts'

export const CARDS = {} as Record<Lang, { readonly featured: string; readonly others: string }>

for (const lang of LANGS) {
  const words = (await loadWords(lang)).with('examples')
  CARDS[lang] = { featured: featuredCardsHtml(words), others: otherCardsHtml(words) }
}
