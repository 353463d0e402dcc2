import { type DockState, dockStore } from '#store/session/dock.ts'
import { useStore } from 'zustand'

export function useDock<T>(select: (state: DockState) => T): T {
  return useStore(dockStore, select)
}
