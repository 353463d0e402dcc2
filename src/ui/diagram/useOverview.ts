/**
 * Hooks for the Overview, the summary of a run as chapters (episodes, such as a launch). The caption, which explains
 * the current step in words, comes from it at every zoom level. `record` and `ordinal` are indexes into the trace.
 */
import { sameJson } from '#base/json.ts'
import type { Overview } from '#derive/overview/chapter.ts'
import { overviewOf } from '#derive/overview/overview.ts'
import { currentBranch, isReplaying } from '#store/session/session.ts'
import { useCallback } from 'react'
import { useStore } from 'zustand'
import type { CaptionState } from '../caption/captionState.ts'
import { useApp, useSession, useWords } from '../widgets/context.ts'
import { useThrottledCursor, useRerenderOnRecordsUpTo } from '../widgets/moment.ts'
import { useHidesCauses } from '../widgets/useHidesCauses.ts'
import { defaultChapter, openChapter } from './openChapter.ts'

/** Returns a function that gives the Overview, up to date with the trace. */
export function useOverview(): () => Overview {
  const { store } = useApp()
  const words = useWords()
  const hidesCauses = useHidesCauses()
  return useCallback(() => {
    const { trace, scenario } = currentBranch(store.getState())
    return overviewOf(trace, scenario, hidesCauses ? { ...words, hidesCauses } : words)
  }, [store, words, hidesCauses])
}

/** The chapters up to a record, as far as it is simulated; none while the run is replayed to a link's moment. */
export function useChaptersAt(record: number) {
  const { store } = useApp()
  const overview = useOverview()()
  const wanted = useSession(isReplaying) ? -1 : record
  useRerenderOnRecordsUpTo(wanted)
  const ordinal = Math.min(wanted, currentBranch(store.getState()).trace.count - 1)
  return { overview, ordinal, chapters: overview.chaptersAt(ordinal) }
}

export function useSelectedRecord(): number | null {
  return useSession(({ selection }) => (selection?.kind === 'record' ? selection.ordinal : null))
}

export function usePauseReason(): CaptionState['pause'] {
  const pause = useStore(useApp().playback.pace, (pace) => pace.pause)
  return useSession(({ cursor }) => (pause?.cursor === cursor ? pause.reason : null))
}

/** The caption at the cursor, for any view but the Overview. `opened`: a chapter that replaces the one at the cursor. */
export function useCaptionState(opened?: string): CaptionState {
  const { overview, ordinal, chapters } = useChaptersAt(useThrottledCursor().ordinal)
  const selectedRecord = useSelectedRecord()
  const pause = usePauseReason()
  const usual = defaultChapter(overview, chapters, ordinal)
  // The Overview stays in a chapter until its last row has arrived, also if the app has a newer chapter by then.
  const newest = chapters.findLast(({ owner }) => owner?.app && sameJson(owner, usual?.owner)) ?? usual
  const chapter = chapters.find(({ id }) => id === opened) ?? newest
  const position = { ordinal, selectedRecord, isPaused: pause !== null, hasFinerSteps: true }
  return { open: chapter ? openChapter(overview, chapter, position) : null, pause, flight: null }
}
