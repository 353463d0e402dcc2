/** State of comparison mode, which shows two branches (variants of a scenario) side by side. */
import { createStore } from 'zustand/vanilla'
import type { App } from '../app.ts'
import type { Branch, Selection, Session } from '../session/session.ts'

export interface ComparisonState {
  /** Id of the branch compared with the current one, or null. */
  readonly with: string | null
  /** The side that the user touched last. A phone shows only this one. */
  readonly side: 'left' | 'right'
  /** Whether the cursor is still to move to the outcomes. A comparison from a link stays at the link's moment. */
  readonly seeksOutcome: boolean
  /** Moves to the next (1) or previous (-1) difference; null outside comparison mode. */
  readonly goToDifference: ((by: 1 | -1) => void) | null
  /** The selection in the compared branch; the session has that of the current one. At most one of them is set. */
  readonly selection: Selection | null
  /** Returns the `App` of the side with the selection, for commands that act on the selection. */
  readonly appWithSelection: (() => App) | null
}

/** Global: the page compares at most one pair. */
export const comparisonStore = createStore<ComparisonState>(() => ({
  with: null,
  side: 'left',
  seeksOutcome: false,
  goToDifference: null,
  selection: null,
  appWithSelection: null,
}))

/** The parent of the current branch, else its last child, else the last other branch. */
export function defaultComparedBranch({ branches, current, branchIds }: Session): string | null {
  const parent = branches[current]?.parent
  if (parent && branches[parent]) return parent
  const child = branchIds.findLast((id) => branches[id]?.parent === current)
  return child ?? branchIds.findLast((id) => id !== current) ?? null
}

export function compareWith(id: string | null): void {
  comparisonStore.setState({ with: id, side: 'left', seeksOutcome: false, selection: null })
}

/** Opens a comparison at the user's request. The cursor then moves on to the outcomes of both runs. */
export function startComparison({ intents }: App, id: string): void {
  intents.setPlaying(false)
  comparisonStore.setState({ with: id, side: 'left', seeksOutcome: true, selection: null })
}

/** Returns `id` if that branch still exists and is not the current one, else null. */
export function comparedBranch(session: Session, id: string | null): string | null {
  return id !== null && id !== session.current && session.branches[id] ? id : null
}

/** The branch that is shown beside the current one, if there is one. */
export function branchInComparison(session: Session): Branch | undefined {
  return session.branches[comparedBranch(session, comparisonStore.getState().with) ?? '']
}
