/** Loads the dictionary of a language. The page downloads only the one that it shows. */
import { addDocumentTexts, type DocumentTexts } from './documentText.ts'
import { type Dictionary, type Lang, makeWords, type Words } from './words.ts'

/** Written by `npm run texts`. */
const LOADERS: Readonly<Record<Lang, () => Promise<Dictionary & { readonly documents?: DocumentTexts }>>> = {
  en: async () => (await import('./en/index.ts')).en,
  zh: async () => (await import('./zh/index.ts')).zh,
}

export async function loadDictionary(lang: Lang): Promise<Dictionary> {
  const dictionary = await LOADERS[lang]()
  if (dictionary.documents) addDocumentTexts(lang, dictionary.documents)
  return dictionary
}

export async function loadWords(lang: Lang): Promise<Words> {
  return makeWords(lang, await loadDictionary(lang))
}
