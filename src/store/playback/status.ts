/** Transient state of playback, which the diagram, the caption and the cluster picture read. */
import type { PlaybackStop } from '#derive/overview/chapter.ts'
import type { Owner } from '#derive/trace/owners.ts'
import type { Cursor, Session } from '../session/session.ts'

/** The animation of one diagram row's arrow. When it ends, the cursor moves to the trace record of `stop`. */
export interface Flight {
  readonly stop: PlaybackStop
  readonly durationMs: number
}

export interface PlaybackStatus {
  readonly flight: Flight | null
  /** Whether Play is passing quickly over rows like those that it has shown before. */
  readonly isRepeating: boolean
  /** Whether Play is letting the time pass between the last row and the result. */
  readonly isInLastWait: boolean
  /** Why playback paused by itself. Valid only while the session's cursor is still this `cursor`. */
  readonly pause: { readonly reason: 'outcome' | 'quiet'; readonly cursor: Cursor } | null
  /** What if has moved playback back to a selection. Valid only while the session's cursor is still `to`. */
  readonly rewound: { readonly from: Pick<Session, 'cursor' | 'selection'>; readonly to: Cursor } | null
  /** The app or framework of the open chapter. */
  readonly owner: Owner | null
}
