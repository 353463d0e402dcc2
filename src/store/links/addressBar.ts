/**
 * Keeps the URL in step with the app. This class decides when to write; `HistoryWriter` builds and writes the URL.
 * A workspace is an open scenario with its branches, which are the user's variants of it.
 * - Opening another workspace, or changing the `Screen`, adds a history entry, so that Back reverts the change.
 * - Smaller changes, such as the playback position or the current part of a lesson, rewrite the current entry.
 * - Changes that come from the URL itself, at page load or through Back and Forward, are not written.
 *
 * A newly opened workspace is loading (`session.opening`) until the simulator delivers its first events. We schedule
 * nothing for the changes in that time, so that the workspace gets only one entry, when it has loaded.
 */
import { combineCallbacks } from '#base/collections.ts'
import type { App } from '../app.ts'
import { lessonForAddressBar } from './playingLesson.ts'
import { isPrivate } from './privacy.ts'
import { HistoryWriter } from './historyWriter.ts'
import type { PlayingLesson } from './writeLink.ts'
import { workspaceIdInFragment, workspaceIdInHistory } from './workspaceAddress.ts'
import { isLive } from '../live/live.ts'
import { branchInComparison, comparisonStore } from '../compare/comparing.ts'
import { markersOf } from '../session/markers.ts'
import { currentBranch, type Session, type SessionStore } from '../session/session.ts'

/** What the user is looking at within a workspace. The values are only compared, to notice a change. */
type Screen = Readonly<Record<string, unknown>>

function screenOf(session: Session): Screen {
  const { depth, figure, hidden } = session.view
  return {
    branch: session.current,
    // The scenario's JSON. For a live cluster (`mesoscope serve`) it grows every second, which must not add entries.
    document: isLive(session) ? null : currentBranch(session).document,
    comparedBranch: branchInComparison(session)?.id,
    levelOfDetail: depth,
    diagramKind: figure,
    hiddenLanes: hidden.join(),
  }
}

const isSameScreen = (a: Screen, b: Screen): boolean => Object.keys(a).every((key) => a[key] === b[key])

const SMALL_CHANGE_KEYS = ['workspace', 'cursor', 'lang', 'selection', 'isImported'] as const

function hasSmallChange(session: Session, before: Session): boolean {
  const markersChanged = markersOf(session) !== markersOf(before)
  return markersChanged || SMALL_CHANGE_KEYS.some((key) => session[key] !== before[key])
}

/** Opens the fragment of a history entry, and the workspace that was open there, if known. */
type OnNavigate = (fragment: string, workspace: string | null) => void

export class AddressBar {
  /** The workspace and screen that need no further history entry, because they have one or it is scheduled. */
  private workspaceWithEntry: string
  private screenWithEntry: Screen
  /** True from a press of Back or Forward until `finishNavigation`. */
  private isNavigating = false
  /** Whether the user has opened a workspace that has no history entry yet. It gets one once it has loaded. */
  private workspaceNeedsEntry = false
  /** The lesson for the URL. We keep a copy, because a workspace's last write may come after the user has left it. */
  private lastLesson: { readonly workspace: string; readonly lesson: PlayingLesson }
  private readonly writer: HistoryWriter
  private readonly unsubscribe: () => void
  private readonly store: SessionStore
  private readonly page: Window

  /** This class is loaded lazily, so the session may have changed since `sessionInUrl`, which the URL describes. */
  constructor(app: App, page: Window, onNavigate: OnNavigate, sessionInUrl = app.store.getState()) {
    const session = app.store.getState()
    this.store = app.store
    this.page = page
    this.writer = new HistoryWriter(app.store, page, (workspace) => this.lessonOf(workspace))
    this.lastLesson = { workspace: session.workspace, lesson: lessonForAddressBar(app.panels.getState()) }
    this.unsubscribe = this.subscribe(app, onNavigate)

    // The workspace id is stored at once, so that a reload finds the workspace.
    page.history.replaceState({ workspace: sessionInUrl.workspace }, '')
    this.workspaceWithEntry = sessionInUrl.workspace
    // Catch up on the changes that we have missed. Another workspace gets an entry as usual, but another screen only
    // rewrites the current entry.
    this.screenWithEntry = screenOf(session)
    this.onSessionChange(session, sessionInUrl)
    if (!isSameScreen(screenOf(session), screenOf(sessionInUrl))) this.scheduleUrlWrite()
    this.hideSecretsInUrl()
  }

