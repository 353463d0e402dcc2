/** Settings of the page. Stored in the browser (`versioned.ts`), never in a link. */
import { type Lang, LANGS } from '#content/locales/languages.ts'
import type { Dialect } from '#derive/view.ts'
import type { PanelChoices } from '../session/sidePanels.ts'

export type Theme = 'system' | 'light' | 'dark'

export interface Settings {
  readonly theme: Theme
  /** Null: the browser's language. */
  readonly lang: Lang | null
  /** Whether single keys without Ctrl, Alt or Meta run commands (WCAG 2.1.4: can be switched off). */
  readonly shortcuts: boolean
  /** Remapped keys by command id; an empty list removes the command's keys. */
  readonly keys: Readonly<Record<string, readonly string[]>>
  readonly dialect: Dialect
  /** Whether animations are off; null: as in the system's settings. */
  readonly reducedMotion: boolean | null
  /** Set by earlier releases only; it marks a returning user (`ui/shell/early.js`). */
  readonly invited: boolean
  /** Panels of the lab that the user opened or closed. */
  readonly panels: PanelChoices
}

export const DEFAULT_SETTINGS: Settings = {
  theme: 'system',
  lang: null,
  shortcuts: true,
  keys: {},
  dialect: 'figure',
  reducedMotion: null,
  invited: false,
  panels: {},
}

/** Initial language: the chosen one, else the browser's first supported one, else English. */
export function startLang(chosen: Lang | null, browser: readonly string[]): Lang {
  if (chosen) return chosen
  const known = browser.flatMap((tag) => LANGS.filter((lang) => lang === tag.toLowerCase().split('-')[0]))
  return known[0] ?? 'en'
}
