/** Starts the lab, the full simulator page. (The "story" is the introductory page.) */
import { loadInitialWords } from '#content/locales/index.ts'
import type { Lang, Words } from '#content/locales/words.ts'
import { serveParent } from '#store/api/embed.ts'
import type { PageApi } from '#store/api/pageApi.ts'
import { type App, makeApp, type BrowserEnvironment } from '#store/app.ts'
import { startApp } from '#store/startApp.ts'
import { enableOfflineUse } from '#store/persistence/offline.ts'
import type { LocalStorage } from '#store/persistence/versioned.ts'
import type { LabHandover } from '#store/session/handover.ts'
import { HAS_SERVICE_WORKER, pageStorage, STORES_WORK } from '#store/standalone.ts'
import { warnOfUnsavedWork } from '#store/persistence/unsavedWork.ts'
import { createRoot } from 'react-dom/client'
import { takeSimulator } from './simulator.ts'
import './ui/shell/base.css'
import { Root } from './ui/shell/Root.tsx'
import { type LabView, preloadView } from './ui/shell/views.ts'
import { settleFont } from './ui/theme/font.ts'
import { ignoreDoubleClicksBehindButtons } from './ui/widgets/doubleClick.ts'
import { enableFocusRecovery } from './ui/widgets/focusRecovery.ts'

export { preloadView }

/** Returns the browser's storage. If it is forbidden, writing fails as on a full disk, and the page shows a notice. */
function storage(): LocalStorage {
  try {
    return window.localStorage
  } catch {
    const refuse = (): never => {
      throw new Error('this browser keeps nothing for the page')
    }
    return { getItem: () => null, setItem: refuse, removeItem: () => undefined }
  }
}

/** A text that changes while the run grows or the cursor moves. Files for offline use are fetched once it is stable. */
function activityKey({ store }: App): string {
  const { branches, current, cursor } = store.getState()
  return `${branches[current]?.trace.count} ${cursor.at}`
}

async function showPage(app: App, browser: BrowserEnvironment, handover: LabHandover | null): Promise<void> {
  const { embed } = app.store.getState()
  const started = startApp(app, browser, handover)
  const root = document.getElementById('root')
  ignoreDoubleClicksBehindButtons()
  enableFocusRecovery()
  if (root) createRoot(root).render(<Root app={app} />)
  await started
  if (!STORES_WORK && !embed) warnOfUnsavedWork(app.store, window)
  if (document.querySelector('meta[name="mesoscope-live"]') && !embed)
    void import('#store/live/liveLink.ts').then(({ LiveLink }) => new LiveLink(app).connect(handover))
  if (embed) serveParent(window, app.page)
  else if (HAS_SERVICE_WORKER) enableOfflineUse(window, app.intents, () => activityKey(app))
}

/** `handover`: where the user left the story, if they come from there. */
export function openLab(words: Words, handover: LabHandover | null): PageApi {
  const browser: BrowserEnvironment = { makeWorker: takeSimulator, ...pageStorage(storage()), window, words }
  const app = makeApp(browser)
  // In a task of its own, so that programs see the page after all its own reactions to the first records.
  const ready = app.page.ready.then(() => new Promise<void>((resolve) => setTimeout(resolve)))
  const page = { ...app.page, ready }
  // Extends the object of the first script, because programs may already hold a reference to it.
  window.mesoscope = Object.assign(window.mesoscope ?? {}, page)
  app.client.start()
  void showPage(app, browser, handover)
  return page
}

/** Opens the lab as the first page of a visit. `ui/shell/early.js` has chosen the language and the view, and requested their files. */
export async function openLabFirst(): Promise<PageApi> {
  const { dictionary, view } = document.documentElement.dataset
  const [words] = await Promise.all([loadInitialWords(dictionary as Lang), preloadView(view as LabView), settleFont()])
  return openLab(words, null)
}
