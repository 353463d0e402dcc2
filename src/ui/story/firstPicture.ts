/**
 * Creates the opening's HTML, which the build writes into index.html in English, together with the Chinese texts, so
 * that it is visible before any script runs.
 */
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { STORY_TEXTS } from '#content/locales/features/story.ts'
import { amountOf } from '#derive/story/amount.ts'
import type { Lang } from '#content/locales/words.ts'
import template from './story.html?raw'
import { type StoryKey, storyWords } from './storyWords.ts'

function textOf(lang: Lang): (key: string) => string {
  const { say, amount } = storyWords(lang)
  const [agent] = FIRST_APP.agents ?? []
  const params = { app: 'my-app', amount: amount(amountOf(agent?.resources ?? '')) }
  return (key) => {
    if (!(key in STORY_TEXTS.en)) throw new Error(`story.html has a word that nobody wrote: ${key}`)
    return say(key as StoryKey, params)
  }
}

const PLACE = /\{\{([\w.]+)\}\}/g

export function firstPicture(): { readonly html: string; readonly zh: Readonly<Record<string, string>> } {
  const [en, zh] = [textOf('en'), textOf('zh')]
  const keys = [...template.matchAll(PLACE)].map(([, key]) => key as string)
  return {
    html: template.replace(PLACE, (_, key: string) => en(key)).replace(/>\s+</g, '><'),
    zh: Object.fromEntries(keys.map((key) => [key, zh(key)])),
  }
}
