/** First script of the page. Loads either the story (the guided introduction) or the lab, while the worker starts. */
import type { PageApi } from '#store/api/pageApi.ts'
import { startFirstWorker } from './simulator.ts'

async function openPage(): Promise<PageApi> {
  // `ui/shell/early.js` has set this attribute on <html>.
  if (document.documentElement.dataset['opens'] === 'lab') return (await import('./main.tsx')).openLabFirst()
  return (await import('./story.ts')).openStory()
}

startFirstWorker()
/** Programs can await `ready` at once. The page adds its functions to the same object later. */
const ready = openPage().then((api) => api.ready)
Object.assign(window, { mesoscope: { ready } })
