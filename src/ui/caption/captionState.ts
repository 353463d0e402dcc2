/** Passes the diagram's open chapter (an episode of the run) and current row to the caption that explains them. */
import type { Flight, PlaybackStatus } from '#store/playback/status.ts'
import { useLayoutEffect } from 'react'
import { createStore, useStore } from 'zustand'
import type { OpenChapter } from '../diagram/openChapter.ts'

export interface CaptionState {
  readonly open: OpenChapter | null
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
