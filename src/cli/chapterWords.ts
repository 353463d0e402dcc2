import { CHAPTERS_TEXTS } from '#content/locales/features/chapters.ts'
import { UNIT_TEXTS } from '#content/locales/features/units.ts'
import { loadDictionary } from '#content/locales/index.ts'
import { DIAGRAM_TRANSLATIONS, type Dictionary, type Lang, makeWords } from '#content/locales/words.ts'
import type { Formats } from '#derive/text/whyText.ts'

/** The words of summaries and explanations. Like those of `wordsFor`, they lack the page's shared texts. */
export async function loadChapterWords(lang: Lang): Promise<Formats> {
  const translations = (await loadDictionary(lang))[DIAGRAM_TRANSLATIONS] ?? {}
  return makeWords(lang, { ...(UNIT_TEXTS[lang] as Dictionary), [DIAGRAM_TRANSLATIONS]: translations }).with(
    CHAPTERS_TEXTS,
  )
}
