/** Results of the text search in a run's messages, which the sequence diagram highlights. */
import { createStore } from 'zustand/vanilla'

/** Matches of the running or finished search. `matches` and `hits` grow in place. */
export interface SearchMatches {
  /** Trace indexes of the matching messages, ascending. `hits` has the same indexes, for fast lookup. */
  readonly matches: readonly number[]
  readonly hits: ReadonlySet<number>
  /** Share (0..1) of the run's messages that were searched. */
  readonly progress: number
}

export interface SearchResults extends SearchMatches {
  /** The searched text, which lags behind the field while the user types. */
  readonly text: string
}

const NOTHING: SearchResults = { text: '', matches: [], hits: new Set(), progress: 1 }

/** Global: the page has only one search. */
export const searchResultsStore = createStore<SearchResults>(() => NOTHING)

export function clearSearchResults(): void {
  if (searchResultsStore.getState() !== NOTHING) searchResultsStore.setState(NOTHING, /* replace */ true)
}
