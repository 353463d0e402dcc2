import type { Highlight } from '#store/session/highlight.ts'
import { useStore } from 'zustand'
import { useApp } from './context.ts'

/** The selected owner, task or agent. `useApp().highlight` changes it. */
export function useHighlight(): Highlight {
  return useStore(useApp().highlight)
}
