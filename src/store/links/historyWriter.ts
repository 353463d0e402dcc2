/**
 * Writes the page's state into the browser's history, whenever `addressBar.ts` calls `schedule`. An entry consists of a
 * URL fragment and the id of the open `workspace` (a scenario with the user's variants of it). A write either adds an
 * entry, which happens at once, or rewrites the current entry, which is delayed to at most once a second.
 *
 * Because of that delay, the user can step to record 40 and open another workspace before the step is written. The next
 * write then first puts `at=40` into the old entry, so that Back leads there, and only then adds the new entry.
 */
import type { Session, SessionStore } from '../session/session.ts'
import { workspaceIdInHistory } from './workspaceAddress.ts'
import { addressBarFragment, type PlayingLesson } from './writeLink.ts'

/** Safari refuses more than 100 changes of the history in 30 s. */
const MIN_INTERVAL_MS = 1000
const DEBOUNCE_MS = 250

/** The last state of a workspace that the user left before that state was written. */
interface UnwrittenState {
  readonly session: Session
  readonly lesson: PlayingLesson
  readonly asNewEntry: boolean
}

export class HistoryWriter {
  /** Whether the next write adds an entry. `addressBar.ts` sets this before `schedule`, and the write clears it. */
  addsEntry = false
  private currentEntry = { fragment: '', workspace: '' }
  private lastWriteMs = -Infinity
  private pendingWrite: ReturnType<typeof setTimeout> | undefined
  private unwritten: UnwrittenState | null = null
  /** Counts writes and navigations. Encoding a fragment is asynchronous, so a write checks that none has followed. */
  private generation = 0
  private readonly store: SessionStore
  private readonly page: Window
  /** The guided lesson that is playing in a workspace, or null. It is part of the fragment. */
  private readonly lessonOf: (workspace: string) => PlayingLesson

  constructor(store: SessionStore, page: Window, lessonOf: (workspace: string) => PlayingLesson) {
    this.store = store
    this.page = page
    this.lessonOf = lessonOf
  }

  /** Plans a write. One that is already planned will see the newest state, so it suffices unless an entry is due. */
  schedule(): void {
    if (this.pendingWrite !== undefined && !this.addsEntry) return
    clearTimeout(this.pendingWrite)
    const delayMs = Math.max(DEBOUNCE_MS, this.lastWriteMs + MIN_INTERVAL_MS - this.page.performance.now())
    this.pendingWrite = setTimeout(() => void this.write(), this.addsEntry ? 0 : delayMs)
  }

  stop(): void {
    clearTimeout(this.pendingWrite)
  }

  /** Keeps the state that a pending write was meant for, because the store now holds another workspace. */
  onWorkspaceLeft(session: Session): void {
    const hadScenario = session.branchIds.length > 0
    if (this.pendingWrite === undefined || !hadScenario) return
    // If several workspaces are left before the write, the current entry belongs to the first of them.
    this.unwritten ??= { session, lesson: this.lessonOf(session.workspace), asNewEntry: this.addsEntry }
  }

  /** Called after Back, Forward or a typed address (which has no workspace). Returns whether the entry has changed. */
  adoptBrowserEntry(): boolean {
    const fragment = this.page.location.hash
    const workspace = workspaceIdInHistory(this.page.history.state)
    if (this.isCurrentEntry(fragment, workspace ?? this.currentEntry.workspace)) return false
    this.generation += 1
    this.unwritten = null
    this.currentEntry = { fragment, workspace: workspace ?? '' }
    return true
  }

  /** Called once the page has opened the current entry's link: notes the resulting workspace in that same entry. */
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
    const { generation, unwritten } = this
    const isSuperseded = (): boolean => generation !== this.generation
    const session = this.store.getState()
    if (session.opening) return this.schedule() // The scenario is still loading: try again later.
    if (unwritten) {
      this.unwritten = null
      const oldFragment = await addressBarFragment(unwritten.session, unwritten.lesson)
      if (isSuperseded()) return
      if (oldFragment !== null) this.writeEntry(oldFragment, unwritten.session.workspace, unwritten.asNewEntry)
      this.addsEntry = true // The open workspace must not overwrite the entry of the one that was left.
    }
    const fragment = await addressBarFragment(session, this.lessonOf(session.workspace)) // Null: keep the address.
    if (isSuperseded() || fragment === null || this.isCurrentEntry(fragment, session.workspace)) return
    this.writeEntry(fragment, session.workspace, this.addsEntry)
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
