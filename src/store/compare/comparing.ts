/** State of comparison mode: the compared branch, and the side that a narrow screen shows. */
import type { DiagramModel } from '#derive/diagram/model.ts'
import { createStore } from 'zustand/vanilla'
import type { App } from '../app.ts'
import type { Session } from '../session/session.ts'

export interface Comparing {
  /** Id of the branch compared with the current one, or null. */
  readonly with: string | null
  /** The side that is shown on a phone. */
  readonly side: 'left' | 'right'
  /** Whether the cursor is still to move to the outcomes. A comparison from a link stays at the link's moment. */
  readonly seeksOutcome: boolean
  /** Moves to the next (1) or previous (-1) difference; null outside comparison mode. */
  readonly go: ((by: 1 | -1) => void) | null
  /** Clears the selection of the right side; returns whether there was one. */
  readonly unselect: (() => boolean) | null
  /** Returns the `App` of the focused side, for commands that act on the selection. */
  readonly acting: (() => App) | null
  /** Diagram models of both runs, with a shared layout. */
  readonly models: readonly DiagramModel[]
}

/** Global: the page compares at most one pair. */
export const comparing = createStore<Comparing>(() => ({
  with: null,
  side: 'left',
  seeksOutcome: false,
  go: null,
  unselect: null,
  acting: null,
  models: [],
}))

/**
 * Default branch to compare with: the parent of the current branch, else its last child, else the last other branch.
 */
export function counterpartOf(session: Session): string | null {
  const { branches, current, order } = session
  const parent = branches[current]?.parent
  if (parent && branches[parent]) return parent
  const child = order.findLast((id) => branches[id]?.parent === current)
  return child ?? order.findLast((id) => id !== current) ?? null
}

export function compareWith(id: string | null): void {
  comparing.setState({ with: id, side: 'left', seeksOutcome: false })
}

/** Opens a comparison at the user's request. The cursor then moves on to the outcomes of both runs. */
export function startComparison({ intents }: App, id: string): void {
  intents.setPlaying(false)
  comparing.setState({ with: id, side: 'left', seeksOutcome: true })
}

/** Returns `id` if that branch still exists and is not the current one, else null. */
export function comparedBranch(session: Session, id: string | null): string | null {
  return id !== null && id !== session.current && session.branches[id] ? id : null
}
