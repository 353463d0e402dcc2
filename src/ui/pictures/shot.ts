import type { TimelineTarget } from '#derive/timeline/types.ts'
import type { ViewOptions } from '#derive/view.ts'
import type { Lesson } from '#model/lesson/document.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'

/** A moment of a run to be drawn off the screen. */
export interface Shot {
  readonly trace: TraceStore
  readonly scenario: Scenario
  readonly ordinal: number
  /** The concept figure is drawn as the sequence diagram. */
  readonly view: Partial<ViewOptions>
  /** The part that the picture is for. As on the page, it withholds the causes that this part asks for. */
  readonly of?: { readonly lesson: Lesson; readonly part: number }
  /** The record whose row is emphasized. */
  readonly record?: number
  /** Drawn beside the diagram. */
  readonly panel?: 'cluster' | 'order'
  /** Makes the timeline the whole picture, with this target unfolded and framed. */
  readonly timeline?: TimelineTarget
  /** Makes the state chart of this machine the whole picture. */
  readonly machine?: string
  /** Selector of an element that gets a frame. */
  readonly framed?: string
}
