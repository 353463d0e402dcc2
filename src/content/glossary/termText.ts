/** The glossary in the language of the page. */
import type { Words } from '../locales/words.ts'

export function termText(words: Words, id: string): { readonly name: string; readonly meaning: string } {
  const { maybe } = words.with('glossary')
  return { name: maybe(`term.${id}`, {}, id), meaning: maybe(`meaning.${id}`, {}, '') }
}

/** The terms that captions explain, with the words by which they appear in the sentences of a language. */
export function termPatterns(words: Words): readonly (readonly [id: string, words: RegExp])[] {
  const texts: Readonly<Record<string, string>> = words.sentencesOf('glossary')
  const ids = Object.keys(texts).flatMap((key) => /^pattern\.(.+)/.exec(key)?.[1] ?? [])
  return ids.map((id) => [id, new RegExp(texts[`pattern.${id}`] as string)])
}
