/** The sentence of a warning about a scenario, for the page, the command and the library. */
import type { Warning } from '#model/warnings/warning.ts'
import { translatedRefusal } from './refusalText.ts'
import type { Params, Sentence, Words } from './words.ts'

type WarningWords = Pick<Words, 'sentencesOf' | 'say'>

export function warningText(words: WarningWords): (warning: Warning) => string {
  const sentences: Readonly<Record<string, Sentence | undefined>> = words.sentencesOf('warnings')
  const maybe = (key: string, params: Params, fallback: string): string =>
    sentences[key] === undefined ? fallback : words.say(sentences[key], params)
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
export function warningSentence(words: WarningWords, warning: Warning): string {
  return words.say(words.sentencesOf('warnings').sentence, { path: warning.path, text: warningText(words)(warning) })
}
