/**
 * The markup of the examples' cards and of the course in each language. The build replaces this module with its value
 * (`tools/precompute.mjs`), so the opening page loads no scenarios, lessons or dictionaries of the lab.
 */
import { loadWords } from '#content/locales/index.ts'
import { type Lang, LANGS } from '#content/locales/languages.ts'
import { loadCourse } from '#features/lessons/content/lessons/index.ts'
import { featuredCardsHtml, otherCardsHtml } from '../../examples/cardsHtml.ts'
import { courseHtml } from './courseHtml.ts'

export const CARDS = {} as Record<Lang, Readonly<Record<'featured' | 'others' | 'course', string>>>

const course = await loadCourse()

for (const lang of LANGS) {
  const words = (await loadWords(lang)).with('examples')
  CARDS[lang] = { featured: featuredCardsHtml(words), others: otherCardsHtml(words), course: courseHtml(words, course) }
}
