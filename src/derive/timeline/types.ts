/** What the timeline shows, in virtual time. `scene.ts` turns it into pixels. */
import type { TIMELINE_TEXTS } from '#content/locales/features/timeline.ts'
import type { FeatureWords } from '#content/locales/words.ts'
import type { Action } from '#model/scenario/document.ts'
import type { History, Task, Wait, Workload } from '../history/types.ts'
import type { Owner } from '../trace/owners.ts'
import type { TraceMoment } from '../trace/moment.ts'

export type TimelineWords = FeatureWords<typeof TIMELINE_TEXTS.en>

/** Patterns of bars, from the best to the worst. Where bars share a pixel, the later one of this list is on top. */
export const BAR_VARIANTS = [
  'serving',
  'starting',
  'stopping',
  'planned',
  'unconfirmed',
  'missing',
  'unnoticed',
  'unreachable',
  'unhealthy',
  'outage',
] as const
export type BarVariant = (typeof BAR_VARIANTS)[number]

/** Symbols for moments, in the same order. */
export const MARK_VARIANTS = ['finished', 'stopped', 'failed', 'action', 'marker'] as const
export type MarkVariant = (typeof MARK_VARIANTS)[number]

export interface ItemText {
  /** Longest first: the first one that fits is drawn. */
  readonly labels: readonly string[]
  /** For the tooltip and the table. */
  readonly detail: string
}

interface Item {
  readonly fromMs: number
  /** Ordinal of the record at which the bar or mark begins. */
  readonly ordinal: number
  readonly task?: Task
  /** A function, because most bars of a long run are too narrow for a text. */
  readonly text: (durationMs: number) => ItemText
}

export interface Bar extends Item {
  readonly variant: BarVariant
  /** Infinity while it is open, so that it stays the same object as time passes. */
  readonly toMs: number
  /** Part of the height, 0 to 1, that is filled as serving. */
  readonly level?: number
}

export interface Mark extends Item {
  readonly variant: MarkVariant
}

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
  /** Beside the row's name; longest first. */
  readonly notes?: readonly string[]
}

export interface TrackRow {
  /** Unique on its side. */
  readonly key: string
  /** In a comparison, the id of its branch. */
  readonly side?: string
  /** `side`: the actions of one side of a comparison, under its name. `rest`: the workloads without a row of their own. */
  readonly kind: 'side' | 'actions' | 'component' | 'shares' | 'workload' | 'instance' | 'rest'
  /** Id of its workload or component, else its kind. */
  readonly track: string
  readonly name: string
  readonly owner: Owner | null
  /** Present if the row unfolds. */
  readonly isOpen?: boolean
  /** The tasks of an instance row. */
  readonly tasks?: readonly Task[]
  /** Computed at the first call: only visible rows need it. */
  readonly content: () => RowContent
}

/** Names that the whole page shares. */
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
  readonly markers: readonly { readonly ordinal: number; readonly at: number; readonly name: string }[]
  readonly hasShares: boolean
  readonly words: TimelineWords
  readonly names: Names
}

/** A track by its `TrackRow.track`, or the bars of a task. */
export type TimelineTarget = { readonly track: string } | { readonly task: string }
