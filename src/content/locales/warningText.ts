/** The sentence of a warning about a scenario, for the page, the command and the library. */
import type { Warning } from '#model/warnings/warning.ts'
import { WARNINGS_TEXTS } from './features/warnings.ts'
import { translatedRefusal } from './refusalText.ts'
import { type Lang, wordsFor } from './words.ts'

export function warningText(lang: Lang): (warning: Warning) => string {
  const words = wordsFor(lang, WARNINGS_TEXTS)
  const { maybe } = words
  return ({ code, params, refusal }) => {
    const text = maybe(
      `warning.${code}`,
      refusal ? { ...params, reason: translatedRefusal(words, refusal) } : params,
      code,
    )
    const hint =
      'meant' in params ? 'meant' : params['belongs'] === '' ? 'moveToTop' : 'belongs' in params ? 'move' : null
    return hint === null ? text : maybe(`warning.${hint}`, { ...params, text }, text)
  }
}

/** A warning as a sentence of its own, beside the explanation of an app. */
export function warningSentence(lang: Lang, warning: Warning): string {
  return wordsFor(lang, WARNINGS_TEXTS).t('sentence', { path: warning.path, text: warningText(lang)(warning) })
}
