/** The state machine that the user chose for the chart beside the diagram. */
import { createStore } from 'zustand/vanilla'
import { openDockTab } from './dock.ts'

export interface MachineChoice {
  /** Null while the chart follows the selection. */
  readonly id: string | null
  /** Trace index of the transition that the user clicked. The chart stays there until the cursor moves. */
  readonly pinned: number | null
  /** Trace index of the last transition that the open chart shows. The diagram highlights it. */
  readonly transition: number | null
}

/** Global: the page has only one chart. */
export const machineChoice = createStore<MachineChoice>(() => ({ id: null, pinned: null, transition: null }))

/**
 * Opens the chart of a component (`master`, `agent-1`), of a lane of any view (`agents`, `executors`, `framework:ID`),
 * or of a machine within a component (`master/task:ID`): at the `state` record `transition`, or else at the cursor.
 */
export function openStateChart(id: string, transition: number | null = null): void {
  machineChoice.setState({ id, pinned: transition })
  openDockTab('machine')
}
