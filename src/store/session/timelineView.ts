/** How the timeline is shown. Global: the page has one. It is not stored and not part of a link. */
import type { Period } from '#derive/timeline/axis.ts'
import type { TimelineTarget } from '#derive/timeline/types.ts'
import { createStore } from 'zustand/vanilla'

export interface TimelineView {
  /** The visible period; null: the whole run. */
  readonly zoom: Period | null
  /** Whether only the ruler is shown. */
  readonly isFolded: boolean
  /** Height of the tracks that the user chose; null: the usual one. */
  readonly heightPx: number | null
  /** Rows that the user folded or unfolded, by their keys. */
  readonly chosen: Readonly<Record<string, boolean>>
  /** What a lesson points at. */
  readonly targets: readonly TimelineTarget[]
  /** The visible bar and mark variants, joined by spaces, for the legend in the play bar. */
  readonly variants: string
}

export const timelineView = createStore<TimelineView>(() => ({
  zoom: null,
  isFolded: false,
  heightPx: null,
  chosen: {},
  targets: [],
  variants: '',
}))

/** Unfolds tracks, or the tracks of tasks, scrolls to them and frames them. */
export function pointAtTimeline(targets: readonly TimelineTarget[]): void {
  timelineView.setState(targets.length > 0 ? { targets, isFolded: false, zoom: null, chosen: {} } : { targets })
}
