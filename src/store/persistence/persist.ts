/** Settings, stored in `localStorage` because they are needed before the first paint. */
import { asObject, isPlainObject } from '#base/json.ts'
import { LANGS } from '#content/locales/languages.ts'
import { type PanelChoices, STORED_PANEL_KEYS } from '../session/sidePanels.ts'
import { DEFAULT_SETTINGS, type Settings } from './settings.ts'
import type { StorageFailure } from './failure.ts'
import { readVersioned, type LocalStorage, writeVersioned } from './versioned.ts'
import { DIALECTS } from '#derive/view.ts'

export type { LocalStorage } from './versioned.ts'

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
  const entries = Object.entries(asObject(value) ?? {}).filter(
    (entry): entry is [string, string[]] =>
      Array.isArray(entry[1]) &&
      entry[1].length <= MAX_KEYS_PER_COMMAND &&
      entry[1].every((key) => typeof key === 'string' && key.length <= MAX_KEY_LENGTH),
  )
  return Object.fromEntries(entries.slice(0, MAX_BOUND_COMMANDS))
}

function panelsOf(value: unknown): PanelChoices {
  if (!isPlainObject(value)) return {}
  return Object.fromEntries(
    STORED_PANEL_KEYS.flatMap((name) => (typeof value[name] === 'boolean' ? [[name, value[name]]] : [])),
  )
}

export function readSettings(store: LocalStorage): Settings {
  const saved = readVersioned(store, SETTINGS_KEY, VERSION)
  if (!saved) return DEFAULT_SETTINGS
  const { theme, lang, shortcuts, keys, dialect, reducedMotion, invited, panels } = saved
  return {
    theme: oneOf(theme, ['system', 'light', 'dark'] as const, 'system'),
    lang: oneOf(lang, [...LANGS, null], null),
    shortcuts: shortcuts !== false,
    keys: readKeyBindings(keys),
    dialect: oneOf(dialect, DIALECTS, 'figure'),
    reducedMotion: oneOf(reducedMotion, [true, false, null] as const, null),
    // Set by earlier releases only; it marks a returning user.
    invited: invited === true,
    panels: panelsOf(panels),
  }
}

/** Returns null on success, or `aside` if unreadable settings were first set aside under a backup key. */
export function writeSettings(store: LocalStorage, settings: Settings): StorageFailure | 'aside' | null {
  return writeVersioned(store, SETTINGS_KEY, VERSION, settings)
}
