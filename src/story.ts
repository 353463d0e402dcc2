/** Composition root of the story, which opens the lab on request. */
import type { PageApi } from '#store/api/pageApi.ts'
import type { LabHandover } from '#store/session/handover.ts'
import { giveSimulator, takeSimulator } from './simulator.ts'
import { onFirstEdit } from '#store/live/firstEdit.ts'
import { isStoryAddress, parseStoryAddress, writeStoryAddress } from '#store/links/storyAddress.ts'
import { currentLang } from './ui/story/settings.ts'
import { prefetchLab } from './ui/story/prefetch.ts'
import { startRun } from './ui/story/engine.ts'
import { showAddressedPage, addStoryListeners } from './ui/story/input.ts'
import { storyApi } from './ui/story/storyApi.ts'
import { StoryPage } from './ui/story/storyPage.ts'

/** Delay before the lab's files are loaded, so that they do not slow down the first messages. */
const LAB_AFTER_MS = 4000

/**
 * A moment of the story opens at Messages, which has the same arrows. A run that the user starts opens in the Overview.
 */
function labAddress({ isPlayground, record, actionAtMs, lesson }: LabHandover): string {
  if (isPlayground) return '#/s/playground?v=1&view=overview'
  const view = record !== undefined ? '&view=sequence' : actionAtMs !== undefined || lesson ? '&view=overview' : ''
  return `#/s/first-app?v=1${view}`
}

/** Opens the lab. Its address is a new entry in the browser's history, so that Back returns to the story. */
async function leave(story: StoryPage, deaf: () => void, arrival: LabHandover): Promise<PageApi> {
  story.stopTimers()
  const { openLab } = await import('./main.tsx')
  deaf()
  if (!isStoryAddress(location.hash)) writeStoryAddress('', false)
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
  const { is } = parseStoryAddress(location.hash)
  return is === 'step' ? 'told' : is === 'end' ? 'end' : 'opening'
}

/** Opens the story. Loading this file has no effect, because the lab imports parts of it. */
export function openStory(): PageApi {
  const host = document.getElementById('story')
  if (!host) throw new Error('Broken assumption: index.html has the opening')
  const isStill = matchMedia('(prefers-reduced-motion: reduce)').matches || 'still' in document.documentElement.dataset
  const run = startRun(takeSimulator)
  const story = new StoryPage(host, run, currentLang(), isStill)
  let lab: Promise<PageApi> | null = null
  const openLab = (arrival: LabHandover): Promise<PageApi> => (lab ??= leave(story, deaf, arrival))
  const deaf = addStoryListeners(story, openLab)
  const page = storyApi(story, () => openLab(story.handoverHere()))
  window.mesoscope = Object.assign(window.mesoscope ?? {}, page)
  story.start(askedPhase())
  if (askedPhase() === 'opening') onFirstEdit(() => void openLab({}))
  void run.finished.then(() => {
    story.onRunFinished()
    if (story.state.phase === 'opening' && parseStoryAddress(location.hash).is !== 'opening')
      showAddressedPage(story, openLab)
    setTimeout(prefetchLab, LAB_AFTER_MS)
  })
  return page
}
