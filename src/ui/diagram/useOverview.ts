/**
 * Hooks for the Overview, the summary of a run as chapters (episodes, such as a launch). The caption, which explains
 * the current step in words, comes from it at every zoom level. `record` and `ordinal` are indexes into the trace.
 */
import { sameJson } from '#base/json.ts'
import { overviewOf } from '#derive/overview/overview.ts'
import { currentBranch, isAwaitingLink } from '#store/session/session.ts'
import { useStore } from 'zustand'
import type { CaptionState } from '../caption/captionState.ts'
import { useApp, useSession, useWords } from '../widgets/context.ts'
import { useThrottledCursor, useRerenderOnRecordsUpTo } from '../widgets/moment.ts'
import { useHidesCauses } from '../widgets/useHidesCauses.ts'
import { defaultChapter, captionedChapter } from './openChapter.ts'

/** The chapters up to a record, as far as it is simulated; none while the run is replayed to a link's moment. */
export function useChaptersAt(record: number) {
  const { store } = useApp()
  const words = useWords()
  const hidesCauses = useHidesCauses()
  const { trace, scenario } = currentBranch(store.getState())
  const overview = overviewOf(trace, scenario, hidesCauses ? { ...words, hidesCauses } : words)
  const wanted = useSession(isAwaitingLink) ? -1 : record
  useRerenderOnRecordsUpTo(wanted)
  const ordinal = Math.min(wanted, trace.count - 1)
  return { overview, ordinal, chapters: overview.chaptersAt(ordinal) }
}

export function useSelectedRecord(): number | null {
  return useSession(({ selection }) => (selection?.kind === 'record' ? selection.ordinal : null))
}

export function usePauseReason(): CaptionState['pause'] {
  const pause = useStore(useApp().playback.status, (pace) => pace.pause)
  return useSession(({ cursor }) => (pause?.cursor === cursor ? pause.reason : null))
}

/**
 * The caption at the cursor, for the views whose steps are finer than the Overview's rows. It ignores the message that
 * is being animated (`flight`). `chapterId` replaces the chapter at the cursor.
 */
export function useCaptionAtCursor(chapterId?: string): CaptionState {
  const { overview, ordinal, chapters } = useChaptersAt(useThrottledCursor().ordinal)
  const selectedRecord = useSelectedRecord()
  const pause = usePauseReason()
  const overviewChapter = defaultChapter(overview, chapters, ordinal)
  // The Overview stays in a chapter until its last row has arrived. Finer views go on to the app's newest chapter.
  const newest =
    chapters.findLast(({ owner }) => owner?.app && sameJson(owner, overviewChapter?.owner)) ?? overviewChapter
  const chapter = chapters.find(({ id }) => id === chapterId) ?? newest
  const position = { ordinal, selectedRecord, isPaused: pause !== null, hasFinerSteps: true }
  return { open: chapter ? captionedChapter(overview, chapter, position) : null, pause, flight: null }
}
