/**
 * Starts the simulator page (the "lab") in two stages, so that the diagram appears early:
 * 1. Open the scenario that the URL names.
 * 2. Once the diagram is drawn, load autosave and `AddressBar`, which catch up on what the user did in between.
 *
 * The user may come from the "story", the introductory page. The session is the page's state. A workspace is a scenario
 * with the user's changes. It is stored locally, and each browser history entry holds a workspace's id.
 */
import { type App, type BrowserEnvironment, mayAutoplay } from './app.ts'
import { saveLabVisit, savePlaygroundVisit } from './links/preferredView.ts'
import { writeSettings } from './persistence/settings.ts'
import type { Session, SessionStore } from './session/session.ts'
import { clearSavedPosition, readSavedPosition, savePosition } from './links/reloadPosition.ts'
import { openLink } from './links/openLink.ts'
import { workspaceIdInHistory } from './links/workspaceAddress.ts'
import { PLAYGROUND } from './links/builtIn.ts'
import { isStoryAddress } from './links/storyAddress.ts'
import type { LocalStorage } from './persistence/versioned.ts'
import { reportCursorStops } from './simulator/cursorStops.ts'

/** What the first stage opened. */
interface FirstStage {
  readonly hash: string
  readonly session: Session
  readonly isFromStory: boolean
}

/** `continueFromStory` moves to where the user left the story; null if the user does not come from there. */
export async function startApp(
  app: App,
  { window, storage }: BrowserEnvironment,
  continueFromStory: (() => Promise<void>) | null = null,
): Promise<void> {
  const { store, client: workerClient } = app
  const isEmbedded = store.getState().embed
  if (!isEmbedded) recordVisits(store, storage)
  reportCursorStops(store, workerClient) // The simulation's worker saves its state wherever playback pauses.
  const { hash } = window.location // Read before any `await`, during which the user may navigate.
  const isFromStory = continueFromStory !== null
  await openInitialLink(app, window, isFromStory)
  await continueFromStory?.()
  const firstStage = { hash, session: store.getState(), isFromStory }
  saveSettingsOnChange(app)
  await app.firstDiagramDrawn
  await startAutosaveAndAddressBar(app, window, firstStage)
}

/** Remembers that the user has seen the lab and its playground scenario. That decides what a bare URL opens later. */
function recordVisits(store: SessionStore, storage: LocalStorage): void {
  saveLabVisit(storage)
  store.subscribe(({ base: builtInId }, before) => {
    if (builtInId === PLAYGROUND && before.base !== PLAYGROUND) savePlaygroundVisit(storage)
  })
}

/** The first stage. `app.opener` bundles what opening a scenario needs, such as the browser's storage. */
function openInitialLink(app: App, window: Window, isFromStory: boolean): Promise<void> {
  const { hash, search } = window.location
  // A reload keeps the playback position. It stays saved until the page is ready, in case of a second quick reload.
  window.addEventListener('pagehide', () => savePosition(window, app.store.getState()))
  void app.page.ready.then(() => clearSavedPosition(window))
  return openLink(app.opener, hash, {
    restore: true, // Continues the user's stored work on the scenario, if there is any.
    workspace: workspaceIdInHistory(window.history.state),
    isPageLoad: true,
    savedPosition: readSavedPosition(window),
    // The story and lessons (guided tours of a scenario) set the playback position themselves.
    autoplay: mayAutoplay(app) && !isFromStory && !new URLSearchParams(search).has('lesson'),
  })
}

function saveSettingsOnChange({ store, opener }: App): void {
  store.subscribe((session, before) => {
    if (session.settings === before.settings) return
    const problem = writeSettings(opener.storage, session.settings)
    if (problem) opener.persistence.reportProblem(problem)
  })
}

/** The second stage. `AddressBar` writes the session to the URL, and calls `onNavigate` if the user changes the URL. */
async function startAutosaveAndAddressBar(app: App, window: Window, firstStage: FirstStage): Promise<void> {
  const { store, opener } = app
  const { history, location } = window
  const [{ AddressBar }, { startAutosave }, { keepLessonThroughReload }, workspaceStore] = await Promise.all([
    import('./links/addressBar.ts'),
    import('./persistence/autosave.ts'),
    import('./authoring/leaving.ts'),
    opener.persistence.workspaceStore(),
  ])
  startAutosave(store, workspaceStore, window)
  keepLessonThroughReload(app, window)

  // With `?lesson=ID` and no hash, the first stage opens the default scenario, and then the lesson opens its own. Back
  // should not return to the default scenario, so `AddressBar` is told that the URL stands for the lesson's.
  const startsInLesson = firstStage.hash === '' && app.panels.getState().lesson !== null
  const sessionInUrl = startsInLesson ? store.getState() : firstStage.session
  const workspaceInHistory = workspaceIdInHistory(history.state) // The next line overwrites `history.state`.
  const addressBar = new AddressBar(app, window, onNavigate, sessionInUrl)

  const hasNavigatedWhileLoading = location.hash !== firstStage.hash
  const urlLacksScenario = firstStage.isFromStory || startsInLesson
  if (hasNavigatedWhileLoading) onNavigate(location.hash, workspaceInHistory)
  else if (urlLacksScenario) addressBar.scheduleUrlWrite()

  /** After Back or Forward, `workspaceId` is that of the history entry. It is null for a newly entered URL. */
  function onNavigate(hash: string, workspaceId: string | null): void {
    if (isStoryAddress(hash)) return location.reload() // The user went back to the story, a separate page.
    // A workspace gets a new id when its changes conflict with another tab's; the history still has the old id.
    const currentId = workspaceId && workspaceStore.currentIdOf(workspaceId)
    const autoplay = currentId === null && mayAutoplay(app)
    const opening = openLink(opener, hash, { restore: true, workspace: currentId, autoplay })
    void opening.finally(() => addressBar.finishNavigation())
  }
}
