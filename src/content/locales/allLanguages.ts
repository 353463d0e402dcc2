/** All languages at once, for the command line and for tests. The page loads only the one that it shows (`index.ts`). */
import { DICTIONARIES } from './dictionaries.ts'
import { type Dictionary, type Feature, FEATURES, type Features, type Lang, LANGS, makeWords } from './words.ts'
import type { Say, TextsOf, Words } from './words.ts'

/** The texts of each feature, by language. */
export const TEXTS = Object.fromEntries(LANGS.map((lang) => [lang, DICTIONARIES[lang][FEATURES]])) as Readonly<
  Record<Lang, Features>
>

/** The words of one feature. Of the page's shared texts they have only the units, so states keep their own names. */
export function wordsFor<F extends Feature>(
  lang: Lang,
  feature: F,
): Omit<Words, 't' | 'with'> & { readonly t: Say<TextsOf<F>> } {
  const features = TEXTS[lang]
  return makeWords(lang, { ...features.units, [FEATURES]: features } as Dictionary).with(feature)
}
