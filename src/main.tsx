/** Composition root of the lab: worker, store, address bar, storage, React. */
import { loadDictionary } from '#content/locales/index.ts'
import { idleUntilMs } from '#model/scenario/idleStart.ts'
import { parseFirstRecords } from '#model/trace/firstRecords.ts'
import type { PageApi } from '#store/api/pageApi.ts'
import { type App, makeApp, startApp, type BrowserEnvironment } from '#store/app.ts'
import type { LocalStorage } from '#store/persistence/persist.ts'
import type { LabHandover } from '#store/session/handover.ts'
import { createRoot } from 'react-dom/client'
import { takeSimulator } from './simulator.ts'
import './ui/shell/base.css'
import { Root } from './ui/shell/Root.tsx'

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

/** With first records, the worker's download waits for the diagram's: the user sees nothing without that. */
async function startSimulator({ client }: App, records: Promise<string | null> | null): Promise<void> {
  const text = await records
  if (!text) return client.start()
  client.startWith(parseFirstRecords(text), import('./ui/diagram/LiveDiagram.tsx'))
}

/**
 * Holds back the records about workloads until the code that tells about them is loaded. If the run opens with an idle
 * cluster, that download waits for the first chapter.
 */
function loadWorkloadCode({ client, store, firstDiagramDrawn: drawn }: App): void {
  const load = (): void => void import('#derive/overview/workloadCode.ts').then(() => client.releaseRecords())
  const isAtStart = 'atStart' in document.documentElement.dataset
  client.holdRecords((run, { first, at, count }) => {
    const scenario = store.getState().branches[run]?.scenario
    const isIdle = isAtStart && scenario !== undefined && (at[count - 1] as number) < idleUntilMs(scenario)
    if (!isIdle && first === 0) load()
    return !isIdle
  })
  if (isAtStart) void drawn.then(load)
  else load()
}

/** Ms after which a frame is no longer awaited: a tab in the background has none. */
const MAX_FRAME_MS = 500

async function nextPicture(): Promise<void> {
  // The diagram reports its own failure to load.
  await import('./ui/diagram/LiveDiagram.tsx').catch(() => null)
  await new Promise((resolve) => {
    requestAnimationFrame(() => requestAnimationFrame(resolve))
    setTimeout(resolve, MAX_FRAME_MS)
  })
}

async function run(app: App, world: BrowserEnvironment, arrival: LabHandover | null): Promise<void> {
  const { lang, embed } = app.store.getState()
  const arriving = async (from: LabHandover): Promise<void> =>
    (await import('#store/session/handover.ts')).applyHandover(app, from)
  const started = startApp(app, world, arrival && (() => arriving(arrival)))
  const dictionary = await loadDictionary(lang)
  const root = document.getElementById('root')
  if (root) createRoot(root).render(<Root app={app} first={{ lang, dictionary }} />)
  await started
  if (document.querySelector('meta[name="mesoscope-live"]') && !embed)
    void import('#store/live/liveLink.ts').then(({ LiveLink }) => new LiveLink(app).connect())
  if (embed) void import('#store/api/embed.ts').then((it) => it.serveParent(window, app.page))
  else if (import.meta.env.PROD)
    void import('#store/persistence/offline.ts').then((it) =>
      it.enableOfflineUse(window, app.intents, () => {
        const { branches, current, cursor } = app.store.getState()
        return `${branches[current]?.trace.count} ${cursor.at}`
      }),
    )
}

/**
 * Opens the lab. `arrival` is set if the user comes from the story, `records` if the build has the first records of the
 * link. Loading this file has no effect.
 */
export function openLab(arrival: LabHandover | null, records: Promise<string | null> | null = null): PageApi {
  const world: BrowserEnvironment = { makeWorker: takeSimulator, storage: storage(), window, nextPicture }
  const app = makeApp(world)
  // Extends the object of the first script, because programs may already hold a reference to it.
  window.mesoscope = Object.assign(window.mesoscope ?? {}, app.page)
  loadWorkloadCode(app)
  void app.firstDiagramDrawn.then(() => import('#model/errors/reporting.ts'))
  void startSimulator(app, records).then(() => run(app, world, arrival))
  return app.page
}
