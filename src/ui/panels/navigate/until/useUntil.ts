/** Runs the search of the "Run until" dialog, reports its progress, and moves the playback cursor to the result. */
import type { Condition } from '#views/search/until.ts'
import { searchAhead, type SearchOutcome, type SearchProgress } from '#store/playback/until.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { showDetails } from '#store/session/sidePanels.ts'
import { shownCursor } from '#store/playback/selectedRow.ts'
import { useEffect, useRef, useState } from 'react'
import { useApp, useWords } from '../../../widgets/context.ts'

export type UntilSearch = ReturnType<typeof useUntil>

export function useUntil() {
  const app = useApp()
  const { t, seconds } = useWords('dialogs')
  const activeSearch = useRef<AbortController | null>(null)
  // The number of records and the virtual time that the search has reached; null while none runs.
  const [progress, setProgress] = useState<SearchProgress | null>(null)
  // The result of the last search, if it found nothing.
  const [lastResult, setLastResult] = useState<(SearchOutcome & SearchProgress) | null>(null)
  useEffect(() => () => activeSearch.current?.abort(), [])

  const search = async (condition: Condition, from?: number): Promise<void> => {
    const controller = new AbortController()
    activeSearch.current?.abort()
    activeSearch.current = controller
    app.intents.setPlaying(false)
    setLastResult(null)
    setProgress({ records: 0, at: 0 })
    const result = await searchAhead(app, { condition, from, signal: controller.signal, onProgress: setProgress })
    if (controller.signal.aborted) return
    setProgress(null)
    if (result.how !== 'found') return setLastResult(result)
    app.playback.jumpToRecord(result.ordinal)
    showDetails(app, { ordinal: result.ordinal })
    closeDialog(app.panels)
    const params = { what: t(`until.${condition.kind}`), s: seconds(shownCursor(app.store.getState()).at) }
    app.intents.notify({ key: 'notice.until', params, tone: 'info' })
  }
  const stop = (): void => {
    activeSearch.current?.abort()
    setProgress(null)
    setLastResult(null)
  }
  return {
    progress,
    running: progress !== null,
    lastResult,
    start: (condition: Condition) => void search(condition),
    /** Continues after the end of the last search; extends the run if it has reached its scenario's end. */
    goOn: (condition: Condition) => {
      if (lastResult?.how === 'halted') app.intents.extendRun()
      void search(condition, lastResult?.records ?? 0)
    },
    stop,
  }
}
