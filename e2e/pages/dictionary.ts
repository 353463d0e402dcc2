/** The texts that `mesoscope.word` knows: the shared ones, and those of features whose keys have a prefix. */
import { en } from '#content/locales/en/index.ts'
import { ALLOCATION_TEXTS } from '#content/locales/features/allocation.ts'
import { APP_TEXTS } from '#content/locales/features/apps.ts'
import { BESIDE_TEXTS } from '#content/locales/features/beside.ts'
import { CHALLENGE_TEXTS } from '#content/locales/features/challenge.ts'
import { INSPECTOR_TEXTS } from '#content/locales/features/inspector.ts'
import { EDITOR_TEXTS } from '#content/locales/features/editor.ts'
import { GALLERY_TEXTS } from '#content/locales/features/gallery.ts'
import { DIALOGS_TEXTS } from '#content/locales/features/dialogs.ts'
import { LESSON_TEXTS } from '#content/locales/features/lessons.ts'
import { LIVE_TEXTS } from '#content/locales/features/live.ts'
import { MACHINE_TEXTS } from '#content/locales/features/machine.ts'
import { RUNS_TEXTS } from '#content/locales/features/runs.ts'
import { SCALE_TEXTS } from '#content/locales/features/scale.ts'
import { SEARCH_TEXTS } from '#content/locales/features/search.ts'
import { SHARE_TEXTS } from '#content/locales/features/share.ts'
import { SUBMIT_TEXTS } from '#content/locales/features/submit.ts'
import { WHY_TEXTS } from '#content/locales/features/why.ts'
import type { Lang, Sentence } from '#content/locales/words.ts'
import { zh } from '#content/locales/zh/index.ts'
import whyZh from '#content/locales/zh/why.ts'

const FEATURES = [
  ALLOCATION_TEXTS,
  APP_TEXTS,
  BESIDE_TEXTS,
  CHALLENGE_TEXTS,
  INSPECTOR_TEXTS,
  EDITOR_TEXTS,
  GALLERY_TEXTS,
  DIALOGS_TEXTS,
  LESSON_TEXTS,
  LIVE_TEXTS,
  MACHINE_TEXTS,
  RUNS_TEXTS,
  SCALE_TEXTS,
  SEARCH_TEXTS,
  SHARE_TEXTS,
  SUBMIT_TEXTS,
  { en: WHY_TEXTS.en, zh: whyZh },
] as const

type KeysOf<T> = T extends { readonly en: infer D } ? keyof D : never
export type Key = keyof typeof en | KeysOf<(typeof FEATURES)[number]>

export function sentenceOf(lang: Lang, key: Key): Sentence {
  const all: readonly Readonly<Record<string, Sentence>>[] = [{ en, zh }, ...FEATURES].map((texts) => texts[lang])
  const sentence = all.find((texts) => key in texts)?.[key]
  if (sentence === undefined) throw new Error(`No text has the key ${key}`)
  return sentence
}
