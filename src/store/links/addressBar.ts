/**
 * Keeps the current position in the address bar. The fragment is rewritten after changes, at most once a second; a new
 * history entry is added when the scenario, the branch or the view changed. Back and Forward return to these entries. A
 * workspace is an open scenario with the user's variants of it (branches).
 *
 * `onSessionChange` decides whether to write, and `write` does so after a delay. If the user steps to record 40 and
 * opens another scenario within that delay, `write` first puts `at=40` into the old entry, and then adds the new entry.
 */
import { combineCallbacks } from '#base/collections.ts'
import type { App } from '../app.ts'
import { lessonForAddressBar } from './playingLesson.ts'
import { isPrivate } from './privacy.ts'
import { addressBarFragment, type PlayingLesson } from './writeLink.ts'
import { workspaceIdInFragment, workspaceIdInHistory } from './workspaceAddress.ts'
import { isLive } from '../live/live.ts'
import { branchBeside, comparisonStore } from '../compare/comparing.ts'
import { markersOf } from '../session/markers.ts'
import { currentBranch, type Session, type SessionStore } from '../session/session.ts'

/** Safari refuses more than 100 changes of the history in 30 s. */
const MIN_INTERVAL_MS = 1000
const DEBOUNCE_MS = 250

/** What starts a new history entry when it changes: the workspace, or one of the `shown` things in it. */
interface HistoryKey {
  readonly workspace: string
  readonly shown: readonly unknown[]
}

function historyKeyOf(session: Session): HistoryKey {
  const { view, current } = session
  // The document of a live cluster grows every second.
  const document = isLive(session) ? null : currentBranch(session).document
  const compared = branchBeside(session)?.id
  return {
    workspace: session.workspace,
    shown: [current, document, compared, view.depth, view.figure, view.hidden.join()],
  }
}

const showsSame = (a: HistoryKey, b: HistoryKey): boolean => a.shown.every((part, i) => part === b.shown[i])

const REPLACE_STATE_KEYS = ['workspace', 'cursor', 'lang', 'selection', 'isImported'] as const

/** Whether parts changed that are written into the current history entry. */
function needsReplaceState(session: Session, before: Session): boolean {
  const markersChanged = markersOf(session) !== markersOf(before)
  return markersChanged || REPLACE_STATE_KEYS.some((part) => session[part] !== before[part])
}

/** Opens the fragment of a history entry, and the workspace that was open there, if known. */
type OnNavigate = (fragment: string, workspace: string | null) => void

/** A scenario as the user left it, and whether its position starts a history entry. */
interface PreviousScenario {
  readonly session: Session
  readonly lesson: PlayingLesson
  readonly addsEntry: boolean
}

/** Writes the session's links into the address bar and the history. */
export class AddressBar {
  private historyKey: HistoryKey
  /** Fragment and workspace of the current history entry. */
  private writtenFragment = ''
  private writtenWorkspace = ''
  private wroteAt = -Infinity
  /** Whether the next fragment is written as a new history entry. */
  private addsEntry = false
  /**
   * `tracking`: changes are written. `loadingScenario`: another scenario was opened, and gets its history entry when its
   * first records arrive. `navigating`: Back or Forward is opening an entry, and the resulting changes are not written.
   */
  private phase: 'tracking' | 'loadingScenario' | 'navigating' = 'tracking'
  private pendingWrite: ReturnType<typeof setTimeout> | null = null
  /** A scenario that the user left before its last position was written. Written first, so that Back leads there. */
  private previous: PreviousScenario | null = null
  /** The lesson in the address, kept for the outgoing history entry: switching scenarios closes the lesson first. */
  private addressLesson: { readonly workspace: string; readonly lesson: PlayingLesson }
  /** Incremented to cancel a write that is still packing its link. */
  private writeGeneration = 0
  private readonly unsubscribe: () => void
  private readonly store: SessionStore
  private readonly page: Window
  private readonly onNavigate: OnNavigate

  /** `since`: the session that the address describes; it may have changed before this class was loaded. */
  constructor({ store, panels }: App, page: Window, onNavigate: OnNavigate, since: Session = store.getState()) {
    this.store = store
    this.page = page
    this.onNavigate = onNavigate
    this.historyKey = { ...historyKeyOf(store.getState()), workspace: since.workspace }
    this.addressLesson = { workspace: store.getState().workspace, lesson: lessonForAddressBar(panels.getState()) }
    const listening = new AbortController()
    const { signal } = listening
    for (const name of ['popstate', 'hashchange']) page.addEventListener(name, () => this.onPop(), { signal })
    this.unsubscribe = combineCallbacks(
      store.subscribe((session, before) => this.onSessionChange(session, before)),
      comparisonStore.subscribe(() => this.onSessionChange(store.getState(), store.getState())),
      panels.subscribe((now, before) => {
        if (now.lesson !== before.lesson || now.part !== before.part) this.onLessonChange(lessonForAddressBar(now))
      }),
      () => listening.abort(),
    )
    // The workspace id is stored at once, so that a reload finds the workspace.
    page.history.replaceState({ workspace: since.workspace }, '')
    this.onSessionChange(store.getState(), since)
    if (!showsSame(this.historyKey, historyKeyOf(since))) this.schedule()
    this.hidePrivate()
  }

