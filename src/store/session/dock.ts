/** The open tab of the panel beside the diagram: a table of messages (`transcript`) or a state chart (`machine`). */
import { createStore } from 'zustand/vanilla'

export const DOCK_TABS = ['transcript', 'machine'] as const
export type DockTab = (typeof DOCK_TABS)[number]

export interface DockState {
  readonly tab: DockTab | null
}

/** Global: the page has only one such panel. */
export const dockStore = createStore<DockState>(() => ({ tab: null }))

/** Opens a tab, or closes it if it is open. */
export function toggleDockTab(tab: DockTab): void {
  openDockTab(dockStore.getState().tab === tab ? null : tab)
}

export function openDockTab(tab: DockTab | null): void {
  dockStore.setState({ tab })
}
