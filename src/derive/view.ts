/** View settings of the user: depth, dialect, time scale, lanes. They never affect the trace. */
import type { Depth } from '#model/trace/records.ts'
import type { Owner } from './trace/owners.ts'

/** Mapping of virtual time to height: with compressed quiet gaps, true time, or one row per record. */
export const TIME_SCALES = ['gaps', 'true', 'order'] as const
export type TimeScale = (typeof TIME_SCALES)[number]

/** Labels of the arrows: of the DC/OS figure, the driver's messages, or the HTTP API. */
export const DIALECTS = ['figure', 'driver', 'http'] as const
export type Dialect = (typeof DIALECTS)[number]

/** Height of a message: 28, 20 or 40 px at zoom 1. */
export const DENSITIES = ['comfortable', 'compact', 'presentation'] as const
export type Density = (typeof DENSITIES)[number]

/** Figures of the same moment: every message over time, messages between the layers, or chapters. */
export const FIGURES = ['sequence', 'concept', 'overview'] as const
export type Figure = (typeof FIGURES)[number]

/** Whose rows the diagram shows. An instance is named by its own id, or by that of one of its tasks. */
export type Follow =
  | { readonly kind: 'all' }
  | { readonly kind: 'app'; readonly owner: Owner }
  /** With `chapter`, the page has chosen the instance, for that chapter only. */
  | { readonly kind: 'instance'; readonly id: string; readonly chapter?: string }

export interface ViewOptions {
  readonly figure: Figure
  readonly depth: Depth
  readonly dialect: Dialect
  readonly scale: TimeScale
  readonly density: Density
  /** Factor of the time axis; text is readable at 1. */
  readonly zoom: number
  /** Ids of hidden lanes. */
  readonly hidden: readonly string[]
  /** By group: true folds it into one lane, false shows all its lanes; absent for the depth's default. */
  readonly folded: Readonly<Record<string, boolean>>
  /** Repetitions that the user opened, by the ordinal of their first record. */
  readonly open: readonly number[]
  /** Null or absent: Messages follows everything, Inside and Wire follow the first instance of each chapter. */
  readonly follow?: Follow | null
  /** Records that get a row although the depth, `follow`, a hidden lane or a fold would leave them out. */
  readonly revealed?: readonly number[]
  /** The app or framework whose messages the detailed diagram shows alone. */
  readonly only?: Owner | null
}

export const DEFAULT_VIEW: ViewOptions = {
  figure: 'sequence',
  depth: 1,
  dialect: 'figure',
  scale: 'gaps',
  density: 'comfortable',
  zoom: 1,
  hidden: [],
  folded: {},
  open: [],
}

/** Position of the user: the last past record, and the virtual time. */
export interface Cursor {
  readonly ordinal: number
  /** Virtual ms; between the times of two records while playing. */
  readonly at: number
  /** Travelled fraction 0..1 of the height to the next mark. Distinguishes moments within one millisecond. */
  readonly within?: number
}

export const DENSITY_FACTOR: Readonly<Record<Density, number>> = {
  comfortable: 1,
  compact: 20 / 28,
  presentation: 40 / 28,
}

/** Factor for all heights. */
export function stretchOf(view: Pick<ViewOptions, 'zoom' | 'density'>): number {
  return view.zoom * DENSITY_FACTOR[view.density]
}