  stop(): void {
    this.unsubscribe()
    if (this.pendingWrite !== null) clearTimeout(this.pendingWrite)
  }

  /** Called after a scenario was opened from the address: it needs no new history entry. */
  finishNavigation(): void {
    const session = this.store.getState()
    this.addsEntry = false
    this.phase = 'tracking'
    this.historyKey = historyKeyOf(session)
    this.writtenWorkspace = session.workspace
    this.page.history.replaceState({ workspace: session.workspace }, '')
    this.hidePrivate()
  }

  /** Takes a link with secrets out of the address as soon as it is open. */
  private hidePrivate(): void {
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
    if (session.workspace !== before.workspace) this.rememberIfUnwritten(before)
    // A new id with the same branches is a save under another id, not a new scenario.
    const isNewScenario = session.workspace !== this.historyKey.workspace && session.branches !== before.branches
    if (isNewScenario) this.phase = 'loadingScenario'
    const awaitsFirstRecords = session.opening
    if (!awaitsFirstRecords) this.scheduleIfChanged(session, before)
    // What changes while the page's first scenario loads comes from the address itself.
    else if (this.phase === 'tracking') this.historyKey = historyKeyOf(session)
  }

  private rememberIfUnwritten(left: Session): void {
    if (this.pendingWrite === null || left.branchIds.length === 0) return
    this.previous ??= { session: left, lesson: this.lessonOf(left.workspace), addsEntry: this.addsEntry }
  }

  private scheduleIfChanged(session: Session, before: Session): void {
    const key = historyKeyOf(session)
    const isKeyChanged = !showsSame(key, this.historyKey)
    const isChangedByUser = isKeyChanged && !before.opening
    const isNewScenario = this.phase === 'loadingScenario'
    if (isNewScenario || isChangedByUser) this.addsEntry = true
    this.phase = 'tracking'
    this.historyKey = key
    if (isNewScenario || isKeyChanged || needsReplaceState(session, before)) this.schedule()
  }

  /** Writes the current moment: a new history entry at once, a rewrite of the current one after a delay. */
  schedule(): void {
    if (this.pendingWrite !== null) {
      if (!this.addsEntry) return
      clearTimeout(this.pendingWrite)
    }
    const delayMs = Math.max(DEBOUNCE_MS, this.wroteAt + MIN_INTERVAL_MS - this.page.performance.now())
    this.pendingWrite = setTimeout(() => void this.write(), this.addsEntry ? 0 : delayMs)
  }

  private async write(): Promise<void> {
    this.pendingWrite = null
    this.writeGeneration += 1
    const thisWrite = this.writeGeneration
    const session = this.store.getState()
    if (session.opening) return this.schedule()
    const { previous } = this
    this.previous = null
    if (previous) {
      const { workspace } = previous.session
      const previousLink = await addressBarFragment(previous.session, previous.lesson)
      if (thisWrite !== this.writeGeneration) return
      if (previousLink !== null) this.writeEntry(previousLink, workspace, previous.addsEntry)
      // The open scenario follows in an entry of its own.
      this.addsEntry = true
    }
    const link = await addressBarFragment(session, this.lessonOf(session.workspace))
    const isNew = link !== this.writtenFragment || this.writtenWorkspace !== session.workspace
    if (thisWrite === this.writeGeneration && isNew && link !== null)
      this.writeEntry(link, session.workspace, this.addsEntry)
  }

  private writeEntry(link: string, workspace: string, addsEntry: boolean): void {
    const { history, performance } = this.page
    if (addsEntry && link !== this.writtenFragment) history.pushState({ workspace }, '', link)
    else history.replaceState({ workspace }, '', link)
    this.wroteAt = performance.now()
    this.addsEntry = false
    this.writtenFragment = link
    this.writtenWorkspace = workspace
  }

  private onPop(): void {
    const { hash } = this.page.location
    const entryWorkspace = workspaceIdInHistory(this.page.history.state)
    if (hash === this.writtenFragment && (entryWorkspace ?? this.writtenWorkspace) === this.writtenWorkspace) return
    this.writeGeneration += 1
    this.previous = null
    this.writtenFragment = hash
    this.writtenWorkspace = entryWorkspace ?? ''
    this.phase = 'navigating'
    this.onNavigate(hash, entryWorkspace)
  }
}
