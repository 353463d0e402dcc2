/** A browser tab with a history, in which the whole store starts as it does in the page. */
import { onTestFinished } from 'vitest'
import { type Browser, nearApp } from './nearApp.fixture.ts'
import { memoryStorage } from './persistence/memoryStorage.ts'
import { startApp } from './startApp.ts'

function webStorage(): Browser['storage'] {
  const items = new Map<string, string>()
  return {
    getItem: (key) => items.get(key) ?? null,
    setItem: (key, value) => void items.set(key, value),
    removeItem: (key) => void items.delete(key),
  }
}

export function openTab(address: string, entryStorage = memoryStorage(), { reducedMotion = false } = {}) {
  const entries = [{ hash: address, state: null as unknown }]
  let index = 0
  const location = { hash: address, search: '' }
  const show = (to: number): void => {
    index = to
    location.hash = entries[to]?.hash ?? ''
    history.state = entries[to]?.state
  }
  const history = {
    state: null as unknown,
    pushState: (state: unknown, _title: string, hash: string) => {
      entries.splice(index + 1, Infinity, { hash, state })
      show(index + 1)
    },
    replaceState: (state: unknown, _title: string, hash = location.hash) => {
      entries[index] = { hash, state }
      show(index)
    },
  }
  const parts = { location, history, performance, sessionStorage: webStorage(), document: new EventTarget() }
  const window = Object.assign(new EventTarget(), parts) as unknown as Window
  const storage = webStorage()
  const near = nearApp({ storage, entryStorage })
  if (reducedMotion) near.app.intents.setSettings({ reducedMotion })
  onTestFinished(near.app.playback.start())
  void startApp(near.app, { window, storage, makeWorker: near.app.makeWorker })
  return {
    ...near,
    location,
    /** Back (-1) or Forward (1). */
    go: (by: number): void => {
      if (!entries[index + by]) return
      show(index + by)
      window.dispatchEvent(new Event('popstate'))
    },
    type: (hash: string): void => {
      history.pushState(null, '', hash)
      for (const name of ['popstate', 'hashchange']) window.dispatchEvent(new Event(name))
    },
  }
}
