/** The app, framework, task or agent that the user selected. Every view highlights it. */
import { ownerKey, type Owner } from '#facts/trace/owners.ts'
import { createStore } from 'zustand/vanilla'
import type { SessionStore } from './session.ts'

export interface Highlight {
  /** A framework, or one of its apps. */
  readonly owner: Owner | null
  /** Id of a task of `owner`. */
  readonly task: string | null
  readonly agent: string | null
  /** Where the cursor stood when the user selected it. Its chapter is open until the cursor moves. */
  readonly ordinal?: number
}

export type HighlightStore = ReturnType<typeof makeHighlight>

const NOTHING: Highlight = { owner: null, task: null, agent: null }

/** Whether something of `owner` belongs to the selection. A selected framework includes its apps. */
export function isHighlighted(selected: Owner | null, owner: Owner | null): boolean {
  if (!selected || !owner) return false
  return ownerKey(selected) === ownerKey(selected.app === null ? { ...owner, app: null } : owner)
}

/** Each toggle replaces the whole selection. Selecting the same thing again clears it. */
export function makeHighlight(session: SessionStore) {
  const store = createStore<Highlight>(() => NOTHING)
  const toggle = (isSame: boolean, next: Partial<Highlight>): void =>
    store.setState(isSame ? NOTHING : { ...NOTHING, ...next, ordinal: session.getState().cursor.ordinal })
  return {
    ...store,
    toggleOwner: (owner: Owner) => {
      const now = store.getState()
      toggle(now.task === null && now.owner !== null && ownerKey(now.owner) === ownerKey(owner), { owner })
    },
    toggleTask: (task: string, owner: Owner) => toggle(store.getState().task === task, { task, owner }),
    toggleAgent: (agent: string) => toggle(store.getState().agent === agent, { agent }),
    clear: () => store.setState(NOTHING),
  }
}
