/**
 * Starts the lab, the full simulator page. (The "story" is the introductory page.) The order of the downloads gets the
 * diagram on the screen early:
 * 1. the run's first trace records, if the build has precomputed them for this link, and the diagram's code;
 * 2. the simulation worker;
 * 3. code that the first paint does not need: the live cluster, offline use.
 */
import { loadDictionary } from '#content/locales/index.ts'
import { parseFirstRecords } from '#model/trace/firstRecords.ts'
import type { PageApi } from '#store/api/pageApi.ts'
import { type App, makeApp, type BrowserEnvironment } from '#store/app.ts'
import { startApp } from '#store/startApp.ts'
import type { LocalStorage } from '#store/persistence/versioned.ts'
import type { LabHandover } from '#store/session/handover.ts'
import { createRoot } from 'react-dom/client'
import { takeSimulator } from './simulator.ts'
import './ui/shell/base.css'
import { Root } from './ui/shell/Root.tsx'
import { ignoreDoubleClicksBehindButtons } from './ui/widgets/doubleClick.ts'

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

/** Precomputed records can be drawn without the worker, so the worker then starts after the diagram has loaded. */
async function startSimulator({ client }: App, records: Promise<string | null> | null): Promise<void> {
  const text = await records
  if (!text) return client.start()
  client.startWithPrebuilt(parseFirstRecords(text), import('./ui/diagram/LiveDiagram.tsx'))
}

/** Ms after which a frame is no longer awaited: a tab in the background has none. */
const MAX_FRAME_MS = 500

async function waitForDiagramFrame(): Promise<void> {
  // The diagram reports its own failure to load.
  await import('./ui/diagram/LiveDiagram.tsx').catch(() => null)
  await new Promise((resolve) => {
    requestAnimationFrame(() => requestAnimationFrame(resolve))
    setTimeout(resolve, MAX_FRAME_MS)
  })
}

/** A text that changes while the run grows or the cursor moves. Files for offline use are fetched once it is stable. */
function activityKey({ store }: App): string {
  const { branches, current, cursor } = store.getState()
  return `${branches[current]?.trace.count} ${cursor.at}`
}

async function showPage(app: App, browser: BrowserEnvironment, handover: LabHandover | null): Promise<void> {
  const { lang, embed } = app.store.getState()
  const continueFromStory =
    handover && (async () => (await import('#store/session/handover.ts')).applyHandover(app, handover))
  const started = startApp(app, browser, continueFromStory)
  const dictionary = await loadDictionary(lang)
  const root = document.getElementById('root')
  ignoreDoubleClicksBehindButtons()
  if (root) createRoot(root).render(<Root app={app} first={{ lang, dictionary }} />)
  await started
  if (document.querySelector('meta[name="mesoscope-live"]') && !embed)
    void import('#store/live/liveLink.ts').then(({ LiveLink }) => new LiveLink(app).connect())
  if (embed) void import('#store/api/embed.ts').then((it) => it.serveParent(window, app.page))
  else if (import.meta.env.PROD)
    void import('#store/persistence/offline.ts').then((it) =>
      it.enableOfflineUse(window, app.intents, () => activityKey(app)),
    )
}

/** `handover`: where the user left the story, if they come from there. `records`: the precomputed first records. */
export function openLab(handover: LabHandover | null, records: Promise<string | null> | null = null): PageApi {
  const browser: BrowserEnvironment = { makeWorker: takeSimulator, storage: storage(), window, waitForDiagramFrame }
  const app = makeApp(browser)
  // In a task of its own, so that programs see the page after all its own reactions to the first records.
  const ready = app.page.ready.then(() => new Promise<void>((resolve) => setTimeout(resolve)))
  const page = { ...app.page, ready }
  // Extends the object of the first script, because programs may already hold a reference to it.
  window.mesoscope = Object.assign(window.mesoscope ?? {}, page)
  void startSimulator(app, records).then(() => showPage(app, browser, handover))
  return page
}
