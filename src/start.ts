/** First script of the page: starts the worker or loads the first records, then loads the story or the lab. */
import type { PageApi } from '#store/api/pageApi.ts'
import { startFirstWorker } from './simulator.ts'

/** Resolves to null if the file is missing: the worker then computes the same records. */
async function fetchRecords(url: string): Promise<string | null> {
  try {
    const response = await fetch(url)
    return response.ok ? await response.text() : null
  } catch {
    return null
  }
}

async function openLab(firstRecords: string | undefined): Promise<PageApi> {
  if (firstRecords === undefined) startFirstWorker()
  const records = firstRecords === undefined ? null : fetchRecords(firstRecords)
  return (await import('./main.tsx')).openLab(null, records)
}

async function openStory(): Promise<PageApi> {
  startFirstWorker()
  return (await import('./story.ts')).openStory()
}

const { opens, firstRecords } = document.documentElement.dataset
const page = opens === 'lab' ? openLab(firstRecords) : openStory()
/** Programs can await `ready` at once. The page adds its functions to the same object later. */
const ready = page.then((it) => it.ready)
Object.assign(window, { mesoscope: { ready } })
