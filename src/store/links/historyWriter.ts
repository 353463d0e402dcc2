/**
 * Writes the page's state into the browser's history, when `addressBar.ts` asks for it. An entry consists of a URL
 * fragment and the id of the open workspace. A new entry is added at once; the current one is rewritten at most once a
 * second.
 *
 * A write is first *planned*: all changes until it is due go into it. Then its state is fixed and *queued*, because
 * encoding is asynchronous, and its code, which also keeps secrets out, loads after the first drawing.
 */
import { isPlainObject } from '#base/json.ts'
import type { App } from '../app.ts'
import { currentBranch, isAwaitingLink, type Session } from '../session/session.ts'
import { lessonForAddressBar } from './playingLesson.ts'
import { DECIDE_ADDRESS } from './storyAddress.ts'
import { tabTitle } from './tabTitle.ts'
import { workspaceIdInFragment, workspaceIdInHistory } from './workspaceAddress.ts'
import { addressBarFragment, hasPrivateData } from './writeLink.ts'

/** Safari refuses more than 100 changes of the history in 30 s. */
const MIN_INTERVAL_MS = 1000
const DEBOUNCE_MS = 250
const RETRY_MS = 50

type WriteKind = 'add' | 'rewrite'

export class HistoryWriter {
  /** The entry that the browser shows. A typed address has no workspace. */
  private entry: { readonly fragment: string; readonly workspace: string | null } = { fragment: '', workspace: null }
  /** Entries are numbered in their state, because the browser does not say whether the user went back or forward. */
  private index = 0
  private planned: { readonly kind: WriteKind; readonly timer: ReturnType<typeof setTimeout> } | null = null
  private queue: Promise<unknown> = Promise.resolve()
  private queued = new AbortController()
  private lastWriteMs = -Infinity
  private readonly app: App
  private readonly page: Window

  constructor(app: App, page: Window) {
    this.app = app
    this.page = page
  }

  rewriteEntry(): void {
    const untilAllowedMs = this.lastWriteMs + MIN_INTERVAL_MS - this.page.performance.now()
    if (!this.planned) this.plan('rewrite', Math.max(DEBOUNCE_MS, untilAllowedMs))
  }

  /** `left` is the state before the change. A planned write gets it, so that Back returns to exactly that. */
  addEntry(left?: Session): void {
    const kind = this.planned?.kind
    const isSameChange = kind === 'add' && !left?.lifetime.aborted
    if (left && kind && !isSameChange && isWritable(left, kind)) this.write(left, kind)
    this.plan('add', 0)
  }

  /** A title names the current entry, so it waits for a new entry that is under way. */
  writeTitle(): void {
    const write = (): void => {
      if (this.planned?.kind !== 'add') this.page.document.title = tabTitle(this.app)
    }
    this.queue = this.queue.then(write, write)
  }

  isAtOtherEntry(): boolean {
    const { fragment, workspace } = this.entry
    const { state } = this.page.history
    return (
      this.page.location.hash !== fragment ||
      (workspaceIdInHistory(state) ?? workspace) !== workspace ||
      (indexInHistory(state) ?? this.index) !== this.index
    )
  }

  /** Whether the browser has gone back by one entry, within the open run. */
  isAtPreviousEntry(): boolean {
    const { state } = this.page.history
    return indexInHistory(state) === this.index - 1 && workspaceIdInHistory(state) === this.entry.workspace
  }

  /** Writes that are under way were meant for the entry that the browser has left. */
  adoptBrowserEntry(): void {
    this.dropWrites()
    this.index = indexInHistory(this.page.history.state) ?? this.index + 1
    this.entry = { fragment: this.page.location.hash, workspace: workspaceIdInHistory(this.page.history.state) }
  }

  /** Notes the workspace in the entry, for a reload. A fragment that may hold secrets gives way to the workspace's id. */
  onEntryOpened(): void {
    const session = this.app.store.getState()
    const { workspace } = session
    if (session.branchIds.length === 0 || this.isAtOtherEntry()) return
    this.entry = { ...this.entry, workspace }
    this.page.history.replaceState({ workspace, index: this.index }, '')
    this.writeTitle()
    if (workspaceIdInFragment(this.entry.fragment) !== null) return
    this.enqueue(async () => (hasPrivateData(session, null) ? addressBarFragment(session) : null), workspace, 'rewrite')
  }

  dropWrites(): void {
    clearTimeout(this.planned?.timer)
    this.planned = null
    this.queued.abort()
    this.queued = new AbortController()
  }

  private plan(kind: WriteKind, delayMs: number): void {
    const onDue = (): void => {
      const session = this.app.store.getState()
      if (!isWritable(session, kind)) return this.plan(kind, RETRY_MS)
      this.planned = null
      this.write(session, kind)
    }
    clearTimeout(this.planned?.timer)
    this.planned = { kind, timer: setTimeout(onDue, delayMs) }
  }

  private write(session: Session, kind: WriteKind): void {
    const lesson = lessonForAddressBar(this.app.panels.getState())
    const isDeciding = this.app.panels.getState().dialog?.name === 'decide'
    const { trace } = currentBranch(session)
    const { ordinal } = session.cursor
    const recordMs = trace.at[ordinal]
    this.lastWriteMs = this.page.performance.now()
    const encode = async (): Promise<string | null> => {
      if (isDeciding) return DECIDE_ADDRESS
      // The trace changes in place. If an edit has since replaced the cursor's record, the older address is better.
      const isOutdated = kind === 'rewrite' && trace.at[ordinal] !== recordMs
      return isOutdated ? null : addressBarFragment(session, lesson)
    }
    this.enqueue(encode, session.workspace, kind)
    if (kind === 'add') this.writeTitle()
  }

  /** `encode` gives null to keep the address. */
  private enqueue(encode: () => Promise<string | null>, workspace: string, kind: WriteKind): void {
    const { signal } = this.queued
    const run = async (): Promise<void> => {
      const fragment = await encode()
      if (!signal.aborted && fragment !== null) this.commit(fragment, workspace, kind)
    }
    this.queue = this.queue.then(run, run)
  }

  private commit(fragment: string, workspace: string, kind: WriteKind): void {
    const { history, location } = this.page
    // Back has closed an overlay, and the browser has yet to return to this entry.
    if (this.isAtPreviousEntry()) return this.plan(kind, RETRY_MS)
    const isSameFragment = fragment === this.entry.fragment
    if (isSameFragment && workspace === this.entry.workspace) return
    // `?lesson=ID` without a fragment stands for the lesson's run, not for the one that is open while the lesson loads.
    const standsForLesson = this.entry.fragment === '' && new URLSearchParams(location.search).has('lesson')
    if (kind === 'add' && !isSameFragment && !standsForLesson)
      history.pushState({ workspace, index: ++this.index }, '', fragment)
    else history.replaceState({ workspace, index: this.index }, '', fragment)
    this.entry = { fragment, workspace }
  }
}

function indexInHistory(state: unknown): number | null {
  return isPlainObject(state) && typeof state['index'] === 'number' ? state['index'] : null
}

/** A run gets its entry with its first records. The position of a link stays in the address until it is reached. */
function isWritable(session: Session, kind: WriteKind): boolean {
  return !session.opening && (kind === 'add' || !isAwaitingLink(session))
}
