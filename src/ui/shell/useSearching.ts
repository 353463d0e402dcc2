/** Keeps search results up to date with text, run and view. Searches between frames, reporting matches as it goes. */
import { clearSearchResults, searchResultsStore } from '#store/search/searchResults.ts'
import { Search } from '#store/search/search.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import { useEffect, useRef } from 'react'
import { useApp, useBranch, useSession, useOpenPanels, useWords } from '../widgets/context.ts'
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
      searchResultsStore.setState({ ...search.found, text }, true)
    }
    if (!isDone) timer = setTimeout(slice, 0)
  }
  slice()
  return () => clearTimeout(timer)
}

/** Inputs that invalidate earlier search results. `trace.cuts` counts the edits that truncated the trace. */
function keyOf(session: Session, text: string): readonly unknown[] {
  const { trace } = currentBranch(session)
  // The result of `is:` filters, such as unanswered offers, depends on the cursor.
  const cursorOrdinal = text.includes('is:') ? session.cursor.ordinal : -1
  return [text, session.view, session.lang, trace, trace.cuts, cursorOrdinal]
}

/** Runs the search while the search field is open. */
export function useSearching(): void {
  const { store } = useApp()
  const words = useWords()
  const text = useOpenPanels((s) => s.find.text)
  const revision = useBranch((branch) => branch.revision)
  const view = useSession((session) => session.view)
  const branchId = useSession((session) => session.current)
  const ordinal = useSession((session) => (text.includes('is:') ? session.cursor.ordinal : -1))
  const lastSearch = useRef<{ readonly key: readonly unknown[]; readonly search: Search } | null>(null)
  useEffect(() => {
    let stop: (() => void) | undefined
    const begin = (): void => {
      const session = store.getState()
      const key = keyOf(session, text)
      const before = lastSearch.current
      const canResume = before?.key.every((part, n) => part === key[n]) === true
      const labelOf = (messageType: Parameters<typeof messageText>[1]): string =>
        messageText(words, messageType, session.view.dialect)
      const search = canResume && before ? before.search : new Search(session, text, labelOf)
      lastSearch.current = { key, search }
      if (search.isEmpty) clearSearchResults()
      else stop = searchInSlices(search, text)
    }
    const timer = setTimeout(begin, text === '' ? 0 : DEBOUNCE_MS)
    return () => {
      clearTimeout(timer)
      stop?.()
    }
  }, [text, ordinal, revision, view, branchId, store, words])
  useEffect(() => clearSearchResults, [])
}
