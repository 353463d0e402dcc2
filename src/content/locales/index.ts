/** Loads the shared texts of a language. English is part of the lab's first script; the others are loaded on demand. */
import { en } from './en/index.ts'
import type { Dictionary, Lang } from './words.ts'

/** Written by `npm run texts`. */
const LOADERS: Readonly<Record<Lang, () => Promise<Dictionary>>> = {
  en: async () => en,
  zh: async () => (await import('./zh/index.ts')).zh,
}

export function loadDictionary(lang: Lang): Promise<Dictionary> {
  return LOADERS[lang]()
}
