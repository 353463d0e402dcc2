/** Results of the search, for the diagram. */
import { createStore } from 'zustand/vanilla'

/** Matches of the running or finished search. Both lists grow in place. */
export interface Found {
  /** Ordinals of `sent` records, ascending. */
  readonly matches: readonly number[]
  readonly hits: ReadonlySet<number>
  /** Share (0..1) of the run's messages that were searched. */
  readonly part: number
}

export interface FoundFor extends Found {
  /** The searched text, which lags behind the field while the user types. */
  readonly text: string
}

const NOTHING: FoundFor = { text: '', matches: [], hits: new Set(), part: 1 }

/** Global: the page has only one search. */
export const found = createStore<FoundFor>(() => NOTHING)

export function forgetFound(): void {
  if (found.getState() !== NOTHING) found.setState(NOTHING, true)
}
