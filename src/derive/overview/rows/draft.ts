/** Types for wording a row of the Overview's diagram: `RowContext` has the row's events, `Draft` its texts. */
import type { Task } from '../../history/types.ts'
import type { Caption, Row } from '../chapter.ts'
import type { Context } from '../context.ts'
import type { EventKind } from '../scan/eventKinds.ts'
import type { Event, ChapterLog } from '../scan/types.ts'
import type { Plan } from './plan.ts'

export interface RowContext<Kind extends EventKind = EventKind> extends Context {
  readonly kind: Kind
  readonly chapter: ChapterLog
  readonly plan: Plan
  readonly first: Event
  /** The tasks of the merged events, without the folded ones. */
  readonly tasks: readonly Task[]
}

export interface Draft extends Partial<Pick<Row, 'shortLabel' | 'lane' | 'isTrouble' | 'agents' | 'stage' | 'order'>> {
  readonly label: string
  readonly caption: Caption
}

/** For each of some kinds, the function that words its rows. */
export type Drafters<Kinds extends EventKind> = { readonly [Kind in Kinds]: (context: RowContext<Kind>) => Draft }
