/** The tab that is open beside the diagram: transcript or machine. */
import { createStore } from 'zustand/vanilla'

export const BESIDE_TABS = ['transcript', 'machine'] as const
export type BesideTab = (typeof BESIDE_TABS)[number]

export interface Beside {
  readonly tab: BesideTab | null
}

/** Global: the page has only one such panel. */
export const beside = createStore<Beside>(() => ({ tab: null }))

/** Opens a tab, or closes it if it is open. */
export function toggleBeside(tab: BesideTab): void {
  openBeside(beside.getState().tab === tab ? null : tab)
}

export function openBeside(tab: BesideTab | null): void {
  beside.setState({ tab })
}
