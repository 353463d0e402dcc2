import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { TEXTS } from '#content/locales/allLanguages.ts'
import { type Key, sentenceOf } from '../pages/dictionary.ts'
import { serveFiles } from '#cli/serve/files.ts'
import { listen, type Listening } from '#cli/serve/listen.ts'
import { loadLessons } from '#features/lessons/content/lessons/index.ts'
import { written } from '../pages/words.ts'
import { isInstalled, WebKit } from './browser.ts'

const dist = path.resolve(import.meta.dirname, '../..', process.env['E2E_DIST'] ?? 'dist')
const word = (key: Key): string => written('en', sentenceOf('en', key))

/** Visible and total height of the last dialog's body. */
function dialogBody(): { shown: number; whole: number; text: string } | null {
  const dialog = [...document.querySelectorAll('[role=dialog]')].at(-1)
  const body = dialog?.children[1]
  return body && dialog.querySelector('[aria-busy=true]') === null
    ? { shown: body.clientHeight, whole: body.scrollHeight, text: dialog.textContent ?? '' }
    : null
}

/** Keeps the transaction that stores an app open with further requests, and then sets `data-storing` on the page. */
function holdTransaction(method: 'get' | 'put', app: string): void {
  const original = IDBObjectStore.prototype[method]
  IDBObjectStore.prototype[method] = function (this: IDBObjectStore, ...args: [IDBValidKey]) {
    const prolong = (): void => void (this.count().onsuccess = prolong)
    if (JSON.stringify(window.mesoscope.getState().scenario).includes(app)) {
      prolong()
      document.documentElement.dataset['storing'] = app
    }
    return original.apply(this, args)
  }
}

const hasApp = (app: string): boolean => JSON.stringify(window.mesoscope.getState().scenario).includes(app)

/** Whether a branch of a stored workspace contains a text. */
function isStored(text: string): Promise<boolean> {
  return new Promise((resolve) => {
    const opening = indexedDB.open('mesoscope')
    opening.onsuccess = () => {
      const all = opening.result.transaction('kept').objectStore('kept').getAll()
      all.onsuccess = () => resolve(JSON.stringify(all.result.map(({ branches }) => branches)).includes(text))
    }
  })
}

describe.skipIf(!isInstalled)('the page in Safari’s engine', () => {
  let browser: WebKit
  let server: Listening

  beforeAll(async () => {
    const answer = serveFiles(dist, '')
    const options = { host: 'localhost', port: 0, isPortFixed: true }
    server = await listen((request, response) => void answer(request, response), options)
    browser = await WebKit.start()
  })
  afterAll(async () => {
    await browser?.close()
    await server?.close()
  })

  /** A dialog takes the focus a frame after it appears. Keys pressed before then do not reach its field. */
  async function typeAppName(name: string): Promise<void> {
    await browser.until('the focus in the form', () => document.activeElement?.matches('[role=dialog] input'))
    await browser.type(name)
    expect(await browser.run(() => (document.activeElement as HTMLInputElement).value)).toContain(name)
  }

  it('plays the story to its end', async () => {
    await browser.open(server.url)
    await browser.click(TEXTS.en.story.follow)
    const steps = Array.from({ length: 12 }, (_, k) => written('en', TEXTS.en.story.step, { n: k + 1, count: 12 }))
    for (const step of steps) {
      await expect
        .poll(() => browser.run(() => document.querySelector('#story')?.textContent), { timeout: 30_000 })
        .toContain(step)
      await browser.press('ArrowRight')
    }
    await browser.press('End')
    await browser.says(TEXTS.en.story['door.decide'])
  })

  it('submits an app from a dialog that shows its content', async () => {
    await browser.open(`${server.url}#/s/first-app?v=1&at=20`)
    await browser.press('n')
    const body = await browser.until('the dialog', dialogBody)
    expect(body.shown).toBeGreaterThan(Math.min(200, body.whole - 1))
    await typeAppName('/safari')
    await browser.press('Enter')
    await browser.until('the app', hasApp, 'safari')
  })

  it.each(['get', 'put'] as const)('opens with the work of a page that was left during a stored %s', async (method) => {
    const address = `${server.url}#/s/first-app?v=1&at=20`
    const app = `/left-${method}`
    await browser.open(address)
    await browser.press('n')
    await typeAppName(app)
    await browser.run(holdTransaction, method, app)
    await browser.press('Enter')
    await browser.until('the app', hasApp, app)
    await browser.until('the open transaction', () => document.documentElement.dataset['storing'])
    await browser.open(address)
    await browser.until('the stored app', isStored, app)
  })

  it.each([
    ['u', word('why.title')],
    ['y', word('share.title')],
  ])('opens the dialog of the key %s whole', async (key, title) => {
    await browser.open(`${server.url}#/s/first-app?v=1&at=200`)
    await browser.press(key)
    const body = await browser.until('the dialog', dialogBody)
    expect(body.text).toContain(title)
    expect(body.shown).toBeGreaterThan(Math.min(200, body.whole - 1))
  })

  it('closes a dialog at Back on a link that was just opened, and goes back when it is closed', async () => {
    await browser.open(`${server.url}#/s/first-app?v=1&at=200`)
    for (const close of [() => browser.run(() => history.back()), () => browser.press('Escape')]) {
      await browser.press('y')
      await browser.until('the dialog', dialogBody)
      await browser.until('its entry', () => history.state.depth === 1)
      await close()
      await browser.until('the run', () => history.state.depth === 0 && !document.querySelector('[role=dialog]'))
      expect(await browser.run(() => window.mesoscope.getState().record)).toBe(200)
    }
  })

  it('continues a run for which the worker has loaded more code', async () => {
    const actions = [{ atMs: 600_000, do: 'crashMaster' }]
    const scenario = { version: 1, agents: [{ id: 'a', resources: 'cpus:1;mem:64' }], frameworks: [], actions }
    await browser.open(`${server.url}#/s/first-app?v=1&at=200`)
    await browser.run((document) => {
      void window.mesoscope.load(document).then(() => window.mesoscope.goto(Number.MAX_SAFE_INTEGER))
    }, scenario)
    await browser.until('the crash', () => window.mesoscope.getState().at >= 600_000)
  })

  it('steps through a lesson', async () => {
    await browser.open(`${server.url}?lesson=saying-no`)
    const of = (await loadLessons()).find(({ id }) => id === 'saying-no')?.parts.length ?? 0
    for (const n of [1, 2, 3]) {
      await browser.says(written('en', sentenceOf('en', 'lesson.step'), { n, of }))
      await browser.press('PageDown')
    }
  })
})
