/** The sentence of a warning about a scenario, for the page, the command and the library. */
import type { Warning } from '#model/warnings/warning.ts'
import { WARNINGS_TEXTS } from './locales/features/warnings.ts'
import { translatedRefusal } from './locales/refusalText.ts'
import { type Lang, wordsFor } from './locales/words.ts'

export function warningText(lang: Lang): (warning: Warning) => string {
  const words = wordsFor(lang, WARNINGS_TEXTS)
  const { maybe } = words
  return ({ code, params, refusal }) => {
    const text = maybe(
      `warning.${code}`,
      refusal ? { ...params, reason: translatedRefusal(words, refusal) } : params,
      code,
    )
    return 'meant' in params ? maybe('warning.meant', { ...params, text }, text) : text
  }
}
