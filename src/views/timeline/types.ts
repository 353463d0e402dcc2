/**
 * The content of the timeline, a Gantt chart of the run: rows of bars (periods) and marks (instants) in simulated time.
 * `scene.ts` turns it into pixels. A component is the master, an agent or a scheduler, and a workload is an app or job.
 */
import type { FeatureWords } from '#content/locales/words.ts'
import type { Action } from '#model/scenario/document.ts'
import type { History, Task, Wait, Workload } from '#facts/history/types.ts'
import type { Owner } from '#facts/trace/owners.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'

export type TimelineWords = FeatureWords<'timeline'>

/** Patterns of bars, from the best to the worst. Where bars share a pixel, the later one of this list is on top. */
export const BAR_VARIANTS = [
  'serving',
  'starting',
  'stopping',
  'planned', // A component is in maintenance, or was shut down on purpose.
  'unconfirmed', // A task counts as running, but is cut off or dead.
  'missing', // Instances were lost or have failed.
  'unnoticed', // A component is down or cut off, and the master does not know yet.
  'unreachable',
  'unhealthy',
  'outage',
] as const
export type BarVariant = (typeof BAR_VARIANTS)[number]

/** Symbols for instants. Where marks share a place, the later one of this list is drawn. */
export const MARK_VARIANTS = ['finished', 'stopped', 'failed', 'action', 'marker', 'fault'] as const
export type MarkVariant = (typeof MARK_VARIANTS)[number]

export interface ItemText {
  /** Longest first: the first one that fits is drawn. */
  readonly labels: readonly string[]
  /** For the tooltip and the table. */
  readonly detail: string
}

interface Item {
  readonly fromMs: number
  /** Index of the trace record at which the bar or mark begins. */
  readonly ordinal: number
  readonly task?: Task
}

export interface Bar extends Item {
  readonly variant: BarVariant
  /** Infinity until the bar ends, so that the bar stays the same object as time passes. */
  readonly toMs: number
  /** If only some instances serve: the part of the bar's height, 0 to 1, that gets the `serving` pattern. */
  readonly level?: number
  /** Whether the instances of a `starting` bar cannot be placed. Its label then names the cause. */
  readonly isBlocked?: boolean
  /** A function, because most bars of a long run are too narrow for a text. */
  readonly text: (durationMs: number) => ItemText
}

export interface Mark extends Item {
  readonly variant: MarkVariant
  readonly text: () => ItemText
  /** The place of an action or a framework in the parsed scenario. */
  readonly source?: { readonly list: 'actions' | 'frameworks'; readonly indexes: readonly number[] }
}

/** A framework's dominant (DRF) share over time. */
export interface ShareLine {
  readonly owner: Owner
  readonly name: string
  /** Corners of a step line, ascending. */
  readonly steps: readonly (readonly [atMs: number, share: number])[]
}

export interface RowContent {
  readonly bars?: readonly Bar[]
  readonly marks?: readonly Mark[]
  readonly lines?: readonly ShareLine[]
  /** Alternative wordings of a note on the workload's failures, longest first. */
  readonly notes?: readonly string[]
}

export interface TrackRow {
  /** Unique among the rows of one run. */
  readonly key: string
  /** Set while two runs (branches) are compared: the one that the row belongs to. */
  readonly branchId?: string
  /**
   * - `actions`: what the user did, such as crashing an agent; it is drawn on the ruler
   * - `side`: the same row while two runs are compared, when it is also the heading of its run
   * - `shares`: the frameworks' `ShareLine`s
   * - `rest`: the sum of the workloads that have no row of their own
   * - `details`: a line of text about the workload above it
   * - `framework`: a framework that has no workload
   */
  readonly kind:
    | 'side'
    | 'actions'
    | 'component'
    | 'shares'
    | 'workload'
    | 'details'
    | 'instance'
    | 'rest'
    | 'framework'
  /** The id by which a lesson points at the row: `/web` (also for its instance rows), `agent-1`, `actions`. */
  readonly track: string
  readonly name: string
  /** The app or framework that the row belongs to. */
  readonly owner: Owner | null
  /** Whether the rows under this one are shown. Absent if the row cannot be expanded. */
  readonly isOpen?: boolean
  /** For a workload's own row, and the rows under it. */
  readonly workload?: Workload
  /** The tasks of an instance row. */
  readonly tasks?: readonly Task[]
  /** Computed at the first call: only visible rows need it. */
  readonly content: () => RowContent
}

/** Display names, the same as elsewhere on the page. */
export interface Names {
  readonly component: (id: string) => string
  readonly task: (id: string) => string
  readonly action: (action: Action) => string
  /** Short text for the cause of a wait; null while causes are hidden from a learner. */
  readonly cause: (wait: Wait, workload: Workload) => string | null
  /** Whether causes are hidden from a learner, including Mesos' message about a failure. */
  readonly hidesCauses?: boolean
}

/** A run up to the furthest moment that the user has seen. */
export interface SeenRun extends TraceMoment {
  readonly history: History
  /** The user's named bookmarks. */
  readonly markers: readonly { readonly ordinal: number; readonly at: number; readonly name: string }[]
  /** Whether to show the `shares` row. */
  readonly hasShares: boolean
  readonly words: TimelineWords
  readonly names: Names
}

/** What a lesson can point at: the rows with this `TrackRow.track`, or the bars of a task. */
export type TimelineTarget = { readonly track: string } | { readonly task: string }
