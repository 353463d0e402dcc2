/**
 * Writes the page's state into the browser's history, whenever `addressBar.ts` calls `schedule`. An entry consists of a
 * URL fragment and the id of the open `workspace` (a scenario with the user's variants of it). A write either adds an
 * entry, which happens at once, or rewrites the current entry, which is delayed to at most once a second.
 *
 * Two races need care:
 * - The user moves the playback position, and opens another workspace before the delayed write. We keep the old state
 *   in `previousWorkspace`. The next write puts it into the old entry, so that Back leads there, then adds a new one.
 * - Encoding a fragment is asynchronous, so a newer write, or Back, may overtake a write. Each of them increments
 *   `generation`, and a write that finds it changed gives up.
 */
import type { Session, SessionStore } from '../session/session.ts'
import { workspaceIdInHistory } from './workspaceAddress.ts'
import { addressBarFragment, type PlayingLesson } from './writeLink.ts'

/** Safari refuses more than 100 changes of the history in 30 s. */
const MIN_INTERVAL_MS = 1000
const DEBOUNCE_MS = 250

/** The last state of a workspace that the user left before that state was written. */
interface PreviousWorkspace {
  readonly session: Session
  readonly lesson: PlayingLesson
  /** Whether the pending write was going to add an entry. */
  readonly asNewEntry: boolean
}

export class HistoryWriter {
  /** Whether the next write adds an entry. `addressBar.ts` sets this before `schedule`, and the write clears it. */
  addsEntry = false
  /** The entry that the browser shows. A member is empty while it is not known. */
  private currentEntry = { fragment: '', workspace: '' }
  private lastWriteMs = -Infinity
  private writeTimer: ReturnType<typeof setTimeout> | undefined
  private previousWorkspace: PreviousWorkspace | null = null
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

  schedule(): void {
    if (this.addsEntry) return this.writeAfter(0)
    if (this.writeTimer !== undefined) return // That write will see the newest state.
    const untilAllowedMs = this.lastWriteMs + MIN_INTERVAL_MS - this.page.performance.now()
    this.writeAfter(Math.max(DEBOUNCE_MS, untilAllowedMs))
  }

  private writeAfter(delayMs: number): void {
    clearTimeout(this.writeTimer)
    this.writeTimer = setTimeout(() => void this.write(), delayMs)
  }

  stop(): void {
    clearTimeout(this.writeTimer)
  }

  /** Keeps the page state (`session`) of a pending write, because the store now holds another workspace. */
  onWorkspaceLeft(session: Session): void {
    const hadScenario = session.branchIds.length > 0
    if (this.writeTimer === undefined || !hadScenario) return
    // If several workspaces are left before the write, the current entry belongs to the first of them.
    this.previousWorkspace ??= { session, lesson: this.lessonOf(session.workspace), asNewEntry: this.addsEntry }
  }

  /** Called after Back, Forward or a typed address (which has no workspace). Returns whether the entry has changed. */
  adoptBrowserEntry(): boolean {
    const fragment = this.page.location.hash
    const workspace = workspaceIdInHistory(this.page.history.state)
    if (this.isCurrentEntry(fragment, workspace ?? this.currentEntry.workspace)) return false
    // Writes that are under way were meant for the entry that the browser has just left.
    this.generation += 1
    this.previousWorkspace = null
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
    this.writeTimer = undefined
    this.generation += 1
    const { generation, previousWorkspace } = this
    const isSuperseded = (): boolean => generation !== this.generation
    const session = this.store.getState()
    if (session.opening) return this.schedule() // The scenario is still loading: try again later.

    if (previousWorkspace) {
      this.previousWorkspace = null
      const oldFragment = await addressBarFragment(previousWorkspace.session, previousWorkspace.lesson)
      if (isSuperseded()) return
      if (oldFragment !== null)
        this.writeEntry(oldFragment, previousWorkspace.session.workspace, previousWorkspace.asNewEntry)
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
