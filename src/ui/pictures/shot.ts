import type { TimelineTarget } from '#views/timeline/types.ts'
import type { ViewOptions } from '#facts/settings/view.ts'
import type { Lesson, Subject } from '#model/lesson/document.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { FlowLesson } from '#store/session/lessonStores.ts'

/** Describes an exported picture: the run up to index `ordinal` of its event log (`trace`), and what to show of it. */
export interface Shot {
  readonly trace: TraceStore
  readonly scenario: Scenario
  readonly ordinal: number
  /** Overrides of the default view. */
  readonly view: Partial<ViewOptions>
  /** The lesson's part that the picture is for. The picture hides the causes that this part asks the learner for. */
  readonly lessonPart?: { readonly lesson: Lesson; readonly part: number }
  /** Makes Flow the picture. */
  readonly flow?: Omit<FlowLesson, 'next'>
  /** What is highlighted in the diagram. */
  readonly subjects?: readonly Subject[]
  /** Drawn beside the diagram: the agents, or the frameworks' DRF order. */
  readonly panel?: 'cluster' | 'order'
  /** What to unfold and frame in the timeline. Without `subjects`, the timeline is the whole picture. */
  readonly timelineTargets?: readonly TimelineTarget[]
  /** Makes the state chart of this machine the picture; with `subjects`, it stands under the diagram. */
  readonly machine?: string
  /** The same for all state machines of an instance, which include these. */
  readonly lines?: readonly string[]
  /** Selectors of the elements that get a frame. */
  readonly framed?: readonly string[]
}
