/** The browser's session history, and what the page stores in each entry. */
import { isPlainObject } from '#base/json.ts'
import { type Arrival, arrivalForHistory, arrivalInHistory } from './arrival.ts'
import { workspaceIdInHistory } from './workspaceAddress.ts'

/** The browser drops a traversal without any event if another navigation interrupts it. */
const TRAVERSAL_TIMEOUT_MS = 2000

export interface HistoryEntry {
  readonly fragment: string
  /** Null for a typed address. */
  readonly workspace: string | null
  /** Entries are numbered, because the browser does not say whether the user went back or forward. */
  readonly index: number
  /** 0 for the entry of a run. The entries of the overlays above it count from 1. */
  readonly depth: number
  /** Whether the fragment opens a full-page view. */
  readonly isFullPage: boolean
  /** Set while the run is one that the user has received. */
  readonly arrival: Arrival | null
}

type EntryChange = Partial<Omit<HistoryEntry, 'index'>>

function numberIn(state: unknown, key: string): number | null {
  const value = isPlainObject(state) ? state[key] : null
  return typeof value === 'number' ? value : null
}

export class HistoryEntries {
  /** The entry that the page shows. The browser may have moved to another one. */
  current: HistoryEntry = { fragment: '', workspace: null, index: 0, depth: 0, isFullPage: false, arrival: null }
  /** Whether no entry follows the current one. A page that has just loaded assumes so. */
  isLast = true
  private traversal: { readonly index: number; readonly finish: () => void } | null = null
  private readonly page: Window

  constructor(page: Window) {
    this.page = page
  }

  /** The entry that the browser shows. One without a state is new, so it follows the current one. */
  inBrowser(): HistoryEntry {
    const { state } = this.page.history
    return {
      fragment: this.page.location.hash,
      workspace: workspaceIdInHistory(state),
      index: numberIn(state, 'index') ?? this.current.index + 1,
      depth: numberIn(state, 'depth') ?? 0,
      isFullPage: isPlainObject(state) && state['isFullPage'] === true,
      arrival: arrivalInHistory(state),
    }
  }

  hasBrowserMoved(): boolean {
    const { fragment, workspace, index } = this.current
    const { state } = this.page.history
    return (
      this.page.location.hash !== fragment ||
      (workspaceIdInHistory(state) ?? workspace) !== workspace ||
      (numberIn(state, 'index') ?? index) !== index
    )
  }

  /** Whether the browser has only moved between a run's entry and the entries of its overlays. */
  isAtSameRun(): boolean {
    const [from, to] = [this.current, this.inBrowser()]
    return to.workspace === from.workspace && to.index - to.depth === from.index - from.depth
  }

  /** Accepts the browser's entry as it is. */
  adopt(): void {
    this.isLast = this.current.index === 0
    this.current = this.inBrowser()
    this.endTraversal()
  }

  /** Moves to the browser's entry, and takes the address along, unless only one of the two has a full-page view. */
  adoptWithAddress(): void {
    const { fragment, workspace, isFullPage, arrival } = this.current
    this.adopt()
    if (isFullPage === this.current.isFullPage) this.replace({ fragment, workspace, arrival })
  }

  push(change: EntryChange): void {
    const { fragment, ...state } = { ...this.current, ...change, index: this.current.index + 1 }
    this.page.history.pushState({ ...state, arrival: arrivalForHistory(state.arrival) }, '', fragment)
    this.current = { fragment, ...state }
    this.isLast = true
    this.endTraversal()
  }

  replace(change: EntryChange): void {
    const { fragment, ...state } = { ...this.current, ...change }
    this.page.history.replaceState({ ...state, arrival: arrivalForHistory(state.arrival) }, '', change.fragment)
    this.current = { fragment, ...state }
  }

  /** Resolves when the page has adopted another entry, or has waited too long. Nothing may be written until then. */
  goBack(steps: number): Promise<void> {
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, TRAVERSAL_TIMEOUT_MS)
      const finish = (): void => {
        clearTimeout(timer)
        resolve()
      }
      this.traversal = { index: this.current.index - steps, finish }
      this.page.history.go(-steps)
    })
  }

  /** Whether the browser has arrived where `goBack` sent it, even if late. */
  isOwnTraversal(): boolean {
    return this.traversal?.index === this.inBrowser().index
  }

  private endTraversal(): void {
    this.traversal?.finish()
    this.traversal = null
  }
}
