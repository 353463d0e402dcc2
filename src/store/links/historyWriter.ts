/**
 * Writes the link of the open workspace (a scenario with the user's variants of it) into the browser's history.
 * `addressBar.ts` decides when. A new entry is added at once; the current one is rewritten at most once a second.
 *
 * If the user steps to record 40 and opens another workspace before that is written, `write` first puts `at=40` into
 * the old entry, so that Back leads there, and then adds the new entry.
 */
import type { Session, SessionStore } from '../session/session.ts'
import { workspaceIdInHistory } from './workspaceAddress.ts'
import { addressBarFragment, type PlayingLesson } from './writeLink.ts'

/** Safari refuses more than 100 changes of the history in 30 s. */
const MIN_INTERVAL_MS = 1000
const DEBOUNCE_MS = 250

export class HistoryWriter {
  /** Makes the next write add an entry instead of rewriting the current one. Set by `addressBar.ts` after an edit. */
  addsEntry = false
  private currentEntry = { fragment: '', workspace: '' }
  private lastWriteMs = -Infinity
  private pendingWrite: ReturnType<typeof setTimeout> | undefined
  /** The last state of a workspace that the user left while its write was pending. */
  private outgoingWorkspace: { session: Session; lesson: PlayingLesson; addsEntry: boolean } | null = null
  /** A write awaits the compression of its link, and gives up if this counter has grown in the meantime. */
  private generation = 0
  private readonly store: SessionStore
  private readonly page: Window
  private readonly lessonOf: (workspace: string) => PlayingLesson

  constructor(store: SessionStore, page: Window, lessonOf: (workspace: string) => PlayingLesson) {
    this.store = store
    this.page = page
    this.lessonOf = lessonOf
  }

  /** A pending write reads the newest session anyway, so it is replaced only to add an entry at once. */
  schedule(): void {
    if (this.pendingWrite !== undefined && !this.addsEntry) return
    clearTimeout(this.pendingWrite)
    const delayMs = Math.max(DEBOUNCE_MS, this.lastWriteMs + MIN_INTERVAL_MS - this.page.performance.now())
    this.pendingWrite = setTimeout(() => void this.write(), this.addsEntry ? 0 : delayMs)
  }

  stop(): void {
    clearTimeout(this.pendingWrite)
  }

  onWorkspaceLeft(session: Session): void {
    if (this.pendingWrite === undefined || session.branchIds.length === 0) return
    this.outgoingWorkspace ??= { session, lesson: this.lessonOf(session.workspace), addsEntry: this.addsEntry }
  }

  /** Adopts the entry that Back or Forward has led to. Returns false if it is the current one. */
  adoptBrowserEntry(): boolean {
    const fragment = this.page.location.hash
    const workspace = workspaceIdInHistory(this.page.history.state)
    if (this.isCurrentEntry(fragment, workspace ?? this.currentEntry.workspace)) return false
    this.generation += 1
    this.outgoingWorkspace = null
    this.currentEntry = { fragment, workspace: workspace ?? '' }
    return true
  }

  /** Stores the workspace that was opened from the current entry, and that therefore needs no new one. */
  setEntryWorkspace(workspace: string): void {
    this.addsEntry = false
    this.currentEntry.workspace = workspace
    this.page.history.replaceState({ workspace }, '')
  }

  private isCurrentEntry(fragment: string, workspace: string): boolean {
    return fragment === this.currentEntry.fragment && workspace === this.currentEntry.workspace
  }

  private async write(): Promise<void> {
    this.pendingWrite = undefined
    this.generation += 1
    const { generation, outgoingWorkspace: outgoing } = this
    const session = this.store.getState()
    if (session.opening) return this.schedule() // The run has no records yet.
    if (outgoing) {
      this.outgoingWorkspace = null
      const oldFragment = await addressBarFragment(outgoing.session, outgoing.lesson)
      if (generation !== this.generation) return
      if (oldFragment !== null) this.writeEntry(oldFragment, outgoing.session.workspace, outgoing.addsEntry)
      this.addsEntry = true // The open workspace follows in an entry of its own.
    }
    const fragment = await addressBarFragment(session, this.lessonOf(session.workspace))
    if (generation !== this.generation || fragment === null) return
    if (!this.isCurrentEntry(fragment, session.workspace)) this.writeEntry(fragment, session.workspace, this.addsEntry)
  }

  private writeEntry(fragment: string, workspace: string, asNewEntry: boolean): void {
    const { history, performance } = this.page
    if (asNewEntry && fragment !== this.currentEntry.fragment) history.pushState({ workspace }, '', fragment)
    else history.replaceState({ workspace }, '', fragment)
    this.lastWriteMs = performance.now()
    this.addsEntry = false
    this.currentEntry = { fragment, workspace }
  }
}
