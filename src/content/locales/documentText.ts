/**
 * Texts of lessons, incidents and scenarios in the user's language. The documents hold English and Chinese; any other
 * language translates the English of the built-in ones in its `documents.ts`.
 */
import { type LessonText, lessonText } from '#model/lesson/text.ts'
import { documentLang, type Lang } from './languages.ts'

/** Translations by their English texts. */
export type DocumentTexts = Readonly<Record<string, string>>

const LOADED = new Map<Lang, DocumentTexts>()

export function addDocumentTexts(lang: Lang, texts: DocumentTexts): void {
  LOADED.set(lang, texts)
}

/** The text as it is stored. Without a translation it is the English one; a plain string is in the author's language. */
export function translatedText(text: LessonText | undefined, lang: Lang): string {
  if (typeof text !== 'object') return text ?? ''
  const texts = LOADED.get(lang)
  return (texts && Object.hasOwn(texts, text.en) && texts[text.en]) || text[documentLang(lang)]
}

/** The text for display: without control characters and marks that change the direction of text. */
export function documentText(text: LessonText | undefined, lang: Lang): string {
  return lessonText(translatedText(text, lang), 'en')
}
