/** Hooks for the search results. */
import { searchResultsStore, type SearchResults } from '#store/search/searchResults.ts'
import { useStore } from 'zustand'

/** Ordinals of the matching messages, and the share (0..1) of messages that were searched. */
export function useMatches(): SearchResults {
  return useStore(searchResultsStore)
}

/** The matches as a set. A new object is returned whenever matches were added. */
export function useHits(): ReadonlySet<number> {
  return useStore(searchResultsStore).hits
}
