/** Texts of a lesson: in the author's language, or in English and Chinese. */

export interface Bilingual {
  readonly en: string
  readonly zh: string
}

export type LessonText = string | Bilingual

/** The text in a language; empty if it is absent. */
export function lessonText(text: LessonText | undefined, lang: keyof Bilingual): string {
  return typeof text === 'object' ? text[lang] : (text ?? '')
}
