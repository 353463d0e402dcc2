/** Composition root of the story, which opens the lab on request. */
import type { Page } from '#store/api/pageApi.ts'
import type { Arrival } from '#store/session/arrival.ts'
import { giveSimulator, takeSimulator } from './simulator.ts'
import { onFirstEdit } from '#store/live/firstEdit.ts'
import { isStoryAddress, readAddress, writeAddress } from '#store/links/storyAddress.ts'
import { currentLang } from './ui/story/settings.ts'
import { prefetchLab } from './ui/story/prefetch.ts'
import { startRun } from './ui/story/engine.ts'
import { follow, listen } from './ui/story/input.ts'
import { storyApi } from './ui/story/storyApi.ts'
import { StoryPage } from './ui/story/storyPage.ts'

/** Delay before the lab's files are loaded, so that they do not slow down the first messages. */
const LAB_AFTER_MS = 4000

/**
 * A moment of the story opens at Messages, which has the same arrows. A run that the user starts opens in the Overview.
 */
function labAddress({ isPlayground, record, actionAtMs, lesson }: Arrival): string {
  if (isPlayground) return '#/s/playground?v=1&view=overview'
  const view = record !== undefined ? '&view=sequence' : actionAtMs !== undefined || lesson ? '&view=overview' : ''
  return `#/s/first-app?v=1${view}`
}

/** Opens the lab. Its address is a new entry in the browser's history, so that Back returns to the story. */
async function leave(story: StoryPage, deaf: () => void, arrival: Arrival): Promise<Page> {
  story.leave()
  const { openLab } = await import('./main.tsx')
  deaf()
  if (!isStoryAddress(location.hash)) writeAddress('', false)
  history.pushState(null, '', labAddress(arrival))
  const worker = story.run.release()
  if (worker) giveSimulator(worker)
  document.documentElement.dataset['opens'] = 'lab'
  story.host.remove()
  const page = openLab(arrival)
  // A program may be waiting for the story's `ready`.
  void page.ready.then(story.run.markReady)
  return page
}

/** Phase of the story that the address names. It is shown without messages until the run is computed. */
function askedPhase(): 'opening' | 'told' | 'end' {
  const { is } = readAddress(location.hash)
  return is === 'step' ? 'told' : is === 'end' ? 'end' : 'opening'
}

/** Opens the story. Loading this file has no effect, because the lab imports parts of it. */
export function openStory(): Page {
  const host = document.getElementById('story')
  if (!host) throw new Error('Broken assumption: index.html has the opening')
  const isStill = matchMedia('(prefers-reduced-motion: reduce)').matches || 'still' in document.documentElement.dataset
  const run = startRun(takeSimulator)
  const story = new StoryPage(host, run, currentLang(), isStill)
  let lab: Promise<Page> | null = null
  const openLab = (arrival: Arrival): Promise<Page> => (lab ??= leave(story, deaf, arrival))
  const deaf = listen(story, openLab)
  const page = storyApi(story, () => openLab(story.place()))
  window.mesoscope = Object.assign(window.mesoscope ?? {}, page)
  story.start(askedPhase())
  if (askedPhase() === 'opening') onFirstEdit(() => void openLab({}))
  void run.whole.then(() => {
    story.know()
    if (story.state.phase === 'opening' && readAddress(location.hash).is !== 'opening') follow(story, openLab)
    setTimeout(prefetchLab, LAB_AFTER_MS)
  })
  return page
}
