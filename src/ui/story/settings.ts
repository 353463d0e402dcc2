/** The settings that the landing page uses. They share a `localStorage` entry with the full simulator (the lab). */
import { type Lang, LANGS, LANGUAGES } from '#content/locales/languages.ts'
import { asObject, parseOrUndefined } from '#base/json.ts'
import { tryStorage } from '#store/persistence/failure.ts'

/** Same format as in `store/persistence/settings.ts`; the lab's other settings are left unchanged. */
const SETTINGS_KEY = 'mesoscope.settings'

function storedSettings() {
  return asObject(parseOrUndefined(tryStorage(() => localStorage.getItem(SETTINGS_KEY)) ?? '')) ?? {}
}

/** If storage is full or denied, the choice is valid until the page is closed. */
export function saveSetting(choice: { readonly lang: Lang } | { readonly theme: 'light' | 'dark' }): void {
  tryStorage(() => localStorage.setItem(SETTINGS_KEY, JSON.stringify({ version: 1, ...storedSettings(), ...choice })))
}

/** False if the user has switched single-key shortcuts off in the lab (WCAG 2.1.4). */
export function hasSingleKeys(): boolean {
  return storedSettings()['shortcuts'] !== false
}

/** Language set by the script in the page's head: the stored one, else the browser's. */
export function currentLang(): Lang {
  return LANGS.find((lang) => LANGUAGES[lang].tag === document.documentElement.lang) ?? 'en'
}

export function toggleTheme(): void {
  const { dataset } = document.documentElement
  const isDark = dataset['theme'] ? dataset['theme'] === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches
  const theme = isDark ? 'light' : 'dark'
  dataset['theme'] = theme
  saveSetting({ theme })
}
