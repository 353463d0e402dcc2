/** Search field for messages. A match is the index (ordinal) of a trace record. The diagram highlights them. */
import { useEffect, useRef, type KeyboardEvent, type ReactNode } from 'react'
import { currentBranch, cursorAtRecord } from '#store/session/session.ts'
import { IconButton } from '../widgets/Button.tsx'
import { useApp, useSession, useOpenPanels, useWords } from '../widgets/context.ts'
import { useFocusWhileOpen } from '../widgets/focus.ts'
import { searchResultsStore } from '#store/search/searchResults.ts'
import { showDetails } from '#store/session/sidePanels.ts'
import { shownCursor } from '#store/playback/selectedRow.ts'
import { useStore } from 'zustand'
import { useSearching } from './useSearching.ts'
import { SearchFilters } from './SearchFilters.tsx'
import styles from './topbar.module.css'

type Step = (direction: 1 | -1) => void

/** Defers a step to the next or previous match until the typed text has results. Further typing cancels the step. */
function useDeferredStep(text: string, canStep: boolean, step: Step): Step {
  const pendingStep = useRef<{ readonly text: string; readonly direction: 1 | -1 } | null>(null)
  useEffect(() => {
    if (pendingStep.current?.text !== text) pendingStep.current = null
    if (!pendingStep.current || !canStep) return
    const { direction } = pendingStep.current
    pendingStep.current = null
    step(direction)
  })
  return (direction) => {
    if (canStep) step(direction)
    else pendingStep.current = { text, direction }
  }
}

export function SearchBar(): ReactNode {
  const { panels, intents, store, playback } = useApp()
  const { t } = useWords('search')
  const input = useRef<HTMLInputElement>(null)
  const text = useOpenPanels((s) => s.find.text)
  useSearching() // Fills `searchResultsStore`.
  const { matches, progress, text: searchedText } = useStore(searchResultsStore)
  const canStep = searchedText === text && (matches.length > 0 || progress === 1)
  const selected = useSession((session) => (session.selection?.kind === 'record' ? session.selection.ordinal : -1))
  const matchIndex = matches.indexOf(selected)
  useFocusWhileOpen(input)
  const close = (): void => panels.setState({ find: { open: false, text: '' } })
  const goToMatch = useDeferredStep(text, canStep, (direction) => {
    const { ordinal } = shownCursor(store.getState())
    const nearCursor = direction === 1 ? matches.find((i) => i > ordinal) : matches.findLast((i) => i <= ordinal)
    const wrappedAround = direction === 1 ? matches[0] : matches.at(-1)
    const next = (matchIndex >= 0 ? matches[matchIndex + direction] : nearCursor) ?? wrappedAround
    if (next === undefined) return
    showDetails({ intents }, { ordinal: next })
    playback.pauseAt(cursorAtRecord(currentBranch(store.getState()).trace, next))
  })
  const onKeyDown = (event: KeyboardEvent): void => {
    // While an input method composes text, Enter and Escape belong to it.
    if (event.nativeEvent.isComposing) return
    if (event.key === 'Enter') goToMatch(event.shiftKey ? -1 : 1)
    else if (event.key === 'Escape') close()
    else return
    event.preventDefault()
    event.stopPropagation()
  }
  const count = matches.length
  const status = progress < 1 ? t('search.soFar', { count }) : t('search.found', { count, n: matchIndex + 1 })
  return (
    <search className={styles.search}>
      <input
        ref={input}
        type="search"
        value={text}
        aria-label={t('command.search')}
        placeholder={t('command.search')}
        onChange={(event) => panels.setState({ find: { open: true, text: event.target.value } })}
        onKeyDown={onKeyDown}
      />
      <output>{text === '' ? '' : status}</output>
      {progress < 1 ? (
        <progress className={styles.searched} value={progress} aria-label={t('search.progress')} />
      ) : null}
      <SearchFilters />
      <IconButton icon="left" label={t('search.previous')} onClick={() => goToMatch(-1)} />
      <IconButton icon="right" label={t('search.next')} onClick={() => goToMatch(1)} />
      <IconButton icon="cross" label={t('search.close')} onClick={close} />
    </search>
  )
}
