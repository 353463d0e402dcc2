/** Keeps search results up to date with text, run and view. Searches between frames, reporting matches as it goes. */
import { getOrAdd } from '#base/collections.ts'
import { clearSearchResults, searchResultsStore } from '#store/search/searchResults.ts'
import { Search } from '#store/search/search.ts'
import { currentBranch } from '#store/session/session.ts'
import { shownCursor } from '#store/playback/selectedRow.ts'
import { useEffect } from 'react'
import { useApp, useBranch, useSessionShallow, useOpenPanels, useWords } from '../widgets/context.ts'
import { messageText } from '../widgets/names.ts'

const DEBOUNCE_MS = 150
/** Duration of a search slice, and interval at which matches are reported. */
const SLICE_MS = 5
const REPORT_MS = 200
/** Number of messages searched before the time is checked. */
const BATCH_SIZE = 64

/** Searches slice by slice until all messages are searched; returns a function that stops it. */
function searchInSlices(search: Search, text: string): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined
  let reportedAt = -Infinity
  const slice = (): void => {
    const began = performance.now()
    let isDone = false
    while (!isDone && performance.now() - began < SLICE_MS) isDone = search.scan(BATCH_SIZE)
    if (isDone || began - reportedAt > REPORT_MS) {
      reportedAt = began
      searchResultsStore.setState({ ...search.found, text }, /* replace */ true)
    }
    if (!isDone) timer = setTimeout(slice, 0)
  }
  slice()
  return () => clearTimeout(timer)
}

/** Lets a search continue where it was when the run grows, instead of starting again. */
const SEARCH_BY_INPUTS = new WeakMap<object, Search>()

/** Runs the search while the search field is open. */
export function useSearching(): void {
  const { store } = useApp()
  const words = useWords()
  const text = useOpenPanels((s) => s.find.text)
  const revision = useBranch((branch) => branch.revision) // Changes with new records, and so reruns the effect.
  // The same object until one of its values changes. `truncationCount` counts the edits that truncated the trace.
  const inputs = useSessionShallow((session) => {
    const { trace } = currentBranch(session)
    // The result of `is:` filters, such as unanswered offers, depends on the cursor.
    const ordinal = text.includes('is:') ? shownCursor(session).ordinal : -1
    return { text, words, view: session.view, trace, truncationCount: trace.truncationCount, ordinal }
  })
  useEffect(() => {
    let stop: (() => void) | undefined
    const create = () => new Search(store.getState(), text, (type) => messageText(words, type, inputs.view.dialect))
    const begin = (): void => {
      const search = getOrAdd(SEARCH_BY_INPUTS, inputs, create)
      if (search.isEmpty) clearSearchResults()
      else stop = searchInSlices(search, text)
    }
    const timer = setTimeout(begin, text === '' ? 0 : DEBOUNCE_MS)
    return () => {
      clearTimeout(timer)
      stop?.()
    }
  }, [text, inputs, revision, store, words])
  useEffect(() => clearSearchResults, []) // Clears them on unmount.
}
