/** A browser tab with a history, in which the whole store starts as it does in the page. */
import { deflateRawSync, inflateRawSync } from 'node:zlib'
import { onTestFinished, vi } from 'vitest'
import * as compression from './links/deflate.ts'
import { type Browser, nearApp } from './nearApp.fixture.ts'
import { memoryStorage } from './persistence/memoryStorage.ts'
import { startApp } from './startApp.ts'

/** The browser's compression runs in other threads, whose timing no seed controls. */
export function compressInThisThread(): void {
  // Unlike `vi.mock`, a spy also reaches the modules that an earlier test file of this worker has loaded.
  const spies = [
    vi.spyOn(compression, 'deflate').mockImplementation(async (bytes) => deflateRawSync(bytes)),
    vi.spyOn(compression, 'inflate').mockImplementation(async (bytes) => inflateRawSync(bytes)),
  ]
  onTestFinished(() => spies.forEach((spy) => spy.mockRestore()))
}

function webStorage(): Browser['storage'] {
  const items = new Map<string, string>()
  return {
    getItem: (key) => items.get(key) ?? null,
    setItem: (key, value) => void items.set(key, value),
    removeItem: (key) => void items.delete(key),
  }
}

const TRAVERSAL_MS = 20

interface Visited {
  readonly entries: { hash: string; state: unknown }[]
  readonly index: number
}

export function openTab(
  address: string | Visited,
  entryStorage = memoryStorage(),
  { reducedMotion = false, storage = webStorage() } = {},
) {
  const start = typeof address === 'string' ? { entries: [{ hash: address, state: null }], index: 0 } : address
  const entries: Visited['entries'] = start.entries
  let { index } = start
  const location = { hash: '', search: '' }
  const show = (to: number): void => {
    index = to
    location.hash = entries[to]?.hash ?? ''
    history.state = entries[to]?.state
  }
  const go = (by: number): void => {
    if (!entries[index + by]) return
    show(index + by)
    window.dispatchEvent(new Event('popstate'))
  }
  const history = {
    state: null as unknown,
    // The browser moves later, and not at all if the user has navigated meanwhile.
    go: (by: number): void => {
      const from = index
      setTimeout(() => index === from && go(by), TRAVERSAL_MS)
    },
    pushState: (state: unknown, _title: string, hash: string) => {
      entries.splice(index + 1, Infinity, { hash, state })
      show(index + 1)
    },
    replaceState: (state: unknown, _title: string, hash = location.hash) => {
      entries[index] = { hash, state }
      show(index)
    },
  }
  show(index)
  const parts = { location, history, performance, sessionStorage: webStorage(), document: new EventTarget() }
  const window = Object.assign(new EventTarget(), parts) as unknown as Window
  const near = nearApp({ storage, entryStorage })
  if (reducedMotion) near.app.intents.setSettings({ reducedMotion })
  onTestFinished(near.app.playback.start())
  void startApp(near.app, { window, storage, makeWorker: near.app.makeWorker })
  return {
    ...near,
    /** Its `localStorage`. */
    storage,
    location,
    /** Back (-1) or Forward (1). */
    go,
    history,
    /** The browser's history, for a reload. */
    visited: () => ({ entries: [...entries], index }),
    type: (hash: string): void => {
      history.pushState(null, '', hash)
      for (const name of ['popstate', 'hashchange']) window.dispatchEvent(new Event(name))
    },
  }
}
