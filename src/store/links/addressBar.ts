/**
 * Keeps the URL in step with the page. This class decides when to write; `HistoryWriter` builds and writes the URL.
 * A workspace is an open scenario with its branches, which are the user's variants of it.
 * - Opening another workspace, or changing the `Screen`, adds a history entry, so that Back reverts the change.
 * - Smaller changes, such as the playback position or the page of a lesson, rewrite the current entry.
 * - Changes that come from the URL itself, at page load or through Back and Forward, are not written.
 *
 * `session.opening` is true from the opening of a workspace until the simulator delivers its first events.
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

/** What the user is looking at within a workspace. */
type Screen = Readonly<Record<string, unknown>>

function screenOf(session: Session): Screen {
  const { depth, figure, hidden } = session.view
  return {
    branch: session.current,
    // The document of a live cluster grows every second, which must not add entries.
    document: isLive(session) ? null : currentBranch(session).document,
    comparedBranch: branchInComparison(session)?.id,
    depth,
    figure,
    hiddenLanes: hidden.join(),
  }
}

const SMALL_CHANGE_KEYS = ['workspace', 'cursor', 'lang', 'selection', 'isImported'] as const

function hasSmallChange(session: Session, before: Session): boolean {
  const markersChanged = markersOf(session) !== markersOf(before)
  return markersChanged || SMALL_CHANGE_KEYS.some((key) => session[key] !== before[key])
}

/** Opens the fragment of a history entry, and the workspace that was open there, if known. */
type OnNavigate = (fragment: string, workspace: string | null) => void

export class AddressBar {
  /** The workspace and screen at the last change that was handled. The next change is compared with them. */
  private last: { readonly workspace: string; readonly screen: Screen }
  /** True from a press of Back or Forward until `finishNavigation`. */
  private isNavigating = false
  /** Whether the user has opened a workspace that has no history entry yet. It gets one once it has loaded. */
  private workspaceNeedsEntry = false
  /** The lesson to put into the URL. We keep a copy because the writer may ask for it after its workspace was left. */
  private addressLesson: { readonly workspace: string; readonly lesson: PlayingLesson }
  private readonly writer: HistoryWriter
  private readonly unsubscribe: () => void
  private readonly store: SessionStore
  private readonly page: Window

  /** `sessionInUrl`: the state that the URL describes now. */
  constructor({ store, panels }: App, page: Window, onNavigate: OnNavigate, sessionInUrl = store.getState()) {
    this.store = store
    this.page = page
    this.writer = new HistoryWriter(store, page, (workspace) => this.lessonOf(workspace))
    this.last = { workspace: sessionInUrl.workspace, screen: screenOf(store.getState()) }
    this.addressLesson = { workspace: store.getState().workspace, lesson: lessonForAddressBar(panels.getState()) }
    const listening = new AbortController()
    const { signal } = listening
    for (const name of ['popstate', 'hashchange']) page.addEventListener(name, () => this.onPop(onNavigate), { signal })
    this.unsubscribe = combineCallbacks(
      store.subscribe((session, before) => this.onSessionChange(session, before)),
      // The compared branch has a store of its own, so the screen can change while the session stays the same.
      comparisonStore.subscribe(() => this.onSessionChange(store.getState(), store.getState())),
      panels.subscribe((now, before) => {
        if (now.lesson !== before.lesson || now.part !== before.part) this.onLessonChange(lessonForAddressBar(now))
      }),
      () => listening.abort(),
    )
    // The workspace id is stored at once, so that a reload finds the workspace.
    page.history.replaceState({ workspace: sessionInUrl.workspace }, '')
    // This module is loaded lazily, so the user may already have made changes that the URL lacks.
    this.onSessionChange(store.getState(), sessionInUrl)
    if (this.differsFromLastScreen(sessionInUrl)) this.scheduleUrlWrite()
    this.hideSecretsInAddress()
  }

  stop(): void {
    this.unsubscribe()
    this.writer.stop()
  }

  scheduleUrlWrite(): void {
    this.writer.schedule()
  }

  /** Called after a scenario was opened from the address: it needs no new history entry. */
  finishNavigation(): void {
    const session = this.store.getState()
    this.isNavigating = false
    this.markHandled(session)
    this.writer.setEntryWorkspace(session.workspace)
    this.hideSecretsInAddress()
  }

  /** Schedules a write that replaces a link with secrets by the workspace's id. */
  private hideSecretsInAddress(): void {
    if (workspaceIdInFragment(this.page.location.hash) === null && isPrivate(this.store.getState()))
      this.scheduleUrlWrite()
  }

  private onLessonChange(lesson: PlayingLesson): void {
    const { workspace } = this.store.getState()
    if (lesson === null && this.lessonOf(workspace) === null) return
    this.addressLesson = { workspace, lesson }
    if (!this.isNavigating) this.scheduleUrlWrite()
  }

  private lessonOf(workspace: string): PlayingLesson {
    return this.addressLesson.workspace === workspace ? this.addressLesson.lesson : null
  }

  private onSessionChange(session: Session, before: Session): void {
    if (session.branchIds.length === 0 || this.isNavigating) return
    if (session.workspace !== before.workspace) this.writer.onWorkspaceLeft(before)
    // A new id alone is not enough: with the same branches, the workspace was only saved under another id.
    if (session.workspace !== this.last.workspace && session.branches !== before.branches)
      this.workspaceNeedsEntry = true
    if (session.opening && this.workspaceNeedsEntry) return // We are called again when it has opened.
    if (!session.opening) this.scheduleIfChanged(session, before)
    this.markHandled(session)
  }

  private scheduleIfChanged(session: Session, before: Session): void {
    const isNewScreen = this.differsFromLastScreen(session)
    // A screen that appears just as the opening ends was not chosen by the user, so it gets no entry of its own.
    const addsEntry = this.workspaceNeedsEntry || (isNewScreen && !before.opening)
    if (addsEntry) this.writer.addsEntry = true // Applies to the next write only.
    if (addsEntry || isNewScreen || hasSmallChange(session, before)) this.scheduleUrlWrite()
  }

  private differsFromLastScreen(session: Session): boolean {
    return Object.entries(screenOf(session)).some(([key, value]) => value !== this.last.screen[key])
  }

  private markHandled(session: Session): void {
    this.last = { workspace: session.workspace, screen: screenOf(session) }
    this.workspaceNeedsEntry = false
  }

  private onPop(onNavigate: OnNavigate): void {
    const isAnotherEntry = this.writer.adoptBrowserEntry()
    if (!isAnotherEntry) return // One navigation can fire both `popstate` and `hashchange`.
    this.isNavigating = true
    onNavigate(this.page.location.hash, workspaceIdInHistory(this.page.history.state))
  }
}
