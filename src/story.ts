/**
 * Starts the story, the introductory page that shows the launch of one app step by step. On request it hands over to
 * the lab, the full simulator page. A `LabHandover` says where the lab continues.
 */
import { combineCallbacks } from '#base/collections.ts'
import { loadInitialWords } from '#content/locales/index.ts'
import type { PageApi } from '#store/api/pageApi.ts'
import type { LabHandover } from '#store/session/handover.ts'
import { giveSimulator, takeSimulator } from './simulator.ts'
import { parseStoryAddress } from '#store/links/storyAddress.ts'
import { leaveStoryAddress } from '#store/links/storyHistory.ts'
import { currentLang } from './ui/story/settings.ts'
import { prefetchLab } from './ui/story/prefetch.ts'
import { startRun } from './ui/story/engine.ts'
import { showAddressedPage, addStoryListeners } from './ui/story/input.ts'
import { showCourseProgress } from './ui/story/opening/course.ts'
import { writeCards } from './ui/story/opening/gallery.ts'
import { offerToResume } from './ui/story/opening/resume.ts'
import { storyApi } from './ui/story/storyApi.ts'
import { StoryPage } from './ui/story/storyPage.ts'
import { loadFont, settleFont } from './ui/theme/font.ts'
import { enableFocusRecovery } from './ui/widgets/focusRecovery.ts'

/** Delay before the lab's files are loaded, so that they do not slow down the first messages. */
const LAB_AFTER_MS = 4000

/** A step of the story opens in the sequence diagram, which has the same arrows; an action or lesson in the overview. */
function labAddress({ builtInId, record, actionAtMs, lesson, lessonId }: LabHandover): string {
  if (lessonId) return '#/' // The lab writes the address of the lesson's run.
  if (builtInId === 'running-cluster') return `#/s/${builtInId}?v=1` // It has a view of its own.
  if (builtInId) return `#/s/${builtInId}?v=1&view=overview`
  const firstApp = '#/s/first-app?v=1'
  if (record !== undefined) return `${firstApp}&view=sequence`
  return actionAtMs !== undefined || lesson ? `${firstApp}&view=overview` : firstApp
}

/** Opens the lab. Its address is a new entry in the browser's history, so that Back returns to the story. */
async function leave(story: StoryPage, removeListeners: () => void, handover: LabHandover): Promise<PageApi> {
  story.stopTimers()
  const isFlow = handover.isFlowLesson || handover.builtInId === 'running-cluster'
  // The view's files are requested together with the lab's, which would otherwise ask for them only once it runs.
  const view = isFlow ? import('./ui/shell/flowView.ts') : import('./ui/shell/diagramView.ts')
  const lab = import('./ui/shell/Shell.tsx')
  const loading = [import('./main.tsx'), loadInitialWords(currentLang()), lab, view, settleFont()] as const
  const [{ openLab, preloadView }, words] = await Promise.all(loading)
  await preloadView(isFlow ? 'flow' : 'diagram')
  removeListeners()
  leaveStoryAddress(labAddress(handover))
  const worker = story.run.release()
  if (worker) giveSimulator(worker)
  document.documentElement.dataset['opens'] = 'lab'
  story.host.remove()
  const page = openLab(words, handover)
  // A program may be waiting for the story's `ready`.
  void page.ready.then(story.run.markReady)
  return page
}

/** `opening` is the title screen, `told` one of the numbered steps, and `end` the whole run. */
function phaseInAddress(): 'opening' | 'told' | 'end' {
  const addressedPage = parseStoryAddress(location.hash).is
  if (addressedPage === 'step') return 'told'
  return addressedPage === 'end' ? 'end' : 'opening'
}

/** Opens the story. Loading this file has no effect, because the lab imports parts of it. */
export function openStory(): PageApi {
  const host = document.getElementById('story')
  if (!host) throw new Error('Broken assumption: index.html has the opening')
  const isMotionReduced = 'still' in document.documentElement.dataset
  const run = startRun(takeSimulator)
  const story = new StoryPage(host, run, currentLang(), isMotionReduced)
  let lab: Promise<PageApi> | null = null
  // The listeners open the lab, which in turn removes them.
  const openLab = (handover: LabHandover): Promise<PageApi> => (lab ??= leave(story, removeListeners, handover))
  const removeListeners = combineCallbacks(
    addStoryListeners(story, openLab),
    offerToResume(host, () => phaseInAddress() === 'opening' && void openLab({ resumes: 'liveCluster' })),
  )
  enableFocusRecovery()
  showCourseProgress(host)
  const api = storyApi(story, () => openLab(story.currentHandover()))
  // In a task of its own, so that programs see the story after it has drawn the finished run.
  const page = { ...api, ready: api.ready.then(() => new Promise<void>((resolve) => setTimeout(resolve))) }
  window.mesoscope = Object.assign(window.mesoscope ?? {}, page)
  story.start(phaseInAddress())
  void loadFont().then(() => story.state.phase !== 'opening' && !lab && story.render())
  // The opening is painted before this script arrives, so the user may already have followed a link to a scenario.
  const builtInId = /^#\/s\/([\w-]+)(\?v=1)?$/.exec(location.hash)?.[1]
  if (builtInId) void openLab({ builtInId })
  void run.failed.then((error) => {
    story.showFailure(error)
    void writeCards(host)
  })
  void run.finished.then(() => {
    story.onRunFinished()
    if (story.state.phase === 'opening' && parseStoryAddress(location.hash).is !== 'opening')
      showAddressedPage(story, openLab)
    void writeCards(host)
    setTimeout(prefetchLab, LAB_AFTER_MS)
  })
  return page
}
