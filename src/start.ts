/**
 * First script of the page. Loads either the story (the guided introduction) or the lab (the full simulator UI), and
 * meanwhile starts the story's worker or fetches the precomputed start of the lab's trace.
 */
import type { PageApi } from '#store/api/pageApi.ts'
import { startFirstWorker } from './simulator.ts'

/** Resolves to null if the file is missing: the worker then computes the same records. */
function fetchRecords(url: string): Promise<string | null> {
  const text = fetch(url).then((response) => (response.ok ? response.text() : null))
  return text.catch(() => null)
}

async function openLab(recordsUrl: string | undefined): Promise<PageApi> {
  const records = recordsUrl === undefined ? null : fetchRecords(recordsUrl)
  return (await import('./main.tsx')).openLab(null, records)
}

async function openStory(): Promise<PageApi> {
  startFirstWorker()
  return (await import('./story.ts')).openStory()
}

// `ui/shell/early.js` has set these attributes on <html>.
const { opens, firstRecords } = document.documentElement.dataset
const page = opens === 'lab' ? openLab(firstRecords) : openStory()
/** Programs can await `ready` at once. The page adds its functions to the same object later. */
const ready = page.then((api) => api.ready)
Object.assign(window, { mesoscope: { ready } })
