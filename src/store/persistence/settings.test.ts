import { describe, expect, it } from 'vitest'
import { readSettings, type Settings, startLang, writeSettings } from './settings.ts'
import type { LocalStorage } from './versioned.ts'

const DEFAULT_SETTINGS: Settings = {
  theme: 'system',
  lang: null,
  shortcuts: true,
  keys: {},
  dialect: 'figure',
  reducedMotion: null,
  panels: {},
}

function storage(start: Readonly<Record<string, string>> = {}): LocalStorage {
  const kept = new Map(Object.entries(start))
  return {
    getItem: (key) => kept.get(key) ?? null,
    setItem: (key, value) => void kept.set(key, value),
    removeItem: (key) => void kept.delete(key),
  }
}

describe('settings', () => {
  it('are read back as they were written', () => {
    const store = storage()
    const settings = {
      ...DEFAULT_SETTINGS,
      theme: 'dark',
      lang: 'zh',
      shortcuts: false,
      keys: { play: ['x'] },
    } as const
    writeSettings(store, settings)
    expect(readSettings(store)).toEqual(settings)
  })

  it('are the defaults if the entry is damaged, newer or of another type', () => {
    expect(readSettings(storage({ 'mesoscope.settings': '{' }))).toEqual(DEFAULT_SETTINGS)
    expect(readSettings(storage({ 'mesoscope.settings': '{"version":9,"theme":"dark"}' }))).toEqual(DEFAULT_SETTINGS)
    const odd = '{"version":1,"theme":"pink","keys":{"play":"x","step":[1]},"shortcuts":"no"}'
    expect(readSettings(storage({ 'mesoscope.settings': odd }))).toEqual(DEFAULT_SETTINGS)
  })

  it('report the reason if storage is full or forbidden', () => {
    const store: LocalStorage = {
      getItem: () => null,
      removeItem: () => undefined,
      setItem: () => {
        throw new DOMException('', 'QuotaExceededError')
      },
    }
    expect(writeSettings(store, DEFAULT_SETTINGS)).toBe('full')
  })

  it('of a newer version stay unchanged, so that it can read them again', () => {
    const newer = '{"version":9,"theme":"dark","more":[1,2]}'
    const store = storage({ 'mesoscope.settings': newer })
    expect(writeSettings(store, { ...DEFAULT_SETTINGS, theme: 'light' })).toBeNull()
    expect(store.getItem('mesoscope.settings')).toBe(newer)
    expect(readSettings(store).theme).toBe('light')
  })

  it('are not written over an unreadable entry whose backup fails', () => {
    const store = storage({ 'mesoscope.settings': '{' })
    const setItem = (key: string, value: string): void => {
      if (store.getItem(key) === null) throw new DOMException('', 'QuotaExceededError')
      store.setItem(key, value)
    }
    expect(writeSettings({ ...store, setItem }, DEFAULT_SETTINGS)).toBe('full')
    expect(store.getItem('mesoscope.settings')).toBe('{')
  })

  it('are backed up if they cannot be read, before their key is written', () => {
    const kept = new Map([['mesoscope.settings', '{"version":1,"theme":']])
    const store: LocalStorage = {
      getItem: (key) => kept.get(key) ?? null,
      setItem: (key, value) => void kept.set(key, value),
      removeItem: (key) => void kept.delete(key),
    }
    expect(writeSettings(store, DEFAULT_SETTINGS)).toBe('aside')
    expect([...kept.values()]).toContain('{"version":1,"theme":')
    expect(writeSettings(store, DEFAULT_SETTINGS)).toBeNull()
  })
})

describe('the initial language', () => {
  it('is the chosen one, else the browser’s first supported one, else English', () => {
    expect(startLang('en', ['zh-CN'])).toBe('en')
    expect(startLang(null, ['fr', 'zh-Hans-CN', 'en'])).toBe('zh')
    expect(startLang(null, ['fr'])).toBe('en')
  })
})
