/**
 * Starts the simulator page (the "lab"): opens the scenario that the URL names, and then begins to save the user's work.
 *
 * The user may come from the "story", the introductory page. The session is the page's state. A workspace is a scenario
 * with the user's changes. It is stored locally, and each browser history entry holds a workspace's id.
 */
import { keepLessonThroughReload } from '#features/lessons/store/authoring/leaving.ts'
import { type App, type BrowserEnvironment, fetchLesson, mayAutoplay } from './app.ts'
import { startAutosave } from './persistence/autosave.ts'
import { confirmReload } from './persistence/unsavedWork.ts'
import { writeSettings } from './persistence/settings.ts'
import { clearSavedPosition, readSavedPosition, savePosition } from './links/reloadPosition.ts'
import { openLink } from './links/openLink.ts'
import { AddressBar } from './links/addressBar.ts'
import { arrivalInHistory } from './links/arrival.ts'
import type { OpeningResult } from './links/opening.ts'
import { isStoryAddress } from './links/storyAddress.ts'
import { embeddedLink } from './standalone.ts'
import { applyHandover, type LabHandover } from './session/handover.ts'
import { reportCursorStops } from './simulator/cursorStops.ts'
import { reportUndoneActions } from './links/navigationNotices.ts'

/** `handover` says where the user left the story; null if the user does not come from there. */
export async function startApp(
  app: App,
  { window }: BrowserEnvironment,
  handover: LabHandover | null = null,
): Promise<void> {
  const { store, client: workerClient } = app
  reportCursorStops(store, workerClient) // The simulation's worker saves its state wherever playback pauses.
  const addressBar = new AddressBar(app, window, (hash, workspace) => navigate(app, window, hash, workspace))
  await addressBar.openEntry(async (_, workspace) => {
    const result = await openInitialLink(app, window, workspace, handover)
    // What the story hands over belongs to this entry, so that one Back returns to the story.
    if (result !== 'superseded' && handover) await applyHandover(app, handover)
    return result
  })
  saveSettingsOnChange(app) // Only now, because the language of a link is not the user's choice.
  if (handover) addressBar.scheduleUrlWrite() // The story's address does not name the run.
  await app.page.ready
  startAutosave(store, await app.opener.persistence.workspaceStore(), window)
  keepLessonThroughReload(app, window)
}

/** A fragment (more than a bare `#`) links to a run, and takes precedence over `?lesson=ID`. */
function lessonInAddress({ hash, search }: Location): string | undefined {
  const named = hash.length < 2 ? new URLSearchParams(search).get('lesson') : null
  // Punctuation that follows a link in a text is no part of the id.
  return /^[\w-]+|.+/.exec(named ?? '')?.[0]
}

/** `app.opener` bundles what opening a scenario needs, such as the browser's storage. */
async function openInitialLink(
  app: App,
  window: Window,
  workspace: string | null,
  handover: LabHandover | null,
): Promise<OpeningResult> {
  // A reload keeps the playback position. It stays saved until the page is ready, in case of a second quick reload.
  window.addEventListener('pagehide', () => savePosition(window, app.store.getState()))
  void app.page.ready.then(() => clearSavedPosition(window))
  const lessonId = handover ? handover.lessonId : lessonInAddress(window.location)
  const fetching = lessonId && fetchLesson(app, lessonId, { continues: handover?.continuesLesson === true })
  const openLesson = fetching && (await app.opener.writer.lifetimes.loadForOpening(fetching))
  if (openLesson === 'superseded') return openLesson
  if (openLesson) {
    await openLesson()
    return 'opened'
  }
  const result = await openLink(app.opener, window.location.hash, {
    restore: true, // Continues the user's stored work on the scenario, if there is any.
    workspace,
    // The reader's page shows what its address says, even if another tab has since changed the stored run.
    prefersStored: !arrivalInHistory(window.history.state)?.isReading,
    savedPosition: readSavedPosition(window),
    // The story and lessons (guided tours of a scenario) set the playback position themselves.
    autoplay: mayAutoplay(app) && !handover && !new URLSearchParams(window.location.search).has('lesson'),
  })
  if (lessonId) app.intents.notify({ key: 'notice.link.unknownLesson', params: { about: lessonId }, tone: 'error' })
  return result
}

function saveSettingsOnChange({ store, opener }: App): void {
  store.subscribe((session, before) => {
    if (session.settings === before.settings) return
    const problem = writeSettings(opener.storage, session.settings)
    if (problem) opener.persistence.reportProblem(problem)
  })
}

/** After Back or Forward, `workspace` is that of the history entry. It is null for a newly entered URL. */
async function navigate(app: App, window: Window, hash: string, workspace: string | null): Promise<OpeningResult> {
  const before = app.store.getState()
  const isPlainAddress = /^#?\/?$/.test(hash) && workspace === null && !before.embed && !embeddedLink()
  if (!isStoryAddress(hash) && !isPlainAddress) {
    const autoplay = workspace === null && mayAutoplay(app)
    const result = await openLink(app.opener, hash, { restore: true, workspace, autoplay })
    if (result === 'opened') reportUndoneActions(app.opener, before)
    return result
  }
  if (!confirmReload(app.store, window)) return 'superseded' // The open run gets its address back.
  window.location.reload() // The story is a separate page.
  return new Promise(() => undefined) // Until this page is gone, the address must not be written.
}
