/** Results of the search, for the diagram. */
import { createStore } from 'zustand/vanilla'

/** Matches of the running or finished search. Both lists grow in place. */
export interface SearchMatches {
  /** Ordinals of `sent` records, ascending. */
  readonly matches: readonly number[]
  readonly hits: ReadonlySet<number>
  /** Share (0..1) of the run's messages that were searched. */
  readonly part: number
}

export interface SearchResults extends SearchMatches {
  /** The searched text, which lags behind the field while the user types. */
  readonly text: string
}

const NOTHING: SearchResults = { text: '', matches: [], hits: new Set(), part: 1 }

/** Global: the page has only one search. */
export const searchResultsStore = createStore<SearchResults>(() => NOTHING)

export function clearSearchResults(): void {
  if (searchResultsStore.getState() !== NOTHING) searchResultsStore.setState(NOTHING, true)
}
