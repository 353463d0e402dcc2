/** Glossary terms that each part of a lesson uses for the first time. The handout lists their definitions. */
import type { Lesson, Part } from '#model/lesson/document.ts'
import { type Bilingual, lessonText } from '#model/lesson/text.ts'

export interface TermWords {
  readonly id: string
  readonly en: string
  readonly zh: string
}

type Lang = keyof Bilingual

/** The term without parentheses and without the part after a comma. */
function headword(term: TermWords, lang: Lang): string {
  return (term[lang].split(/[(（,、]/)[0] as string).trim()
}

/** An English term also matches its inflections: "decline", "declined", "declining". */
function pattern(term: TermWords, lang: Lang): RegExp {
  const word = headword(term, lang).replace(/[.*+?^${}()|[\]\\]/g, '\\$&')
  return lang === 'zh' ? new RegExp(word, 'u') : new RegExp(`\\b${word.replace(/e$/, 'e?')}(s|es|d|ed|ing)?\\b`, 'iu')
}

export function textOfPart({ title, text, task }: Part, lang: Lang): string {
  return [title, text, task?.text, task?.hint].map((one) => lessonText(one, lang)).join(' ')
}

/** For each part, the terms that no earlier part used, in the glossary's order. */
export function termsOfParts<T extends TermWords>(lesson: Lesson, terms: readonly T[], lang: Lang): readonly T[][] {
  const texts = lesson.parts.map((part) => textOfPart(part, lang))
  const patterns = terms.map((term) => pattern(term, lang))
  const firstPartOfTerm = patterns.map((regex) => texts.findIndex((text) => regex.test(text)))
  return texts.map((_text, part) => terms.filter((_term, k) => firstPartOfTerm[k] === part))
}
