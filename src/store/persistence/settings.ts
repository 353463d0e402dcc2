/** The user's settings. They are in `localStorage` because the first paint needs them. */
import { asObject } from '#base/json.ts'
import { type Lang, LANGS } from '#content/locales/languages.ts'
import { type Dialect, DIALECTS } from '#facts/settings/view.ts'
import { type PanelChoices, STORED_PANEL_KEYS } from '../session/sidePanels.ts'
import type { StorageFailure } from './failure.ts'
import { readVersioned, type LocalStorage, writeVersioned } from './versioned.ts'

export interface Settings {
  readonly theme: 'system' | 'light' | 'dark'
  /** Null: the browser's language. */
  readonly lang: Lang | null
  /** Whether single keys without Ctrl, Alt or Meta run commands (WCAG 2.1.4: can be switched off). */
  readonly shortcuts: boolean
  /** Remapped keys by command id; an empty list removes the command's keys. */
  readonly keys: Readonly<Record<string, readonly string[]>>
  /** How messages are named: as in DC/OS' diagram of a task launch (`figure`), the driver API or the HTTP API. */
  readonly dialect: Dialect
  /** Whether animations are off; null: as in the system's settings. */
  readonly reducedMotion: boolean | null
  /** Side panels that the user opened or closed. */
  readonly panels: PanelChoices
}

const SETTINGS_KEY = 'mesoscope.settings'
const VERSION = 1
const MAX_BOUND_COMMANDS = 200
const MAX_KEYS_PER_COMMAND = 4
const MAX_KEY_LENGTH = 39

function oneOf<T>(value: unknown, allowed: readonly T[], fallback: T): T {
  return allowed.includes(value as T) ? (value as T) : fallback
}

/** The user's keyboard shortcuts by command. Invalid entries are dropped. */
function readKeyBindings(value: unknown): Readonly<Record<string, readonly string[]>> {
  const isKey = (key: unknown): boolean => typeof key === 'string' && key.length <= MAX_KEY_LENGTH
  const entries = Object.entries(asObject(value) ?? {}).flatMap(([command, keys]) =>
    Array.isArray(keys) && keys.length <= MAX_KEYS_PER_COMMAND && keys.every(isKey) ? [[command, keys]] : [],
  )
  return Object.fromEntries(entries.slice(0, MAX_BOUND_COMMANDS))
}

function readPanelChoices(value: unknown): PanelChoices {
  const entries = STORED_PANEL_KEYS.map((name) => [name, asObject(value)?.[name]])
  return Object.fromEntries(entries.filter(([, isOpen]) => typeof isOpen === 'boolean'))
}

/** A missing or invalid setting gets its default. */
export function readSettings(store: LocalStorage): Settings {
  const saved = readVersioned(store, SETTINGS_KEY, VERSION) ?? {}
  const { theme, lang, shortcuts, keys, dialect, reducedMotion, panels } = saved
  return {
    theme: oneOf(theme, ['system', 'light', 'dark'] as const, 'system'),
    lang: oneOf(lang, [...LANGS, null], null),
    shortcuts: shortcuts !== false,
    keys: readKeyBindings(keys),
    dialect: oneOf(dialect, DIALECTS, 'figure'),
    reducedMotion: oneOf(reducedMotion, [true, false, null] as const, null),
    panels: readPanelChoices(panels),
  }
}

/** Returns null on success, or `aside` if unreadable settings were first set aside under a backup key. */
export function writeSettings(store: LocalStorage, settings: Settings): StorageFailure | 'aside' | null {
  return writeVersioned(store, SETTINGS_KEY, VERSION, settings)
}

/** Initial language: the chosen one, else the browser's first supported one, else English. */
export function startLang(chosen: Lang | null, browser: readonly string[]): Lang {
  if (chosen) return chosen
  const known = browser.flatMap((tag) => LANGS.filter((lang) => lang === tag.toLowerCase().split('-')[0]))
  return known[0] ?? 'en'
}
