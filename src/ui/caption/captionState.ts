/** Passes the diagram's open chapter (an episode of the run) and current row to the caption that explains them. */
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
  useLayoutEffect(() => published.setState({ open, pause, flight }, /* replace */ true), [open, pause, flight])
  useLayoutEffect(() => () => published.setState(null, /* replace */ true), [])
}

/** Null while no diagram is shown. */
export function useDiagramCaption(): CaptionState | null {
  return useStore(published)
}
