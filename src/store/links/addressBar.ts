/**
 * Keeps the URL in step with the app, from before the first run is open. This class decides when to write;
 * `HistoryWriter` builds and writes the URL.
 * - Opening another run, or changing the screen within it, adds a history entry, so that Back reverts the change.
 * - Smaller changes, such as the playback position or the current part of a lesson, rewrite the current entry.
 * - Changes that come from the URL itself, at page load or through Back and Forward, are not written.
 * - While an overlay is open, Back only closes it, and the browser returns to the current entry.
 */
import { combineCallbacks } from '#base/collections.ts'
import type { App } from '../app.ts'
import { isLive } from '../live/live.ts'
import { markersOf } from '../session/markers.ts'
import { currentBranch, type Session } from '../session/session.ts'
import { isRecordSimulated } from '../session/simulated.ts'
import { HistoryWriter } from './historyWriter.ts'
import type { OpeningResult } from './opening.ts'
import { lessonForAddressBar } from './playingLesson.ts'
import { workspaceIdInHistory } from './workspaceAddress.ts'
import { closeTopOverlay } from './overlays.ts'

/** The values whose change adds an entry. */
function screenOf(session: Session): readonly unknown[] {
  const { lifetime, current, comparedWith, view } = session
  // One entry for each step of Undo: none for the growth of a live cluster's document, or each press of a series.
  const undoStep = currentBranch(session).undo.at(-1)
  return [lifetime, current, undoStep, comparedWith, view.depth, view.figure, view.hidden.join()]
}

/** Closing such a view adds no entry: What if closes by itself if it has nothing to show, which would trap Back. */
function opensFullPageView({ selection }: Session, before: Session): boolean {
  return (selection?.kind === 'whatIf' || selection?.kind === 'losses') && selection.kind !== before.selection?.kind
}

/** The values whose change rewrites the entry. An address has the cursor only once its record is simulated. */
function detailsOf(session: Session): readonly unknown[] {
  const { workspace, cursor, lang, selection, isImported, view } = session
  const hasPosition = isRecordSimulated(currentBranch(session), cursor.ordinal)
  const document = isLive(session) ? null : currentBranch(session).document
  return [
    workspace,
    document,
    cursor,
    hasPosition,
    lang,
    selection,
    isImported,
    markersOf(session),
    view.follow?.kind === 'all',
  ]
}

const differ = (a: readonly unknown[], b: readonly unknown[]): boolean => a.some((value, i) => value !== b[i])

/** Opens the fragment of a history entry, and the workspace that was open there, if known. */
type OpenEntry = (fragment: string, workspace: string | null) => Promise<OpeningResult>

export class AddressBar {
  readonly stop: () => void
  /** Set while the page opens the current entry. */
  private navigation: symbol | null = null
  private lastSession: Session
  private readonly writer: HistoryWriter
  private readonly page: Window

  /** `onNavigate` is called after Back, Forward or a typed address. */
  constructor(app: App, page: Window, onNavigate: OpenEntry) {
    this.page = page
    this.writer = new HistoryWriter(app, page)
    this.lastSession = app.store.getState()
    const listening = new AbortController()
    // One navigation can fire both events.
    const onEvent = ({ type }: Event): void => {
      if (!this.writer.isAtOtherEntry()) return
      const isBack = this.writer.isAtPreviousEntry()
      if (isBack && type === 'hashchange') return // Its `popstate` has closed an overlay.
      if (isBack && closeTopOverlay()) page.history.forward()
      else void this.openEntry(onNavigate)
    }
    for (const name of ['popstate', 'hashchange']) page.addEventListener(name, onEvent, { signal: listening.signal })
    this.stop = combineCallbacks(
      app.store.subscribe((session) => this.onSessionChange(session)),
      app.panels.subscribe((now, before) => {
        const [lesson, former] = [lessonForAddressBar(now), lessonForAddressBar(before)]
        if (lesson?.source !== former?.source || lesson?.part !== former?.part) this.scheduleUrlWrite()
        if ((now.dialog?.name === 'decide') !== (before.dialog?.name === 'decide')) this.scheduleUrlWrite()
        if (now.lesson !== before.lesson) this.writer.writeTitle()
      }),
      () => listening.abort(),
      () => this.writer.dropWrites(),
    )
  }

  /** Opens the entry that the browser shows. */
  async openEntry(open: OpenEntry): Promise<OpeningResult> {
    const navigation = Symbol('navigation')
    this.navigation = navigation
    this.writer.adoptBrowserEntry()
    let result: OpeningResult = 'missing'
    try {
      result = await open(this.page.location.hash, workspaceIdInHistory(this.page.history.state))
      return result
    } finally {
      if (this.navigation === navigation) {
        this.navigation = null
        if (result === 'superseded') this.writer.addEntry()
        else this.writer.onEntryOpened()
      }
    }
  }

  scheduleUrlWrite(): void {
    if (!this.navigation) this.writer.rewriteEntry()
  }

  private onSessionChange(session: Session): void {
    const before = this.lastSession
    this.lastSession = session
    if (this.navigation || before.branchIds.length === 0) return
    if (differ(screenOf(session), screenOf(before)) || opensFullPageView(session, before)) this.writer.addEntry(before)
    else if (differ(detailsOf(session), detailsOf(before))) this.writer.rewriteEntry()
    if (session.words !== before.words) this.writer.writeTitle()
  }
}
