/**
 * Loads the dictionary of a language. The page downloads only the one that it shows, in two parts: the initial texts
 * with the lab, and the others with the first lazily loaded feature.
 */
import { once } from '#base/once.ts'
import { addDocumentTexts, type DocumentTexts } from './documentText.ts'
import { FEATURES, makeWords } from './words.ts'
import type { Dictionary, Features, InitialDictionary, Lang, Words } from './words.ts'

interface Loader {
  readonly initial: () => Promise<InitialDictionary>
  readonly lazy: () => Promise<Partial<Features>>
  readonly documents?: () => Promise<DocumentTexts>
}

/** Written by `npm run texts`. */
const LOADERS: Readonly<Record<Lang, Loader>> = {
  en: {
    initial: async () => (await import('./en/initial.ts')).initial,
    lazy: async () => (await import('./en/lazyFeatures.ts')).default,
  },
  zh: {
    initial: async () => (await import('./zh/initial.ts')).initial,
    lazy: async () => (await import('./zh/lazyFeatures.ts')).default,
  },
}

/** The caller adds the lazy texts to the result's `FEATURES`. */
async function loadInitialDictionary(lang: Lang): Promise<Dictionary> {
  const [initial, documents] = await Promise.all([LOADERS[lang].initial(), LOADERS[lang].documents?.()])
  if (documents) addDocumentTexts(lang, documents)
  return { ...initial, [FEATURES]: { ...initial[FEATURES] } as Features }
}

export async function loadDictionary(lang: Lang): Promise<Dictionary> {
  const [dictionary, lazyTexts] = await Promise.all([loadInitialDictionary(lang), LOADERS[lang].lazy()])
  Object.assign(dictionary[FEATURES], lazyTexts)
  return dictionary
}

export async function loadWords(lang: Lang): Promise<Words> {
  return makeWords(lang, await loadDictionary(lang))
}

let completeInitialWords: (() => Promise<unknown>) | undefined

/** The words with which the lab starts. They lack the texts of `lazyFeatures.ts` until `loadLazyTexts` resolves. */
export async function loadInitialWords(lang: Lang): Promise<Words> {
  const dictionary = await loadInitialDictionary(lang)
  completeInitialWords = once(async () => Object.assign(dictionary[FEATURES], await LOADERS[lang].lazy()))
  return makeWords(lang, dictionary)
}

export async function loadLazyTexts(): Promise<void> {
  await completeInitialWords?.()
}

/** Wraps the `import()` of code that uses the texts of `lazyFeatures.ts`, so that both load in parallel. */
export async function withLazyTexts<T>(code: Promise<T>): Promise<T> {
  const [loaded] = await Promise.all([code, loadLazyTexts()])
  return loaded
}
