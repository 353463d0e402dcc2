/** How the timeline is shown. Global: the page has one. It is not stored and not part of a link. */
import type { Period } from '#views/timeline/axis.ts'
import type { TimelineTarget } from '#views/timeline/types.ts'
import { createStore } from 'zustand/vanilla'

export interface TimelineView {
  /** The visible period; null: the whole run. */
  readonly zoom: Period | null
  /** Whether the user wants only the ruler; null: the window's size and the lesson decide. */
  readonly isFolded: boolean | null
  /** Whether the user has asked for the tracks of components and shares. */
  readonly showsAllTracks: boolean
  /** Height of the tracks that the user chose; null: the usual one. */
  readonly heightPx: number | null
  /** Rows that the user folded or unfolded, by their keys. */
  readonly chosen: Readonly<Record<string, boolean>>
  /** What a lesson points at. */
  readonly targets: readonly TimelineTarget[]
  /** The apps and frameworks that a lesson points at, by their ids. An id that ends in `*` is a prefix. */
  readonly heads: readonly string[]
}

export const timelineView = createStore<TimelineView>(() => ({
  zoom: null,
  isFolded: null,
  showsAllTracks: false,
  heightPx: null,
  chosen: {},
  targets: [],
  heads: [],
}))

/** Unfolds tracks, or the tracks of tasks, scrolls to them and frames them. Brings `heads` into view. */
export function pointAtTimeline(targets: readonly TimelineTarget[], heads: readonly string[] = []): void {
  const reveals = targets.length + heads.length > 0
  timelineView.setState(reveals ? { targets, heads, isFolded: null, zoom: null, chosen: {} } : { targets, heads })
}
