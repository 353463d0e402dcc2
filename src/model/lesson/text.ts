/** Texts of a lesson: in the author's language, or in English and Chinese. */

export interface Bilingual {
  readonly en: string
  readonly zh: string
}

export type LessonText = string | Bilingual

/** Control characters except the line feed, and marks that change the direction of text. */
const INVISIBLE = /[^\P{Cc}\n]|[\u202A-\u202E\u2066-\u2069]/gu

/** The text in a language, without characters that could mislead; empty if it is absent. */
export function lessonText(text: LessonText | undefined, lang: keyof Bilingual): string {
  return (typeof text === 'object' ? text[lang] : (text ?? '')).replace(INVISIBLE, '')
}
