/** The input and the output of the functions that write the texts for one row of the Overview's sequence diagram. */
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
  /** The tasks of the row's events, without those of repetitions that are only counted. */
  readonly tasks: readonly Task[]
}

export interface Draft extends Partial<Pick<Row, 'shortLabel' | 'lane' | 'isTrouble' | 'agents' | 'stage' | 'order'>> {
  readonly label: string
  readonly caption: Caption
}

/** For each of some kinds, the function that words its rows. */
export type Drafters<Kinds extends EventKind> = { readonly [Kind in Kinds]: (context: RowContext<Kind>) => Draft }
