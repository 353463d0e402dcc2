/**
 * The user's settings for the diagram. They never affect the simulation. A lane is a column of the diagram; `depth` (1
 * to 3) is its level of detail; a chapter is an episode of the run, such as a launch.
 */
import type { Depth } from '#model/trace/records.ts'
import type { Owner } from '../trace/owners.ts'

/** Names of messages: `figure` as on the wire and in DC/OS' launch diagram, `driver` as in the v0 API, `http` as in v1. */
export const DIALECTS = ['figure', 'driver', 'http'] as const
export type Dialect = (typeof DIALECTS)[number]

/** The kinds of diagram: a sequence diagram of all messages, or a summary. */
const FIGURES = ['sequence', 'overview'] as const
export type Figure = (typeof FIGURES)[number]

/** A view, as links and scripts name it. */
export type ViewName = Figure | 'flow'

export const nameOfView = ({ figure, isFlow }: ViewOptions): ViewName => (isFlow ? 'flow' : figure)

/** The view that a stored link names. `concept` no longer exists, and opens as the sequence diagram. */
export function viewNamed(name: string | undefined): Pick<ViewOptions, 'figure' | 'isFlow'> | undefined {
  if (name === 'flow') return { figure: 'overview', isFlow: true }
  const figure = name === 'concept' ? 'sequence' : FIGURES.find((one) => one === name)
  return figure && { figure, isFlow: false }
}

/** Whose rows the diagram shows. An instance is named by its own id, or by that of one of its tasks. */
export type Follow =
  | { readonly kind: 'all' }
  | { readonly kind: 'app'; readonly owner: Owner }
  /** With `chapter`, the page has chosen the instance, for that chapter only. */
  | { readonly kind: 'instance'; readonly id: string; readonly chapter?: string }

export interface ViewOptions {
  readonly figure: Figure
  /** Whether the page shows Flow. `figure` is then `overview`, whose chapters and results Flow uses. */
  readonly isFlow?: boolean
  readonly depth: Depth
  readonly dialect: Dialect
  /** Ids of hidden lanes. */
  readonly hidden: readonly string[]
  /** By program, such as the master: true merges its components' lanes, false shows all; absent lets width decide. */
  readonly folded: Readonly<Record<string, boolean>>
  /** Collapsed runs of repeated messages that the user has expanded, by the index of their first trace record. */
  readonly open: readonly number[]
  /** Null or absent: depth 1 follows everything, depths 2 and 3 the first instance of each chapter. */
  readonly follow?: Follow | null
  /** Makes depth 1, too, follow the first instance by default. The Messages button sets it. */
  readonly followsOne?: boolean
  /** False leaves the twelve steps' numbers off the sequence diagram, for a lesson that numbers its own steps. */
  readonly stepNumbers?: boolean
  /** Whether a launch follows one instance, and stops at steps 9 to 12 (`diagram/relay.ts`). Off in lessons. */
  readonly followsLaunch?: boolean
  /** Records that get a row although the depth, `follow`, a hidden lane or a fold would leave them out. */
  readonly revealed?: readonly number[]
}

export const DEFAULT_VIEW: ViewOptions = {
  figure: 'sequence',
  depth: 1,
  dialect: 'figure',
  hidden: [],
  folded: {},
  open: [],
}

/** Position of the user: the index of the latest record played, and the virtual time. */
export interface Cursor {
  readonly ordinal: number
  /** Virtual ms; may lie between the times of two records. */
  readonly at: number
}
