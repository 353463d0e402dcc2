/** What the Overview is showing and animating, and why playing has paused by itself. */
import type { PlaybackStop } from '#derive/overview/chapter.ts'
import type { Owner } from '#derive/trace/owners.ts'
import { createStore, type StoreApi } from 'zustand/vanilla'
import type { Cursor } from '../session/session.ts'

/** A row whose message is travelling. The cursor moves to its stop when it arrives. */
export interface Flight {
  readonly stop: PlaybackStop
  readonly durationMs: number
}

export interface PlaybackStatus {
  readonly flight: Flight | null
  /** Why playback paused by itself. Valid only while the session's cursor is still this `cursor`. */
  readonly pause: { readonly reason: 'outcome' | 'quiet'; readonly cursor: Cursor } | null
  /** The app or framework of the open chapter. */
  readonly owner: Owner | null
}

export type PaceStore = StoreApi<PlaybackStatus>

export function makePace(): PaceStore {
  return createStore<PlaybackStatus>(() => ({ flight: null, pause: null, owner: null }))
}
