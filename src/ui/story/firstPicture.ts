/**
 * Runs at build time. Fills the `{{key}}` placeholders of the landing page's first screen in English, for index.html,
 * so that it is visible before any script runs. Also returns the translations that the inline scripts there need.
 */
import { TEXTS } from '#content/locales/allLanguages.ts'
import { type Lang, LANGS, LANGUAGES } from '#content/locales/languages.ts'
import { ROLE_ICONS } from '../widgets/roleIcons.ts'
import { CARDS } from './opening/cards.ts'
import { SCENE_HTML } from './opening/sceneHtml.ts'
import pageHtml from './story.html?raw'
import { storyWords } from './storyWords.ts'

function textOf(lang: Lang): (key: string) => string {
  const { staticText } = storyWords(lang)
  return (key) => {
    const text = staticText(key)
    if (text === key) throw new Error(`story.html has a word that nobody wrote: ${key}`)
    return text
  }
}

/** Replaces a comment such as `<!-- icon:master -->`. */
function iconHtml(_: string, role: keyof typeof ROLE_ICONS): string {
  return `<svg class="badge" data-role="${role}" viewBox="-3 -3 26 26" aria-hidden="true"><path d="${ROLE_ICONS[role]}"/></svg>`
}

const template = pageHtml
  .replace('<!-- scene -->', SCENE_HTML)
  .replace(/<!-- icon:(\w+) -->/g, iconHtml)
  .replace('<!-- cards -->', () => CARDS.en.featured)
  .replace('<!-- course -->', () => CARDS.en.course)
const PLACEHOLDER = /\{\{([\w.]+)\}\}/g

/** One value per language, by its BCP 47 tag. */
function byTag<T>(langs: readonly Lang[], of: (lang: Lang) => T): Readonly<Record<string, T>> {
  return Object.fromEntries(langs.map((lang) => [LANGUAGES[lang].tag, of(lang)]))
}

/** The texts of `reader/preview.ts`. */
function previewTexts(lang: Lang) {
  const { tagline, untitled } = TEXTS[lang].reader
  return { tag: LANGUAGES[lang].tag, tagline, untitled }
}

export function firstPicture() {
  const en = textOf('en')
  const keys = [...template.matchAll(PLACEHOLDER)].map(([, key]) => key as string)
  const others = LANGS.filter((lang) => lang !== 'en')
  return {
    html: template.replace(PLACEHOLDER, (_, key: string) => en(key)).replace(/>\s+</g, '><'),
    translations: byTag(others, (lang) => ({
      ...Object.fromEntries(keys.map((key) => [key, textOf(lang)(key)])),
      cards: CARDS[lang].featured,
      courseRow: CARDS[lang].course,
    })),
    loadErrors: byTag(LANGS, (lang) => TEXTS[lang].loadErrors),
    preview: Object.fromEntries(LANGS.map((lang) => [lang, previewTexts(lang)])),
    tags: Object.fromEntries(LANGS.map((lang) => [lang, LANGUAGES[lang].tag])),
  }
}
