/**
 * Composition root of the lab, the full simulator page: session, worker, playback, address bar, storage. The "story" is
 * the introductory page. A "workspace" is a scenario with the user's changes, stored in the browser.
 */
import { DEFAULT_VIEW } from '#derive/view.ts'
import { makeWorkerHandlers } from './session/workerHandlers.ts'
import { SessionWriter, START_CURSOR } from './session/sessionWriter.ts'
import { makeHighlight, type HighlightStore } from './session/highlight.ts'
import { makeIntents, type Intents } from './session/intents.ts'
import { clearSavedPosition, readSavedPosition, savePosition } from './links/reloadPosition.ts'
import { type Opener } from './links/opening.ts'
import { openLink } from './links/openLink.ts'
import { workspaceIdInHistory } from './links/workspaceAddress.ts'
import { PLAYGROUND } from './links/builtIn.ts'
import { preferredFigure, saveLabVisit, savePlaygroundVisit } from './links/preferredView.ts'
import { isStoryAddress } from './links/storyAddress.ts'
import { makePageApi, type PageApi } from './api/pageApi.ts'
import { makePersistence, type PersistenceOptions } from './persistence/persistence.ts'
import type { LocalStorage } from './persistence/versioned.ts'
import { makeSession, type Session, type SessionStore } from './session/session.ts'
import { readSettings, startLang, writeSettings } from './persistence/settings.ts'
import { reportCursorStops } from './simulator/cursorStops.ts'
import { SimClient } from './simulator/simClient.ts'
import { Playback } from './playback/playback.ts'
import { makeOpenPanels, type OpenPanelsStore } from './session/openPanels.ts'

export interface App {
  readonly store: SessionStore
  readonly panels: OpenPanelsStore
  readonly highlight: HighlightStore
  /** The changes that the UI may make to the session. */
  readonly intents: Intents
  readonly playback: Playback
  /** The connection to the simulation worker. */
  readonly client: SimClient
  /** What the functions that open links and scenarios need. */
  readonly opener: Opener
  /** The API for scripts, `window.mesoscope`. */
  readonly page: PageApi
  /** Resolves when the diagram is first drawn. Downloads that can wait start then. */
  readonly firstDiagramDrawn: Promise<void>
  /** Creates another simulation worker, for runs that are not on the screen. */
  readonly makeWorker: () => Worker
  /** Whether animations are off, by the page's setting or the system's. */
  readonly reducedMotion: () => boolean
}

/** Browser interfaces that the page or a test passes in. */
export interface BrowserEnvironment extends PersistenceOptions {
  readonly makeWorker: () => Worker
  readonly window: Window
  /** Resolves when the diagram is loaded and has had a frame to draw in. */
  readonly waitForDiagramFrame?: () => Promise<void>
}

/** Media query for screens, such as an upright tablet, that fit both the diagram and the open bottom sheet. */
const ROOM_FOR_SHEET = '(min-width: 601px) and (min-height: 1000px)'

function startSession(browser: BrowserEnvironment): Session {
  const settings = readSettings(browser.storage)
  const lang = startLang(settings.lang, browser.window.navigator.languages)
  const embed = new URLSearchParams(browser.window.location.search).get('embed') === '1'
  const figure = preferredFigure(browser.storage, embed)
  return {
    branches: {},
    branchIds: [],
    current: '',
    cursor: START_CURSOR,
    playing: false,
    playUntil: null,
    speed: 1,
    view: { ...DEFAULT_VIEW, figure, dialect: settings.dialect },
    selection: null,
    lang,
    settings,
    base: null,
    workspace: '',
    drafts: {},
    embed,
    notices: [],
    opening: true,
  }
}

