/** The texts that `mesoscope.word` knows: the shared ones, and those of features whose keys have a prefix. */
import { TEXTS } from '#content/locales/allLanguages.ts'
import { DICTIONARIES } from '#content/locales/dictionaries.ts'
import type { Key as SharedKey, Lang, Sentence, TextsOf } from '#content/locales/words.ts'

const FEATURES = [
  'allocation',
  'apps',
  'beside',
  'challenge',
  'inspector',
  'editor',
  'gallery',
  'dialogs',
  'lessons',
  'live',
  'machine',
  'runs',
  'scale',
  'search',
  'share',
  'submit',
  'why',
] as const

type Feature = (typeof FEATURES)[number]
export type Key = SharedKey | { [F in Feature]: keyof TextsOf<F> }[Feature]

export function sentenceOf(lang: Lang, key: Key): Sentence {
  const all: readonly Readonly<Record<string, Sentence>>[] = [
    DICTIONARIES[lang],
    ...FEATURES.map((name) => TEXTS[lang][name]),
  ]
  const sentence = all.find((texts) => key in texts)?.[key]
  if (sentence === undefined) throw new Error(`No text has the key ${key}`)
  return sentence
}
