/** The part of playback that is specific to Flow. It loads with that view, and playback waits for it. */
import { createStore } from 'zustand/vanilla'
import { showsFlow } from '../session/flow.ts'
import type { Session } from '../session/session.ts'
import type { DiagramStops } from '#views/diagram/types.ts'
import type { RowReference } from '#views/moment/selectedRow.ts'
import type { Move } from './nextMove.ts'

export interface FlowCode {
  readonly stopsIn: (session: Session) => DiagramStops
  readonly nextMove: (session: Session) => Move
  /** The row above (-1) or below (1) the selected one, or else of the last row. */
  readonly adjacentRow: (session: Session, direction: 1 | -1) => RowReference | null
  /** The row on which the cursor stands. */
  readonly rowAtCursor: (session: Session) => RowReference | null
}

export const flowCodeStore = createStore<{ readonly code: FlowCode | null }>(() => ({ code: null }))

/** Null in the other views, and until Flow has loaded. */
export const flowCodeOf = (session: Session): FlowCode | null =>
  showsFlow(session) ? flowCodeStore.getState().code : null
