/**
 * Runs at build time. Fills the `{{key}}` placeholders of the landing page's first screen in English, for index.html,
 * so that it is visible before any script runs. Also returns the translations that the inline scripts there need.
 */
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { TEXTS } from '#content/locales/allLanguages.ts'
import { parseCpusAndMemory } from '#derive/story/amount.ts'
import { type Lang, LANGS, LANGUAGES } from '#content/locales/languages.ts'
import template from './story.html?raw'
import { type StoryKey, storyWords } from './storyWords.ts'

function textOf(lang: Lang): (key: string) => string {
  const { say, amount } = storyWords(lang)
  const [agent] = FIRST_APP.agents ?? []
  const params = { app: 'my-app', amount: amount(parseCpusAndMemory(agent?.resources ?? '')) }
  return (key) => {
    // `say` knows `language`, the label of the language switch, without an entry in the texts.
    if (key !== 'language' && !(key in TEXTS.en.story))
      throw new Error(`story.html has a word that nobody wrote: ${key}`)
    return say(key as StoryKey, params)
  }
}

const PLACEHOLDER = /\{\{([\w.]+)\}\}/g

/** One value per language, by its BCP 47 tag. */
function byTag<T>(langs: readonly Lang[], of: (lang: Lang) => T): Readonly<Record<string, T>> {
  return Object.fromEntries(langs.map((lang) => [LANGUAGES[lang].tag, of(lang)]))
}

export function firstPicture() {
  const en = textOf('en')
  const keys = [...template.matchAll(PLACEHOLDER)].map(([, key]) => key as string)
  const others = LANGS.filter((lang) => lang !== 'en')
  return {
    html: template.replace(PLACEHOLDER, (_, key: string) => en(key)).replace(/>\s+</g, '><'),
    translations: byTag(others, (lang) => Object.fromEntries(keys.map((key) => [key, textOf(lang)(key)]))),
    loadErrors: byTag(LANGS, (lang) => TEXTS[lang].loadErrors),
    tags: Object.fromEntries(LANGS.map((lang) => [lang, LANGUAGES[lang].tag])),
  }
}
