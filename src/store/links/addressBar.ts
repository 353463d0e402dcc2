/**
 * Decides how changes of the session reach the address bar; `HistoryWriter` does the writing.
 * - Another workspace (an open scenario), branch (a variant of it) or view adds a history entry: see `HistoryKey`.
 * - Another cursor position, selection, language or lesson part rewrites the current entry.
 * - What Back or Forward changes is not written.
 */
import { combineCallbacks } from '#base/collections.ts'
import type { App } from '../app.ts'
import { lessonForAddressBar } from './playingLesson.ts'
import { isPrivate } from './privacy.ts'
import { HistoryWriter } from './historyWriter.ts'
import type { PlayingLesson } from './writeLink.ts'
import { workspaceIdInFragment, workspaceIdInHistory } from './workspaceAddress.ts'
import { isLive } from '../live/live.ts'
import { branchBeside, comparisonStore } from '../compare/comparing.ts'
import { markersOf } from '../session/markers.ts'
import { currentBranch, type Session, type SessionStore } from '../session/session.ts'

/** What starts a new history entry when it changes: the workspace, or one of the `shown` things in it. */
interface HistoryKey {
  readonly workspace: string
  readonly shown: readonly unknown[]
}

function historyKeyOf(session: Session): HistoryKey {
  const { view, current } = session
  // The document of a live cluster grows every second, which must not add entries.
  const document = isLive(session) ? null : currentBranch(session).document
  const compared = branchBeside(session)?.id
  return {
    workspace: session.workspace,
    shown: [current, document, compared, view.depth, view.figure, view.hidden.join()],
  }
}

const showsSame = (a: HistoryKey, b: HistoryKey): boolean => a.shown.every((value, i) => value === b.shown[i])

const REPLACE_STATE_KEYS = ['workspace', 'cursor', 'lang', 'selection', 'isImported'] as const

/** Whether fields changed that are written into the current history entry. */
function needsReplaceState(session: Session, before: Session): boolean {
  const markersChanged = markersOf(session) !== markersOf(before)
  return markersChanged || REPLACE_STATE_KEYS.some((key) => session[key] !== before[key])
}

/** Opens the fragment of a history entry, and the workspace that was open there, if known. */
type OnNavigate = (fragment: string, workspace: string | null) => void

export class AddressBar {
  private historyKey: HistoryKey
  /**
   * `tracking`: changes are written. `loadingScenario`: another scenario was opened, and gets its history entry when its
   * first records arrive. `navigating`: Back or Forward is opening an entry, and the resulting changes are not written.
   */
  private phase: 'tracking' | 'loadingScenario' | 'navigating' = 'tracking'
  /** The lesson in the address, kept for the outgoing history entry: switching scenarios closes the lesson first. */
  private addressLesson: { readonly workspace: string; readonly lesson: PlayingLesson }
  private readonly writer: HistoryWriter
  private readonly unsubscribe: () => void
  private readonly store: SessionStore
  private readonly page: Window

  /** `addressed`: the session that the address describes; it may have changed before this class was loaded. */
  constructor({ store, panels }: App, page: Window, onNavigate: OnNavigate, addressed: Session = store.getState()) {
    this.store = store
    this.page = page
    this.writer = new HistoryWriter(store, page, (workspace) => this.lessonOf(workspace))
    this.historyKey = { ...historyKeyOf(store.getState()), workspace: addressed.workspace }
    this.addressLesson = { workspace: store.getState().workspace, lesson: lessonForAddressBar(panels.getState()) }
    const listening = new AbortController()
    const { signal } = listening
    for (const name of ['popstate', 'hashchange']) page.addEventListener(name, () => this.onPop(onNavigate), { signal })
    this.unsubscribe = combineCallbacks(
      store.subscribe((session, before) => this.onSessionChange(session, before)),
      comparisonStore.subscribe(() => this.onSessionChange(store.getState(), store.getState())),
      panels.subscribe((now, before) => {
        if (now.lesson !== before.lesson || now.part !== before.part) this.onLessonChange(lessonForAddressBar(now))
      }),
      () => listening.abort(),
    )
    // The workspace id is stored at once, so that a reload finds the workspace.
    page.history.replaceState({ workspace: addressed.workspace }, '')
    // Catches up with the changes made while this class was loading.
    this.onSessionChange(store.getState(), addressed)
    if (!showsSame(this.historyKey, historyKeyOf(addressed))) this.schedule()
    this.hideSecretsInAddress()
  }

  stop(): void {
    this.unsubscribe()
    this.writer.stop()
  }

  schedule(): void {
    this.writer.schedule()
  }

  /** Called after a scenario was opened from the address: it needs no new history entry. */
  finishNavigation(): void {
    const session = this.store.getState()
    this.phase = 'tracking'
    this.historyKey = historyKeyOf(session)
    this.writer.setEntryWorkspace(session.workspace)
    this.hideSecretsInAddress()
  }

  /** Schedules a write that replaces a link with secrets by the workspace's id. */
  private hideSecretsInAddress(): void {
    if (workspaceIdInFragment(this.page.location.hash) === null && isPrivate(this.store.getState())) this.schedule()
  }

  private onLessonChange(lesson: PlayingLesson): void {
    const { workspace } = this.store.getState()
    if (lesson === null && this.lessonOf(workspace) === null) return
    this.addressLesson = { workspace, lesson }
    if (this.phase !== 'navigating') this.schedule()
  }

  private lessonOf(workspace: string): PlayingLesson {
    return this.addressLesson.workspace === workspace ? this.addressLesson.lesson : null
  }

  /** Schedules a new history entry, a rewrite of the current one, or nothing (while loading or navigating). */
  private onSessionChange(session: Session, before: Session): void {
    if (session.branchIds.length === 0 || this.phase === 'navigating') return
    if (session.workspace !== before.workspace) this.writer.onWorkspaceLeft(before)
    // A new id with the same branches is a save under another id, not a new scenario.
    const isNewScenario = session.workspace !== this.historyKey.workspace && session.branches !== before.branches
    if (isNewScenario) this.phase = 'loadingScenario'
    const awaitsFirstRecords = session.opening
    if (!awaitsFirstRecords) this.scheduleIfChanged(session, before)
    // What changes while the page's first scenario loads comes from the address itself, so it is not written.
    else if (this.phase === 'tracking') this.historyKey = historyKeyOf(session)
  }

  private scheduleIfChanged(session: Session, before: Session): void {
    const key = historyKeyOf(session)
    const isKeyChanged = !showsSame(key, this.historyKey)
    const isChangedByUser = isKeyChanged && !before.opening
    const isNewScenario = this.phase === 'loadingScenario'
    if (isNewScenario || isChangedByUser) this.writer.addsEntry = true
    this.phase = 'tracking'
    this.historyKey = key
    if (isNewScenario || isKeyChanged || needsReplaceState(session, before)) this.schedule()
  }

  private onPop(onNavigate: OnNavigate): void {
    if (!this.writer.adoptBrowserEntry()) return
    this.phase = 'navigating'
    onNavigate(this.page.location.hash, workspaceIdInHistory(this.page.history.state))
  }
}
