/** The languages of the page. Each has a folder of texts next to this file. */

interface Language {
  /** In the language itself. */
  readonly name: string
  /** BCP 47 tag, for `Intl` and the `lang` attribute. */
  readonly tag: string
  /** Whether its punctuation is full-width, and so includes the space after it. */
  readonly isWide?: boolean
}

const TABLE = {
  en: { name: 'English', tag: 'en' },
  zh: { name: '中文', tag: 'zh-CN', isWide: true },
}

export type Lang = keyof typeof TABLE
export const LANGUAGES: Readonly<Record<Lang, Language>> = TABLE
export const LANGS = Object.keys(TABLE) as readonly Lang[]

/** The language that the language button switches to. */
export function nextLang(lang: Lang): Lang {
  return LANGS[LANGS.indexOf(lang) + 1] ?? 'en'
}

/** Lessons, incidents and titles of scenarios hold their texts in these languages. */
export type DocumentLang = 'en' | 'zh'

/** Which of the two a user of `lang` edits, and reads where `documentText` has no translation. */
export function documentLang(lang: Lang): DocumentLang {
  return lang === 'zh' ? 'zh' : 'en'
}
