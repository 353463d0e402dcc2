/** Loads the dictionary of a language. English is part of the lab's script; the others are loaded on demand. */
import { addDocumentTexts, type DocumentTexts } from './documentText.ts'
import { en } from './en/index.ts'
import type { Dictionary, Lang } from './words.ts'

/** Written by `npm run texts`. */
const LOADERS: Readonly<Record<Lang, () => Promise<Dictionary & { readonly documents?: DocumentTexts }>>> = {
  en: async () => en,
  zh: async () => (await import('./zh/index.ts')).zh,
}

export async function loadDictionary(lang: Lang): Promise<Dictionary> {
  const dictionary = await LOADERS[lang]()
  if (dictionary.documents) addDocumentTexts(lang, dictionary.documents)
  return dictionary
}