export function makeApp(browser: BrowserEnvironment): App {
  const store = makeSession(startSession(browser))
  const panels = makeOpenPanels(browser.window.matchMedia(ROOM_FOR_SHEET).matches ? 'low' : 'closed')
  const writer: SessionWriter = new SessionWriter(store, () => client)
  const client: SimClient = new SimClient(browser.makeWorker, makeWorkerHandlers(writer))
  const intents = makeIntents(writer)
  const persistence = makePersistence(writer, panels, browser)
  const openLesson: Opener['openLesson'] = (link, positionReached) => {
    // A link with a lesson or briefing starts it; any other link may have to end the lesson that is open.
    if (link.lesson ?? link.briefing ?? panels.getState().lesson)
      void import('./links/lessonLink.ts').then((it) => it.playLinkedLesson(app, link, positionReached))
  }
  const opener: Opener = { writer, intents, storage: browser.storage, persistence, openLesson }
  const reducedMotionQuery = browser.window.matchMedia('(prefers-reduced-motion: reduce)')
  const reducedMotion = (): boolean => store.getState().settings.reducedMotion ?? reducedMotionQuery.matches
  const playback = new Playback({ store, intents, opener, reducedMotion })
  const page = makePageApi(opener, playback)
  const firstDiagramDrawn = page.ready.then(browser.waitForDiagramFrame)
  const app = {
    store,
    panels,
    highlight: makeHighlight(store),
    intents,
    playback,
    client,
    opener,
    page,
    firstDiagramDrawn,
    makeWorker: browser.makeWorker,
    reducedMotion,
  }
  return app
}

/** Whether a scenario that the user opens may start without a press of Play. */
export function mayAutoplay({ store, reducedMotion }: App): boolean {
  return !store.getState().embed && !reducedMotion()
}

/** Remembers which pages the user has seen, which decides what an empty address opens next time. */
function recordVisits(store: SessionStore, storage: LocalStorage): void {
  saveLabVisit(storage)
  store.subscribe(({ base }, before) => {
    if (base === PLAYGROUND && before.base !== base) savePlaygroundVisit(storage)
  })
}

function openInitialLink(app: App, window: Window, isFromStory: boolean): Promise<void> {
  const { hash, search } = window.location
  window.addEventListener('pagehide', () => savePosition(window, app.store.getState()))
  void app.page.ready.then(() => clearSavedPosition(window))
  return openLink(app.opener, hash, {
    restore: true,
    workspace: workspaceIdInHistory(window.history.state),
    isPageLoad: true,
    savedPosition: readSavedPosition(window),
    // The story and lessons position the cursor themselves.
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

/**
 * Opens the address bar's link, and from then on updates the address bar and storage. `continueFromStory`
 * changes the opened state before the first update, so that it adds no history entry of its own.
 */
export async function startApp(
  app: App,
  browser: BrowserEnvironment,
  continueFromStory: (() => Promise<void>) | null = null,
): Promise<void> {
  const { store, opener, client } = app
  const { history, location } = browser.window
  if (!store.getState().embed) recordVisits(store, browser.storage)
  reportCursorStops(store, client)
  const openedHash = location.hash // Read before any `await`, during which the user may navigate.
  await openInitialLink(app, browser.window, continueFromStory !== null)
  await continueFromStory?.()
  const openedSession = store.getState() // `AddressBar` loads later, and catches up on the changes since this state.
  saveSettingsOnChange(app)

  // Loaded after the diagram is drawn: nothing has to be stored before the user does something.
  await app.firstDiagramDrawn
  const [{ AddressBar }, { startAutosave }, { keepLessonThroughReload }, workspaceStore] = await Promise.all([
    import('./links/addressBar.ts'),
    import('./persistence/autosave.ts'),
    import('./authoring/leaving.ts'),
    opener.persistence.workspaceStore(),
  ])
  startAutosave(store, workspaceStore, browser.window)
  keepLessonThroughReload(app, browser.window)

  const onNavigate = (fragment: string, workspace: string | null): void => {
    if (isStoryAddress(fragment)) return location.reload() // The user went back to the story, a separate page.
    // A workspace gets a new id when its changes conflict with another tab's; the history still has the old id.
    const visit = { restore: true, workspace: workspace && workspaceStore.currentIdOf(workspace) }
    // An entry of the history has a workspace, and opens as it was left.
    void openLink(opener, fragment, { ...visit, autoplay: workspace === null && mayAutoplay(app) }).finally(() =>
      addressBar.finishNavigation(),
    )
  }
  // Read first, because `AddressBar` overwrites the state of the history entry.
  const entryWorkspace = workspaceIdInHistory(history.state)
  // At a URL without a fragment, a lesson (`?lesson=ID`) replaces the default scenario without a history entry.
  const startsInLesson = openedHash === '' && app.panels.getState().lesson !== null
  const addressBar = new AddressBar(app, browser.window, onNavigate, startsInLesson ? store.getState() : openedSession)
  const hasNavigatedWhileLoading = location.hash !== openedHash
  if (hasNavigatedWhileLoading) onNavigate(location.hash, entryWorkspace)
  else if (continueFromStory || startsInLesson) addressBar.schedule() // Replaces the URL with that of the open run.
}
