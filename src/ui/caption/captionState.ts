/**
 * Passes the open chapter (an episode of the run) and the current row from the diagram to the text that explains them.
 */
import type { Caption, Chapter } from '#derive/overview/chapter.ts'
import type { Flight, PlaybackStatus } from '#store/playback/status.ts'
import { useLayoutEffect } from 'react'
import { createStore, useStore } from 'zustand'

export interface CaptionState {
  readonly open: {
    readonly chapter: Chapter
    /** The row that the caption explains; null if it explains the whole chapter. */
    readonly current: { readonly isTrouble: boolean } | null
    readonly caption: Caption
  } | null
  /** The playback step that is being animated, if any. */
  readonly flight: Flight | null
  /** Why playing has paused by itself at the cursor. */
  readonly pause: NonNullable<PlaybackStatus['pause']>['reason'] | null
}

const published = createStore<CaptionState | null>(() => null)

export function usePublishedCaption({ open, pause, flight }: CaptionState): void {
  useLayoutEffect(() => published.setState({ open, pause, flight }, true), [open, pause, flight])
  useLayoutEffect(() => () => published.setState(null, true), [])
}

/** Null while no diagram is shown. */
export function useDiagramCaption(): CaptionState | null {
  return useStore(published)
}