  private subscribe({ store, panels }: App, onNavigate: OnNavigate): () => void {
    const listening = new AbortController()
    for (const name of ['popstate', 'hashchange'])
      this.page.addEventListener(name, () => this.onBrowserNavigation(onNavigate), { signal: listening.signal })
    return combineCallbacks(
      store.subscribe((session, before) => this.onSessionChange(session, before)),
      // The compared branch has a store of its own, so the screen can change while the session stays the same.
      comparisonStore.subscribe(() => this.onSessionChange(store.getState(), store.getState())),
      panels.subscribe((now, before) => {
        if (now.lesson !== before.lesson || now.part !== before.part) this.onLessonChange(lessonForAddressBar(now))
      }),
      () => listening.abort(),
    )
  }

  stop(): void {
    this.unsubscribe()
    this.writer.stop()
  }

  scheduleUrlWrite(): void {
    this.writer.schedule()
  }

  /** Called after a scenario was opened from the URL, so that it needs no new history entry. */
  finishNavigation(): void {
    const session = this.store.getState()
    this.isNavigating = false
    this.markAsHavingEntry(session)
    this.writer.setEntryWorkspace(session.workspace)
    this.hideSecretsInUrl()
  }

  /** The URL usually encodes the whole scenario. If that may hold secrets, the writer puts the workspace id instead. */
  private hideSecretsInUrl(): void {
    if (workspaceIdInFragment(this.page.location.hash) === null && isPrivate(this.store.getState()))
      this.scheduleUrlWrite()
  }

  private onLessonChange(lesson: PlayingLesson): void {
    const { workspace } = this.store.getState()
    if (lesson === null && this.lessonOf(workspace) === null) return
    this.lastLesson = { workspace, lesson }
    if (!this.isNavigating) this.scheduleUrlWrite()
  }

  private lessonOf(workspace: string): PlayingLesson {
    return this.lastLesson.workspace === workspace ? this.lastLesson.lesson : null
  }

  private onSessionChange(session: Session, before: Session): void {
    const isScenarioOpen = session.branchIds.length > 0
    if (!isScenarioOpen || this.isNavigating) return
    if (session.workspace !== before.workspace) this.writer.onWorkspaceLeft(before)
    // A new id alone is not enough: with the same branches, the workspace was only saved under another id.
    const isNewWorkspace = session.workspace !== this.workspaceWithEntry && session.branches !== before.branches
    if (isNewWorkspace) this.workspaceNeedsEntry = true

    if (this.workspaceNeedsEntry) {
      if (session.opening) return // We are called again when it has loaded.
      this.scheduleNewEntry()
    } else if (!session.opening) this.onChangeWithinWorkspace(session, before)
    this.markAsHavingEntry(session)
  }

  private onChangeWithinWorkspace(session: Session, before: Session): void {
    const isNewScreen = !isSameScreen(screenOf(session), this.screenWithEntry)
    const isChosenByUser = !before.opening // Otherwise the screen has changed because the loading has just ended.
    if (isNewScreen && isChosenByUser) this.scheduleNewEntry()
    else if (isNewScreen || hasSmallChange(session, before)) this.scheduleUrlWrite()
  }

  private scheduleNewEntry(): void {
    this.writer.addsEntry = true // The writer resets this after its next write.
    this.writer.schedule()
  }

  private markAsHavingEntry(session: Session): void {
    this.workspaceWithEntry = session.workspace
    this.screenWithEntry = screenOf(session)
    this.workspaceNeedsEntry = false
  }

  private onBrowserNavigation(onNavigate: OnNavigate): void {
    const isAnotherEntry = this.writer.adoptBrowserEntry()
    if (!isAnotherEntry) return // One navigation can fire both `popstate` and `hashchange`.
    this.isNavigating = true
    onNavigate(this.page.location.hash, workspaceIdInHistory(this.page.history.state))
  }
}
