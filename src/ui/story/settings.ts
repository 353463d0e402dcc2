/** Language, theme and single keys on the opening: stored in the same entry as the lab's settings. */
import { type Lang, LANGS, LANGUAGES } from '#content/locales/languages.ts'

/** Same format as in `store/persistence/persist.ts`; the lab's other settings are left unchanged. */
const SETTINGS_KEY = 'mesoscope.settings'

export function saveSetting(choice: { readonly lang: Lang } | { readonly theme: 'light' | 'dark' }): void {
  try {
    const stored: unknown = JSON.parse(localStorage.getItem(SETTINGS_KEY) ?? '{}')
    const before = typeof stored === 'object' && stored !== null ? stored : {}
    localStorage.setItem(SETTINGS_KEY, JSON.stringify({ version: 1, ...before, ...choice }))
  } catch {
    // Storage is full or denied: the choice is valid until the page is closed.
  }
}

/** False if the user has switched single keys off in the lab (WCAG 2.1.4). */
export function hasSingleKeys(): boolean {
  try {
    return (JSON.parse(localStorage.getItem(SETTINGS_KEY) ?? '{}') as { shortcuts?: unknown }).shortcuts !== false
  } catch {
    return true
  }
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
