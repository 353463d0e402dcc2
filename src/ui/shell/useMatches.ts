/** Hooks for the search results. */
import { found, type FoundFor } from '#store/search/found.ts'
import { useStore } from 'zustand'

/** Ordinals of the matching messages, and the share (0..1) of messages that were searched. */
export function useMatches(): FoundFor {
  return useStore(found)
}

/** The matches as a set. A new object is returned whenever matches were added. */
export function useHits(): ReadonlySet<number> {
  return useStore(found).hits
}
